//! Checks that a protocol frees its memory, since an editor builds one for each keystroke.

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

use lightcone_course::protocols::{self, Protocol};
use lightcone_engine::sim::Tape;

use super::{edited, read, text};

thread_local! {
    /// The bytes that this thread has allocated and not freed.
    static HELD: Cell<isize> = const { Cell::new(0) };
}

struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

#[expect(unsafe_code, reason = "an allocator cannot be written without it")]
// SAFETY: each call is passed on unchanged.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        HELD.set(HELD.get() + layout.size() as isize);
        // SAFETY: as the caller guarantees.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        HELD.set(HELD.get() - layout.size() as isize);
        // SAFETY: as the caller guarantees.
        unsafe { System.dealloc(pointer, layout) }
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        HELD.set(HELD.get() + size as isize - layout.size() as isize);
        // SAFETY: as the caller guarantees.
        unsafe { System.realloc(pointer, layout, size) }
    }
}

fn build(paxos: &str, nth: usize) {
    let protocol = match nth % 100 {
        0 => protocols::load("gossip").unwrap(),
        1 => protocols::load("drawing").unwrap(),
        _ => read(&edited(paxos, "always validity", &format!("always validity {nth}"))),
    };
    if nth % 100 < 4 {
        look_at(&protocol);
    }
}

fn look_at(protocol: &Protocol) {
    assert!(!protocol.outcome(&protocol.run.spec).properties.is_empty());
    if let Some(rules) = protocol.rulebook() {
        assert!(!rules.listing(&Tape::default()).is_empty());
        drop(protocol.reviewed(&rules.safeguards()[0].id));
    }
}

#[test]
fn a_thousand_protocols_leave_nothing_behind() {
    let paxos = text("paxos");
    // The built-in rules are parsed once, and stay.
    (0..4).for_each(|nth| build(paxos, nth));
    let before = HELD.get();
    (0..1_000).for_each(|nth| build(paxos, nth));
    assert_eq!(HELD.get() - before, 0);
    let kept = read(paxos);
    assert!(HELD.get() - before > kept.safeguards().len() as isize);
}

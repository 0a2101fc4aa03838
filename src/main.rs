//! The program: the page where it is compiled to WebAssembly, the command line elsewhere.

#[cfg(target_arch = "wasm32")]
fn main() {
    lightcone::web::start();
}

/// musl's allocator has one lock for all threads, and sweeps and searches allocate on every core.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The page's files, which `build.rs` lists.
#[cfg(all(not(target_arch = "wasm32"), feature = "page"))]
const PAGE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

#[cfg(all(not(target_arch = "wasm32"), not(feature = "page")))]
const PAGE: &[(&str, &[u8])] = &[];

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    lightcone::cli::main_with_page(PAGE)
}

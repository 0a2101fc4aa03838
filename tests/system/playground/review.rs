//! Tests *What can go wrong?* on imported diagrams.

use std::assert_matches;
use std::sync::Arc;

use lightcone_app::lab::drawing::review::{self, Kind, List, Question, Status};
use lightcone_app::lab::drawing::{self, assumptions};
use lightcone_app::lab::{protocol, undo};
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, screen};
use lightcone_course::lesson::syllabus;
use lightcone_course::protocols::Property;
use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::Flipped;

use super::drawings::{count, defend, lose};
use super::imports::{NAMES, TICKETS, imported, input, opened, told};

const TRANSFER: &str = include_str!("imports/transfer.puml");
const PAYMENT: &str = "sequenceDiagram\nShop->>Bank: REQUEST\nBank->>Bank: STEP\nBank->>Books: third\n\
    Books-->>Bank: entered\nBank-->>Shop: paid\n";
const ORDER: &str = "sequenceDiagram\nWeb->>Shop: order\nShop->>Bank: charge card\nBank-->>Shop: paid\n\
    Shop->>Books: record payment\nShop-)Depot: ship parcel\nDepot-)Mail: send email\nShop-->>Web: done\n";

pub(super) fn questions(text: &str) -> Vec<Question> {
    review::questions(&imported(text).1, Flipped::default()).collect()
}

fn titles(text: &str) -> Vec<String> {
    questions(text).into_iter().map(|it| it.title).collect()
}

fn plan(model: &Model) -> Arc<Plan> {
    Arc::clone(drawing::current(model).unwrap())
}

fn asked(model: &Model) -> Vec<Question> {
    review::questions(&plan(model), assumptions::flipped(model)).collect()
}

/// Returns whether some question about `text` names both line numbers.
fn connects(text: &str, one: u32, other: u32) -> bool {
    questions(text).iter().any(|it| it.lines.contains(&one) && it.lines.contains(&other))
}

#[test]
fn a_link_shows_the_question_whose_run_it_holds() {
    let all = questions(ORDER);
    assert!(all.len() > review::FIRST_SHOWN);
    for (question, status) in all.iter().flat_map(|it| [(it, Status::Open), (it, Status::Handled)]) {
        let mut author = opened(ORDER);
        review::play(&mut author, question);
        review::answer(&mut author, question, status);
        let mut model = Model::new(lightcone_course::scenes::OPENING);
        model.dispatch(Msg::Open(author.link().write()));
        let mut list = List::new(&plan(&model), assumptions::flipped(&model));
        let played = list.show_played(&model).unwrap();
        assert_eq!(played.key, question.key);
        assert!(review::is_shown(&author, &played) && list.rows().contains(&played));
    }
}

#[test]
fn each_question_plays_a_run_whose_captions_name_only_its_own_steps() {
    let mut stories = String::new();
    for text in NAMES.map(input).into_iter().chain([TICKETS, TRANSFER].map(str::to_owned)) {
        let mut model = opened(&text);
        for (index, question) in asked(&model).into_iter().enumerate() {
            assert!(question.title.starts_with("If ") && question.title.ends_with('?'), "{}", question.title);
            review::play(&mut model, &question);
            assert!(review::is_shown(&model, &question) && syllabus::find(question.kind.lesson()).is_some());
            let story = told(&mut model);
            for label in story.split('“').skip(1).map(|it| it.split('”').next().unwrap()) {
                assert!(question.title.contains(label) || question.text.contains(label), "{story}");
            }
            stories += &format!("{} {:?}\n", question.title, question.lines);
            if index < review::FIRST_SHOWN {
                stories += &format!("  {story}");
            }
            assert!(screen::caption(&model).is_failure, "{}", question.text);
            undo::undo(&mut model);
            assert!(protocol::is_unchanged(&model) && !review::is_shown(&model, &question));
        }
        stories += "\n";
    }
    expect_test::expect_file!["imports/questions.golden.txt"].assert_eq(&stories);
}

#[test]
fn duplicate_detection_fixes_a_run_and_keeps_its_question_selected() {
    let mut model = opened(TICKETS);
    let question = questions(TICKETS).remove(0);
    review::play(&mut model, &question);
    model.dispatch(Msg::ToEnd);
    assert_eq!(count(&model, "charge the card"), 2);
    let harm = drawing::headline_event(&model).unwrap();
    assert_eq!(model.trace().label(harm), "charge the card");
    defend(&mut model, "deduplicate");
    assert_eq!((count(&model, "charge the card"), review::is_shown(&model, &question)), (1, true));
    assert!(told(&mut model).starts_with("The defences worked"));
}

#[test]
fn a_word_orders_the_questions_and_never_removes_one() {
    let plain = PAYMENT.replace("REQUEST", "first").replace("STEP", "second");
    let steps = ["UPDATE balance", "commit payment", "open account", "get row", "dedup", "BEGIN", "quorum"];
    let mut texts = Vec::from(steps.map(|step| plain.replace("second", step)));
    texts.extend(["check out", "GET /pay", "notify", "seq"].map(|request| plain.replace("first", request)));
    let remarks = ["%% there is no idempotency key yet", "Note over Bank: the majority of users"];
    texts.extend(remarks.map(|remark| format!("{plain}{remark}")));
    texts.push(plain.replace("Bank", "Queue"));
    let shapes = |text: &str| {
        // The words choose the step that a question names, but not its fault.
        let fault = |it: Question| (it.kind.heading().id, it.lines[0]);
        let mut shapes = Vec::from_iter(questions(text).into_iter().map(fault));
        shapes.sort();
        shapes
    };
    assert_eq!(shapes(&plain).len(), 3);
    for text in texts {
        assert_eq!(shapes(&text), shapes(&plain), "{text}");
    }
    let plantuml = "@startuml seq\nShop -> Bank: charge\nBank -> Bank: debit\nBank --> Shop: paid\n@enduml";
    assert_eq!(titles(plantuml)[0], "If “charge” is sent again, what stops “debit” from happening twice?");
    let first = |step| titles(&plain.replace("second", step)).remove(0);
    assert_eq!(
        first("validate and debit card"),
        "If “first” is sent again, what stops “validate and debit card” from happening twice?"
    );
    assert_eq!(first("get payment"), "If “first” is sent again, what stops “third” from happening twice?");
}

#[test]
fn no_request_is_said_to_cause_work_while_another_is_open() {
    let text = input("two-open-requests");
    assert!([2, 3].iter().all(|request| !connects(&text, *request, 4) && !connects(&text, *request, 7)));
    assert!(titles(&text)[0].starts_with("If “charge South” is sent again"));
    let mut model = opened(&text);
    lose(&mut model, "bike 8");
    defend(&mut model, "retry");
    assert_eq!(["charge South", "charge North", "bike 8"].map(|it| count(&model, it)), [1, 1, 2]);

    let unanswered = "sequenceDiagram\nA-)Desk: for A\nB-)Desk: for B\nDesk->>Ledger: charge A";
    assert!(!connects(unanswered, 3, 4) && connects(&unanswered.replace("A-)Desk", "A-)Log"), 3, 4));
    let pipelined = "sequenceDiagram\nA->>B: one\nA->>B: two\nB-->>A: first\nB-->>A: second";
    assert!(!connects(pipelined, 3, 4) && !connects(pipelined, 2, 5));
    let later = "sequenceDiagram\nA->>B: start\nB-->>A: ok\nA->>B: status\nB-->>A: busy\nB->>C: save result";
    assert!(!connects(later, 4, 6));
    let webhook = "sequenceDiagram\nShop->>Bank: open\nBank-->>Shop: page\nGuest->>Bank: pay\nBank->>Shop: paid\n\
        Shop->>Db: insert";
    assert!(connects(webhook, 5, 6) && !connects(webhook, 4, 6));
}

#[test]
fn the_result_of_a_queued_job_does_not_race_with_its_request() {
    let text = input("polling-worker");
    assert!(connects(&text, 2, 3) && !connects(&text, 2, 7));
    let without_reply = text.replace("Queue-->>Worker", "%% ");
    assert!(
        !connects(&without_reply, 2, 7) && !connects(&without_reply.replace("Worker->>Queue", "%% "), 2, 7)
    );
    let through_sender = "sequenceDiagram\nApi->>Db: insert job\nApi->>Queue: push\nWorker->>Queue: pop\n\
        Queue-->>Worker: job\nWorker->>Db: set running";
    assert!(!connects(through_sender, 2, 6));
}

#[test]
fn an_awaited_answer_and_its_request_do_not_vanish() {
    let vanishes = |text: &str| questions(text).iter().any(|it| it.kind == Kind::Vanishes);
    let text = include_str!("imports/awaited-answer.puml");
    assert!(!vanishes(text) && vanishes(&text.replace("Hub ->> Sensor : JOIN_ACCEPT\n", "")));
    assert!(!vanishes("sequenceDiagram\nA-)B: order\nB-)C: reserve\nC-)A: reserved"));
}

#[test]
fn a_corrected_wait_creates_its_question() {
    let mut model = opened(TRANSFER);
    let line = plan(&model).sequence().unwrap().choices[0].line;
    assumptions::choose_branch(&mut model, line, 1).unwrap();
    let mut list = List::new(&plan(&model), Flipped::default());
    let is_loss = |it: &Question| it.title.starts_with("If “warn owner” is lost");
    assert!(!asked(&model).iter().any(is_loss));
    assumptions::flip(&mut model, 0);
    list.update(&plan(&model), assumptions::flipped(&model));
    assert!(list.rows().iter().any(is_loss));
}

#[test]
fn no_two_questions_read_alike_or_share_a_key() {
    let repeated =
        "sequenceDiagram\nA-)B: save\nB->>B: save\nA-)B: save\nB->>B: save\nA-)C: save\nA-)C: \nA-)C: ";
    for text in [TRANSFER, repeated] {
        let all = questions(text);
        for (index, one) in all.iter().enumerate() {
            assert!(
                all[..index].iter().all(|it| it.title != one.title && it.key != one.key),
                "{}",
                one.title
            );
        }
    }
    assert!(titles(TRANSFER).iter().any(|it| it.starts_with("If “TransferDone” to Mailer is lost")));
}

#[test]
fn every_answer_can_replace_every_other_and_is_read_back_from_the_text() {
    let all = [Status::Open].into_iter().chain(Status::ANSWERS);
    let mut model = opened(TICKETS);
    for question in questions(TICKETS).into_iter().take(3) {
        assert_eq!(question.status(&plan(&model)), Status::Open);
        for status in all.clone().flat_map(|one| all.clone().flat_map(move |other| [one, other])) {
            review::answer(&mut model, &question, status);
            let text = plan(&model).sequence().unwrap().text.clone();
            let again = questions(&text).into_iter().find(|it| it.key == question.key).unwrap();
            assert_eq!(again.status(&imported(&text).1), status, "{text}");
        }
        review::answer(&mut model, &question, Status::Open);
    }
    assert_eq!(plan(&model).sequence().unwrap().text.trim(), TICKETS.trim());
}

#[test]
fn lanes_in_one_process_leave_no_question_open() {
    let text = input("one-process");
    let statuses = |text: &str| Vec::from_iter(questions(text).iter().map(|it| it.status(&imported(text).1)));
    let before = statuses(&text);
    assert!(before.len() > 3 && before.iter().all(|it| *it == Status::Open));
    let after = statuses(&format!("{text}\n%% lightcone: same process: Editor, History, Buffer, Cursor"));
    assert_eq!(after, vec![Status::SameProcess; before.len()]);

    let mut model = opened(&text);
    let question = asked(&model).remove(0);
    review::play(&mut model, &question);
    review::answer(&mut model, &question, Status::SameProcess);
    assert!(model.status().starts_with("Editor and History share a process"), "{}", model.status());
    assert!(!review::is_shown(&model, &question) && !screen::caption(&model).is_failure);
    undo::undo(&mut model);
    assert!(review::is_shown(&model, &question) && question.status(&plan(&model)) == Status::Open);
}

#[test]
fn an_answer_to_a_question_wins_over_a_general_one() {
    let find = |model: &Model, kind| {
        let is_wanted = |it: &Question| it.kind == kind && it.lines.contains(&3);
        asked(model).into_iter().find(|it| is_wanted(it) && (kind != Kind::HappensTwice || it.lines[0] == 3))
    };
    for general in ["same process: Shop, Bank, Books, Depot", "changes nothing: Shop -> Bank: charge card"] {
        let mut model = opened(ORDER);
        let crash = find(&model, Kind::StopsHalfway).unwrap();
        review::answer(&mut model, &crash, Status::CanHappen);
        let text = format!("{}%% lightcone: {general}\n", plan(&model).sequence().unwrap().text);
        let mut model = opened(&text);
        let repeat = find(&model, Kind::HappensTwice).unwrap();
        let implied = repeat.status(&plan(&model));
        assert_matches!(implied, Status::SameProcess | Status::ChangesNothing, "{text}");
        assert_eq!(crash.status(&plan(&model)), Status::CanHappen, "{text}");
        for (given, shown) in [(Status::Handled, Status::Handled), (Status::Open, implied)] {
            review::answer(&mut model, &crash, given);
            assert_eq!((crash.status(&plan(&model)), repeat.status(&plan(&model))), (shown, implied));
        }
    }
}

#[test]
fn a_shared_process_leaves_open_a_crash_or_a_race_that_involves_a_third_lane() {
    let mut model = opened(&format!("{ORDER}%% lightcone: same process: Shop, Depot\n"));
    let is_wanted = |it: &Question| it.kind == Kind::StopsHalfway && it.lines.contains(&6);
    let crash = asked(&model).into_iter().find(is_wanted).unwrap();
    assert_eq!(crash.status(&plan(&model)), Status::Open);
    assert!(crash.has_run() && !crash.text.contains("Shop and Depot"), "{}", crash.text);
    review::answer(&mut model, &crash, Status::SameProcess);
    let answer = crash.answer_text(crash.status(&plan(&model)), &plan(&model)).unwrap();
    assert!(answer.starts_with("Shop, Depot and B"), "{answer}");

    let race =
        "sequenceDiagram\nA->>Cache: store old\nB->>Cache: evict key\n%% lightcone: same process: A, Cache";
    for (text, status) in [(race.to_owned(), Status::Open), (format!("{race}, B"), Status::SameProcess)] {
        let question = questions(&text).into_iter().find(|it| it.kind == Kind::EitherOrder).unwrap();
        assert_eq!((question.status(&imported(&text).1), question.has_run()), (status, false));
    }
}

#[test]
fn the_run_of_a_question_marks_all_repeated_work() {
    let mut model = opened(ORDER);
    let question = asked(&model).into_iter().find(|it| it.title.starts_with("If “order” is sent again"));
    review::play(&mut model, &question.unwrap());
    model.dispatch(Msg::ToEnd);
    let stage = PictureCache::default().stage(&model, &model.lab_view((1_400.0, 900.0)), 0.0);
    let labels = Vec::from_iter(stage.picture.labels.into_iter().map(|it| it.text));
    assert_eq!(labels.iter().filter(|it| it.ends_with("again")).count(), 5, "{labels:?}");
    let violated = protocol::properties(&model).into_iter().find(Property::is_violated).unwrap();
    assert_eq!(violated.nodes.len(), 5);
}

#[test]
fn the_list_keeps_an_answered_row_and_unfolds_every_question() {
    let mut model = opened(TRANSFER);
    let mut list = List::new(&plan(&model), Flipped::default());
    let keys = |rows: &[Question]| Vec::from_iter(rows.iter().map(|it| it.key.clone()));
    let first = list.rows();
    review::play(&mut model, &first[0]);
    review::answer(&mut model, &first[0], Status::Handled);
    assert!(review::is_shown(&model, &first[0]) && told(&mut model).starts_with("In this run"));
    list.update(&plan(&model), Flipped::default());
    assert_eq!((first.len(), keys(&list.rows())), (3, keys(&asked(&model)[..4])));
    while list.first_folded().is_some() {
        list.unfold();
    }
    assert!(list.rows().len() > 7 && keys(&list.rows()) == keys(&asked(&model)));
}

#[test]
fn a_race_that_only_a_guess_prevents_says_so_and_turns_that_switch_off() {
    let text = "sequenceDiagram\nA->>Cache: store old\nB->>Cache: evict key";
    let race = questions(text).into_iter().find(|it| it.kind == Kind::EitherOrder).unwrap();
    assert!(race.title.starts_with("If “evict key” does not wait for “store old” and reaches Cache first"));
    assert!(race.text.starts_with("This run delays “store old”, and drops the guess"), "{}", race.text);
    let mut model = opened(text);
    review::play(&mut model, &race);
    assert_eq!(assumptions::flipped(&model), Flipped(1));
    assert!(told(&mut model).starts_with("In this run, “evict key” reached Cache before “store old”."));
}

#[test]
fn a_person_repeats_misses_or_stops_and_needs_no_network() {
    let story = "Ann->>Kiosk: choose\nKiosk->>Kiosk: hold seat\nKiosk-->>Ann: price\nAnn-)Till: pay\n\
        Till->>Till: hold coin\nAnn-)Till: tip\nTill->>Till: hold tip\nUsher-)Ann: call";
    let named = format!("sequenceDiagram\n{}", story.replace("Ann", "Guest"));
    for text in [&format!("sequenceDiagram\nactor Ann\n{story}"), &named] {
        let mut model = opened(text);
        assert!(asked(&model).len() > 3);
        let mut steps = String::new();
        for question in asked(&model) {
            review::play(&mut model, &question);
            let mut said = format!("{} {} {}", question.title, question.assumption, told(&mut model));
            model.dispatch(Msg::Seek(0));
            for _ in 0..40 {
                model.dispatch(Msg::Step);
                steps += &screen::caption(&model).text;
            }
            if question.kind == Kind::HappensTwice {
                defend(&mut model, "deduplicate");
                said += &told(&mut model);
            }
            let of_machines = ["network", "lose", "lost", "crash", "deliver", "duplicated", "Latency"];
            assert!(of_machines.iter().all(|word| !said.contains(word)), "{said}");
        }
        assert!(!steps.contains("crash") && steps.contains("Guest stops") == (*text == named), "{steps}");
    }
    let said = String::from_iter(questions(&named).iter().map(|it| format!("{} {}\n", it.title, it.text)));
    for part in [
        "If Guest repeats “choose”, what stops “hold seat” from happening twice? In this run, Guest misses “price”",
        "In this run, Guest repeats “pay”. The run",
        "If Guest misses “call”",
        "If Guest stops between",
    ] {
        assert!(said.contains(part), "{part}\n{said}");
    }
}

#[test]
fn a_fault_between_programs_states_that_they_are_apart() {
    let all = questions(&format!("{PAYMENT}Shop-)Books: close\nAudit-)Books: inspect"));
    for kind in [Kind::HappensTwice, Kind::StopsHalfway, Kind::EitherOrder, Kind::Vanishes] {
        assert!(all.iter().any(|it| it.kind == kind), "{kind:?}");
    }
    for question in &all {
        let premise =
            if question.kind == Kind::StopsHalfway { "are separate processes" } else { "network separates" };
        assert!(question.text.contains(premise), "{}", question.text);
    }
    assert!(all[0].text.contains("a network separates Shop and Bank"), "{}", all[0].text);
}

#[test]
fn a_reply_is_named_only_if_nothing_else_can_be_the_reply_or_its_cause() {
    let signed = "sequenceDiagram\nApp->>Notary: open file\nOwner->>Notary: sign\nNotary-->>App: signed";
    assert!(!connects(signed, 2, 4) && connects(&signed.replace("Owner->>", "%% "), 2, 4));
    let listed = "sequenceDiagram\nApp->>Safe: unlock\nSafe-->>App: wrong code\nSafe-->>App: contents";
    assert!(!connects(listed, 2, 3) && connects(&listed.replace("Safe-->>App: contents", ""), 2, 3));
    assert!([signed, listed].iter().all(|text| questions(text).iter().any(|it| it.lines == [2])));
}

#[test]
fn the_receivers_of_a_fan_out_do_not_wait_for_each_other() {
    let text = "sequenceDiagram\nHub-)Left: go\nHub-)Right: start\nLeft->>Disk: save a\nRight->>Tape: save b";
    assert_eq!(imported(text).1.sequence().unwrap().switches, []);
    assert!(connects(text, 3, 5) && !connects(text, 4, 5));
}

#[test]
fn a_repeated_charge_comes_before_repeated_records() {
    let records = "sequenceDiagram\nApp->>Api: submit order\nApi->>Db: insert order\nApi->>Log: publish order\n\
        Cron->>Db: save invoice\nCron->>Mail: email invoice\nCron->>Bank: ";
    for step in ["charge card", "POST /wallet/debit", "create payment"] {
        let all = questions(&format!("{records}{step}"));
        let is_charge = |it: &Question| it.kind == Kind::HappensTwice && it.title.contains(step);
        assert!(all[..review::FIRST_SHOWN].iter().any(is_charge), "{step}");
    }
}

#[test]
fn the_body_of_a_critical_block_runs_before_each_of_its_options() {
    let text = "sequenceDiagram\ncritical connect\nA->>B: dial\noption busy\nA->>A: wait\noption free\n\
        B->>C: ring\nend\nA->>B: bye";
    let labels = |model: &Model| {
        Vec::from_iter(plan(model).sequence().unwrap().lines.iter().map(|it| it.label.clone()))
    };
    let mut model = opened(text);
    assert_eq!(labels(&model), ["dial", "ring", "bye"]);
    for (option, expected) in [(0, &["dial", "bye"][..]), (1, &["dial", "wait", "bye"])] {
        assumptions::choose_branch(&mut model, 2, option).unwrap();
        assert_eq!(labels(&model), expected);
    }
    assert_eq!(labels(&opened(&text.replace("B->>C", "B->>A"))), ["dial", "bye"]);
}

//! The top floor: all that shows or changes the model.
//!
//! A component is a function of the [`page::Page`], which is `Copy`. It reads the model through `Page::part`, changes it by
//! `Page::send`, and opens or closes panels by `Page::arrange`.
//!
//! | module | job |
//! |---|---|
//! | `page` | messages to the model, signals derived from it, the loop of frames, and when the session is stored |
//! | `root`, `views`, `requests` | the session's start, its screens, and what the shell asks of it |
//! | `browser` | its addresses, a host page's commands, and dropped files |
//! | `lesson` | the guided form with the course map, and a lesson in the Lab |
//! | `lab` | the Lab's layout and its panels: controls, inspector, logs, measures and the fault matrix |
//! | `pictures` | the diagram, the world view and the table of events, with their menus and exports |
//! | `code` | the exercises and the sandbox |
//! | `teach` | the pages for teachers, own lessons, hand-ins and the reports to a SCORM platform |
//! | `dialogs` | its dialogs and notices |
//! | `exports` | the class for scripts, and what the build shows on the pages below `learn/` |

pub mod browser;
pub mod code;
pub mod dialogs;
pub mod exports;
pub mod lab;
pub mod lesson;
pub mod page;
pub mod pictures;
mod requests;
pub mod root;
pub mod teach;
pub mod views;

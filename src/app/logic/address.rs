//! URLs and links: the routes, the screens that they open, and the runs, figures and tasks that they encode.

pub mod link;
pub mod route;
pub mod shell;
pub mod sketch;
pub mod task_link;

//! Loading of users and conversations from memory tables and runs.

pub(crate) mod conversations;
pub(crate) mod reads;
pub(crate) mod state;
pub(crate) mod user_conversations;
pub(crate) mod users;
pub(crate) mod warm_up;

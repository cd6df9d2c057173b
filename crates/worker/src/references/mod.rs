//! Messages to which inbox entries and conversation lists refer. They are read from their conversations, on this worker
//! or on others.

pub(crate) mod fetches;
pub(crate) mod find;
pub(crate) mod pages;
pub(crate) mod state;

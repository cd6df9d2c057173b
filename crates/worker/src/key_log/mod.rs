//! Requests about the key log of a conversation. [`iris_vnode::key_log`] has the rules.

pub(crate) mod put;
pub(crate) mod read;
pub(crate) mod state;

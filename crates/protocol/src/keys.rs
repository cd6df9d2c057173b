//! The frames about the keys of end-to-end encryption.

pub mod key_log;
pub mod user_keys;

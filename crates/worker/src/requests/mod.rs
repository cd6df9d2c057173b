//! Client requests, one file each: accepted here, and decided once all data that they need is loaded.

pub(crate) mod account;
pub(crate) mod acknowledge;
pub(crate) mod attach;
pub(crate) mod block_user;
pub(crate) mod change_group;
pub(crate) mod directory;
pub(crate) mod keys;
pub(crate) mod leave_groups;
pub(crate) mod list_conversations;
pub(crate) mod list_devices;
pub(crate) mod mark_read;
pub(crate) mod notifications;
pub(crate) mod page;
pub(crate) mod read_group;
pub(crate) mod read_history;
pub(crate) mod read_inbox;
pub(crate) mod read_receipts;
pub(crate) mod read_roster;
pub(crate) mod register;
pub(crate) mod rename_device;
pub(crate) mod revoke;
pub(crate) mod revoke_device;
pub(crate) mod send_message;
pub(crate) mod set_flags;
pub(crate) mod settings;
pub(crate) mod typing;

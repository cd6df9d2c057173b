//! Accounts: a user's display name, credentials, open link and sessions.
//!
//! An account is one row at its user's vnode, so every change of it is one commit. The vnode never sees a password or
//! a secret, only their hashes. A user who gets tokens from a back-end needs no account.
//!
//! - [`Account`]: the state, and its row.
//! - [`AccountCall`], [`AccountAnswer`]: what edges and operators ask for, and the answers.
//! - [`decide`]: the rules. [`end_sessions`]: the only way in which a session ends.
//! - [`DirectoryEntry`]: a row of the user directory.

mod call;
mod codec;
mod decide;
mod directory;
mod state;
mod withdraw;

pub use call::{AccountAnswer, AccountCall, AccountRefusal, NewSession};
pub use decide::{Decision, Situation, decide};
pub use directory::{DIRECTORY_HOME, DirectoryEntry};
pub use state::{
    Account, Credential, DisplayName, InvalidDisplayName, Link, Passkey, PasskeyAlgorithm, PasswordHash,
    SecretHash, Session,
};
pub(crate) use withdraw::account_event;
pub use withdraw::{Changes, end_sessions};

//! Accounts: a user's display name, credentials, open link and sessions.
//!
//! An account is one row at its user's vnode, so every change of it is one commit. The vnode never sees a password or
//! a secret, only their hashes. A user who gets tokens from a back-end needs no account,
//! but gets a row for a token session: see [`PresentedToken`].
//!
//! - [`Account`]: the state, and its row.
//! - [`AccountCall`], [`AccountAnswer`]: what edges and operators ask for, and the answers.
//! - [`decide`]: the rules. [`end_sessions`]: the only way in which a session ends.
//! - [`Role`], [`permit`]: the rights of administrators and owners. [`Summary`]: what they see of a user.
//! - [`Bot`], [`ApiKey`], [`Manager`]: bots, their keys, and the users whom they manage.
//! - [`SignOn`], [`SignOnCall`]: the connection to a provider of single sign-on.
//! - [`ColleagueDecision`]: who may join open groups.
//! - [`Recovery`]: the wraps of the recovery key.
//! - [`CellCall`], [`Shard`], [`AuditEntry`]: the user directory and the audit log of a cell.
//! - [`Weights`]: the cell of its region in which a user belongs.
//! - [`Subscription`], [`NotificationCall`], [`Audience`]: notifications, and the devices that get them.

mod answer;
mod audit;
mod bot;
mod call;
mod cell_call;
mod codec;
mod colleague;
mod decide;
mod directory;
mod erase;
mod files;
mod groups;
mod notifications;
mod organisation;
mod permission;
mod recovery;
mod refusal;
mod role;
mod shard;
mod sign_on;
mod sign_on_call;
mod sign_on_index;
mod situation;
mod state;
mod summary;
mod token_session;
mod weights;
mod withdraw;
mod words;

pub use answer::AccountAnswer;
pub use audit::{AuditEntry, AuditId, AuditText, Outcome};
pub use bot::{
    ApiKey, Bot, BotCall, InvalidKeyId, InvalidScope, KeyDetails, KeyId, KeyMaker, Manager, ManagerCall,
    NewKey, Scope, Scopes,
};
pub use call::{AccountCall, CredentialChange, NewSession};
pub use cell_call::{CellCall, CellRow};
pub(crate) use codec::Field;
pub use colleague::{ColleagueCall, ColleagueDecision};
pub use decide::{Decision, decide};
pub use directory::{DIRECTORY_HOME, DirectoryEntry};
pub(crate) use erase::erase;
pub use files::{FileCall, FileCursor, ListedFile};
pub use groups::{GroupCursor, GroupOverview, groups_ever};
pub use notifications::{
    Audience, Mention, NotificationCall, NotificationOutcome, Subscriber, TestResult, is_silenced,
};
pub use organisation::{HandleKey, Setting};
pub use permission::permit;
pub use recovery::{Recovery, RecoveryChange, RecoveryKeyState, Wrap};
pub use refusal::AccountRefusal;
pub use role::{InvalidRole, Role};
pub use shard::{Shard, WordSearch};
pub use sign_on::{Confirmation, ExternalId, PROVIDER_NAMES, RefreshToken, SignOn, SignOnStatus};
pub use sign_on_call::{ConnectBy, SignOnCall};
pub use situation::Situation;
pub use state::{
    Account, Credential, DisplayName, InvalidDisplayName, Link, LinkMaker, PASSKEY_LABELS, Passkey,
    PasskeyAlgorithm, PasswordHash, SecretHash, Session, Subscription,
};
pub use summary::{DeviceDetails, SessionDates, Standing, Summary};
pub use token_session::{PresentedToken, UNLOCK_ONLY};
pub use weights::{UserCursor, Weights};
pub(crate) use withdraw::account_event;
pub use withdraw::{Changes, end_sessions};
pub use words::Words;

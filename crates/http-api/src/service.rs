//! The parts of the HTTP API that all requests share.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64};

use iris_edge::{ApiLimits, SystemClock};

use super::calls::Calls;
use super::directory::Directory;
use super::passwords::Hasher;
use super::user_handle::HandleKeys;
use crate::credentials::Credentials;
use crate::overview::Overview;

pub(super) struct Service {
    pub(super) calls: Calls,
    pub(super) hasher: Hasher,
    pub(super) credentials: Arc<Credentials>,
    /// `false` if the operator has switched notifications off.
    pub(super) has_notifications: bool,
    pub(super) limits: ApiLimits,
    /// Limits of the configuration file, which apply unless the organisation has set others.
    pub(super) configured: crate::config::Limits,
    /// Name of the organisation, as it was a moment ago.
    pub(super) organisation: std::sync::Mutex<Option<String>>,
    /// Addresses of the server. There are none if it has no name.
    pub(super) addresses: std::sync::Mutex<crate::address::Addresses>,
    /// `false` if the organisation wants no new wraps under passwords.
    pub(super) allows_password_recovery: AtomicBool,
    pub(super) overview: Overview,
    pub(super) clock: SystemClock,
    /// Searches wait at this lock while one of them reads the directory.
    pub(super) directory: tokio::sync::Mutex<Directory>,
    pub(super) handles: HandleKeys,
    /// Number of sign-ins that were refused since the last line in the log.
    pub(super) refused: AtomicU64,
}

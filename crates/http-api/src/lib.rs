//! The HTTP API of an edge: sign-in, the renewal of tokens, the search for users, and the console.
//! `docs/reference/http-api.md` describes its requests.
//!
//! Event loops pass whole requests to one thread, which works on a bounded number at a time. It keeps only rate
//! limits and a copy of the user directory of format 1: the user's vnode decides every sign-in and renewal ([`calls`]). Passwords are derived and hashed on two further threads.
//!
//! [`start`] starts it. This crate knows no worker and no store: it calls the cores through their link, as an event loop does.

#![forbid(unsafe_code)]

mod account;
mod admin;
mod attestation;
mod audit;
mod body;
mod calls;
mod directory;
mod handle_keys;
mod host;
mod leavers;
mod name_salt;
mod notifications;
mod open_groups;
mod organisation;
mod passkeys;
mod password_check;
mod password_rules;
mod password_salt;
mod passwords;
mod pictures;
mod problem;
mod provider;
mod provider_changes;
mod provider_only;
mod provider_returns;
mod provider_rules;
mod recovery;
mod request;
mod response;
mod routes;
mod server_state;
mod service;
mod service_thread;
mod sessions;
mod sign_in;
mod sign_on;
mod token_holder;
mod user_handle;
mod user_name;
mod users;
mod v2;

pub use calls::Answers;
pub use host::{Overview, TokenSecrets};
pub use organisation::Api;
pub use provider::{DOCTOR_STATE, Provider, SHORT_REFRESH_TOKENS, callback_target};
pub use provider_rules::{ANY_DOMAIN, NoAccount, ProviderRules, display_name};
pub use server_state::{BackupCheck, BackupsState, CertificateState, ClusterState, DiskState, ServerState};
pub use service_thread::{ApiConfig, start};

//! The client protocol: its frames, their encoding, and the state machines for both ends of a connection.
//!
//! The crate uses no sockets, TLS or clocks: callers pass in bytes and the time, and get back events, bytes and
//! deadlines. Requests are decided in `iris-vnode`. A client's retries and stored state are in `iris-client-core`.
//! The server's end of HTTP and of WebSockets is in `iris-http`.
//! `docs/reference/protocol.md` describes the protocol for people who write a client in another language.
//!
//! - [`server::ServerConnection`]: the server's end of a connection.
//! - [`client::ClientConnection`]: the client's end.
//! - [`ClientFrame`], [`ServerFrame`]: encode and decode every frame of both protocol versions. Each request has a
//!   module of its own, which documents the byte layouts of its frames.

#![forbid(unsafe_code)]

pub mod acknowledge;
mod attributes;
pub mod authenticate;
pub mod batch;
pub mod block_user;
pub mod change_group;
pub mod client;
pub mod create_group;
pub mod drain;
pub mod entry;
pub mod files;
pub mod frame;
mod framing;
pub mod hello;
pub mod hooks;
pub mod keys;
mod list_askers;
mod list_blocked;
pub mod list_conversations;
pub mod list_devices;
pub mod load;
pub mod mark_read;
pub mod negotiation;
mod output;
mod payload;
pub mod ping;
pub mod presence;
pub mod queued;
mod quiet_hours;
pub mod read_group;
pub mod read_history;
pub mod read_inbox;
mod read_pins;
pub mod read_receipts;
pub mod read_roster;
pub mod refusal;
pub mod relay;
pub mod rename_device;
pub mod revoke_device;
pub mod send_message;
pub mod server;
pub mod set_flags;
pub mod settings;
pub mod typing;
pub mod wire;

pub use frame::{ClientFrame, FrameTooLong, ServerFrame, opcode};
pub use negotiation::{Capabilities, DrainHint, ServerLimits, Versions};
pub use wire::{DecodeError, RefusedRequest};

/// Name of this protocol in a TLS handshake (ALPN). A listener that also serves browsers recognises other clients by it.
pub const ALPN: &[u8] = b"iris";

//! `iris-client-core` for JavaScript, compiled to WebAssembly.
//!
//! This crate converts between JSON and the types of `iris-client-core`, which makes all decisions. Commands and events
//! are those of `iris chat --json` (`iris-client-json`). It has no socket, clock, randomness or database: the TypeScript
//! SDK (`web/sdk`) provides those of the browser.
//!
//! - [`Machine`] is one device of a user. It also runs natively, for tests.
//! - `bindings.rs` exports it to JavaScript with wasm-bindgen, only for `wasm32`, `files.rs` the encryption of files, and
//!   `export.rs` the writing of exports.
//! - [`iris_client_json::machine`] has the JSON types around events, from which those of TypeScript are generated.
//!
//! Offsets, `seq` and times in milliseconds are JSON numbers. They are exact up to 2^53 and stay far below.

#[cfg(target_arch = "wasm32")]
mod bindings;
#[cfg(feature = "vectors")]
#[allow(clippy::unwrap_used, clippy::indexing_slicing)]
#[path = "../../protocol/tests/vectors/client_fields.rs"]
mod client_fields;
mod command;
#[cfg(target_arch = "wasm32")]
mod export;
#[cfg(target_arch = "wasm32")]
mod files;
#[cfg(feature = "vectors")]
#[allow(clippy::unwrap_used, clippy::indexing_slicing)]
#[path = "../../protocol/tests/vectors/items.rs"]
mod items;
#[cfg(feature = "vectors")]
#[allow(clippy::unwrap_used, clippy::indexing_slicing)]
#[path = "../../protocol/tests/vectors/key_fields.rs"]
mod key_fields;
mod machine;
mod options;
#[cfg(feature = "vectors")]
#[allow(clippy::unwrap_used, clippy::indexing_slicing)]
#[path = "../../protocol/tests/vectors/quiet_fields.rs"]
mod quiet_fields;
#[cfg(feature = "vectors")]
#[allow(clippy::unwrap_used, clippy::indexing_slicing)]
#[path = "../../protocol/tests/vectors/server_fields.rs"]
mod server_fields;
#[cfg(target_arch = "wasm32")]
mod unicode;
#[cfg(feature = "vectors")]
mod vectors;

pub use command::commands;
pub use iris_client_json::machine::OutputJson;
pub use machine::{DamagedTable, InvalidJson, Machine, StartError};
pub use options::{Encryption, InvalidOptions};

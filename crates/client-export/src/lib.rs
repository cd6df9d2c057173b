//! Writes chats and a user's own data as a ZIP file that is readable without Iris. `docs/reference/export.md` has its format.
//!
//! [`export`] reads the timeline page by page with the commands of `docs/reference/chat-json.md`, and hands on the file's bytes as
//! they arise. It holds one page of the export at a time, so its memory does not grow with the length of a chat.
//!
//! Pure: this crate has no socket, clock or disk. A [`Device`] runs the commands, downloads the files, and takes the bytes. The
//! Rust SDK is one, and the WebAssembly of the TypeScript SDK another.
//!
//! - `device.rs`, `report.rs`: what an export needs, and what it tells.
//! - `run.rs`: the whole export. `chat.rs`: one chat. `reader.rs`: the pages of its timeline.
//! - `record.rs`: an item as JSON. `html.rs`, `pages.rs`, `words.rs`: items and pages as HTML.
//! - `archive.rs`, `paths.rs`: the ZIP file, and the names in it.

#![forbid(unsafe_code)]

mod archive;
mod chat;
mod device;
mod html;
mod pages;
mod paths;
mod reader;
mod record;
mod report;
mod run;
mod words;

pub use device::{Device, Error, Plan};
pub use paths::file_name;
pub use report::{ExportCounts, ExportProgress};
pub use run::export;

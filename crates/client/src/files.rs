//! Uploads and downloads. The client core encrypts files and gets their tickets; this module does HTTP and the local files.
//!
//! An upload is encrypted once into the state directory (`seal.rs`), and then has a row in the database. Its parts go to
//! the server (`upload.rs`), and one transaction exchanges the row for a message in the outbox. `transfers.rs` runs these
//! steps, and the downloads (`download.rs`).

mod download;
mod error;
mod folder;
mod http;
mod picture;
mod progress;
mod seal;
mod transfer;
mod transfers;
mod upload;

pub(crate) use download::create_free;
pub use error::TransferError;
pub(crate) use folder::{Folder, Scratch, blocking};
pub(crate) use transfer::Upload;
pub use transfer::{MetadataFallback, NewFile, Transfer, TransferNumber, TransferState};
pub(crate) use transfers::{Opened, TransferEvent, Transfers, UploadChange};

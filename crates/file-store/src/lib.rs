//! The encrypted parts of users' files, in a directory or on S3.
//!
//! Each part is one object, named `CELL/FILE/PART`, which is written once. The crate decides no rights and knows no
//! messages: the vnodes have the rows that say which files are needed.
//!
//! - [`FileStore`]: the files of one cell.
//! - [`Bucket`]: the address of an S3 bucket, and its credentials.
//! - [`hold_removals`]: keeps the files in a directory while a backup copies them.

#![forbid(unsafe_code)]

mod directory;
mod error;
mod objects;
mod s3;
mod store;

pub use directory::hold_removals;
pub use error::FileStoreError;
pub use object_store::aws::AwsCredential;
pub use s3::{Bucket, Credentials};
pub use store::{Access, DELETE, FileStore};

//! Requests about the files that users have sent.

use serde::{Deserialize, Serialize};

use crate::files::Selection;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum FilesRequest {
    /// Counts some of the selected files. The reply is a [`crate::files::Page`] as JSON.
    Count(Selection),
    /// Removes some of the selected files, and counts them in the same way.
    Remove(Selection),
    /// An encoded call about the rows of files, from a command that reads the parts itself. The reply is the encoded answer
    /// in Base64.
    Call(Vec<u8>),
}

//! Files: tickets for uploads and downloads, the quota of users, and the release of files that are no longer needed.
//! The worker never sees their parts.

pub(crate) mod collect_file;
pub(crate) mod create_file;
pub(crate) mod file_call;
pub(crate) mod open_file;
pub(crate) mod quota;
pub(crate) mod read;
pub(crate) mod state;

use iris_types::files::{FileGrant, FileRefusal, FileTicket, StoredFile};
use iris_types::placement::name_hash;
use iris_types::request::Answer;
use iris_types::{Format, UserId};
use iris_vnode::ChunkNumber;

use crate::answers::answer_caller;
use crate::commands::Caller;
use crate::context::Context;

/// Text of the defect that is reported if a command about a file is decided before its conversation is loaded.
const NOT_LOADED: &str = "a file of a conversation that is not loaded";

/// Returns `true` if the server has a file store, and the format of the data has rows for files.
fn has_files(cx: &Context) -> bool {
    cx.config.limits.has_files && cx.format >= Format::FILES
}

/// Returns a ticket without the signature, which the edge adds.
fn ticket(cx: &Context, user: &UserId, stored: StoredFile, size: u64, is_upload: bool) -> FileTicket {
    let user_hash = name_hash(user.as_bytes());
    let grant = FileGrant { is_upload, cell: cx.config.cells.own(), stored, size, user_hash };
    FileTicket { size, ticket: grant.to_string() }
}

/// Answers a request for a ticket once `chunk` is committed.
fn answer(cx: &mut Context, caller: &Caller, result: Result<FileTicket, FileRefusal>, chunk: ChunkNumber) {
    answer_caller(cx, caller, Answer::FileTicket(result), chunk);
}

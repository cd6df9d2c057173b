//! The content of messages beyond plain text. `docs/reference/content.md` has the schema.
//!
//! - `model.rs`, `cbor.rs`: the content, and its bytes.
//! - `draft.rs`, `error.rs`: content on its way through the outbox.
//! - `deletion.rs`: the messages that a deletion covers.
//! - `shown.rs`: the form in which events carry content.
//! - `text/`: formatting, links and mentions.
//! - `notice.rs`: the parts of a webhook's notice.
//! - `poll.rs`: the question and options of a poll.
//! - `file.rs`, `file_name.rs`, `media_type.rs`: the parts of files that need no network or disk.

mod cbor;
mod deletion;
mod draft;
mod error;
mod file;
mod file_name;
mod media_type;
mod model;
mod notice;
mod poll;
mod shown;
mod text;

pub use cbor::{is_forwarded, limit_of, poll_of};
pub use deletion::Deletion;
pub use draft::Draft;
pub use error::ContentError;
pub use file::{FileInfo, FileOpener, FileSealer};
pub use file_name::clean_file_name;
pub use media_type::{picture_type, safe_media_type};
pub use model::{Content, Reference};
pub use notice::{NoticeBlock, NoticeSection, ShownNotice};
pub use poll::Poll;
pub use shown::{
    Details, has_ended, is_custom, is_hidden, is_relation, marked_as_doubtful, placeholder, show, show_as,
};
pub use text::{
    Piece, is_all, link_pieces, mark_mentions_of_all, member_named, mentioned, mentions, pieces,
    resolve_mentions,
};

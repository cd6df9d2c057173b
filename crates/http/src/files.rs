//! Requests for the parts of files. Ticket, path and length are checked, and memory is reserved, before a body is read.

use std::fmt;

use iris_server_limits::FILE_RETRY_AFTER_MS;
use iris_types::files::FileGrant;
use iris_types::{FileId, Timestamp};

use crate::body::Framing;
use crate::{ApiResponse, FILES_PATH, NOT_FOUND, RequestHead};

/// The checks of a request that need the state of the server. They run on an event loop, so they must not block.
pub trait FileGate: Send + Sync {
    /// Returns the claims of a ticket. `None` if this server has not signed it, or if it has expired.
    fn verify(&self, ticket: &str, now: Timestamp) -> Option<FileGrant>;

    /// Reserves the memory for one part.
    ///
    /// # Errors
    /// The server has no room for the request now.
    fn reserve(&self, grant: &FileGrant, action: FileAction) -> Result<PartMemory, FileProblem>;
}

/// The memory that is reserved for one part. It is given back when this value is dropped.
pub type PartMemory = Box<dyn Send + Sync>;

/// A request that its ticket allows.
pub struct FileRequest {
    pub grant: FileGrant,
    pub action: FileAction,
    /// The part for [`FileAction::Put`], which has the right length. Otherwise it is empty.
    pub body: Vec<u8>,
    pub memory: PartMemory,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileAction {
    /// Lists the numbers of the stored parts.
    List,
    Get(u32),
    Put(u32),
}

/// Reason why a request for a file is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileProblem {
    #[error("This server has no store for files.")]
    Off,
    #[error("The ticket is missing, has expired, or is not for this request. Ask for a new one.")]
    BadTicket,
    #[error("The file has no such part, or Content-Length is not the length of the part.")]
    BadPart,
    #[error("A part is stored with PUT and read with GET. GET also lists the parts.")]
    Method,
    #[error("The server does not have this part.")]
    NoPart,
    #[error("Too many parts are under way. Try again.")]
    Busy,
    #[error("The store for files does not answer. Try again.")]
    Unavailable,
    #[error("The server's disk is nearly full, so it takes no files.")]
    DiskFull,
}

impl FileRequest {
    /// Checks the head of a request below [`FILES_PATH`]. The returned request has no body yet.
    pub(crate) fn admit(
        head: &RequestHead,
        gate: &dyn FileGate,
        now: Timestamp,
    ) -> Result<Self, FileProblem> {
        let grant = bearer(head).and_then(|ticket| gate.verify(ticket, now)).ok_or(FileProblem::BadTicket)?;
        let path = head.path().strip_prefix(FILES_PATH).unwrap_or_default();
        let (id, part) = path.split_once('/').map_or((path, None), |(id, part)| (id, Some(part)));
        if FileId::parse(id) != Some(grant.stored.file) {
            return Err(FileProblem::BadTicket);
        }
        let part = part.map(|part| numbered_part(&grant, part).ok_or(FileProblem::BadPart)).transpose()?;
        let (action, body_bytes) = match (head.method(), part) {
            ("GET", None) => (FileAction::List, 0),
            ("GET", Some((part, _))) if !grant.is_upload => (FileAction::Get(part), 0),
            ("PUT", Some((part, bytes))) if grant.is_upload => (FileAction::Put(part), bytes),
            ("GET" | "PUT", Some(_)) => return Err(FileProblem::BadTicket),
            _ => return Err(FileProblem::Method),
        };
        if head.framing() != Framing::Length(body_bytes) {
            return Err(FileProblem::BadPart);
        }
        Ok(Self { grant, action, body: Vec::new(), memory: gate.reserve(&grant, action)? })
    }
}

fn bearer(head: &RequestHead) -> Option<&str> {
    let value = str::from_utf8(head.single("authorization").ok()??).ok()?;
    let (scheme, ticket) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| ticket.trim_start())
}

/// Returns the number and the length of the part that `text` names. `None` if the file has no such part.
fn numbered_part(grant: &FileGrant, text: &str) -> Option<(u32, usize)> {
    let part = text.parse().ok().filter(|_| !text.starts_with('+'))?;
    Some((part, grant.part_bytes(part)?))
}

impl FileProblem {
    /// Returns the status of the response, and the name of the error in its body.
    const fn status_and_name(self) -> ((u16, &'static str), &'static str) {
        match self {
            Self::Off => (NOT_FOUND, "files_off"),
            Self::BadTicket => ((401, "Unauthorized"), "bad_ticket"),
            Self::BadPart => ((400, "Bad Request"), "bad_part"),
            Self::Method => ((405, "Method Not Allowed"), "method_not_allowed"),
            Self::NoPart => (NOT_FOUND, "no_part"),
            Self::Busy => ((503, "Service Unavailable"), "busy"),
            Self::Unavailable => ((503, "Service Unavailable"), "unavailable"),
            Self::DiskFull => ((507, "Insufficient Storage"), "disk_full"),
        }
    }
}

impl From<FileProblem> for ApiResponse {
    fn from(problem: FileProblem) -> Self {
        let (status, name) = problem.status_and_name();
        let mut headers = vec![("Content-Type", "application/json".to_owned())];
        match problem {
            FileProblem::BadTicket => headers.push(("WWW-Authenticate", "Bearer".to_owned())),
            FileProblem::Method => headers.push(("Allow", "GET, PUT".to_owned())),
            FileProblem::Busy | FileProblem::Unavailable => {
                headers.push(("Retry-After", FILE_RETRY_AFTER_MS.div_ceil(1_000).to_string()));
            }
            _ => {}
        }
        // No message has a character that JSON would have to escape.
        Self { status, headers, body: format!(r#"{{"error":"{name}","message":"{problem}"}}"#).into() }
    }
}

/// Leaves out the body, which is large.
impl fmt::Debug for FileRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "FileRequest({:?})", self.action)
    }
}

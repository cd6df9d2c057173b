//! Parser for the head of an HTTP/1.1 request: its request line and headers (RFC 9112). Only requests to the API
//! and for files may have a body. Ambiguous heads are refused, because attackers use them to smuggle requests past a proxy.

use std::fmt;
use std::ops::Range;

use iris_server_limits::{
    API_BODY_BYTES_MAX, API_V2_BODY_BYTES_MAX, HOOK_BODY_BYTES_MAX, HTTP_HEAD_BYTES_MAX, HTTP_HEADERS_MAX,
};
use iris_types::Monotonic;
use iris_types::limits::HTTP_HEAD_MS_MAX;

use crate::api::ApiVersion;
use crate::body::Framing;
use crate::{API_PATH, API_V2_PATH, FILES_PATH, HOOKS_PATH};

/// Incremental parser for the head of an HTTP request: its request line and headers. It buffers at most
/// [`HTTP_HEAD_BYTES_MAX`] bytes, and is ready for the next request once a head is complete.
pub struct HeadReader {
    bytes: Vec<u8>,
    line_begins: usize,
    lines: usize,
    /// `true` if an empty line has come before the request line, which is ignored once (RFC 9112 section 2.2).
    has_skipped_line: bool,
    /// Version of the API that the complete request line names, if any.
    api: Option<ApiVersion>,
    opened_at: Monotonic,
}

/// Result of [`HeadReader::receive`].
#[derive(Debug)]
pub struct HeadProgress {
    /// Number of input bytes that were processed. The remaining bytes follow the end of the head, and the caller has to
    /// handle them.
    pub consumed: usize,
    /// The head if it is complete, otherwise `None`.
    pub head: Option<RequestHead>,
}

/// The request line and headers of an HTTP request. All lines are well formed, and there is exactly
/// one header `Host`.
pub struct RequestHead {
    bytes: Vec<u8>,
    line: RequestLine,
    framing: Framing,
}

/// Positions of the parts of the request line.
struct RequestLine {
    method: Range<usize>,
    /// Host and port of an absolute target, `None` if the target is only a path.
    host: Option<Range<usize>>,
    /// Path and query.
    target: Range<usize>,
    is_old: bool,
}

/// Reason why the head of a request is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HeadError {
    #[error(
        "the headers are longer than {HTTP_HEAD_BYTES_MAX} bytes; in a browser, delete the cookies of this domain"
    )]
    TooLong,
    #[error("the head has more than {HTTP_HEADERS_MAX} headers")]
    TooManyHeaders,
    #[error("a line does not end with CR LF")]
    LineBreak,
    #[error("the head has a control character")]
    ControlCharacter,
    #[error("the first line is not `METHOD /path HTTP/1.1`, or 1.0")]
    RequestLine,
    /// A header line is malformed: it has no valid name, has a space before the colon, or is continued on a second
    /// line.
    #[error("a line is not `Name: value`")]
    Header,
    #[error("there is not exactly one valid header `Host`")]
    Host,
    #[error("a header that has one value is there twice")]
    Repeated,
    #[error("only requests to {API_PATH} may have a body")]
    Body,
    #[error(
        "a body needs either a number in `Content-Length`, or HTTP/1.1 with `Transfer-Encoding: chunked`"
    )]
    Framing,
    #[error("`chunked` is the only transfer coding that this server knows")]
    TransferCoding,
    #[error("`100-continue` is the only expectation that this server knows")]
    Expectation,
    #[error("the body is longer than {0} bytes")]
    BodyTooLong(usize),
}

impl HeadReader {
    /// Creates a reader. The client has to send the head within a limited time from now on.
    #[must_use]
    pub fn new(now: Monotonic) -> Self {
        Self {
            bytes: Vec::new(),
            line_begins: 0,
            lines: 0,
            has_skipped_line: false,
            api: None,
            opened_at: now,
        }
    }

    /// Restarts the time limit within which the client has to send the head. Called when the server has sent its
    /// responses and resumes reading, so that the pause does not count against the client.
    pub fn restart(&mut self, now: Monotonic) {
        self.opened_at = now;
    }

    /// Processes received bytes up to the end of the head.
    ///
    /// # Errors
    /// [`HeadError`] if a line is not valid or a limit is exceeded, even if the head is incomplete. No further bytes
    /// may be passed after an error.
    pub fn receive(&mut self, bytes: &[u8]) -> Result<HeadProgress, HeadError> {
        for (at, byte) in bytes.iter().enumerate() {
            self.take(*byte)?;
            if *byte == b'\n' && self.ends_line()? {
                let head = RequestHead::parse(std::mem::take(&mut self.bytes))?;
                *self = Self::new(self.opened_at);
                return Ok(HeadProgress { consumed: at + 1, head: Some(head) });
            }
        }
        Ok(HeadProgress { consumed: bytes.len(), head: None })
    }

    /// Returns the time by which the client has to complete the head.
    #[must_use]
    pub fn deadline(&self) -> Monotonic {
        self.opened_at.plus_millis(HTTP_HEAD_MS_MAX)
    }

    /// Returns `true` if a part of a head has been received.
    pub(crate) fn has_begun(&self) -> bool {
        !self.bytes.is_empty()
    }

    /// Returns the version of the API that the incomplete or refused head is for, if any. The request line may be malformed,
    /// or lack its end.
    pub(crate) fn api(&self) -> Option<ApiVersion> {
        if self.lines > 0 {
            return self.api;
        }
        ApiVersion::of_path(self.bytes.split(|byte| *byte == b' ').nth(1)?)
    }

    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.bytes.capacity()
    }

    fn take(&mut self, byte: u8) -> Result<(), HeadError> {
        let is_behind_return = self.bytes.last() == Some(&b'\r');
        if is_behind_return != (byte == b'\n') {
            return Err(HeadError::LineBreak);
        }
        if byte.is_ascii_control() && !matches!(byte, b'\r' | b'\n' | b'\t') {
            return Err(HeadError::ControlCharacter);
        }
        if self.bytes.len() == HTTP_HEAD_BYTES_MAX {
            return Err(HeadError::TooLong);
        }
        self.bytes.push(byte);
        Ok(())
    }

    /// Handles the end of a line. Returns `true` if the line is empty, which ends the head. Fails if the request line
    /// is missing or there are too many headers.
    fn ends_line(&mut self) -> Result<bool, HeadError> {
        let is_empty = self.bytes.len() == self.line_begins + 2;
        match (is_empty, self.lines) {
            (true, 0) if self.has_skipped_line => return Err(HeadError::RequestLine),
            (true, 0) => {
                self.has_skipped_line = true;
                self.bytes.clear();
                return Ok(false);
            }
            (true, _) => return Ok(true),
            (false, lines) if lines > HTTP_HEADERS_MAX => return Err(HeadError::TooManyHeaders),
            (false, 0) => self.api = self.api(),
            (false, _) => {}
        }
        self.lines += 1;
        self.line_begins = self.bytes.len();
        Ok(false)
    }
}

impl RequestHead {
    /// Parses and validates a complete head. The caller has checked that `bytes` contains no forbidden control
    /// characters and ends with an empty line.
    fn parse(bytes: Vec<u8>) -> Result<Self, HeadError> {
        let line = RequestLine::parse(&bytes).ok_or(HeadError::RequestLine)?;
        let mut head = Self { bytes, line, framing: Framing::Length(0) };
        if !head.lines().all(is_header) {
            return Err(HeadError::Header);
        }
        let host = head.single("host").map_err(|_| HeadError::Host)?.ok_or(HeadError::Host)?;
        if !is_host(host) {
            return Err(HeadError::Host);
        }
        head.framing = head.announced_framing()?;
        if !head.is_old() && !head.elements("expect").all(|one| one.eq_ignore_ascii_case(b"100-continue")) {
            return Err(HeadError::Expectation);
        }
        Ok(head)
    }

    fn announced_framing(&self) -> Result<Framing, HeadError> {
        let framing = match (self.single("content-length")?, self.single("transfer-encoding")?) {
            (None, None) => Framing::Length(0),
            (Some(digits), None) if !digits.is_empty() && digits.iter().all(u8::is_ascii_digit) => {
                Framing::Length(text(digits).parse().unwrap_or(usize::MAX))
            }
            (None, Some(_)) if !self.is_old() => self.transfer_coding()?,
            _ => return Err(HeadError::Framing),
        };
        match framing {
            Framing::Length(0) => Ok(framing),
            // The ticket says how long the body has to be.
            _ if self.is_for_files() => Ok(framing),
            // The API refuses a post that is too long, because it tells the group.
            _ if self.is_post_to_hook() => Ok(framing),
            _ if !self.is_for_api() => Err(HeadError::Body),
            Framing::Length(bytes) if bytes > self.body_bytes_max() => {
                Err(HeadError::BodyTooLong(self.body_bytes_max()))
            }
            _ => Ok(framing),
        }
    }

    /// Checks the header `Transfer-Encoding`. Unless its last coding is `chunked`, the body has no end (RFC 9112 section 6.3).
    fn transfer_coding(&self) -> Result<Framing, HeadError> {
        match self.elements("transfer-encoding").enumerate().last() {
            Some((0, last)) if last.eq_ignore_ascii_case(b"chunked") => Ok(Framing::Chunked),
            Some((_, last)) if last.eq_ignore_ascii_case(b"chunked") => Err(HeadError::TransferCoding),
            _ => Err(HeadError::Framing),
        }
    }

    /// Returns `true` if the HTTP API answers the request. Only version 2 answers `HEAD`.
    #[must_use]
    pub fn is_for_api(&self) -> bool {
        self.is_for_api_v2() || (self.path().starts_with(API_PATH) && self.method() != "HEAD")
    }

    /// Returns `true` if version 2 of the HTTP API answers the request.
    #[must_use]
    pub fn is_for_api_v2(&self) -> bool {
        self.path().starts_with(API_V2_PATH)
    }

    /// Returns the maximum length of a body for the API, or of any chunked body.
    pub(crate) fn body_bytes_max(&self) -> usize {
        if self.is_post_to_hook() {
            HOOK_BODY_BYTES_MAX
        } else if self.is_for_api_v2() || self.path() == "/api/v1/pictures/set" {
            API_V2_BODY_BYTES_MAX
        } else {
            API_BODY_BYTES_MAX
        }
    }

    /// Returns `true` for the paths of version 1 that the SDKs use, and that the port of the frames therefore has, too.
    pub(crate) fn is_for_all_devices(&self) -> bool {
        ["/api/v1/groups/", "/api/v1/pictures/"].iter().any(|start| self.path().starts_with(start))
    }

    pub(crate) fn is_post_to_hook(&self) -> bool {
        self.method() == "POST" && self.path().starts_with(HOOKS_PATH)
    }

    /// Returns `true` if the request is about a file that a user has sent. `HEAD` is not.
    #[must_use]
    pub fn is_for_files(&self) -> bool {
        self.path().starts_with(FILES_PATH) && self.method() != "HEAD"
    }

    pub(crate) fn framing(&self) -> Framing {
        self.framing
    }

    /// Returns `true` if the client waits for the response 100 before it sends the body (RFC 9110 section 10.1.1).
    pub(crate) fn expects_continue(&self) -> bool {
        self.framing != Framing::Length(0) && !self.is_old() && self.lists("expect", "100-continue")
    }

    #[must_use]
    pub fn method(&self) -> &str {
        self.part(&self.line.method)
    }

    /// Returns path and query as the client wrote them. Escaped characters are not decoded.
    #[must_use]
    pub fn target(&self) -> &str {
        self.part(&self.line.target)
    }

    /// Returns `true` for HTTP/1.0, which proxies such as nginx use by default. The connection then closes after the
    /// response, and cannot become a WebSocket.
    #[must_use]
    pub fn is_old(&self) -> bool {
        self.line.is_old
    }

    /// Returns the path: the target without the query.
    #[must_use]
    pub fn path(&self) -> &str {
        // An absolute target may end behind its host.
        self.target().split('?').next().filter(|path| !path.is_empty()).unwrap_or("/")
    }

    /// Returns the name of the server, with the port if it is not the default one. That of an absolute target replaces the
    /// header `Host` (RFC 9112 section 3.2.2).
    #[must_use]
    pub fn host(&self) -> &str {
        match &self.line.host {
            Some(host) => self.part(host),
            None => text(self.values("host").next().unwrap_or_default()),
        }
    }

    /// Returns the values of all headers with this name, without spaces around them. The case of the name does not
    /// matter.
    pub fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a [u8]> {
        let headers = self.lines().filter_map(header);
        headers.filter(move |(other, _)| other.eq_ignore_ascii_case(name.as_bytes())).map(|(_, value)| value)
    }

    /// Returns the value of a header that may occur only once. `None` if it is missing.
    ///
    /// # Errors
    /// [`HeadError::Repeated`] if it occurs more than once.
    pub fn single<'a>(&'a self, name: &'a str) -> Result<Option<&'a [u8]>, HeadError> {
        let mut values = self.values(name);
        let value = values.next();
        if values.next().is_some() { Err(HeadError::Repeated) } else { Ok(value) }
    }

    /// Returns `true` if a header with this name contains `word` in its comma-separated list. Case does not matter.
    #[must_use]
    pub fn lists(&self, name: &str, word: &str) -> bool {
        self.elements(name).any(|other| other.eq_ignore_ascii_case(word.as_bytes()))
    }

    /// Returns the elements of the comma-separated lists in all headers with this name, without empty ones.
    pub(crate) fn elements<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a [u8]> {
        let elements = self.values(name).flat_map(|value| value.split(|byte| *byte == b','));
        elements.map(trim).filter(|element| !element.is_empty())
    }

    fn part(&self, range: &Range<usize>) -> &str {
        text(self.bytes.get(range.clone()).unwrap_or_default())
    }

    /// Returns the header lines, which are between the request line and the empty line.
    fn lines(&self) -> impl Iterator<Item = &[u8]> {
        let lines =
            self.bytes.split(|byte| *byte == b'\n').map(|line| line.strip_suffix(b"\r").unwrap_or(line));
        lines.skip(1).take_while(|line| !line.is_empty())
    }
}

impl RequestLine {
    /// Parses the first line of a head. Returns `None` if it is not valid.
    fn parse(bytes: &[u8]) -> Option<Self> {
        let line = bytes.split(|byte| *byte == b'\r').next()?;
        let mut parts = line.split(|byte| *byte == b' ');
        let method = parts.next().filter(|method| is_token(method))?;
        let target =
            parts.next().filter(|url| url.iter().all(|byte| byte.is_ascii_graphic() && *byte != b'#'))?;
        let version = parts.next().filter(|version| matches!(*version, b"HTTP/1.0" | b"HTTP/1.1"))?;
        if parts.next().is_some() {
            return None;
        }
        let begins = method.len() + 1;
        let host = if target.starts_with(b"/") { None } else { Some(host_of_url(text(target))?) };
        let host = host.map(|host| begins + host.start..begins + host.end);
        Some(Self {
            method: 0..method.len(),
            target: host.as_ref().map_or(begins, |host| host.end)..begins + target.len(),
            host,
            is_old: version == b"HTTP/1.0",
        })
    }
}

/// Returns the position of host and port in a URL. Returns `None` unless it is one of HTTP or HTTPS without a user.
fn host_of_url(url: &str) -> Option<Range<usize>> {
    let (scheme, rest) = url.split_once("://")?;
    let host = rest.split(['/', '?']).next()?;
    let is_http = scheme.eq_ignore_ascii_case("http") || scheme.eq_ignore_ascii_case("https");
    let begins = url.len() - rest.len();
    (is_http && is_host(host.as_bytes())).then_some(begins..begins + host.len())
}

fn header(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let colon = line.iter().position(|byte| *byte == b':')?;
    Some((line.get(..colon)?, trim(line.get(colon + 1..)?)))
}

/// Returns `true` if the line has the form `Name: value`.
pub(crate) fn is_header(line: &[u8]) -> bool {
    header(line).is_some_and(|(name, _)| is_token(name))
}

fn trim(value: &[u8]) -> &[u8] {
    value.trim_ascii()
}

fn is_token(name: &[u8]) -> bool {
    let is_of_token = |byte: &u8| byte.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(byte);
    !name.is_empty() && name.iter().all(is_of_token)
}

/// Returns `true` if the text can be the name of a server, with or without a port.
pub(crate) fn is_host(name: &[u8]) -> bool {
    let is_of_host = |byte: &u8| byte.is_ascii_alphanumeric() || b".-_:[]".contains(byte);
    !name.is_empty() && name.iter().all(is_of_host)
}

/// Converts `bytes` to a string. Callers pass only parts of the head that were validated as ASCII.
fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).unwrap_or_default()
}

/// Shows only the number of bytes, because cookies and links contain secrets.
impl fmt::Debug for HeadReader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "HeadReader({} bytes)", self.bytes.len())
    }
}

/// Shows only the number of bytes, because cookies and links contain secrets.
impl fmt::Debug for RequestHead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "RequestHead({} bytes)", self.bytes.len())
    }
}

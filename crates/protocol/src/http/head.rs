//! Parser for the head of an HTTP/1.1 request: its request line and headers (RFC 9112). Only requests to the API may
//! have a body, and it must have a `Content-Length`. Ambiguous heads are refused too, because attackers use them to smuggle requests past a proxy.

use std::fmt;

use iris_types::Monotonic;
use iris_types::limits::{API_BODY_BYTES_MAX, HTTP_HEAD_BYTES_MAX, HTTP_HEAD_MS_MAX, HTTP_HEADERS_MAX};

use super::API_PATH;

/// Incremental parser for the head of an HTTP request: its request line and headers. It buffers at most
/// [`HTTP_HEAD_BYTES_MAX`] bytes, and is ready for the next request once a head is complete.
pub struct HeadReader {
    bytes: Vec<u8>,
    line_begins: usize,
    lines: usize,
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
    method_ends: usize,
    target_ends: usize,
    is_old: bool,
    body_bytes: usize,
}

/// Reason why the head of a request is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HeadError {
    #[error("the head is longer than {HTTP_HEAD_BYTES_MAX} bytes")]
    TooLong,
    #[error("the head has more than {HTTP_HEADERS_MAX} headers")]
    TooManyHeaders,
    #[error("a line does not end with CR LF")]
    LineBreak,
    #[error("a control character")]
    ControlCharacter,
    #[error("the first line is not `METHOD /path HTTP/1.1`, or 1.0")]
    RequestLine,
    /// A header line is malformed: it has no valid name, has a space before the colon, or is continued on a second
    /// line.
    #[error("a line is not `Name: value`")]
    Header,
    #[error("there is not exactly one host")]
    Host,
    #[error("a header that has one value is there twice")]
    Repeated,
    #[error("the request has a body where none is allowed, or without a valid length")]
    Body,
    #[error("the body is longer than {API_BODY_BYTES_MAX} bytes")]
    BodyTooLong,
}

impl HeadReader {
    /// Creates a reader. The client has to send the head within a limited time from now on.
    #[must_use]
    pub fn new(now: Monotonic) -> Self {
        Self { bytes: Vec::new(), line_begins: 0, lines: 0, opened_at: now }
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
                (self.line_begins, self.lines) = (0, 0);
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
            (true, 0) => return Err(HeadError::RequestLine),
            (true, _) => return Ok(true),
            (false, lines) if lines > HTTP_HEADERS_MAX => return Err(HeadError::TooManyHeaders),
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
        let (method_ends, target_ends, is_old) = request_line(&bytes).ok_or(HeadError::RequestLine)?;
        let mut head = Self { bytes, method_ends, target_ends, is_old, body_bytes: 0 };
        if !head.lines().all(|line| header(line).is_some_and(|(name, _)| is_token(name))) {
            return Err(HeadError::Header);
        }
        let host = head.single("host").map_err(|_| HeadError::Host)?.ok_or(HeadError::Host)?;
        if !is_host(host) {
            return Err(HeadError::Host);
        }
        head.body_bytes = head.announced_body_bytes()?;
        Ok(head)
    }

    fn announced_body_bytes(&self) -> Result<usize, HeadError> {
        let length = self.single("content-length")?.unwrap_or(b"0");
        let is_number =
            length.first().is_some_and(|first| *first != b'0') && length.iter().all(u8::is_ascii_digit);
        if self.values("transfer-encoding").next().is_some()
            || length != b"0" && !(is_number && self.is_for_api())
        {
            return Err(HeadError::Body);
        }
        text(length).parse().ok().filter(|bytes| *bytes <= API_BODY_BYTES_MAX).ok_or(HeadError::BodyTooLong)
    }

    /// Returns `true` if the HTTP API answers the request. It answers no `HEAD`, whose response must not have a body.
    #[must_use]
    pub fn is_for_api(&self) -> bool {
        self.path().starts_with(API_PATH) && self.method() != "HEAD"
    }

    /// Returns the length of the body that follows the head.
    #[must_use]
    pub fn body_bytes(&self) -> usize {
        self.body_bytes
    }

    #[must_use]
    pub fn method(&self) -> &str {
        text(self.bytes.get(..self.method_ends).unwrap_or_default())
    }

    /// Returns path and query as the client wrote them. Escaped characters are not decoded.
    #[must_use]
    pub fn target(&self) -> &str {
        text(self.bytes.get(self.method_ends + 1..self.target_ends).unwrap_or_default())
    }

    /// Returns `true` for HTTP/1.0, which proxies such as nginx use by default. The connection then closes after the
    /// response, and cannot become a WebSocket.
    #[must_use]
    pub fn is_old(&self) -> bool {
        self.is_old
    }

    /// Returns the path: the target without the query.
    #[must_use]
    pub fn path(&self) -> &str {
        self.target().split('?').next().unwrap_or_default()
    }

    /// Returns the header `Host`: the name of the server, with the port if it is not the default one.
    #[must_use]
    pub fn host(&self) -> &str {
        text(self.values("host").next().unwrap_or_default())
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
        let mut words = self.values(name).flat_map(|value| value.split(|byte| *byte == b','));
        words.any(|other| trim(other).eq_ignore_ascii_case(word.as_bytes()))
    }

    /// Returns the header lines, which are between the request line and the empty line.
    fn lines(&self) -> impl Iterator<Item = &[u8]> {
        let lines =
            self.bytes.split(|byte| *byte == b'\n').map(|line| line.strip_suffix(b"\r").unwrap_or(line));
        lines.skip(1).take_while(|line| !line.is_empty())
    }
}

/// Parses the request line. Returns the byte indexes at which the method and the target (path and query) end, and
/// `true` for HTTP/1.0. `None` if the line is not valid.
fn request_line(bytes: &[u8]) -> Option<(usize, usize, bool)> {
    let line = bytes.split(|byte| *byte == b'\r').next()?;
    let mut parts = line.split(|byte| *byte == b' ');
    let (method, target, version) = (parts.next()?, parts.next()?, parts.next()?);
    // The target must be a path. Other forms exist only in requests to proxies.
    let is_path =
        target.starts_with(b"/") && target.iter().all(|byte| byte.is_ascii_graphic() && *byte != b'#');
    let is_old = version == b"HTTP/1.0";
    let is_whole = parts.next().is_none() && (is_old || version == b"HTTP/1.1");
    let ends = (method.len(), method.len() + 1 + target.len(), is_old);
    (is_token(method) && is_path && is_whole).then_some(ends)
}

fn header(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let colon = line.iter().position(|byte| *byte == b':')?;
    Some((line.get(..colon)?, trim(line.get(colon + 1..)?)))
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

//! Parser for the body of a request: a number of bytes that the head has announced, or chunks (RFC 9112 section 7.1).
//!
//! ```text
//! chunked body:  ( size in hexadecimal [;extensions] CR LF  data CR LF )*  0 [;extensions] CR LF  ( trailer CR LF )*  CR LF
//! ```
//!
//! Extensions and trailers are checked and dropped. Every line has to end with CR LF, because a proxy that finds the end of
//! a body elsewhere than this server would let requests be smuggled.

use iris_server_limits::HTTP_CHUNK_METADATA_BYTES_MAX;

use crate::head::is_header;

/// Number of hexadecimal digits of a 64-bit size. Some clients pad sizes with zeros.
const SIZE_DIGITS: usize = 16;

/// The way in which the head of a request marks the end of its body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Framing {
    /// The body has this many bytes, 0 if there is none.
    Length(usize),
    Chunked,
}

/// Reason why a chunked body is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BodyError {
    #[error("the body is longer than {0} bytes")]
    TooLong(usize),
    #[error("chunk extensions and trailers are longer than {HTTP_CHUNK_METADATA_BYTES_MAX} bytes")]
    MetadataTooLong,
    #[error("a line of the chunked body has a control character, or does not end with CR LF")]
    Line,
    #[error("a chunk does not begin with its size in hexadecimal")]
    Size,
    #[error("a chunk is longer than its size says")]
    ChunkEnd,
    #[error("a trailer is not `Name: value`")]
    Trailer,
}

/// Incremental parser for a body. It buffers the announced length or at most `bytes_max` bytes, and one line.
pub(crate) struct BodyReader {
    data: Vec<u8>,
    next: Part,
    is_chunked: bool,
    /// Maximum length of the data of a chunked body.
    bytes_max: usize,
    /// The incomplete line, without its line break.
    line: Vec<u8>,
    is_behind_return: bool,
    /// Number of bytes of extensions and trailers so far.
    metadata_bytes: usize,
}

/// The part of a body to which the next byte belongs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Size,
    Data { missing: usize },
    ChunkEnd,
    Trailer,
    End,
}

impl BodyReader {
    /// Creates a reader. The caller has checked that a length is within the limit.
    pub(crate) fn new(framing: Framing, bytes_max: usize) -> Self {
        let next = match framing {
            Framing::Length(0) => Part::End,
            Framing::Length(missing) => Part::Data { missing },
            Framing::Chunked => Part::Size,
        };
        Self {
            data: Vec::new(),
            next,
            is_chunked: framing == Framing::Chunked,
            bytes_max,
            line: Vec::new(),
            is_behind_return: false,
            metadata_bytes: 0,
        }
    }

    /// Creates a reader that allocates the memory for the announced length at once, so that the data is never moved.
    pub(crate) fn preallocated(framing: Framing, bytes_max: usize) -> Self {
        let mut reader = Self::new(framing, bytes_max);
        if let Framing::Length(bytes) = framing {
            reader.data.reserve_exact(bytes);
        }
        reader
    }

    /// Returns the number of bytes of data that have arrived and were not taken.
    pub(crate) fn received_bytes(&self) -> usize {
        self.data.len()
    }

    /// Processes received bytes up to the end of the body, and returns the rest. No further bytes may be passed after an
    /// error.
    pub(crate) fn receive<'a>(&mut self, mut bytes: &'a [u8]) -> Result<&'a [u8], BodyError> {
        while let Some((first, rest)) = bytes.split_first() {
            bytes = match self.next {
                Part::End => break,
                Part::Data { missing } => self.take_data(bytes, missing),
                Part::Size | Part::ChunkEnd | Part::Trailer => {
                    self.take_line_byte(*first)?;
                    rest
                }
            };
        }
        Ok(bytes)
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.next == Part::End
    }

    /// Moves the data out of the reader.
    pub(crate) fn take(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.data)
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.data.capacity() + self.line.capacity()
    }

    /// Appends up to `missing` bytes to the data, and returns the rest.
    fn take_data<'a>(&mut self, bytes: &'a [u8], missing: usize) -> &'a [u8] {
        let (data, rest) = bytes.split_at(missing.min(bytes.len()));
        self.data.extend_from_slice(data);
        self.next = match missing - data.len() {
            0 if self.is_chunked => Part::ChunkEnd,
            0 => Part::End,
            missing => Part::Data { missing },
        };
        rest
    }

    fn take_line_byte(&mut self, byte: u8) -> Result<(), BodyError> {
        if std::mem::replace(&mut self.is_behind_return, byte == b'\r') != (byte == b'\n') {
            return Err(BodyError::Line);
        }
        match byte {
            b'\r' => Ok(()),
            b'\n' => self.end_line(),
            _ if self.next == Part::ChunkEnd => Err(BodyError::ChunkEnd),
            _ if byte.is_ascii_control() && byte != b'\t' => Err(BodyError::Line),
            _ => {
                let is_size =
                    self.next == Part::Size && self.line.len() < SIZE_DIGITS && byte.is_ascii_hexdigit();
                self.metadata_bytes += usize::from(!is_size);
                if self.metadata_bytes > HTTP_CHUNK_METADATA_BYTES_MAX {
                    return Err(BodyError::MetadataTooLong);
                }
                self.line.push(byte);
                Ok(())
            }
        }
    }

    fn end_line(&mut self) -> Result<(), BodyError> {
        self.next = match self.next {
            Part::Size => match chunk_size(&self.line)? {
                0 => Part::Trailer,
                size if size > self.bytes_max - self.data.len() => {
                    return Err(BodyError::TooLong(self.bytes_max));
                }
                missing => Part::Data { missing },
            },
            Part::ChunkEnd => Part::Size,
            _ if self.line.is_empty() => Part::End,
            _ if is_header(&self.line) => Part::Trailer,
            _ => return Err(BodyError::Trailer),
        };
        self.line.clear();
        Ok(())
    }
}

/// Parses the line with which a chunk begins. A size that does not fit into a number becomes the largest number.
fn chunk_size(line: &[u8]) -> Result<usize, BodyError> {
    let digits = line.split(|byte| *byte == b';').next().unwrap_or_default().trim_ascii_end();
    let size = digits.iter().try_fold(0_usize, |size, digit| {
        let value = char::from(*digit).to_digit(16)?;
        Some(size.saturating_mul(16).saturating_add(value as usize))
    });
    size.filter(|_| !digits.is_empty()).ok_or(BodyError::Size)
}

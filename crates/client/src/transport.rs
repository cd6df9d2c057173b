//! An open TLS connection to the server.

use std::io;
use std::time::Duration;

use iris_types::limits::{CLIENT_READ_BYTES, DISCONNECT_MS_MAX};
use tokio::io::{AsyncReadExt, AsyncWriteExt, ReadHalf, WriteHalf};
use tokio::net::TcpStream;
use tokio_rustls::client::TlsStream;

/// A TLS connection with buffers for both directions.
#[derive(Debug)]
pub(crate) struct Transport {
    reader: ReadHalf<TlsStream<TcpStream>>,
    writer: WriteHalf<TlsStream<TcpStream>>,
    incoming: Vec<u8>,
    outgoing: Vec<u8>,
    written: usize,
    flushed: bool,
}

/// Result of [`Transport::transfer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransferredBytes {
    /// Number of bytes received, 0 if the server has closed the connection. Pass it to [`Transport::incoming`] to get
    /// the bytes.
    Read(usize),
    Written,
}

impl Transport {
    pub(crate) fn new(stream: TlsStream<TcpStream>) -> Self {
        let (reader, writer) = tokio::io::split(stream);
        let incoming = vec![0; CLIENT_READ_BYTES];
        Self { reader, writer, incoming, outgoing: Vec::new(), written: 0, flushed: true }
    }

    pub(crate) fn incoming(&self, length: usize) -> &[u8] {
        self.incoming.get(..length).unwrap_or_default()
    }

    /// Returns the buffer for the next output. `None` if the previous output is not written yet, so that the buffer
    /// cannot grow without limit.
    pub(crate) fn outgoing(&mut self) -> Option<&mut Vec<u8>> {
        if self.written < self.outgoing.len() {
            return None;
        }
        self.outgoing.clear();
        self.written = 0;
        Some(&mut self.outgoing)
    }

    /// Waits until bytes were received or written. The call can be cancelled without losing bytes.
    pub(crate) async fn transfer(&mut self) -> io::Result<TransferredBytes> {
        let Self { reader, writer, incoming, outgoing, written, flushed } = self;
        let writes = *written < outgoing.len() || !*flushed;
        tokio::select! {
            read = reader.read(incoming) => read.map(TransferredBytes::Read),
            done = write(writer, outgoing, written, flushed), if writes => done.map(|()| TransferredBytes::Written),
        }
    }

    /// Writes the remaining output and closes the connection, giving up after `DISCONNECT_MS_MAX`. Errors are ignored,
    /// because unsettled messages are sent again on the next connection.
    pub(crate) async fn shut_down(mut self) {
        let close = async {
            write(&mut self.writer, &self.outgoing, &mut self.written, &mut self.flushed).await?;
            self.writer.shutdown().await
        };
        let limit = Duration::from_millis(DISCONNECT_MS_MAX);
        if let Ok(Err(error)) = tokio::time::timeout(limit, close).await {
            tracing::debug!(%error, "the connection broke while it was closed");
        }
    }
}

async fn write(
    writer: &mut WriteHalf<TlsStream<TcpStream>>,
    outgoing: &[u8],
    written: &mut usize,
    flushed: &mut bool,
) -> io::Result<()> {
    while let Some(rest) = outgoing.get(*written..).filter(|rest| !rest.is_empty()) {
        *flushed = false;
        *written += writer.write(rest).await?;
    }
    writer.flush().await?;
    *flushed = true;
    Ok(())
}

//! Notices that the connection of a transfer has stalled. A slow one may take as long as it needs.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use iris_types::limits::FILE_REQUEST_MS_MAX;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::Notify;

/// Learns of each read and write of the streams that it watches.
#[derive(Clone, Default)]
pub(super) struct Progress(Arc<Notify>);

pub(super) struct Watched<S> {
    stream: S,
    progress: Progress,
}

impl Progress {
    pub(super) fn watch<S>(&self, stream: S) -> Watched<S> {
        Watched { stream, progress: self.clone() }
    }

    /// Ends when no byte has moved for [`FILE_REQUEST_MS_MAX`].
    pub(super) async fn stalled(self) {
        let limit = Duration::from_millis(FILE_REQUEST_MS_MAX);
        while tokio::time::timeout(limit, self.0.notified()).await.is_ok() {}
    }

    fn note<T>(&self, result: Poll<T>) -> Poll<T> {
        if result.is_ready() {
            self.0.notify_one();
        }
        result
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Watched<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let result = Pin::new(&mut self.stream).poll_read(context, buffer);
        self.progress.note(result)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Watched<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let result = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.progress.note(result)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::time::{Instant, advance};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn stall_is_counted_from_the_last_byte_in_either_direction() {
        let limit = Duration::from_millis(FILE_REQUEST_MS_MAX);
        let progress = Progress::default();
        let (near, mut far) = tokio::io::duplex(8);
        let mut near = progress.watch(near);
        let mut stalled = tokio::task::JoinSet::new();
        stalled.spawn(progress.stalled());
        for _ in 0..3 {
            advance(limit * 2 / 3).await;
            near.write_u8(1).await.unwrap();
            tokio::task::yield_now().await;
            advance(limit * 2 / 3).await;
            far.write_u8(2).await.unwrap();
            near.read_u8().await.unwrap();
            tokio::task::yield_now().await;
        }
        let last_byte = Instant::now();
        stalled.join_all().await;
        assert_eq!(last_byte.elapsed().as_secs(), limit.as_secs());
    }
}

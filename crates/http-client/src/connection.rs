//! Connections of HTTP/1.1, and the pool of the idle ones.
//!
//! The pool of `hyper-util` is not used, because it has no bound over all hosts, and users choose the hosts of push services.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use bytes::Bytes;
use http_body_util::{BodyExt as _, Collected, Full, Limited};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::header::{HOST, HeaderValue};
use hyper::http::uri::Authority;
use hyper::{Request, Response, Uri};
use hyper_util::rt::TokioIo;
use iris_server_limits::{OUTGOING_IDLE_MAX, OUTGOING_IDLE_MS_MAX, OUTGOING_IDLE_OF_HOST_MAX};
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::Stream;

/// The answer to a request. Its body is an error if it is cut short or too long.
pub type Answer = Response<Result<Bytes>>;

/// A connection that is closed when it is dropped.
pub(crate) struct Connection {
    sender: SendRequest<Full<Bytes>>,
    /// The task that reads and writes the stream.
    _task: JoinSet<hyper::Result<()>>,
}

/// Idle connections, the oldest first.
#[derive(Default)]
pub(crate) struct Pool(Mutex<VecDeque<Idle>>);

struct Idle {
    host: Authority,
    since: Instant,
    connection: Connection,
}

impl Connection {
    pub(crate) async fn over(stream: Box<dyn Stream>) -> Result<Self> {
        let (sender, connection) = handshake(TokioIo::new(stream)).await?;
        let mut task = JoinSet::new();
        task.spawn(connection);
        Ok(Self { sender, _task: task })
    }

    /// Sends a request with an absolute URL. The caller has to limit the time.
    pub(crate) async fn send(&mut self, mut request: Request<Bytes>, bytes_max: usize) -> Result<Answer> {
        let url = request.uri().clone();
        let authority = url.authority().context("the URL has no host")?;
        request.headers_mut().insert(HOST, HeaderValue::from_str(authority.as_str())?);
        *request.uri_mut() = url.path_and_query().cloned().map_or_else(Uri::default, Uri::from);
        self.sender.ready().await?;
        let (head, body) = self.sender.send_request(request.map(Full::new)).await?.into_parts();
        let body = Limited::new(body, bytes_max).collect().await.map(Collected::to_bytes);
        let body = body.map_err(|error| match error.downcast::<hyper::Error>() {
            Ok(broken) => anyhow::Error::new(*broken),
            Err(_) => anyhow!("the answer has more than {bytes_max} bytes"),
        });
        Ok(Response::from_parts(head, body))
    }
}

impl Pool {
    /// Removes and returns the newest connection to `host`.
    pub(crate) fn take(&self, host: &Authority) -> Option<Connection> {
        let mut idle = self.usable();
        let newest = idle.iter().rposition(|one| one.host == *host)?;
        idle.remove(newest).map(|one| one.connection)
    }

    pub(crate) fn keep(&self, host: &Authority, connection: Connection) {
        let mut idle = self.usable();
        if idle.iter().filter(|one| one.host == *host).count() < OUTGOING_IDLE_OF_HOST_MAX {
            idle.push_back(Idle { host: host.clone(), since: Instant::now(), connection });
        }
        if idle.len() > OUTGOING_IDLE_MAX {
            idle.pop_front();
        }
    }

    fn usable(&self) -> MutexGuard<'_, VecDeque<Idle>> {
        let mut idle = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let age_max = Duration::from_millis(OUTGOING_IDLE_MS_MAX);
        idle.retain(|one| one.since.elapsed() < age_max && !one.connection.sender.is_closed());
        idle
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn idle_connections_are_limited_by_host_in_all_and_in_age() {
        let pool = Pool::default();
        let mut far_ends = Vec::new();
        for (hosts, expected) in [(1, OUTGOING_IDLE_OF_HOST_MAX), (100, OUTGOING_IDLE_MAX)] {
            for number in 0..100 {
                let (near, far) = tokio::io::duplex(1);
                far_ends.push(far);
                let host = format!("{}.test", number % hosts).parse().unwrap();
                pool.keep(&host, Connection::over(Box::new(near)).await.unwrap());
            }
            assert_eq!(pool.usable().len(), expected);
        }
        assert!(pool.take(&Authority::from_static("99.test:8443")).is_none());
        assert!(pool.take(&Authority::from_static("99.test")).is_some());
        tokio::time::advance(Duration::from_millis(OUTGOING_IDLE_MS_MAX)).await;
        assert!(pool.usable().is_empty());
    }
}

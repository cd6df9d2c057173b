//! The HTTP requests of one transfer. They go to the address of the frames, and are repeated until they succeed or fail for
//! good.

use std::error::Error;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::header::{AUTHORIZATION, HOST, RETRY_AFTER};
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use iris_types::files::{FileRefusal, FileTicket};
use iris_types::limits::{FILE_PART_BYTES, FILE_REQUEST_MS_MAX, RETRY_AWAITED_CAP_MS, RETRY_BASE_MS};
use serde_json::Value;
use tokio::sync::{Notify, mpsc, oneshot};
use tokio::task::JoinSet;

use super::error::TransferError;
use super::progress::Progress;
use super::transfer::TransferNumber;
use crate::clock::random_seed;
use crate::connect::Connector;

pub(super) type TicketReply = oneshot::Sender<Result<FileTicket, TransferError>>;

/// A message from the task of a transfer to the driver.
#[derive(Debug)]
pub(crate) enum Report {
    NeedsTicket(TicketReply),
    /// This number of parts is transferred.
    Progress(u32),
    Interrupted(String),
}

/// The server's routes for files, as the task of one transfer uses them.
pub(super) struct FileServer {
    number: TransferNumber,
    connector: Connector,
    reports: mpsc::Sender<(TransferNumber, Report)>,
    /// Wakes when the connection of the frames is lost. Its pings notice a dead network long before a request times out.
    disconnected: Arc<Notify>,
    ticket: Option<FileTicket>,
    connection: Option<Connection>,
    progress: Progress,
}

struct Connection {
    host: String,
    sender: SendRequest<Full<Bytes>>,
    /// Drives the connection, and closes it when dropped.
    _task: JoinSet<hyper::Result<()>>,
}

enum Failure {
    Temporary { reason: String, retry_after: Duration },
    Final(TransferError),
}

impl FileServer {
    pub(super) fn new(
        number: TransferNumber,
        connector: Connector,
        reports: mpsc::Sender<(TransferNumber, Report)>,
        disconnected: Arc<Notify>,
    ) -> Self {
        Self {
            number,
            connector,
            reports,
            disconnected,
            ticket: None,
            connection: None,
            progress: Progress::default(),
        }
    }

    /// Returns the body of the answer to a request. Each new attempt has a new ticket and a new connection.
    pub(super) async fn request(
        &mut self,
        method: Method,
        path: &str,
        body: Bytes,
    ) -> Result<Bytes, TransferError> {
        let mut failures = 0_u32;
        loop {
            let (reason, retry_after) = match self.attempt(method.clone(), path, body.clone()).await {
                Ok(answer) => return Ok(answer),
                Err(Failure::Final(error)) => return Err(error),
                Err(Failure::Temporary { reason, retry_after }) => (reason, retry_after),
            };
            self.ticket = None;
            self.connection = None;
            // One failure is ordinary, because tickets expire and servers close connections.
            if failures == 1 {
                self.report(Report::Interrupted(reason)).await;
            }
            let bound = (RETRY_BASE_MS << failures.min(16)).min(RETRY_AWAITED_CAP_MS);
            let jitter = Duration::from_millis(random_seed().unwrap_or(bound) % (bound + 1));
            tokio::time::sleep(retry_after + jitter).await;
            failures = failures.saturating_add(1);
        }
    }

    pub(super) fn forget_ticket(&mut self) {
        self.ticket = None;
    }

    pub(super) async fn report(&mut self, report: Report) {
        // Without the driver this task is about to be aborted.
        let _ = self.reports.send((self.number, report)).await;
    }

    async fn attempt(&mut self, method: Method, path: &str, body: Bytes) -> Result<Bytes, Failure> {
        let authorization = format!("Bearer {}", self.ticket().await?);
        let request = Request::builder().method(method).uri(path).header(AUTHORIZATION, authorization);
        let disconnected = Arc::clone(&self.disconnected);
        let stalled = self.progress.clone().stalled();
        let answer = tokio::select! {
            answer = self.exchange(request, body) => answer.map_err(Failure::temporary)?,
            () = disconnected.notified() => return Err(Failure::temporary("the connection is lost")),
            () = stalled => return Err(Failure::temporary("the server has not answered in time")),
        };
        if answer.status().is_success() { Ok(answer.into_body()) } else { Err(Failure::of(&answer)) }
    }

    async fn ticket(&mut self) -> Result<String, Failure> {
        let ticket = match self.ticket.take() {
            Some(ticket) => ticket,
            None => {
                let (reply, answer) = oneshot::channel();
                self.report(Report::NeedsTicket(reply)).await;
                let answer = answer.await.map_err(|_| Failure::temporary("too many queries wait"))?;
                answer.map_err(Failure::Final)?
            }
        };
        Ok(self.ticket.insert(ticket).ticket.clone())
    }

    async fn exchange(
        &mut self,
        request: hyper::http::request::Builder,
        body: Bytes,
    ) -> Result<Response<Bytes>, Box<dyn Error + Send + Sync>> {
        let mut connection = match self.connection.take() {
            Some(connection) => connection,
            None => {
                let (stream, host) = Box::pin(self.connector.open_http()).await?;
                let (sender, driven) = handshake(TokioIo::new(self.progress.watch(stream))).await?;
                let mut task = JoinSet::new();
                task.spawn(driven);
                Connection { host, sender, _task: task }
            }
        };
        let request = request.header(HOST, &connection.host).body(Full::new(body))?;
        connection.sender.ready().await?;
        let (head, body) = connection.sender.send_request(request).await?.into_parts();
        let body = Limited::new(body, FILE_PART_BYTES).collect().await?.to_bytes();
        self.connection = Some(connection);
        Ok(Response::from_parts(head, body))
    }
}

impl Failure {
    fn temporary(reason: impl ToString) -> Self {
        Self::Temporary { reason: reason.to_string(), retry_after: Duration::ZERO }
    }

    /// Returns the meaning of an answer without success.
    fn of(answer: &Response<Bytes>) -> Self {
        let body: Value = serde_json::from_slice(answer.body()).unwrap_or_default();
        match body["error"].as_str() {
            Some("no_part") => return Self::Final(TransferError::Storage(FileRefusal::Gone)),
            Some("bad_part") => return Self::Final(TransferError::Damaged),
            _ => {}
        }
        if answer.status() == StatusCode::INSUFFICIENT_STORAGE {
            return Self::Final(TransferError::Storage(FileRefusal::DiskFull));
        }
        let seconds = answer.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
        let retry_after = Duration::from_secs(seconds.unwrap_or(0));
        Self::Temporary {
            reason: format!("the server answers {}", answer.status()),
            retry_after: retry_after.min(Duration::from_millis(FILE_REQUEST_MS_MAX)),
        }
    }
}

//! A single question to a core, and its answer. Both are opaque bytes. Only cores may ask about upgrades, but every node
//! may exchange health reports.
//!
//! Each question has a connection of its own, without a greeting, so that it works between any two versions. The question
//! and the answer end where their sender closes its half of the connection.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use iris_server_limits::{CORE_QUESTION_BYTES_MAX, CORE_QUESTION_MS_MAX};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::timeout;

use crate::connection::{self, PeerError, Stream};
use crate::identity::{ALPN_OF_QUESTIONS, ALPN_OF_REPORTS};
use crate::names::NodeRole;
use crate::node::Node;

/// Function that returns the answer to a question of another core. It runs on a thread of its own, and may block.
pub type QuestionHandler = Arc<dyn Fn(&[u8]) -> Vec<u8> + Send + Sync>;

/// Function that takes the name of another node and its health report, and returns the report of this core.
pub type ReportHandler = Arc<dyn Fn(&str, &[u8]) -> Vec<u8> + Send + Sync>;

/// Reply of a core that was asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// Name in the core's certificate.
    pub name: String,
    /// The answer. `None` from a core of release 0.2, which takes no questions.
    pub answer: Option<Vec<u8>>,
}

/// Asks the core at `address`, and waits at most [`CORE_QUESTION_MS_MAX`] for its reply.
///
/// # Errors
/// The reason for which there is no reply. The core may have got the question.
pub async fn ask(node: &Node, address: &str, question: &[u8]) -> io::Result<Reply> {
    ask_in(ALPN_OF_QUESTIONS, node, NodeRole::Core, address, question).await
}

/// Gives the core at `address` the health report of this node, which has `role`, and waits for the core's as [`ask`] does.
///
/// # Errors
/// The reason for which there is no reply.
pub async fn exchange_reports(
    node: &Node,
    role: NodeRole,
    address: &str,
    report: &[u8],
) -> io::Result<Reply> {
    ask_in(ALPN_OF_REPORTS, node, role, address, report).await
}

async fn ask_in(
    protocol: &[u8],
    node: &Node,
    role: NodeRole,
    address: &str,
    question: &[u8],
) -> io::Result<Reply> {
    let exchange = async {
        let client = node.identity.current().client_for_questions(role, protocol);
        let mut stream = connection::connect_with(node, client, address).await?;
        let name = connection::name_of(node, &stream, NodeRole::Core)?;
        if stream.get_ref().1.alpn_protocol() != Some(protocol) {
            return Ok(Reply { name, answer: None });
        }
        write(&mut stream, question).await?;
        Ok(Reply { name, answer: Some(read(&mut stream).await?) })
    };
    in_time(exchange).await.map_err(io::Error::other)
}

/// Reads a question from a new connection, and writes the answer of `handler`.
#[allow(clippy::disallowed_methods, reason = "the handler may wait for the database, and ends by itself")]
pub(crate) async fn answer(mut stream: Stream, handler: QuestionHandler) -> Result<(), PeerError> {
    let question = in_time(read(&mut stream)).await?;
    let answer = tokio::task::spawn_blocking(move || handler(&question)).await.map_err(io::Error::other)?;
    in_time(write(&mut stream, &answer)).await
}

async fn read(stream: &mut Stream) -> Result<Vec<u8>, PeerError> {
    let mut bytes = Vec::new();
    let length = stream.take(CORE_QUESTION_BYTES_MAX + 1).read_to_end(&mut bytes).await?;
    if length as u64 > CORE_QUESTION_BYTES_MAX { Err(PeerError::TooLong) } else { Ok(bytes) }
}

async fn write(stream: &mut Stream, bytes: &[u8]) -> Result<(), PeerError> {
    stream.write_all(bytes).await?;
    Ok(stream.shutdown().await?)
}

async fn in_time<T>(work: impl Future<Output = Result<T, PeerError>>) -> Result<T, PeerError> {
    timeout(Duration::from_millis(CORE_QUESTION_MS_MAX), work).await.map_err(|_| PeerError::TimedOut)?
}

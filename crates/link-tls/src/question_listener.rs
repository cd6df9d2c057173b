//! A listener that only answers questions, for a region that is restored and has no running core yet.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use iris_server_limits::{ACCEPT_PAUSE_MS, REJOIN_QUESTIONS_MAX};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;

use crate::connection::{self, PeerError};
use crate::identity::ALPN_OF_QUESTIONS;
use crate::node::{Node, Tasks, Thread};
use crate::question::{self, QuestionHandler};

/// Listener that answers the questions of cores on a thread of its own, and closes all other connections. It ends when this
/// value is dropped.
pub struct QuestionListener {
    _thread: Thread,
}

impl QuestionListener {
    /// Starts to accept connections on `socket`, which must be listening already.
    ///
    /// # Errors
    /// The system's error if the thread cannot be started.
    pub fn start(socket: std::net::TcpListener, node: &Node, handler: QuestionHandler) -> io::Result<Self> {
        let thread = Thread::start("question-listener", node)?;
        let tasks = thread.tasks();
        socket.set_nonblocking(true)?;
        let listener = {
            let _runtime = tasks.runtime.enter();
            TcpListener::from_std(socket)?
        };
        tasks.spawn(listen(listener, node.clone(), handler, tasks.clone()));
        Ok(Self { _thread: thread })
    }
}

async fn listen(listener: TcpListener, node: Node, handler: QuestionHandler, tasks: Tasks) {
    let room = Arc::new(Semaphore::new(REJOIN_QUESTIONS_MAX));
    loop {
        let Ok((socket, _)) = listener.accept().await else {
            // The process has no descriptor left at the moment, or the other end has given up.
            tokio::time::sleep(Duration::from_millis(ACCEPT_PAUSE_MS)).await;
            continue;
        };
        // The other end sees its connection closed, and asks again.
        let Ok(place) = Arc::clone(&room).try_acquire_owned() else { continue };
        let answer = answer(node.clone(), socket, Arc::clone(&handler));
        tasks.spawn(async move {
            if let Err(error) = answer.await {
                tracing::debug!("a connection is closed without an answer: {error}");
            }
            drop(place);
        });
    }
}

async fn answer(node: Node, socket: TcpStream, handler: QuestionHandler) -> Result<(), PeerError> {
    let stream = connection::shake_hands(&node.identity, socket).await?;
    let (stream, ..) = connection::accept(&node, stream)?;
    if stream.get_ref().1.alpn_protocol() != Some(ALPN_OF_QUESTIONS) {
        return Err(PeerError::Protocol);
    }
    question::answer(stream, handler).await
}

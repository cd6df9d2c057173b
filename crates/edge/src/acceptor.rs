//! Accepts connections on a listening socket of one event loop. It pauses while the event loop has no room for more
//! connections.

use std::io;
use std::os::fd::OwnedFd;

use iris_types::Monotonic;
use rustix::event::epoll::{self, EventData, EventFlags};
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::Errno;
use rustix::net::{SocketFlags, accept_with, sockopt};

use crate::web::Service;

/// Milliseconds for which no connection is accepted after the process ran out of file descriptors or memory.
const PAUSE_MS: u64 = iris_server_limits::ACCEPT_PAUSE_MS;

/// A listening socket of one event loop. epoll reports new connections on it only while the loop can accept more.
pub(crate) struct Acceptor {
    socket: OwnedFd,
    token: u64,
    service: Service,
    is_watched: bool,
    /// `true` until no client waits for the first time. Until then, connections can be from before the server's start.
    is_catching_up: bool,
    pause_until: Monotonic,
}

impl Acceptor {
    pub(crate) fn new(socket: OwnedFd, token: u64, service: Service, epoll: &OwnedFd) -> io::Result<Self> {
        epoll::add(epoll, &socket, EventData::new_u64(token), EventFlags::IN)?;
        Ok(Self { socket, token, service, is_watched: true, is_catching_up: true, pause_until: Monotonic(0) })
    }

    /// Returns the protocol that clients speak on this listener: Iris frames, or HTTP for the web client.
    pub(crate) fn service(&self) -> &Service {
        &self.service
    }

    /// Accepts the next connection. Returns `None` if no client is waiting, or after an error such as a lack of file
    /// descriptors. Such an error also pauses the listener for a short time.
    pub(crate) fn accept(&mut self, now: Monotonic) -> Option<OwnedFd> {
        loop {
            match accept_with(&self.socket, SocketFlags::NONBLOCK | SocketFlags::CLOEXEC) {
                Ok(socket) => {
                    // Without this option, the kernel delays a small answer until the client has acknowledged the
                    // previous packet.
                    let _ = sockopt::set_tcp_nodelay(&socket, true);
                    return Some(socket);
                }
                // The connection was closed before it was accepted, or the call was interrupted.
                Err(Errno::CONNABORTED | Errno::INTR | Errno::PROTO | Errno::PERM) => {}
                Err(Errno::WOULDBLOCK) => {
                    self.is_catching_up = false;
                    return None;
                }
                Err(error) => {
                    self.pause(error, now);
                    return None;
                }
            }
        }
    }

    /// Returns `true` if a connection can be from before the server's start, and its peer has stopped sending, so that no TLS
    /// handshake can succeed.
    pub(crate) fn is_given_up(&self, socket: &OwnedFd) -> bool {
        let needs_tls = !matches!(self.service, Service::LoopbackHttp(_));
        let mut sockets = [PollFd::new(socket, PollFlags::RDHUP)];
        self.is_catching_up
            && needs_tls
            && poll(&mut sockets, Some(&Timespec::default())).is_ok_and(|ready| ready > 0)
    }

    /// Turns epoll's reports of new connections on or off. They are on if the event loop has room for another
    /// connection (`has_room`) and the listener is not paused after an error.
    pub(crate) fn watch(&mut self, has_room: bool, now: Monotonic, epoll: &OwnedFd) -> io::Result<()> {
        let is_wanted = has_room && now >= self.pause_until;
        if is_wanted != self.is_watched {
            let flags = if is_wanted { EventFlags::IN } else { EventFlags::empty() };
            epoll::modify(epoll, &self.socket, EventData::new_u64(self.token), flags)?;
            self.is_watched = is_wanted;
        }
        Ok(())
    }

    /// Returns the time at which the listener accepts connections again after an error. `None` if it is not paused. The
    /// caller has to call [`Self::watch`] at that time.
    pub(crate) fn resume_at(&self, now: Monotonic) -> Option<Monotonic> {
        (now < self.pause_until).then_some(self.pause_until)
    }

    /// Closes the socket. If it is kept for the next process, epoll would otherwise go on reporting its clients.
    pub(crate) fn close(self, epoll: &OwnedFd) {
        // This fails only for a socket that epoll does not know.
        let _ = epoll::delete(epoll, &self.socket);
    }

    fn pause(&mut self, error: Errno, now: Monotonic) {
        if self.pause_until.plus_millis(60_000) <= now || self.pause_until == Monotonic(0) {
            tracing::warn!(%error, "cannot accept connections; see the limit of open files");
        }
        self.pause_until = now.plus_millis(PAUSE_MS);
    }
}

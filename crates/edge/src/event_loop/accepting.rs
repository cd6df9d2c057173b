//! Accepts new connections for an event loop and answers their ClientHellos, within its limits of connections,
//! handshakes and time.

use std::io;
use std::os::fd::AsFd as _;

use iris_types::ErrorCode;
use rustix::event::epoll::{self, EventData, EventFlags};

use super::EventLoop;
use crate::connection::Connection;
use crate::pace::{Slice, thread_cpu_us};
use crate::refusals::RefusalReason;
use crate::slab::Key;

impl EventLoop {
    /// Does this turn's work for new connections. Waiting ClientHellos come first, so that they get the free places.
    pub(super) fn admit_connections(&mut self) {
        self.close_expired_hellos();
        self.answer_hellos();
        while let Some(index) = self.ready_listeners.pop() {
            self.accept(index);
        }
    }

    fn close_expired_hellos(&mut self) {
        while let Some(key) = self.hello_queue.next_expired(self.context.now.monotonic) {
            self.close_for_room(key);
        }
    }

    fn answer_hellos(&mut self) {
        if self.hello_queue.is_empty() {
            return;
        }
        // Under overload, the connected clients get as much time as the last handshakes have taken.
        let Some(slice) = self.handshake_share.begin(self.context.load.level) else { return };
        loop {
            if !self.has_free_place() {
                // The ClientHellos wait until a handshake ends, or has stalled for long enough.
                let Some(stalled) = self.next_stalled() else { break };
                self.close_for_room(stalled);
            }
            // No further ClientHello waits.
            let Some(key) = self.hello_queue.next_to_answer(self.context.now.monotonic) else { break };
            self.answer_hello(key);
            if slice.is_over() || self.hello_queue.is_empty() {
                break;
            }
        }
        self.handshake_share.end(&slice);
    }

    fn answer_hello(&mut self, key: Key) {
        let Some(connection) = self.slab.at(key) else { return }; // The connection has ended while it waited.
        let cpu_before_us = thread_cpu_us();
        connection.read_hello(&mut self.context);
        if connection.is_silent() {
            self.silent.add(key, &mut self.slab, &self.context);
        } else if connection.is_stalled() {
            self.stalled.add(key, &mut self.slab, &self.context);
        } else if connection.is_in_handshake() {
            self.context.totals.hellos_answered += 1;
            self.context.totals.hello_cpu_us += thread_cpu_us() - cpu_before_us;
        }
        self.schedule_flush(key);
    }

    fn accept(&mut self, index: usize) {
        let slice = Slice::begin();
        while self.has_room() && !slice.is_over() {
            let now = self.context.now.monotonic;
            let Some(acceptor) = self.acceptors.get_mut(index) else { return }; // The server is stopping.
            // No more clients wait, or the listener pauses after an error and tries again later.
            let Some(socket) = acceptor.accept(now) else { return };
            if self.drain.is_some() {
                // The socket is closed before its handshake, so the client tries its next edge.
                self.context.refusals.count(RefusalReason::Code(ErrorCode::Unavailable));
                continue;
            }
            let service = acceptor.service().clone();
            self.context.totals.accepted += 1;
            // Attempts that their clients gave up during a restart must not use up the limit of their address.
            if acceptor.is_given_up(&socket) {
                continue;
            }
            // The address has too many connections. The refusal is already counted.
            let Some(place) = self.context.receive_connection(socket.as_fd(), &service) else { continue };
            if self.slab.len() >= self.connections_max
                && let Some(key) = self.next_to_replace()
            {
                self.close_for_room(key);
            }
            let (epoll, context) = (&self.epoll, &mut self.context);
            let key = self.slab.insert(|key| {
                let token = EventData::new_u64(key.to_u64());
                // If epoll is out of memory, the socket is closed, and the client connects again.
                epoll::add(epoll, &socket, token, EventFlags::IN).ok()?;
                Connection::new(socket, key, service, place, context)
            });
            if let Some(key) = key {
                self.silent.add(key, &mut self.slab, &self.context);
            }
        }
    }

    /// Returns `true` if the loop can accept another connection, if need be in place of one that has not sent its ClientHello.
    fn has_room(&mut self) -> bool {
        // A closed connection keeps its file descriptor until the end of the turn, so each turn replaces only one.
        let has_descriptor = self.slab.len() < self.connections_max
            || self.slab.len() == self.connections_max && self.next_to_replace().is_some();
        has_descriptor && !self.hello_queue.is_full()
    }

    fn next_to_replace(&mut self) -> Option<Key> {
        self.silent.next_to_close(self.context.now.monotonic, &mut self.slab).or_else(|| self.next_stalled())
    }

    /// Returns `true` if the loop is below its limit of TLS handshakes. A connection takes no place while it is silent, or while
    /// its ClientHello waits.
    fn has_free_place(&self) -> bool {
        let without_place = self.context.silent_connections + self.hello_queue.len();
        self.context.totals.handshakes_in_flight < (self.handshakes_max + without_place) as u64
    }

    fn next_stalled(&mut self) -> Option<Key> {
        self.stalled.next_to_close(self.context.now.monotonic, &mut self.slab)
    }

    fn close_for_room(&mut self, key: Key) {
        if let Some(connection) = self.slab.at(key) {
            connection.end(&mut self.context);
            self.schedule_flush(key);
        }
    }

    pub(super) fn watch_listeners(&mut self) -> io::Result<()> {
        let (has_room, now) = (self.has_room(), self.context.now.monotonic);
        self.acceptors.iter_mut().try_for_each(|acceptor| acceptor.watch(has_room, now, &self.epoll))
    }
}

//! Accepts new connections for an event loop and answers their ClientHellos, within its limits of connections,
//! handshakes and time.

use std::io;
use std::os::fd::AsFd as _;

use iris_server_limits::HANDSHAKES_IN_FLIGHT_MAX;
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
            if let Some(connection) = self.slab.at(key) {
                connection.end(&mut self.context);
                self.schedule_flush(key);
            }
        }
    }

    fn answer_hellos(&mut self) {
        if self.hello_queue.is_empty() {
            return;
        }
        // Under overload, the connected clients get as much time as the last handshakes have taken.
        let Some(slice) = self.handshake_share.begin(self.context.load.level) else { return };
        while self.has_place() {
            self.make_room();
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
        if connection.awaits_hello() {
            // The queue of silent connections may have dropped this one while it waited.
            self.handshake_queue.add(key, self.context.now.monotonic, &mut self.slab);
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
            // The address has too many connections. The refusal is already counted.
            let Some(place) = self.context.receive_connection(socket.as_fd(), &service) else { continue };
            self.make_room();
            let (epoll, context) = (&self.epoll, &mut self.context);
            let key = self.slab.insert(|key| {
                let token = EventData::new_u64(key.to_u64());
                // If epoll is out of memory, the socket is closed, and the client connects again.
                epoll::add(epoll, &socket, token, EventFlags::IN).ok()?;
                Connection::new(socket, key, service, place, context)
            });
            if let Some(key) = key {
                self.handshake_queue.add(key, now, &mut self.slab);
            }
        }
    }

    /// Returns `true` if the loop can accept another connection.
    fn has_room(&mut self) -> bool {
        self.slab.len() < self.connections_max && !self.hello_queue.is_full() && self.has_place()
    }

    /// Returns `true` if the loop is below its limit of concurrent TLS handshakes, or has a stalled handshake that
    /// [`Self::make_room`] can close.
    fn has_place(&mut self) -> bool {
        self.has_free_place() || self.next_to_close().is_some()
    }

    /// A connection gives its place up while its ClientHello waits.
    fn has_free_place(&self) -> bool {
        self.context.totals.handshakes_in_flight < (HANDSHAKES_IN_FLIGHT_MAX + self.hello_queue.len()) as u64
    }

    fn next_to_close(&mut self) -> Option<Key> {
        self.handshake_queue.next_to_close(self.context.now.monotonic, &mut self.slab)
    }

    fn make_room(&mut self) {
        if !self.has_free_place()
            && let Some(key) = self.next_to_close()
            && let Some(connection) = self.slab.at(key)
        {
            connection.end(&mut self.context);
            self.schedule_flush(key);
        }
    }

    pub(super) fn watch_listeners(&mut self) -> io::Result<()> {
        let (has_room, now) = (self.has_room(), self.context.now.monotonic);
        self.acceptors.iter_mut().try_for_each(|acceptor| acceptor.watch(has_room, now, &self.epoll))
    }
}

//! Accepts new connections for an event loop, within its limits of connections and handshakes.

use std::io;
use std::os::fd::AsFd as _;

use iris_types::limits::HANDSHAKES_IN_FLIGHT_MAX;
use rustix::event::epoll::{self, EventData, EventFlags};

use super::EventLoop;
use crate::connection::Connection;
use crate::slab::Key;

/// Greatest number of connections that one turn accepts, so that many new connections do not delay the others.
const ACCEPTS_PER_TURN: usize = 64;

impl EventLoop {
    pub(super) fn accept(&mut self, index: usize) {
        for _ in 0..ACCEPTS_PER_TURN {
            if !self.has_room() {
                return;
            }
            let now = self.context.now.monotonic;
            let Some(acceptor) = self.acceptors.get_mut(index) else { return }; // The server is stopping.
            // No more clients wait, or the listener pauses after an error and tries again later.
            let Some(socket) = acceptor.accept(now) else { return };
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

    /// Returns `true` if the loop can accept another connection. It must be below its limit of connections. It must
    /// also be below its limit of concurrent TLS handshakes, or have a stalled handshake that [`Self::make_room`] can
    /// close.
    fn has_room(&mut self) -> bool {
        self.slab.len() < self.connections_max && (self.has_free_place() || self.next_to_close().is_some())
    }

    fn has_free_place(&self) -> bool {
        self.context.totals.handshakes_in_flight < HANDSHAKES_IN_FLIGHT_MAX as u64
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

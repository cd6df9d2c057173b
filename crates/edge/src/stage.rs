//! Stages of a connection, and the kinds of events that epoll reports in each of them.

use std::sync::Arc;

use iris_http::Site;
use iris_types::Monotonic;
use iris_types::limits::HANDSHAKE_MS_MAX;
use rustix::event::epoll::EventFlags;

use crate::application_protocol::ApplicationProtocol;
use crate::channel::Channel;
use crate::handshake::Handshake;
use crate::loop_context::LoopContext;
use crate::proxied::Proxy;
use crate::web::Service;

/// Events for which epoll watches a socket: readable, writable, or both. Connections store this type because it takes one
/// byte, whereas [`EventFlags`] takes 4.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Interest {
    Nothing,
    Reads,
    Writes,
    Both,
}

/// State of the reads that bring the ClientHello.
#[derive(Default)]
pub(crate) struct HelloReads {
    /// `true` while input has arrived, and the connection waits in the [`crate::hello_queue::HelloQueue`].
    pub(crate) is_queued: bool,
    /// Number of reads that have waited there.
    pub(crate) count: u8,
    /// `true` while no byte of the ClientHello has come. The connection then takes no place among the handshakes.
    pub(crate) is_silent: bool,
}

impl HelloReads {
    pub(crate) fn set_silent(&mut self, is_silent: bool, context: &mut LoopContext) {
        context.silent_connections += usize::from(is_silent);
        context.silent_connections -= usize::from(std::mem::replace(&mut self.is_silent, is_silent));
    }
}

#[allow(
    clippy::large_enum_variant,
    reason = "nearly every connection is open: another allocation costs more"
)]
pub(crate) enum Stage {
    Handshake {
        tls: Box<Handshake>,
        until: Monotonic,
        hello: HelloReads,
        /// Files and allowed origins of the web listener that accepted the connection, which speaks HTTP after the
        /// handshake unless the client asks for Iris frames. `None` if it came in on the listener for Iris frames.
        site: Option<Arc<Site>>,
        /// Trusted proxy from which the connection comes. `None` if there is none, or once its
        /// [`iris_http::proxy::ProxyHeader`], which precedes the handshake, has been read.
        proxy: Option<Proxy>,
    },
    Open {
        channel: Channel,
        protocol: ApplicationProtocol,
    },
    /// The server has closed its side: it sends any remaining output and discards all input. It keeps the socket until
    /// the client closes it or `until` is reached, so that the client can still read the last output.
    Lingering {
        until: Monotonic,
        is_shut: bool,
    },
    /// The connection has ended, and the event loop will remove it.
    Ended,
}

impl Interest {
    pub(crate) const fn of(reads: bool, writes: bool) -> Self {
        match (reads, writes) {
            (false, false) => Self::Nothing,
            (true, false) => Self::Reads,
            (false, true) => Self::Writes,
            (true, true) => Self::Both,
        }
    }

    pub(crate) const fn reads(self) -> bool {
        matches!(self, Self::Reads | Self::Both)
    }
}

impl From<Interest> for EventFlags {
    fn from(interest: Interest) -> Self {
        let mut flags = Self::empty();
        flags.set(Self::IN, interest.reads());
        flags.set(Self::OUT, matches!(interest, Interest::Writes | Interest::Both));
        flags
    }
}

impl Stage {
    /// Returns the first stage of an accepted connection. `None` if rustls cannot start a handshake.
    pub(crate) fn first(service: Service, proxy: Option<Proxy>, context: &mut LoopContext) -> Option<Self> {
        let site = match service {
            Service::LoopbackHttp(site) => {
                let protocol = ApplicationProtocol::http(site, None, context);
                return Some(Self::Open { channel: Channel::Plain, protocol });
            }
            Service::Https(site) => Some(site),
            Service::Frames => None,
        };
        let tls = Box::new(Handshake::new(&context.tls).ok()?);
        context.totals.handshakes_in_flight += 1;
        let until = context.now.monotonic.plus_millis(HANDSHAKE_MS_MAX);
        let mut hello = HelloReads::default();
        hello.set_silent(true, context);
        Some(Self::Handshake { tls, until, hello, site, proxy })
    }
}

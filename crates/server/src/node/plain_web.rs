//! The permission to serve the web client without TLS.

use iris_edge::WebAddress;

/// Permission to serve the web client without TLS to browsers on this machine, and WebSockets to all of its pages. Only
/// `iris dev` may create it, which `cargo xtask tidy` checks.
pub struct PlainWeb {
    port: u16,
}

impl PlainWeb {
    /// Permits plain HTTP at this port of the loopback address.
    pub const fn on_loopback(port: u16) -> Self {
        Self { port }
    }

    pub(crate) fn address(&self) -> WebAddress {
        WebAddress::Loopback { port: self.port }
    }
}

//! The reads that bring a ClientHello. They wait for their turn, because the answer is expensive.

use iris_server_limits::HELLO_READS_MAX;

use super::Connection;
use crate::loop_context::LoopContext;
use crate::stage::Stage;

impl Connection {
    /// Returns `true` if the connection is in its TLS handshake, and waits for the client to complete its ClientHello.
    fn awaits_hello(&self) -> bool {
        matches!(&self.stage, Stage::Handshake { tls, .. } if tls.awaits_hello()) && !self.is_hello_queued()
    }

    /// Returns `true` if the connection has sent no byte of its ClientHello.
    pub(crate) fn is_silent(&self) -> bool {
        matches!(&self.stage, Stage::Handshake { hello, .. } if hello.is_silent)
    }

    /// Returns `true` if the connection has sent a part of its ClientHello, and holds a place among the handshakes for the rest.
    pub(crate) fn is_stalled(&self) -> bool {
        self.awaits_hello() && !self.is_silent()
    }

    pub(crate) fn is_in_handshake(&self) -> bool {
        matches!(self.stage, Stage::Handshake { .. })
    }

    pub(crate) fn is_hello_queued(&self) -> bool {
        matches!(&self.stage, Stage::Handshake { hello, .. } if hello.is_queued)
    }

    /// Postpones the read of the input that has arrived, if it is a part of the ClientHello. Returns `true` in that case.
    pub(crate) fn queue_hello(&mut self, context: &mut LoopContext) -> bool {
        match &mut self.stage {
            Stage::Handshake { tls, hello, .. } if tls.awaits_hello() && hello.count < HELLO_READS_MAX => {
                hello.is_queued = true;
                hello.count += 1;
                hello.set_silent(false, context);
                true
            }
            _ => false,
        }
    }

    /// Performs the read that [`Self::queue_hello`] has postponed.
    pub(crate) fn read_hello(&mut self, context: &mut LoopContext) {
        if let Stage::Handshake { hello, .. } = &mut self.stage {
            hello.is_queued = false;
            self.read(context);
        }
        // A proxy sends its header at once, however late its client is.
        let is_silent = self.awaits_hello() && self.partial.bytes().is_empty();
        if let Stage::Handshake { hello, .. } = &mut self.stage {
            hello.set_silent(is_silent && hello.count < HELLO_READS_MAX, context);
        }
    }
}

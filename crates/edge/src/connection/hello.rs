//! The reads that bring a ClientHello. They wait for their turn, because the answer is expensive.

use iris_server_limits::HELLO_READS_MAX;

use super::Connection;
use crate::loop_context::LoopContext;
use crate::stage::Stage;

impl Connection {
    /// Returns `true` if the connection is in its TLS handshake, and waits for the client to complete its ClientHello.
    pub(crate) fn awaits_hello(&self) -> bool {
        matches!(&self.stage, Stage::Handshake { tls, .. } if tls.awaits_hello()) && !self.is_hello_queued()
    }

    pub(crate) fn is_in_handshake(&self) -> bool {
        matches!(self.stage, Stage::Handshake { .. })
    }

    pub(crate) fn is_hello_queued(&self) -> bool {
        matches!(&self.stage, Stage::Handshake { hello, .. } if hello.is_queued)
    }

    /// Postpones the read of the input that has arrived, if it is a part of the ClientHello. Returns `true` in that case.
    pub(crate) fn queue_hello(&mut self) -> bool {
        match &mut self.stage {
            Stage::Handshake { tls, hello, .. } if tls.awaits_hello() && hello.count < HELLO_READS_MAX => {
                hello.is_queued = true;
                hello.count += 1;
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
    }
}

//! The first read of a TLS connection. It waits for its turn, because the answer to a ClientHello is expensive.

use super::Connection;
use crate::loop_context::LoopContext;
use crate::stage::{FirstRead, Stage};

impl Connection {
    /// Returns `true` if the connection is in its TLS handshake, and waits for the client to complete its ClientHello.
    pub(crate) fn awaits_hello(&self) -> bool {
        matches!(&self.stage, Stage::Handshake { tls, .. } if tls.awaits_hello()) && !self.is_hello_queued()
    }

    pub(crate) fn is_in_handshake(&self) -> bool {
        matches!(self.stage, Stage::Handshake { .. })
    }

    pub(crate) fn is_hello_queued(&self) -> bool {
        matches!(self.stage, Stage::Handshake { first_read: FirstRead::Queued, .. })
    }

    /// Postpones the read of the input that has arrived, if it is the first of a handshake. Returns `true` in that case.
    pub(crate) fn queue_hello(&mut self) -> bool {
        match &mut self.stage {
            Stage::Handshake { first_read, .. } if *first_read == FirstRead::Awaited => {
                *first_read = FirstRead::Queued;
                true
            }
            _ => false,
        }
    }

    /// Performs the read that [`Self::queue_hello`] has postponed.
    pub(crate) fn read_hello(&mut self, context: &mut LoopContext) {
        if let Stage::Handshake { first_read, .. } = &mut self.stage {
            *first_read = FirstRead::Done;
            self.read(context);
        }
    }
}

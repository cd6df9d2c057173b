//! The output of a connection: it is encrypted, written to the socket, and kept while the socket is full.

use iris_server_limits::HTTP_TURN_BYTES_MAX;
use rustix::io::Errno;
use rustix::net::{SendFlags, Shutdown};

use super::Connection;
use crate::loop_context::LoopContext;
use crate::record::Alert;
use crate::stage::Stage;

impl Connection {
    /// Sends all waiting output. In most cases this is one TLS record and one system call.
    pub(crate) fn flush(&mut self, context: &mut LoopContext) {
        if !self.unsent.is_empty() && !self.write_unsent(context) {
            self.limit_closing_time(context.now);
            return;
        }
        self.transmit(context);
        if let Stage::Lingering { is_shut, .. } = &mut self.stage
            && self.unsent.is_empty()
            && !*is_shut
        {
            *is_shut = true;
            let _ = rustix::net::shutdown(&self.socket, Shutdown::Write);
        }
    }

    /// Encrypts and sends the application protocol's pending output. A file of the web client is sent in parts, until
    /// the socket is full or the limit of bytes per turn is reached.
    pub(super) fn transmit(&mut self, context: &mut LoopContext) {
        let end = context.totals.bytes_sent + HTTP_TURN_BYTES_MAX as u64;
        loop {
            self.transmit_once(context);
            let has_part = matches!(&self.stage, Stage::Open { protocol, .. } if protocol.has_part());
            if !has_part || !self.unsent.is_empty() || context.totals.bytes_sent >= end {
                return;
            }
        }
    }

    /// Encrypts and sends the application protocol's pending frames, or the next part of its HTTP responses. Closes the
    /// connection if the protocol is closing and has no more output.
    fn transmit_once(&mut self, context: &mut LoopContext) {
        let Stage::Open { channel, protocol } = &mut self.stage else { return }; // No protocol creates output any more.
        if !self.is_counted && protocol.machine().is_some_and(|machine| machine.is_ready()) {
            self.is_counted = true;
            context.totals.sessions += 1;
        }
        let mut plaintext = std::mem::take(&mut context.plaintext);
        plaintext.clear();
        protocol.transmit(context, &mut plaintext);
        let is_ending = protocol.is_ending();
        let mut output = std::mem::take(&mut context.output);
        output.clear();
        let sealed = channel.seal(&plaintext, &mut context.ciphers, &mut output);
        context.totals.records_sent += *sealed.as_ref().unwrap_or(&0);
        if !output.is_empty() {
            self.write(&output, context);
        }
        context.plaintext = plaintext;
        context.output = output;
        match sealed {
            Ok(_) if is_ending => self.close(Alert::CloseNotify, context),
            Ok(_) => {}
            Err(_) => self.end(context),
        }
    }

    /// Sends `output` after all unsent bytes, and keeps the bytes that the socket does not accept.
    pub(super) fn write(&mut self, output: &[u8], context: &mut LoopContext) {
        let written = if self.unsent.is_empty() { self.send(output, context) } else { 0 };
        self.unsent.extend_from_slice(output.get(written..).unwrap_or_default());
    }

    /// Sends the bytes that the socket did not accept before. Returns `true` if all are sent.
    fn write_unsent(&mut self, context: &mut LoopContext) -> bool {
        let unsent = std::mem::take(&mut self.unsent);
        let written = self.send(&unsent, context);
        if written < unsent.len() {
            self.unsent = unsent;
            self.unsent.drain(..written);
        }
        self.unsent.is_empty()
    }

    /// Writes `output` to the socket, and returns the number of bytes accepted. If the socket has failed, ends the
    /// connection and returns `output.len()`, so that the caller keeps nothing for a retry.
    fn send(&mut self, output: &[u8], context: &mut LoopContext) -> usize {
        if output.is_empty() {
            return 0;
        }
        context.totals.writes += 1;
        match rustix::net::send(&self.socket, output, SendFlags::NOSIGNAL) {
            Ok(written) => {
                context.totals.bytes_sent += written as u64;
                written
            }
            Err(Errno::WOULDBLOCK | Errno::INTR) => 0,
            Err(_) => {
                self.end(context);
                output.len()
            }
        }
    }
}

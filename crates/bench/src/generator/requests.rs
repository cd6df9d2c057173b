//! Requests that a scenario sends past a device's client core, because a core without encryption has no method for them.

use anyhow::Result;
use iris_protocol::{ClientFrame, ServerFrame};
use iris_types::ErrorCode;
use iris_types::request::{Request, RequestId};

use super::Generator;

/// Id of these requests. A client core counts from 1, and would reach it after four billion requests.
const ID: RequestId = RequestId(u32::MAX - 1);

impl Generator {
    /// Sends a request on the connection of a device, which must not be waiting for the answer to an earlier one.
    pub(crate) fn request(&mut self, index: usize, request: Request) -> Result<()> {
        let mut frame = Vec::new();
        ClientFrame::Request(ID, request).encode(&mut frame)?;
        let device = &mut self.devices[index];
        let is_ready = device.core.as_ref().is_some_and(|core| core.is_ready());
        let transport = device.transport.as_mut().filter(|_| is_ready);
        device.awaits_answer = transport.is_some_and(|transport| transport.write(&frame).is_ok());
        if !device.awaits_answer {
            self.answers.push((index, Err(ErrorCode::Unavailable)));
        }
        self.touch(index);
        Ok(())
    }

    /// Returns the new answers to [`Self::request`], each with the index of its device. A request without a connection
    /// is refused with `unavailable`.
    pub(crate) fn take_answers(&mut self) -> Vec<(usize, Result<(), ErrorCode>)> {
        std::mem::take(&mut self.answers)
    }

    /// Refuses the request of a device that has lost its connection.
    pub(super) fn end_unanswered(&mut self, index: usize) {
        let device = &mut self.devices[index];
        if device.transport.is_none() && std::mem::take(&mut device.awaits_answer) {
            self.answers.push((index, Err(ErrorCode::Unavailable)));
        }
    }
}

/// Returns the answer in a frame, if it belongs to one of these requests.
pub(super) fn answer_in(frame: &ServerFrame) -> Option<Result<(), ErrorCode>> {
    match frame {
        ServerFrame::Answer(ID, _) => Some(Ok(())),
        ServerFrame::Refused(refused) if refused.request == ID => Some(Err(refused.refusal.code)),
        _ => None,
    }
}

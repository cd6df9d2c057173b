//! Sends files, and follows uploads and downloads.

use iris_client::{Transfer, TransferError, TransferState};

use super::super::effect::Effect;
use super::super::errors::describe_transfer_error;
use super::App;
use crate::words::t;

impl App {
    pub(super) fn send_file(&mut self, path: String, caption: String, as_file: bool) {
        let Some(to) = self.writable_target() else { return }; // The reason is shown.
        let reply_to = self.reply_to();
        self.effects.push(Effect::SendFile { to, path, caption, reply_to, as_file });
        self.end_writing();
        self.view.go_to_end();
        if as_file {
            self.show_notice(t!("keeps-metadata"));
        }
    }

    /// Cancels the newest transfer, which is the first on the screen.
    pub(super) fn cancel_transfer(&mut self) {
        match self.transfers.keys().next_back().copied() {
            Some(number) => self.effects.push(Effect::Cancel(number)),
            None => self.show_notice(t!("no-transfer")),
        }
    }

    /// Shows the progress or the end of a transfer. `is_forwarded` is `true` for a download that an upload follows.
    pub(crate) fn transfer(&mut self, transfer: Transfer, is_forwarded: bool) {
        match &transfer.state {
            TransferState::Saved(path) if !is_forwarded => {
                self.show_notice(t!("saved", path = path.display()))
            }
            TransferState::Failed(error) => self.show_error(match **error {
                TransferError::Undecodable | TransferError::TooManyPixels => {
                    t!("transfer-as-file", name = transfer.name)
                }
                TransferError::MetadataUnremovable => t!("transfer-keeps-location", name = transfer.name),
                _ => t!("transfer-failed", name = transfer.name, reason = describe_transfer_error(error)),
            }),
            _ => {}
        }
        if transfer.is_over() {
            self.transfers.remove(&transfer.number);
        } else {
            self.transfers.insert(transfer.number, transfer);
        }
    }
}

//! Begins and cancels an export, and shows its progress.

use iris_client::{ExportError, ExportState, Target};

use super::super::effect::Effect;
use super::super::errors::describe_transfer_error;
use super::App;
use crate::words::{t, translated};

impl App {
    pub(super) fn begin_export(&mut self, with: Option<Target>, path: String) {
        if std::mem::replace(&mut self.is_exporting, true) {
            return self.show_error(t!("export-busy"));
        }
        self.effects.push(Effect::Export { with, path });
        self.show_notice(t!("export-running", percent = 0));
    }

    pub(super) fn cancel_export(&mut self) {
        self.is_exporting = false;
        self.effects.push(Effect::CancelExport);
        self.show_notice(t!("export-cancelled"));
    }

    /// Shows the progress or the end of the export.
    pub(crate) fn export_changed(&mut self, state: &Result<ExportState, ExportError>) {
        self.is_exporting = !matches!(state, Ok(ExportState::Saved { .. }) | Err(_));
        match state {
            Ok(ExportState::Running(progress)) => {
                self.show_notice(t!("export-running", percent = 100 * progress.done / progress.total.max(1)));
            }
            Ok(ExportState::Saved { path, progress, .. }) => {
                let counts = progress.counts;
                let lacking = counts.timed + counts.unreadable + counts.missing_files + counts.gaps;
                let path = path.display();
                self.show_notice(if lacking == 0 {
                    t!("saved", path = path)
                } else {
                    t!("export-lacks", path = path)
                });
            }
            Ok(_) => {}
            Err(ExportError::NoRoom(place)) => self.show_error(t!("export-no-room", path = place.display())),
            Err(ExportError::File(error)) => self.show_error(describe_transfer_error(error)),
            Err(error) => self.show_error(translated(&format!("error-{}", error.name()), &[], error)),
        }
    }
}

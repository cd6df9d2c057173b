//! Runs the steps of a move as the server's user. `iris setup` itself runs as root, whose files the server could not open, and
//! whom a network file system may refuse.

use std::ffi::OsStr;
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use iris_server::config::Config;
use iris_server::setup::moving::steps;

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum MoveStep {
    Offer,
    Confirm,
    CopyAhead,
    HandOver,
    BackUp,
}

impl MoveStep {
    /// Takes the step in this process.
    pub(super) fn take(self, file: &Path) -> Result<()> {
        match self {
            Self::Offer => steps::offer(file),
            Self::Confirm => steps::confirm(file),
            Self::CopyAhead => steps::copy_ahead(file),
            Self::HandOver => steps::hand_over(file),
            Self::BackUp => steps::back_up(file),
        }
    }

    /// Takes the step in a child process, which prints its own error.
    pub(super) fn run(self, config: &Config, file: &Path) -> Result<()> {
        let name = self.to_possible_value().context("the step has no name")?;
        let mut command = as_server(std::env::current_exe()?, config);
        command.args(["setup", "--move-step", name.get_name(), "--config"]).arg(file);
        let status = command.status().context("cannot run this program as the server's user")?;
        ensure!(status.success(), "the move is not finished\n  remove the cause, and repeat this command");
        Ok(())
    }
}

/// Returns `true` if the server's user sees `file`.
pub(super) fn exists(file: &Path, config: &Config) -> bool {
    as_server("test", config).arg("-e").arg(file).status().is_ok_and(|status| status.success())
}

/// Returns a command that root runs as the owner of the directory with the server's socket. Other users stay who they are.
fn as_server(program: impl AsRef<OsStr>, config: &Config) -> Command {
    let mut command = Command::new(program);
    let directory = config.admin.socket.parent().and_then(|directory| directory.metadata().ok());
    if let Some(directory) = directory.filter(|_| rustix::process::geteuid().is_root()) {
        command.uid(directory.uid()).gid(directory.gid()).current_dir("/");
    }
    command
}

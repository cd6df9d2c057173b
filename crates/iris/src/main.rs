//! The `iris` binary: parses the command line, starts logging, runs one command and returns its exit code.
//!
//! The work is done by libraries: `iris-server`, `iris-admin`, `iris-terminal` and `iris-bench`.
// These macros panic if the output is closed. `iris_stdio` does not.
#![cfg_attr(not(test), deny(clippy::print_stdout, clippy::print_stderr))]

mod commands;
mod log;
mod memory;

use std::process::ExitCode;

use clap::Parser;
use tracing_subscriber::filter::LevelFilter;

use crate::commands::{Cli, Command};

fn main() -> ExitCode {
    let cli = Cli::parse();
    let fills_screen = matches!(&cli.command, Command::Chat(arguments) if arguments.mode().is_full_screen());
    let format = if let Command::Serve(arguments) = &cli.command { arguments.log } else { log::Format::Text };
    log::start(format, if fills_screen { LevelFilter::OFF } else { LevelFilter::INFO });
    cli.command.run().unwrap_or_else(|error| {
        log::last_error(&format!("{error:#}"));
        ExitCode::FAILURE
    })
}

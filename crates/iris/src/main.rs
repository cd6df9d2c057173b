//! The `iris` binary: parses the command line, starts logging, runs one command and returns its exit code.
// These macros panic if the output is closed. `iris_stdio` does not.
#![cfg_attr(not(test), deny(clippy::print_stdout, clippy::print_stderr))]

mod address;
mod admin;
mod admin_socket;
mod api;
mod audit;
mod backup;
mod certificate;
mod certs;
mod chat;
mod cli;
mod clock;
mod config;
mod credentials;
mod data_key;
mod data_turn;
mod descriptors;
mod dev;
mod doctor;
mod export;
mod give_up;
mod health;
mod https;
mod import;
mod invitation;
mod log;
mod management;
mod master_key;
mod memory;
mod metrics;
mod notifications;
mod organisation;
mod overview;
mod owner;
mod ownerless;
mod peer_reports;
mod problem;
mod recovery;
mod recovery_file;
mod renewal;
mod scrub;
mod serve;
mod server;
mod setup;
mod sign_in;
mod socket;
mod stats;
mod status;
mod storage;
mod token;
mod upgrade;
mod version;
mod web;

use std::process::ExitCode;

use clap::Parser;
use tracing_subscriber::filter::LevelFilter;

use crate::cli::{Cli, Command};

fn main() -> ExitCode {
    let cli = Cli::parse();
    let fills_screen = matches!(&cli.command, Command::Chat(arguments) if chat::is_full_screen(arguments));
    let format = if let Command::Serve(arguments) = &cli.command { arguments.log } else { log::Format::Text };
    log::start(format, if fills_screen { LevelFilter::OFF } else { LevelFilter::INFO });
    let outcome = match &cli.command {
        Command::Dev(arguments) => dev::run(arguments),
        Command::Setup(arguments) => setup::run(arguments),
        Command::Serve(arguments) => serve::run(arguments),
        Command::Chat(arguments) => return chat::run(arguments),
        Command::SignIn(arguments) => sign_in::run(arguments),
        Command::Token(arguments) => token::run(arguments),
        Command::Admin(command) => admin::dispatch::run(command),
        Command::Doctor(arguments) => doctor::run(arguments),
        Command::Backup(arguments) => backup::run(arguments),
        Command::Restore(arguments) => backup::restore(arguments),
        Command::Repair(arguments) if arguments.give_up => {
            give_up::run(&arguments.server, arguments.accept_loss)
        }
        Command::Repair(arguments) => backup::repair(arguments),
        Command::Upgrade(arguments) => upgrade::run(arguments),
        Command::Bench(scenario) => iris_bench::run(scenario),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            log::last_error(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

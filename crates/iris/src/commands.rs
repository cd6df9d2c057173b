//! The command line. Each command has a file or folder with its arguments and its output. The comments of the arguments are
//! the help texts that users read.

mod admin;
mod backup;
mod chat;
mod consent;
mod dev;
mod doctor;
mod gateway;
mod probe;
mod repair;
mod restore;
mod role;
mod selection;
mod serve;
mod setup;
mod sign_in;
mod token;
mod upgrade;
mod waiting;

use std::process::ExitCode;

use anyhow::Result;
use clap::{Parser, Subcommand};
use iris_bench::options::Scenario;
use iris_bench::plan::Plan;

use self::admin::Admin;
use self::backup::Backup;
use self::chat::Chat;
use self::dev::arguments::Dev;
use self::doctor::Doctor;
use self::gateway::Gateway;
use self::probe::Probe;
use self::repair::Repair;
use self::restore::Restore;
use self::serve::Serve;
use self::setup::Setup;
use self::sign_in::SignIn;
use self::token::Token;
use self::upgrade::Upgrade;

/// Self-hosted messaging: durable, ordered, exactly once
#[derive(Debug, Parser)]
#[command(name = "iris", version, propagate_version = true)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Start a server for development, with its own certificates, token secret and data in one directory
    Dev(Dev),
    /// Make this machine a server, or a node of a cluster: write its configuration and secrets, start it, and wait for its certificate
    Setup(Setup),
    /// Start a server from a configuration file
    Serve(Serve),
    /// Chat in the terminal, or from a script with --json
    Chat(Chat),
    /// Run a bot behind HTTP, for back-ends: encrypted messages, groups, events and webhooks
    Gateway(Gateway),
    /// Sign this terminal in to your account, with a code from the web client
    SignIn(SignIn),
    /// Print a token for a user, and nothing else
    Token(Token),
    /// Administer a running server, or repair the data of a stopped one
    #[command(subcommand)]
    Admin(Admin),
    /// Check machine, configuration and data, and print what to do about each problem
    Doctor(Doctor),
    /// Send a message through a server every few seconds, and export the results for Prometheus
    Probe(Probe),
    /// Copy the data while the server runs, or check such a copy
    Backup(Backup),
    /// Write a backup into an empty data directory or database, or finish a restore that PostgreSQL's tools have made
    Restore(Restore),
    /// Replace damaged parts of the data from a backup, while the server runs or while it is stopped
    Repair(Repair),
    /// Show the versions of all nodes and the format of the data, or finish an upgrade
    Upgrade(Upgrade),
    /// Measure a server under load
    #[command(subcommand)]
    Bench(Scenario),
    /// Estimate the machines for a number of users, by a formula and from the results of `iris bench`
    Plan(Plan),
}

impl Command {
    /// Runs the command, and returns its exit code.
    pub(crate) fn run(&self) -> Result<ExitCode> {
        match self {
            Self::Chat(arguments) => return chat::run(arguments),
            Self::Dev(arguments) => dev::run(arguments)?,
            Self::Setup(arguments) => setup::run(arguments)?,
            Self::Serve(arguments) => serve::run(arguments)?,
            Self::Gateway(arguments) => gateway::run(arguments)?,
            Self::SignIn(arguments) => sign_in::run(arguments)?,
            Self::Token(arguments) => token::run(arguments)?,
            Self::Admin(command) => admin::run(command)?,
            Self::Doctor(arguments) => doctor::run(arguments)?,
            Self::Probe(arguments) => probe::run(arguments)?,
            Self::Backup(arguments) => backup::run(arguments)?,
            Self::Restore(arguments) => restore::run(arguments)?,
            Self::Repair(arguments) => repair::run(arguments)?,
            Self::Upgrade(arguments) => upgrade::run(arguments)?,
            Self::Bench(scenario) => iris_bench::run(scenario)?,
            Self::Plan(arguments) => iris_bench::plan::run(arguments)?,
        }
        Ok(ExitCode::SUCCESS)
    }
}

//! The command `cargo xtask`, which runs tests, checks and other tasks of this repository.
//!
//! It is not part of the product. The exit code is 0 if the task has passed, 1 if it has failed, and 2 if it was
//! skipped because something is missing. Then the command that installs it is printed.
//!
//! - [`steps`]: the steps of `cargo xtask test`. A new step is a line there.
//! - [`record`] and [`inputs`]: the steps that have passed, and the files on which that depends.
//! - [`tidy`]: checks of style and structure over the text of the repository.
//! - [`build`]: builds that the steps share.

mod build;
mod chaos;
mod dependencies;
mod deployments;
mod descendants;
mod differential;
mod figures;
mod fuzz;
mod inputs;
mod instructions;
mod interface;
mod lints;
mod openapi;
mod outcome;
mod outsiders;
mod package;
mod prerequisites;
mod process;
mod processor_time;
mod python;
mod record;
mod report;
mod rust_tests;
mod seeds;
mod soak;
mod steps;
mod test_run;
mod tidy;
mod tier;
mod tools;
mod vectors;
mod watchdog;
mod web;
mod web_inputs;
mod web_tests;
mod wheel;
mod years;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use clap::{Parser, Subcommand};

use outcome::Outcome;

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Tasks of the repository")]
struct Arguments {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Run the checks and tests that every change has to pass.
    Test(test_run::Arguments),
    /// Check structure and style: dependencies between crates, limits, sizes of files, links, words, requirements.
    Tidy,
    /// Compare the public interface with that of each release, and with its listing in `releases/current/`.
    Interface {
        /// Write that listing anew, after an addition to the interface.
        #[arg(long)]
        update: bool,
    },
    /// Run the simulator, with its own arguments: `cargo xtask sim --seeds 1000`.
    Sim(Passed),
    /// Run the fuzz targets: `cargo xtask fuzz --target client_frames --seconds 600`.
    Fuzz(fuzz::Arguments),
    /// Run a benchmark of `iris bench`, or one of this repository: backup, cluster, crash, fill, gateway, regions, document,
    /// hot-recipient, soak, with, backlog, large-group, long-chat, long-export, many-joins, sending, worst-texts.
    Bench(Passed),
    /// Cause faults in a cluster of real processes, as root: `cargo xtask chaos --minutes 10 --seed 1`.
    #[command(disable_help_flag = true)]
    Chaos(Passed),
    /// Mix years of an operator's actions and accidents on the real binary: `cargo xtask years --seed 1`.
    #[command(disable_help_flag = true)]
    Years(Passed),
    /// Check the licences and sources of all dependencies by the rules in `deny.toml`, and that every dependency is
    /// used.
    Deny,
    /// Check the dependencies for known vulnerabilities. Needs the network.
    Advisories,
    /// Test the crate `iris-e2ee` against OpenMLS, and its known answers against a program in Python.
    Differential,
    /// Test the crate `iris-e2ee` with the vectors of RFC 9180 and RFC 9420. `docs/internals/testing.md` describes the
    /// files.
    Vectors {
        /// Folder with `rfc9180.json` and `rfc9420.json`.
        directory: PathBuf,
    },
    /// Measure the requirements that have a figure, and judge each. It resumes.
    Figures(figures::Arguments),
    /// Test the client in Python, which was written from `docs/reference/protocol.md`, against a new server.
    Python,
    /// Build the TypeScript SDK and the web client. With `--check`, compare the result with the committed files.
    Web {
        #[arg(long)]
        check: bool,
    },
    /// Make the pictures of the web client in the README, with a release build.
    Screenshots,
    /// Build the Debian package, with a release build.
    Package {
        #[command(flatten)]
        given: Binary,
        /// Also build the package iris-database, with Patroni from PyPI.
        #[arg(long)]
        with_database: bool,
    },
    /// As root: install the package on fresh Debian systems under systemd, follow the README to a first chat, and run
    /// every command of `docs/operate/operations.md`.
    Operations(Binary),
}

/// The program that goes into a package.
#[derive(clap::Args)]
struct Binary {
    /// Take this `iris` instead of building one.
    #[arg(long)]
    binary: Option<PathBuf>,
}

/// Arguments that are passed unchanged to another program.
#[derive(clap::Args)]
struct Passed {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<String>,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let root = repository_root();
    match run(&arguments.task, &root) {
        Ok(outcome) => outcome.exit_code(),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(1)
        }
    }
}

fn run(task: &Task, root: &Path) -> anyhow::Result<Outcome> {
    match task {
        Task::Test(arguments) => test_run::run(root, arguments),
        Task::Tidy => tidy::run(root),
        Task::Interface { update } => interface::run(root, *update),
        Task::Sim(passed) => {
            run_program(&seeds::simulator_for(root, &passed.arguments)?, root, &passed.arguments)
        }
        Task::Fuzz(arguments) => fuzz::run(root, arguments),
        Task::Bench(passed) => bench(root, &passed.arguments),
        Task::Chaos(passed) => chaos::run(root, &passed.arguments),
        Task::Years(passed) => years::run(root, &passed.arguments),
        Task::Deny => dependencies::check(root),
        Task::Advisories => dependencies::advisories(root),
        Task::Differential => differential::run(root),
        Task::Vectors { directory } => vectors::run(root, directory),
        Task::Figures(arguments) => figures::run(root, arguments),
        Task::Python => python::run(root),
        Task::Web { check } => web::build(root, *check),
        Task::Screenshots => web::screenshots(root),
        Task::Package { given, with_database } => package::run(root, given.binary.as_deref(), *with_database),
        Task::Operations(given) => package::operations(root, given.binary.as_deref()),
    }
}

/// Runs a benchmark. Those of `iris bench` run in the release binary, and the others in a program that starts this
/// binary.
fn bench(root: &Path, arguments: &[String]) -> anyhow::Result<Outcome> {
    if let Some(([scenario], rest)) = arguments.split_first_chunk()
        && web::BENCHMARKS.contains(&scenario.as_str())
    {
        return web::bench(root, scenario, rest);
    }
    if arguments.first().is_some_and(|scenario| soak::SCENARIOS.contains(&scenario.as_str())) {
        return run_program(&build::shipped_program(root, "iris-scenarios")?, root, arguments);
    }
    let own = std::iter::once("bench".to_owned()).chain(arguments.iter().cloned());
    run_program(&build::shipped_program(root, "iris")?, root, &own.collect::<Vec<_>>())
}

/// Runs a program that reads and writes the terminal directly.
fn run_program(program: &Path, root: &Path, arguments: &[String]) -> anyhow::Result<Outcome> {
    let status = Command::new(program).current_dir(root).args(arguments).status()?;
    Ok(if status.success() { Outcome::PASSED } else { Outcome::FAILED })
}

/// Returns the root directory of the repository, which contains this crate's directory.
fn repository_root() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().unwrap_or(here).to_path_buf()
}

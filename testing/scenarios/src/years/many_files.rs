//! `cargo xtask bench files`: measures how the cost of a backup and of a verification grows with the number of files.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use iris_stdio::print_line;
use serde_json::json;

use super::ledger::file_of;
use super::plan::{Chat, Engine, Person, Setup, Store};
use super::process::Cost;
use super::server::CONFIGURATION;
use super::world::World;

const FILE_BYTES: usize = 32 * 1_024;
/// Factor between the two numbers of files.
const GROWTH: usize = 10;
const TIME_FACTOR_MAX: f64 = 12.0;
const MEMORY_FACTOR_MAX: f64 = 1.5;

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// The smaller number of files. The second measurement has ten times as many
    #[arg(long, default_value_t = 1_000)]
    files: usize,
}

pub(crate) fn run(options: &Options, iris: &Path) -> Result<()> {
    let folder = tempfile::Builder::new().prefix("iris-files-").tempdir()?;
    let setup = Setup { engine: Engine::Files, store: Store::Directory };
    let mut world = World::begin(folder.path(), setup, iris)?;
    world.stop()?;
    let file = world.server.file(CONFIGURATION);
    let text = fs::read_to_string(&file)?;
    fs::write(file, text.replace("[limits]\n", "[limits]\nmessages_per_minute = 100000\n"))?;

    let few = measure(&mut world, 0, options.files)?;
    let many = measure(&mut world, options.files, GROWTH * options.files)?;
    let mut passes = true;
    for ((command, few), many) in ["backup", "verification"].into_iter().zip(few).zip(many) {
        let time = many.processor_s / few.processor_s;
        let memory = many.peak_mib / few.peak_mib;
        print_line!(
            "{command}: {few}, then {many}: {time:.1} times the time, and {memory:.2} times the memory"
        );
        passes &= time <= TIME_FACTOR_MAX && memory <= MEMORY_FACTOR_MAX;
    }
    ensure!(passes, "at most {TIME_FACTOR_MAX} times the time and {MEMORY_FACTOR_MAX} times the memory pass");
    Ok(())
}

/// Lets the files grow from `present` to `count`. Returns the costs of a first backup and of a verification, with the server
/// stopped, so that each command's own process does all the work.
fn measure(world: &mut World, present: usize, count: usize) -> Result<[Cost; 2]> {
    world.start()?;
    let path = world.people.scratch_file();
    for number in present..count {
        fs::write(&path, file_of(number, FILE_BYTES))?;
        let message = json!({"text": "", "file": {"path": path}});
        world.laptop(Person::Alice)?.ask_in(Chat::Direct, "send", message)?;
    }
    // A repair seals the newest files. It reads all, which can take longer than a step of a plan may.
    world.server.measure(&["repair", "--from", &world.backups.path()])?;
    world.stop()?;

    let backups = world.server.file(&format!("backups-of-{count}"));
    let (backup, _) = world.server.measure(&["backup", "--to", &backups.to_string_lossy()])?;
    ensure!(fs::read_dir(backups.join("files"))?.count() == count, "the backup lacks files");
    let (verification, findings) = world.server.measure(&["doctor", "--verify"])?;
    let has_read_all = |line: &str| line.contains(&format!("{count} files")) && line.ends_with("of users");
    ensure!(findings.lines().any(has_read_all), "the doctor has not read all files: {findings}");
    Ok([backup, verification])
}

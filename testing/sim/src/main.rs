//! The command `iris-sim`: runs many seeds, replays a single one, searches for planted bugs, and checks that runs are
//! reproducible.

use std::process::ExitCode;

use clap::Parser;
use iris_sim::encryption::swarm::{self, Switch, Switches};
use iris_sim::encryption::{self, Server};
use iris_sim::{Report, campaign, gateways, run};

/// Runs the production crates in a simulated world, seed by seed, and checks what the clients saw
#[derive(Parser)]
#[command(name = "iris-sim")]
struct Arguments {
    /// Number of seeds
    #[arg(long, default_value_t = 100)]
    seeds: u64,
    /// First seed
    #[arg(long, default_value_t = 1)]
    from: u64,
    /// Take the first seed from the clock, so that nobody has run these seeds before
    #[arg(long, conflicts_with = "from")]
    fresh: bool,
    /// Run worlds with 2 to 5 cells. They have seeds of their own
    #[arg(long)]
    regions: bool,
    /// Run worlds whose server is overloaded. They have seeds of their own
    #[arg(long, conflicts_with_all = ["regions", "encryption"])]
    overload: bool,
    /// Run worlds with deletions, quiet messages and timers. They have seeds of their own
    #[arg(long, conflicts_with_all = ["overload", "encryption"])]
    removals: bool,
    /// Run worlds with many edges, whose regions are linked by gateways
    #[arg(long, conflicts_with_all = ["regions", "overload", "removals", "encryption", "replay", "determinism", "traces"])]
    gateways: bool,
    /// With --gateways: compare the links, calls and bytes of 2 regions of 50 nodes with those of this many
    #[arg(long, requires = "gateways", value_parser = clap::value_parser!(u16).range(2..=32))]
    counts: Option<u16>,
    /// Run the swarm, in which each seed turns on its own subset of all features and faults
    #[arg(long, conflicts_with_all = ["regions", "overload", "removals", "gateways", "encryption", "traces"])]
    swarm: bool,
    /// With --swarm: turn on exactly these switches
    #[arg(long, requires = "swarm", value_delimiter = ',', num_args = 0..)]
    switches: Option<Vec<Switch>>,
    /// With --swarm: keep these switches on
    #[arg(long, requires = "swarm", value_delimiter = ',', hide_possible_values = true)]
    with: Vec<Switch>,
    /// With --swarm: keep these switches off
    #[arg(long, requires = "swarm", value_delimiter = ',', hide_possible_values = true)]
    without: Vec<Switch>,
    /// With --swarm: turn off all switches that a failing seed does not need, which takes a run for each
    #[arg(long, requires = "swarm")]
    shrink: bool,
    /// With --swarm: fail if two switches that fit together have acted together in no seed
    #[arg(long, requires = "swarm")]
    all_pairs: bool,
    /// Run worlds whose devices encrypt
    #[arg(long)]
    encryption: bool,
    /// With --encryption: let the server attack the devices
    #[arg(long, requires = "encryption")]
    hostile: bool,
    /// With --encryption: take seeds in which devices and members change several times as often
    #[arg(long, requires = "encryption")]
    harsh: bool,
    /// With --encryption: take seeds in which cells are restored from backups, and rejoin the others
    #[arg(long, requires = "encryption", conflicts_with_all = ["regions", "hostile", "harsh"])]
    rejoin: bool,
    /// Plant a bug, by its name in iris_types::planted::Bug
    #[arg(long)]
    bug: Option<String>,
    /// Run one seed, and print its last events and the result
    #[arg(long)]
    replay: Option<u64>,
    /// With --replay: number of events to print
    #[arg(long, default_value_t = 200)]
    lines: usize,
    /// With --replay: write the recording to a file, as JSON lines
    #[arg(long)]
    recording: Option<std::path::PathBuf>,
    /// Plant every bug in turn, and check that it is found within 200 seeds
    #[arg(long)]
    planted: bool,
    /// Run seeds twice, in this process and in another, and compare their traces
    #[arg(long)]
    determinism: bool,
    /// Print only the trace of each seed
    #[arg(long)]
    traces: bool,
    /// Worlds that run in parallel
    #[arg(long, default_value_t = 2)]
    threads: usize,
}

/// Number of seeds among which at least one must detect a planted bug.
const PLANTED_SEEDS_MAX: u64 = 200;
/// The same for the worlds with encryption, in which some bugs need a rare attack.
const ENCRYPTED_PLANTED_SEEDS_MAX: u64 = 500;
/// Number of seeds by which `--fresh` moves on each second. It is more than a machine can run in that time.
const FRESH_SEEDS_PER_SECOND: u64 = 10_000;

fn main() -> anyhow::Result<ExitCode> {
    let mut arguments = Arguments::parse();
    if arguments.fresh {
        #[allow(clippy::disallowed_methods, reason = "any seed will do, and it is printed")]
        let since_1970 = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH)?;
        arguments.from = since_1970.as_secs() * FRESH_SEEDS_PER_SECOND;
        println!("base seed {}", arguments.from);
    }
    if arguments.regions {
        arguments.from += iris_sim::CELL_SEEDS_FROM;
    }
    if arguments.rejoin {
        arguments.from += encryption::REJOIN_SEEDS_FROM;
    }
    if arguments.overload {
        arguments.from += iris_sim::OVERLOAD_SEEDS_FROM;
    }
    if arguments.removals {
        arguments.from += iris_sim::REMOVAL_SEEDS_FROM;
    }
    let bug = match &arguments.bug {
        Some(name) => Some(
            campaign::bug_named(name).ok_or_else(|| anyhow::anyhow!("no planted bug is called {name}"))?,
        ),
        None => None,
    };
    let passed = if arguments.swarm {
        swarmed(&arguments, bug)
    } else if arguments.encryption {
        encrypted(&arguments, bug)
    } else if let Some(regions) = arguments.counts {
        gateways::command::counts(regions).map_err(anyhow::Error::msg)?
    } else if arguments.gateways && arguments.planted {
        gateways::command::planted(PLANTED_SEEDS_MAX)
    } else if arguments.gateways {
        gateways::command::seeds(arguments.from..arguments.from + arguments.seeds, bug)
    } else if let Some(seed) = arguments.replay {
        replay(&run(seed, bug, arguments.lines), &arguments)?
    } else if arguments.planted {
        planted(&arguments)
    } else if arguments.determinism {
        determinism(&arguments)?
    } else if arguments.traces {
        traces(&arguments);
        true
    } else {
        many(&arguments, bug)
    };
    Ok(if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn many(arguments: &Arguments, bug: Option<iris_types::planted::Bug>) -> bool {
    let summary = campaign::seeds(arguments.from, arguments.seeds, bug, arguments.threads, false);
    println!(
        "{} seeds: {} simulated hours, {} events, {} acknowledged sends",
        summary.seeds,
        summary.simulated_ms / 3_600_000,
        summary.events,
        summary.acked
    );
    println!("server, all lives: {:?}", summary.counters);
    for (seed, problem) in summary.failures.iter().take(10) {
        println!("seed {seed}: {problem}\n  replay: {}", replay_command(*seed, arguments));
    }
    println!("{} seeds failed", summary.failures.len());
    summary.failures.is_empty()
}

fn replay(report: &Report, arguments: &Arguments) -> anyhow::Result<bool> {
    report.lines.iter().for_each(|line| println!("{line}"));
    println!(
        "seed {}, {} events, {} ms, trace {:016x}",
        report.seed, report.events, report.simulated_ms, report.trace
    );
    println!("{}", report.options);
    println!("{:?}\nevents by kind: {:?}", report.counters, report.kinds);
    if let Some(path) = &arguments.recording {
        let mut file = std::io::BufWriter::new(std::fs::File::create(path)?);
        iris_checkers::json::write(&report.recording, &mut file)?;
    }
    if let Some(defect) = &report.defect {
        println!("defect: {defect}");
    }
    report.violations.iter().for_each(|violation| println!("violated: {violation}"));
    println!("replay: {}", replay_command(report.seed, arguments));
    Ok(report.is_clean())
}

fn replay_command(seed: u64, arguments: &Arguments) -> String {
    let bug = arguments.bug.as_ref().map_or_else(String::new, |name| format!(" --bug {name}"));
    let encryption = if arguments.encryption { " --encryption" } else { "" };
    let hostile = if arguments.hostile { " --hostile" } else { "" };
    format!("cargo xtask sim{encryption}{hostile} --replay {seed}{bug}")
}

fn swarmed(arguments: &Arguments, bug: Option<iris_types::planted::Bug>) -> bool {
    let campaign = swarm::campaign::Campaign {
        seeds: arguments.from..arguments.from + arguments.seeds,
        switches: arguments.switches.as_ref().map(|it| Switches::new(it.iter().copied().collect())),
        with: arguments.with.clone(),
        without: arguments.without.clone(),
        bug,
        threads: arguments.threads,
    };
    if let Some(seed) = arguments.replay {
        swarm::command::replay(&campaign, seed, arguments.lines)
    } else if arguments.planted {
        swarm::command::planted(campaign, ENCRYPTED_PLANTED_SEEDS_MAX)
    } else if arguments.determinism {
        swarm::command::determinism(&campaign)
    } else {
        swarm::command::seeds(&campaign, arguments.shrink, arguments.all_pairs)
    }
}

fn encrypted(arguments: &Arguments, bug: Option<iris_types::planted::Bug>) -> bool {
    let server = if arguments.hostile { Server::Hostile } else { Server::Honest };
    let from = arguments.from + if arguments.harsh { encryption::HARSH_SEEDS_FROM } else { 0 };
    let seeds = from..from + arguments.seeds;
    if let Some(seed) = arguments.replay {
        let report = encryption::run(seed, server, bug, arguments.lines);
        print!("{report}");
        report.problems.is_empty()
    } else if arguments.planted {
        let missed = encryption::campaign::BUGS.iter().filter(|planted| {
            let caught = encryption::campaign::catch(**planted, ENCRYPTED_PLANTED_SEEDS_MAX);
            match &caught {
                Some((seed, problem)) => println!("{:?}: caught by seed {seed}: {problem}", planted.0),
                None => println!("{:?}: NOT caught within {ENCRYPTED_PLANTED_SEEDS_MAX} seeds", planted.0),
            }
            caught.is_none()
        });
        missed.count() == 0
    } else if arguments.determinism {
        let trace = |seed, lines| encryption::run(seed, server, None, lines).trace;
        let different: Vec<u64> = seeds.filter(|seed| trace(*seed, 0) != trace(*seed, 9)).collect();
        println!("seeds whose two runs differ: {different:?}");
        different.is_empty()
    } else {
        let totals = encryption::campaign::seeds(seeds, server, bug, arguments.threads, |seed, problem| {
            println!("seed {seed}: {problem}\n  replay: {}", replay_command(seed, arguments));
        });
        println!("{totals}\n{} seeds failed", totals.failed);
        totals.failed == 0
    }
}

fn planted(arguments: &Arguments) -> bool {
    let mut missed = Vec::new();
    let bugs = if arguments.removals {
        campaign::REMOVAL_BUGS
    } else if arguments.regions {
        campaign::CELL_BUGS
    } else if arguments.overload {
        campaign::OVERLOAD_BUGS
    } else {
        campaign::BUGS
    };
    for bug in bugs {
        match campaign::catch(*bug, PLANTED_SEEDS_MAX, arguments.threads) {
            Some((seed, problem)) => println!("{bug:?}: caught by seed {seed}: {problem}"),
            None => {
                missed.push(bug);
                println!("{bug:?}: NOT caught within {PLANTED_SEEDS_MAX} seeds");
            }
        }
    }
    println!("{} planted bugs caught, missed: {missed:?}", bugs.len() - missed.len());
    missed.is_empty()
        && (arguments.regions
            || arguments.overload
            || arguments.removals
            || campaign::SURVIVED.iter().all(|bug| survived(*bug, arguments)))
}

fn survived(bug: iris_types::planted::Bug, arguments: &Arguments) -> bool {
    let report_panic = std::panic::take_hook();
    if bug == iris_types::planted::Bug::DecisionPanics {
        // These seeds cause hundreds of planted panics, which are not printed.
        std::panic::set_hook(Box::new(|_| {}));
    }
    let summary = campaign::seeds(1, PLANTED_SEEDS_MAX, Some(bug), arguments.threads, false);
    std::panic::set_hook(report_panic);
    let (failed, restarts) = (summary.failures.len(), summary.counters.restarts);
    println!("{bug:?}: {restarts} restarts of workers, {failed} of {PLANTED_SEEDS_MAX} seeds failed");
    failed == 0 && restarts > 0
}

fn traces(arguments: &Arguments) {
    for seed in arguments.from..arguments.from + arguments.seeds {
        println!("{seed} {:016x}", run(seed, None, 0).trace);
    }
}

fn determinism(arguments: &Arguments) -> anyhow::Result<bool> {
    let command = || {
        std::process::Command::new(std::env::current_exe()?)
            .args([
                "--traces",
                "--seeds",
                &arguments.seeds.to_string(),
                "--from",
                &arguments.from.to_string(),
            ])
            .stdout(std::process::Stdio::piped())
            .spawn()
    };
    let (one, other) = (command()?, command()?);
    let different = campaign::nondeterministic(arguments.from, arguments.seeds);
    different.iter().for_each(|seed| println!("seed {seed}: two runs in one process differ"));
    let (one, other) = (one.wait_with_output()?, other.wait_with_output()?);
    let same = one.status.success() && one.stdout == other.stdout && !one.stdout.is_empty();
    if !same {
        println!("two processes differ");
    }
    println!(
        "{} seeds run four times each: {}",
        arguments.seeds,
        if same && different.is_empty() { "equal" } else { "DIFFERENT" }
    );
    Ok(same && different.is_empty())
}

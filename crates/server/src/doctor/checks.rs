//! Checks of the machine: clock, disk, file descriptors and ports.

use std::fs;
use std::io::{ErrorKind, Seek, SeekFrom, Write};
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};

use iris_server_files::{date, wall};
use iris_server_limits::{DESCRIPTORS_RESERVED, DISK_RESERVE_BYTES};
use iris_store_postgres::{OpenError, PostgresEngine};
use rustix::process::{Resource, getrlimit};

use super::advice::Advice;
use super::credentials;
use super::finding::Finding;
use super::places::{Places, existing};
use crate::config::Postgres;
use crate::storage::check_database;

/// Number of available file descriptors below which `iris doctor` warns.
const DESCRIPTORS_WANTED: u64 = 10_000; // layout
/// Number of fdatasync calls that `iris doctor` times to estimate the disk's latency.
const FLUSHES: usize = 100; // layout

pub(super) fn machine(places: &Places) -> Vec<Finding> {
    let mut findings = vec![clock(places.data()), descriptors()];
    // Opening an emptied database would create tables where a backup belongs.
    let postgres = places.storage.postgres.as_ref().filter(|_| places.missing_data.is_none());
    let opened = postgres.map(|postgres| (postgres, check_database(postgres)));
    let engine = opened.as_ref().and_then(|(_, engine)| engine.as_ref().ok());
    findings.extend(places.listen.iter().flatten().map(|listen| port(*listen, places.is_running)));
    findings.extend(credentials::check(places, engine.map(PostgresEngine::engine).as_ref()));
    if let Some(data) = places.data() {
        // The measurement writes a file.
        findings.extend(places.unconverted.is_none().then(|| flush_latency(data)));
        findings.push(free_space(data, places.storage.reserve_bytes));
        findings.extend(misplaced(data));
    }
    findings.extend(opened.as_ref().map(|(postgres, engine)| database(postgres, engine)));
    findings.extend(engine.and_then(|engine| super::connections::check(places, engine)));
    findings.extend(postgres.zip(engine).and_then(|(postgres, engine)| hidden_standbys(postgres, engine)));
    findings
}

/// Warns if commits wait for standbys whose progress the role may not see.
fn hidden_standbys(postgres: &Postgres, engine: &PostgresEngine) -> Option<Finding> {
    let seen = "the role may not see them, so `guaranteed` messages are refused";
    (!postgres.single_database && !postgres.replicated_storage && engine.sees_standbys() == Ok(false))
        .then(|| Finding::warning("standbys", seen, Advice::GrantStatistics { role: postgres.user.clone() }))
}

/// Describes the result of connecting to the PostgreSQL database as a starting server would.
fn database(postgres: &Postgres, opened: &anyhow::Result<PostgresEngine>) -> Finding {
    match opened {
        Ok(_) => {
            let servers: Vec<String> = postgres.servers.iter().map(ToString::to_string).collect();
            Finding::good("database", format!("{} at {}", postgres.database, servers.join(", ")))
        }
        Err(error) if error.is::<OpenError>() => Finding::of_error("database", error, Advice::ReachDatabase),
        // The file with the password or that with the trusted certificates cannot be used.
        Err(error) => Finding::of_error("database", error, Advice::MendFile),
    }
}

/// Checks that the clock is not set back. Message ids and logins contain times, and the server refuses wrong ones.
fn clock(data: Option<&Path>) -> Finding {
    let now = wall();
    // Iris was built in 2026 or later, so an earlier date is certainly wrong. This check needs no network.
    if now.0 < 1_767_225_600_000 {
        return Finding::bad("clock", "before 2026", Advice::SetClock);
    }
    let latest = std::time::UNIX_EPOCH + Duration::from_millis(now.0 + 60_000);
    match data.filter(|data| newest_change(data).is_some_and(|newest| newest > latest)) {
        Some(data) => Finding::bad(
            "clock",
            "earlier than the newest file of the data directory",
            Advice::SetClockOrTouch { data: data.to_owned() },
        ),
        None => Finding::good("clock", format!("{}, not before the data", date(now))),
    }
}

fn newest_change(folder: &Path) -> Option<SystemTime> {
    let entries = fs::read_dir(folder).ok()?;
    entries.filter_map(|entry| entry.ok()?.metadata().ok()?.modified().ok()).max()
}

/// Measures how long the disk takes to make 4 KiB durable (fdatasync), because every acknowledgement waits for this.
#[allow(clippy::disallowed_methods)] // measures the world
fn flush_latency(data: &Path) -> Finding {
    let folder = existing(data);
    let path = folder.join(format!(".iris-doctor-{}", std::process::id()));
    let measure = || -> std::io::Result<Vec<Duration>> {
        let mut file = fs::OpenOptions::new().create_new(true).read(true).write(true).open(&path)?;
        file.write_all(&[0; 4_096])?;
        file.sync_all()?;
        let mut times = Vec::with_capacity(FLUSHES);
        for _ in 0..FLUSHES {
            file.seek(SeekFrom::Start(0))?;
            let started = Instant::now();
            file.write_all(&[1; 4_096])?;
            file.sync_data()?;
            times.push(started.elapsed());
        }
        times.sort_unstable();
        Ok(times)
    };
    let times = measure();
    // If the file cannot be removed, only 4 KiB of disk space are lost, so the result still counts.
    let _ = fs::remove_file(&path);
    let times = match times {
        Ok(times) => times,
        Err(error) => {
            return Finding::bad(
                "sync latency",
                format!("cannot write in {}: {error}", folder.display()),
                Advice::MakeWritable,
            );
        }
    };
    let at = |share: usize| times.get(times.len() * share / 100).copied().unwrap_or_default();
    let seen = format!("4 KiB in {:?} (P50), {:?} (P99)", at(50), at(99));
    if at(50) > Duration::from_millis(20) {
        Finding::warning("sync latency", seen, Advice::FasterDisk)
    } else {
        Finding::good("sync latency", seen)
    }
}

fn descriptors() -> Finding {
    // The hard limit counts here, because a server raises its soft limit to it.
    let maximum = getrlimit(Resource::Nofile).maximum;
    let told = maximum.map_or_else(|| "any number of".to_owned(), |maximum| maximum.to_string());
    let seen = format!(
        "{told} open files; each connection takes one, and {DESCRIPTORS_RESERVED} are kept for other things"
    );
    if maximum.is_some_and(|maximum| maximum < DESCRIPTORS_WANTED) {
        Finding::warning("descriptors", seen, Advice::RaiseDescriptors { wanted: DESCRIPTORS_WANTED })
    } else {
        Finding::good("descriptors", seen)
    }
}

fn port(listen: SocketAddr, is_running: bool) -> Finding {
    if is_running {
        return Finding::good("port", format!("{listen}: the server is running"));
    }
    match TcpListener::bind(listen) {
        Ok(_) => Finding::good("port", format!("{listen} is free")),
        Err(error) if error.kind() == ErrorKind::AddrInUse => {
            Finding::bad("port", format!("{listen}: {error}"), Advice::FreePort(listen.port()))
        }
        Err(error) => Finding::bad("port", format!("{listen}: {error}"), Advice::OtherAddress),
    }
}

/// Warns if the data directory is in `/etc`. A relative path in a configuration file there leads to this by mistake.
fn misplaced(data: &Path) -> Option<Finding> {
    data.starts_with("/etc")
        .then(|| Finding::warning("data", format!("is in {}", data.display()), Advice::MoveData))
}

/// Compares the free space with the reserve, below which a server refuses sends. `configured` is `reserve_bytes` of the
/// configuration.
fn free_space(data: &Path, configured: Option<u64>) -> Finding {
    let folder = existing(data);
    let space = match rustix::fs::statvfs(folder) {
        Ok(space) => space,
        Err(error) => {
            return Finding::bad(
                "free space",
                format!("{}: {error}", folder.display()),
                Advice::MakeWritable,
            );
        }
    };
    let (free, total) = (space.f_bavail * space.f_frsize, space.f_blocks * space.f_frsize);
    let reserve = (total / 20).min(configured.unwrap_or(DISK_RESERVE_BYTES));
    let mib = |bytes: u64| bytes / 1_048_576;
    let seen = format!("{} MiB free of {} MiB in {}", mib(free), mib(total), folder.display());
    let advice = Advice::MakeRoom { reserve_mib: mib(reserve) };
    if free < reserve {
        Finding::bad("free space", seen, advice)
    } else if free < reserve * 4 {
        Finding::warning("free space", seen, advice)
    } else {
        Finding::good("free space", seen)
    }
}

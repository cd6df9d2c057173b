//! Checks of the machine: clock, disk, file descriptors and ports.

use std::fs;
use std::io::{ErrorKind, Seek, SeekFrom, Write};
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};

use iris_types::Timestamp;
use iris_types::limits::{DESCRIPTORS_RESERVED, DISK_RESERVE_BYTES};
use rustix::process::{Resource, getrlimit};

use super::{Finding, MEND_THE_DISK, Places, credentials, existing};
use crate::clock::{date, wall};
use crate::config::Postgres;
use crate::storage::check_database;

/// Number of available file descriptors below which `iris doctor` warns.
const DESCRIPTORS_WANTED: u64 = 10_000; // layout
/// Number of fdatasync calls that `iris doctor` times to estimate the disk's latency.
const FLUSHES: usize = 100; // layout

pub(super) fn machine(places: &Places) -> Vec<Finding> {
    let mut findings = vec![clock(wall(), places.data()), descriptors()];
    findings.extend(places.listen.iter().flatten().map(|listen| port(*listen, places.is_running)));
    findings.extend(credentials::check(places));
    if let Some(data) = places.data() {
        findings.extend([flush_latency(data), free_space(data, places.storage.reserve_bytes)]);
        findings.extend(misplaced(data));
    }
    findings.extend(places.storage.postgres.as_ref().map(database));
    findings
}

/// Checks that the PostgreSQL database is usable, by connecting to it as a starting server would.
fn database(postgres: &Postgres) -> Finding {
    match check_database(postgres) {
        Ok(seen) => Finding::good("database", seen),
        Err(error) => {
            let text = format!("{error:#}");
            let (seen, advice) =
                text.split_once("\n  ").unwrap_or((&text, "start the database, or see what it logs"));
            Finding::bad("database", seen, advice)
        }
    }
}

/// Checks that the clock is not set back. Message ids and logins contain times, and the server refuses wrong ones.
fn clock(now: Timestamp, data: Option<&Path>) -> Finding {
    const SET_THE_CLOCK: &str = "set the clock, and keep it right with an NTP client";
    // Iris was built in 2026 or later, so an earlier date is certainly wrong. This check needs no network.
    if now.0 < 1_767_225_600_000 {
        return Finding::bad("clock", "before 2026", SET_THE_CLOCK);
    }
    let latest = std::time::UNIX_EPOCH + Duration::from_millis(now.0 + 60_000);
    match data.filter(|data| newest_change(data).is_some_and(|newest| newest > latest)) {
        Some(data) => Finding::bad(
            "clock",
            "earlier than the newest file of the data directory",
            format!(
                "{SET_THE_CLOCK}. If it is right, a wrong one has dated the files: `touch {}/*`",
                data.display()
            ),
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
                MEND_THE_DISK,
            );
        }
    };
    let at = |share: usize| times.get(times.len() * share / 100).copied().unwrap_or_default();
    let seen = format!("4 KiB in {:?} (P50), {:?} (P99)", at(50), at(99));
    if at(50) > Duration::from_millis(20) {
        Finding::warning(
            "sync latency",
            seen,
            "every acknowledgement waits this long: use a disk with a protected cache",
        )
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
        let advice = format!(
            "raise the hard limit: `LimitNOFILE={DESCRIPTORS_WANTED}` in a systemd unit, or `ulimit -n {DESCRIPTORS_WANTED}` \
             in the shell of root that starts the server"
        );
        Finding::warning("descriptors", seen, advice)
    } else {
        Finding::good("descriptors", seen)
    }
}

fn port(listen: SocketAddr, is_running: bool) -> Finding {
    const OTHER_ADDRESS: &str = "configure another address in `listen`";
    if is_running {
        return Finding::good("port", format!("{listen}: the server is running"));
    }
    match TcpListener::bind(listen) {
        Ok(_) => Finding::good("port", format!("{listen} is free")),
        Err(error) if error.kind() == ErrorKind::AddrInUse => Finding::bad(
            "port",
            format!("{listen}: {error}"),
            format!(
                "stop the program that `ss -ltnp 'sport = :{}'` shows, or {OTHER_ADDRESS}",
                listen.port()
            ),
        ),
        Err(error) => Finding::bad("port", format!("{listen}: {error}"), OTHER_ADDRESS),
    }
}

/// Warns if the data directory is in `/etc`. A relative path in a configuration file there leads to this by mistake.
fn misplaced(data: &Path) -> Option<Finding> {
    let advice = "move the directory while the server is stopped, and give its new path in [storage]";
    data.starts_with("/etc").then(|| Finding::warning("data", format!("is in {}", data.display()), advice))
}

/// Compares the free space with the reserve, below which a server refuses sends. `configured` is `reserve_bytes` of the
/// configuration.
fn free_space(data: &Path, configured: Option<u64>) -> Finding {
    let folder = existing(data);
    let space = match rustix::fs::statvfs(folder) {
        Ok(space) => space,
        Err(error) => {
            return Finding::bad("free space", format!("{}: {error}", folder.display()), MEND_THE_DISK);
        }
    };
    let (free, total) = (space.f_bavail * space.f_frsize, space.f_blocks * space.f_frsize);
    let reserve = (total / 20).min(configured.unwrap_or(DISK_RESERVE_BYTES));
    let mib = |bytes: u64| bytes / 1_048_576;
    let seen = format!("{} MiB free of {} MiB in {}", mib(free), mib(total), folder.display());
    if free < reserve {
        Finding::bad("free space", seen, format!("below {} MiB sends are refused: make room", mib(reserve)))
    } else if free < reserve * 4 {
        Finding::warning(
            "free space",
            seen,
            format!("below {} MiB sends are refused: plan for more", mib(reserve)),
        )
    } else {
        Finding::good("free space", seen)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::doctor::Verdict;

    /// A test must not set the machine's clock, so this one passes the time in.
    #[test]
    fn finding_about_a_late_clock_is_gone_when_the_clock_is_set() {
        let data = tempfile::tempdir().unwrap();
        fs::write(data.path().join("mark"), "").unwrap();
        for late in [Timestamp(0), Timestamp(wall().0 - 3_600_000)] {
            let finding = clock(late, Some(data.path()));
            assert!(
                finding.verdict == Verdict::Bad && finding.advice.starts_with("set the clock"),
                "{finding}"
            );
        }
        assert_eq!(clock(wall(), Some(data.path())).verdict, Verdict::Good);
    }
}

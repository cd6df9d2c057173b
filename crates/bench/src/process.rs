//! Reads the processor time, the memory and the ports of a process from `/proc`.

use std::fs;
use std::ops::RangeInclusive;
use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::threads::ThreadTimes;

/// Length of a clock tick in microseconds. Linux reports processor time in ticks of 10 ms on all supported systems.
const TICK_US: u64 = 10_000;
/// Field of `/proc/PID/stat` with the id of the parent process.
const PARENT_FIELD: RangeInclusive<usize> = 4..=4;
/// Fields of `/proc/PID/stat` with the ticks in user mode and in the kernel.
const CPU_FIELDS: RangeInclusive<usize> = 14..=15;
/// Fields of `/proc/PID/stat` with the ticks of the process, and those of its children that have ended.
const FAMILY_CPU_FIELDS: RangeInclusive<usize> = 14..=17;

/// Returns the processor time that a process has used in microseconds, for all threads and including the kernel.
pub fn cpu_us(pid: u32) -> Result<u64> {
    let path = format!("/proc/{pid}/stat");
    let text = fs::read_to_string(&path).with_context(|| format!("cannot read {path}"))?;
    stat_sum(&text, CPU_FIELDS).map(|ticks| ticks * TICK_US).context("a strange stat file")
}

/// Returns the processor time of each thread of a process.
pub(crate) fn thread_times(pid: u32) -> Result<ThreadTimes> {
    let mut times = ThreadTimes::default();
    for entry in fs::read_dir(format!("/proc/{pid}/task"))?.flatten() {
        // The thread has ended since the directory was listed.
        let Ok(text) = fs::read_to_string(entry.path().join("stat")) else { continue };
        let name = text.split_once('(').and_then(|(_, rest)| rest.rsplit_once(')'));
        let ((name, _), ticks) = name.zip(stat_sum(&text, CPU_FIELDS)).context("a strange stat file")?;
        *times.0.entry(name.to_owned()).or_default() += ticks * TICK_US;
    }
    Ok(times)
}

/// Returns the TCP ports at which a process listens on an IPv4 address.
pub fn listening_ports(pid: u32) -> Result<Vec<u16>> {
    const LISTEN: &str = "0A";
    let descriptors = fs::read_dir(format!("/proc/{pid}/fd"))?.flatten();
    let open: Vec<PathBuf> = descriptors.filter_map(|entry| fs::read_link(entry.path()).ok()).collect();
    let own_port = |line: &str| {
        let fields: Vec<&str> = line.split_whitespace().collect();
        let [_, local, _, LISTEN, _, _, _, _, _, inode, ..] = fields[..] else { return None };
        let port = u16::from_str_radix(local.split_once(':')?.1, 16).ok()?;
        open.contains(&PathBuf::from(format!("socket:[{inode}]"))).then_some(port)
    };
    Ok(fs::read_to_string(format!("/proc/{pid}/net/tcp"))?.lines().filter_map(own_port).collect())
}

/// Returns the processor time of a process and its children in microseconds, including the children that have ended.
pub fn family_cpu_us(pid: u32) -> Result<u64> {
    let mut ticks = None;
    for entry in fs::read_dir("/proc")?.flatten() {
        let Some(id) = entry.file_name().to_str().and_then(|name| name.parse::<u32>().ok()) else { continue };
        // The process has ended since the directory was listed.
        let Ok(text) = fs::read_to_string(entry.path().join("stat")) else { continue };
        if id == pid || stat_sum(&text, PARENT_FIELD) == Some(pid.into()) {
            *ticks.get_or_insert(0) += stat_sum(&text, FAMILY_CPU_FIELDS).context("a strange stat file")?;
        }
    }
    Ok(ticks.with_context(|| format!("the process {pid} has ended"))? * TICK_US)
}

/// Returns the time for which the machine's processors were idle since its start, in microseconds. Waits for disks
/// count as idle.
pub fn idle_us() -> Result<u64> {
    let text = fs::read_to_string("/proc/stat").context("cannot read /proc/stat")?;
    let ticks = text.split_whitespace().skip(4).take(2).map(str::parse::<u64>).sum::<Result<u64, _>>();
    Ok(ticks.context("a strange /proc/stat")? * TICK_US)
}

/// Returns the resident memory of a process in bytes.
pub fn resident_bytes(pid: u32) -> Result<u64> {
    let path = format!("/proc/{pid}/status");
    let text = fs::read_to_string(&path).with_context(|| format!("cannot read {path}"))?;
    kilobytes(&text, "VmRSS:").map(|kilobytes| kilobytes * 1_024).context("a strange status file")
}

/// Finds the line of `text` that begins with `name`, like `VmRSS:   123 kB`, and returns its number of kilobytes.
/// `text` is the contents of a file in `/proc`. Returns `None` if there is no such line.
pub fn kilobytes(text: &str, name: &str) -> Option<u64> {
    let line = text.lines().find_map(|line| line.strip_prefix(name))?;
    line.split_whitespace().next()?.parse().ok()
}

/// Returns the sum of some fields in the contents of `/proc/PID/stat`, numbered as in proc(5). Counting begins after the
/// program's name in brackets, because it may contain spaces.
fn stat_sum(text: &str, fields: RangeInclusive<usize>) -> Option<u64> {
    let after_name: Vec<&str> = text.rsplit_once(')')?.1.split_whitespace().collect();
    fields.map(|field| after_name.get(field - 3)?.parse::<u64>().ok()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stat_line_reads_in_spite_of_the_name() {
        let line = "7 (a b) c) S 1 7 7 0 -1 4194560 100 0 0 0 25 17 3 4 20 0 9 0 55 0 0";
        assert_eq!(stat_sum(line, CPU_FIELDS), Some(42));
        assert_eq!((stat_sum(line, FAMILY_CPU_FIELDS), stat_sum(line, PARENT_FIELD)), (Some(49), Some(1)));
        assert_eq!(stat_sum("7 (a) S 1", CPU_FIELDS), None);
        assert_eq!(kilobytes("VmPeak:\t 9 kB\nVmRSS:\t  123 kB\n", "VmRSS:"), Some(123));
    }

    #[test]
    fn this_process_has_used_time_and_memory() -> Result<()> {
        let pid = std::process::id();
        assert!(cpu_us(pid)? < 1_000_000_000 && resident_bytes(pid)? > 100_000);
        assert!(!thread_times(pid)?.0.is_empty());
        Ok(())
    }

    #[test]
    fn port_is_listed_while_this_process_listens() -> Result<()> {
        let listener = std::net::TcpListener::bind("127.0.0.1:0")?;
        let port = listener.local_addr()?.port();
        assert!(listening_ports(std::process::id())?.contains(&port));
        Ok(())
    }
}

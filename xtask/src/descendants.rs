//! A command's processes, and the work that they have done, according to `/proc`.

use std::fs;
use std::process::Command;
use std::time::Duration;

use crate::processor_time::TICK;

/// A process and all that it has started, at one moment.
pub(crate) struct Descendants(Vec<Process>);

/// The work of processes, with that of their children that have ended.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Work {
    pub(crate) processor_time: Duration,
    /// Bytes that were read or written. A download needs hardly any processor time.
    pub(crate) bytes: u64,
}

#[derive(Debug, PartialEq, Eq)]
struct Process {
    id: u32,
    parent: u32,
    processor_time: Duration,
}

impl Descendants {
    pub(crate) fn of(first: u32) -> Self {
        let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
        let mut others: Vec<Process> = entries
            .filter(|entry| entry.file_name().to_string_lossy().parse::<u32>().is_ok())
            .filter_map(|entry| Process::parse(&fs::read_to_string(entry.path().join("stat")).ok()?))
            .collect();
        let mut found: Vec<Process> = others.extract_if(.., |process| process.id == first).collect();
        let mut next = 0;
        while let Some(parent) = found.get(next).map(|process| process.id) {
            found.extend(others.extract_if(.., |process| process.parent == parent));
            next += 1;
        }
        Self(found)
    }

    pub(crate) fn work(&self) -> Work {
        Work {
            processor_time: self.0.iter().map(|process| process.processor_time).sum(),
            bytes: self.0.iter().map(Process::bytes).sum(),
        }
    }

    /// Returns the names of the crates that are being compiled.
    pub(crate) fn crates(&self) -> Vec<String> {
        self.0.iter().filter_map(Process::compiled_crate).collect()
    }

    pub(crate) fn kill(&self) {
        // A minimal system has `kill` only in its shell. It fails for a process that has ended meanwhile.
        let ids = self.0.iter().map(|process| process.id.to_string());
        let _ = Command::new("sh").args(["-c", r#"kill -KILL "$@""#, "sh"]).args(ids).status();
    }
}

impl Process {
    /// Reads a line of `/proc/N/stat`. Its 2nd field is a name in brackets, the 4th the parent, and the 14th to 17th are times.
    fn parse(stat: &str) -> Option<Self> {
        let id = stat.split_once(' ')?.0.parse().ok()?;
        let mut fields = stat.rsplit_once(") ")?.1.split(' ');
        let parent = fields.nth(1)?.parse().ok()?;
        let ticks = fields.skip(9).take(4).filter_map(|field| field.parse::<u32>().ok());
        Some(Self { id, parent, processor_time: TICK * ticks.sum() })
    }

    fn bytes(&self) -> u64 {
        let counters = self.read("io");
        let values =
            counters.lines().filter_map(|line| line.strip_prefix("rchar: ").or(line.strip_prefix("wchar: ")));
        values.filter_map(|value| value.parse::<u64>().ok()).sum()
    }

    fn compiled_crate(&self) -> Option<String> {
        self.read("cmdline").split('\0').skip_while(|word| *word != "--crate-name").nth(1).map(str::to_owned)
    }

    /// Returns a file of this process. It is empty if the process has ended, or belongs to another user.
    fn read(&self, name: &str) -> String {
        fs::read_to_string(format!("/proc/{}/{name}", self.id)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_of_a_process_includes_its_ended_children() {
        let stat = "7 (a) b) S 3 7 7 0 -1 4194304 100 200 0 0 11 22 300 45 20 0 1 0 99";
        let processor_time = Duration::from_millis(3_780);
        assert_eq!(Process::parse(stat), Some(Process { id: 7, parent: 3, processor_time }));
    }
}

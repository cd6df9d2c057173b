//! Finds the processors and the memory that this process may use. A control group can allow less than the machine has.

use std::path::Path;
use std::sync::LazyLock;

use iris_server_limits::Machine;

/// This process's part of the machine. It is read once, so that all parts of a server agree on it.
pub(crate) static MACHINE: LazyLock<Machine> = LazyLock::new(|| Machine {
    // This obeys the control group and the affinity.
    processors: std::thread::available_parallelism().map_or(1, usize::from),
    memory_bytes: memory_bytes(|path| std::fs::read_to_string(path).ok()),
});

/// Returns the smallest of the machine's memory and the limits of the process's control groups. It is 0 if nothing can be read,
/// which gives the smallest sizes.
fn memory_bytes(read: impl Fn(&Path) -> Option<String>) -> u64 {
    let total = read(Path::new("/proc/meminfo")).and_then(|text| {
        let line = text.lines().find_map(|line| line.strip_prefix("MemTotal:"))?;
        line.split_whitespace().next()?.parse::<u64>().ok()?.checked_mul(1_024)
    });
    let groups = read(Path::new("/proc/self/cgroup")).unwrap_or_default();
    let mut least = total;
    for line in groups.lines() {
        let (root, files, group) = match line.splitn(3, ':').collect::<Vec<_>>()[..] {
            [_, "", group] => ("/sys/fs/cgroup", &["memory.max", "memory.high"][..], group),
            [_, "memory", group] => ("/sys/fs/cgroup/memory", &["memory.limit_in_bytes"][..], group),
            _ => continue, // Version 1 has a line for each controller.
        };
        // A container sees its own group as the root, which is the last of the ancestors.
        for folder in Path::new(group.trim_start_matches('/')).ancestors() {
            let texts = files.iter().filter_map(|file| read(&Path::new(root).join(folder).join(file)));
            // A group without a limit has the word `max`.
            least = texts.filter_map(|text| text.trim().parse::<u64>().ok()).chain(least).min();
        }
    }
    least.unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(files: &[(&str, &str)]) -> u64 {
        let all = [&[("/proc/meminfo", "MemTotal:       4000 kB\nMemFree: 1 kB\n")], files].concat();
        memory_bytes(|path| {
            all.iter().find(|(name, _)| Path::new(name) == path).map(|(_, text)| (*text).to_owned())
        })
    }

    #[test]
    fn memory_is_the_least_of_the_machine_and_all_enclosing_control_groups() {
        let unit = ("/proc/self/cgroup", "0::/system.slice/iris.service\n");
        let unlimited = ("/sys/fs/cgroup/system.slice/iris.service/memory.max", "max\n");
        assert_eq!(found(&[unit, unlimited]), 4_096_000);
        assert_eq!(found(&[unit, unlimited, ("/sys/fs/cgroup/system.slice/memory.high", "900\n")]), 900);
        assert_eq!(found(&[("/proc/self/cgroup", "0::/\n"), ("/sys/fs/cgroup/memory.max", "500\n")]), 500);
        let container = ("/proc/self/cgroup", "5:cpu,cpuacct:/docker/a\n4:memory:/docker/a\n");
        assert_eq!(found(&[container, ("/sys/fs/cgroup/memory/memory.limit_in_bytes", "700\n")]), 700);
        assert_eq!(memory_bytes(|_| None), 0);
    }
}

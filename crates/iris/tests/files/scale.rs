//! Measures how the cost of a backup and of a verification grows with the number of files: see `docs/performance.md`.

use std::process::Stdio;
use std::time::Duration;

use super::device::{Device, contents};
use super::upkeep::Site;
use crate::support::iris;

const FILE_BYTES: usize = 32 * 1_024;
const FILES_PER_SERIES: u8 = 250;

#[derive(Clone, Copy, Debug)]
struct Cost {
    processor_ms: u64,
    peak_kib: u64,
}

/// Runs a command for the stopped server, so that its process does all the work. Its output has to contain `text`.
fn measure(site: &Site, arguments: &[&str], text: &str) -> Cost {
    let mut command = iris();
    let child =
        command.args(arguments).args(["--config", &site.config]).stdout(Stdio::piped()).spawn().unwrap();
    let read = |name| std::fs::read_to_string(format!("/proc/{}/{name}", child.id())).unwrap();
    let mut peak_kib = 0;
    // A process that has ended has no memory, but keeps its times until it is waited for.
    while let Some((_, rest)) = read("status").split_once("VmHWM:") {
        peak_kib = rest.split_whitespace().next().unwrap().parse().unwrap();
        std::thread::sleep(Duration::from_millis(2)); // poll
    }
    let ticks: u64 =
        read("stat").split(' ').skip(13).take(2).map(|field| field.parse::<u64>().unwrap()).sum();
    let said = String::from_utf8(child.wait_with_output().unwrap().stdout).unwrap();
    assert!(said.contains(text) && !said.contains("unchecked"), "{said}");
    Cost { processor_ms: ticks * 10, peak_kib }
}

/// Returns the costs of a first backup and of a verification.
fn costs(all_series: u8) -> [Cost; 2] {
    let folder = tempfile::tempdir().unwrap();
    let mut site = Site::new(folder.path(), "", &[]);
    let bytes = contents(FILE_BYTES);
    for series in 0..all_series {
        let mut sender = Device::log_in(&site.server, &format!("sender-{series}"));
        sender.series = series;
        for number in 0..FILES_PER_SERIES {
            assert_eq!(sender.create("bob", number, FILE_BYTES).unwrap().put(0, &bytes), 204);
            sender.send_message_of("bob", number);
        }
    }
    // A repair seals the newest files.
    std::fs::create_dir(&site.backups).unwrap();
    site.expect("repair --from BACKUPS", 0, "repaired: 0 files");
    assert_eq!(site.server.stop(), Some(0));
    let count = usize::from(all_series) * usize::from(FILES_PER_SERIES);
    let backup = measure(&site, &["backup", "--to", &site.backups], "of them new");
    assert_eq!(std::fs::read_dir(format!("{}/files", site.backups)).unwrap().count(), count);
    let verification = measure(&site, &["doctor", "--verify"], "MiB of users\n");
    println!("{count} files: backup {backup:?}, verification {verification:?}");
    [backup, verification]
}

#[test]
#[ignore = "a measurement that takes minutes"]
fn ten_times_the_files() {
    for (few, many) in costs(4).into_iter().zip(costs(40)) {
        assert!(
            many.processor_ms <= 12 * few.processor_ms && 2 * many.peak_kib <= 3 * few.peak_kib,
            "{few:?} {many:?}"
        );
    }
}

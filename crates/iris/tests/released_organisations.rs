//! Opens a whole organisation that a release has left: files, edits, timers, rotated keys, webhooks, API keys, accounts of a
//! provider, and the states of terminals and of a gateway. `releases/organisation/` has the story and the checks.

use std::path::Path;
use std::process::Command;

use crate::support::{run, this_program};

/// Asserts that this version finds all that the release has found, and that the story goes on in the same way.
fn check(release: &str, store: &str, source: &str) {
    let mut check = Command::new("python3");
    check.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../releases"));
    check.args(["-B", "-m", "organisation.check"]).arg(this_program()).arg(format!("{release}/organisation"));
    let (code, _, faults) = run(check.args(["--store", store, "--source", source]));
    assert_eq!(code, Some(0), "{faults}");
}

#[test]
fn data_directory_of_0_3_opens_whole() {
    check("0.3", "files", "data");
}

#[test]
fn backup_of_postgresql_of_0_3_is_restored_whole() {
    check("0.3", "postgresql", "backup");
}

mod long {
    use super::check;

    #[test]
    fn backup_of_a_data_directory_of_0_3_is_restored_whole() {
        check("0.3", "files", "backup");
    }

    #[test]
    fn tables_of_0_3_open_whole() {
        check("0.3", "postgresql", "data");
    }
}

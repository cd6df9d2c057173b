//! The record of passed steps, with which a run resumes, or leaves out what a change cannot affect.
//!
//! Each pass is an empty file in `target/passed/`. Its name is a hash of the step's name and of the contents of its
//! [inputs](crate::inputs). So the record outlasts an interruption at any moment, and a change of branch. It does not notice
//! changes of the machine, such as a newer browser.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use anyhow::Result;
use sha2::{Digest, Sha256};

use crate::inputs::{self, Files, Input};
use crate::outcome::Outcome;
use crate::tidy::Tree;
use crate::{prerequisites, seeds};

/// The steps that a run executes. Both kinds of run write the record.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Selection {
    All,
    /// Those that have not passed with their present inputs.
    Changed,
}

/// The record, and the repository's files as they were at the start of this run.
pub(crate) struct Record {
    root: PathBuf,
    folder: PathBuf,
    selection: Selection,
    tree: Tree,
    versions: BTreeMap<String, Version>,
    /// The last commit, if the files differ from it.
    other_commit: Option<String>,
    /// Some tests check more as root, so the pass of another user does not count for root.
    is_root: bool,
}

struct Version {
    modified: SystemTime,
    hash: [u8; 32],
}

/// The place in the record of a step, or of a part of one, with its present inputs.
pub(crate) struct Entry<'a> {
    record: &'a Record,
    inputs: Files<'a>,
    marker: PathBuf,
}

impl Record {
    pub(crate) fn open(root: &Path, folder: PathBuf, selection: Selection) -> Result<Self> {
        fs::create_dir_all(&folder)?;
        let tree = Tree::read(root)?;
        let mut versions = BTreeMap::new();
        for (path, _) in tree.files() {
            versions.insert(path.to_owned(), Version::read(&root.join(path))?);
        }
        let changes = Command::new("git").current_dir(root).args(["status", "--porcelain"]).output()?.stdout;
        let other_commit = seeds::commit(root).filter(|_| !changes.is_empty());
        Ok(Self {
            root: root.to_owned(),
            folder,
            selection,
            tree,
            versions,
            other_commit,
            is_root: prerequisites::is_root(),
        })
    }

    pub(crate) fn tree(&self) -> &Tree {
        &self.tree
    }

    pub(crate) fn entry(&self, name: &str, inputs: &[Input<'_>]) -> Entry<'_> {
        let mut hash = Sha256::new_with_prefix([u8::from(self.is_root)]).chain_update(name);
        if let Some(commit) = self.other_commit.as_ref().filter(|_| inputs.contains(&Input::Commit)) {
            hash.update(commit);
        }
        let inputs = inputs::files(&self.tree, inputs);
        for path in &inputs {
            hash.update(format!("\0{path}\0"));
            hash.update(self.versions[*path].hash);
        }
        let digits: Vec<String> = hash.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
        Entry { record: self, inputs, marker: self.folder.join(digits.concat()) }
    }

    /// Does `work` and records its result, unless this run may leave it out.
    pub(crate) fn run(
        &self,
        name: &str,
        inputs: &[Input<'_>],
        work: impl FnOnce() -> Result<Outcome>,
    ) -> Result<Outcome> {
        let entry = self.entry(name, inputs);
        if !entry.is_due() {
            return Ok(Outcome::NOTHING);
        }
        let result = work();
        entry.note(result.as_ref().is_ok_and(Outcome::is_passed))?;
        result
    }
}

impl Entry<'_> {
    pub(crate) fn is_due(&self) -> bool {
        self.record.selection == Selection::All || !self.marker.exists()
    }

    /// Records a result. A failure cancels an earlier pass. A pass does not count if an input was edited during the run,
    /// because it is then unknown which version was tested.
    pub(crate) fn note(&self, has_passed: bool) -> Result<()> {
        let Record { root, versions, .. } = self.record;
        let is_unchanged = |path: &&str| {
            fs::metadata(root.join(path)).and_then(|data| data.modified()).ok()
                == Some(versions[*path].modified)
        };
        if has_passed && self.inputs.iter().all(is_unchanged) {
            fs::write(&self.marker, "")?;
        } else if !has_passed && self.marker.exists() {
            fs::remove_file(&self.marker)?;
        }
        Ok(())
    }
}

impl Version {
    fn read(file: &Path) -> Result<Self> {
        let data = fs::metadata(file)?;
        let is_executable = data.permissions().mode() & 0o100 != 0;
        let hash = Sha256::new_with_prefix([u8::from(is_executable)]).chain_update(fs::read(file)?);
        Ok(Self { modified: data.modified()?, hash: hash.finalize().into() })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::Selection::{All, Changed};
    use super::*;

    struct Repository(tempfile::TempDir);

    impl Repository {
        fn new() -> Self {
            let repository = Self(tempfile::tempdir().unwrap());
            assert!(
                Command::new("git")
                    .args(["init", "--quiet"])
                    .arg(repository.0.path())
                    .status()
                    .unwrap()
                    .success()
            );
            repository.write("input", b"\xff1");
            repository
        }

        fn write(&self, name: &str, bytes: &[u8]) {
            fs::write(self.0.path().join(name), bytes).unwrap();
        }

        /// Returns `true` if a new run executes the step.
        fn runs(&self, selection: Selection, step: impl FnOnce() -> Outcome) -> bool {
            let record = Record::open(self.0.path(), self.0.path().join(".git/passed"), selection).unwrap();
            record.run("step", &[], || Ok(step())).unwrap() != Outcome::NOTHING
        }
    }

    #[test]
    fn a_passed_step_runs_again_only_with_other_inputs_or_in_a_whole_run() {
        let repository = Repository::new();
        let runs = |selection| repository.runs(selection, || Outcome::PASSED);
        assert!(runs(All) && !runs(Changed) && runs(All));
        repository.write("README.md", b"prose");
        assert!(!runs(Changed));
        repository.write("input", b"\xff2");
        assert!(runs(Changed) && !runs(Changed));
        repository.write("input", b"\xff1");
        assert!(!runs(Changed));
        fs::remove_file(repository.0.path().join("input")).unwrap();
        assert!(runs(Changed));
    }

    #[test]
    fn a_failed_or_skipped_step_runs_again_although_it_has_passed_before() {
        let repository = Repository::new();
        assert!(repository.runs(All, || Outcome::PASSED));
        assert!(repository.runs(All, || Outcome::FAILED));
        assert!(repository.runs(Changed, || Outcome::Skipped(String::new())));
        assert!(repository.runs(Changed, || Outcome::PASSED));
    }

    #[test]
    fn a_pass_does_not_count_if_an_input_was_edited_meanwhile() {
        let repository = Repository::new();
        assert!(repository.runs(Changed, || {
            let input = fs::File::open(repository.0.path().join("input")).unwrap();
            input.set_modified(SystemTime::UNIX_EPOCH).unwrap();
            Outcome::PASSED
        }));
        assert!(repository.runs(Changed, || Outcome::PASSED));
    }
}

//! Writes all data of a stopped server to one file, from which `iris admin import` fills any engine.
//!
//! The file is written as `FILE.partial`, and gets its name only after it was read again and compared. An interrupted
//! export keeps the runs and the parts of users' files that are complete.

pub mod contents;
pub mod file;

use std::fs::{self, File};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use iris_store::NewRun;
use iris_store::keys::MasterKey;
use iris_types::RunName;
use rustix::fs::{CWD, RenameFlags, renameat_with};
use rustix::io::Errno;

use self::contents::{Contents, StoppedServer};
use self::file::{Export, Writer};
use crate::config::Config;
use crate::files::blocking::BlockingStore;
use crate::files::copy::AllParts;
use crate::files::progress::Progress;
use crate::storage::master_key;

/// The size of an export or an import.
pub struct Copied {
    pub vnodes: u32,
    pub runs: usize,
    /// Number of the runs that no earlier attempt had written.
    pub new_runs: usize,
    pub bytes: u64,
}

/// Writes the data of the stopped server `config` to the new file `to`.
pub fn export(config: &Config, to: &Path) -> Result<Copied> {
    let source = StoppedServer::with_seals(config, "the server", "--config")?;
    let contents = &source.contents;
    let files = BlockingStore::open(config, config.cells().own())?;
    let master = master_key(&config.storage)?;
    let names = files.as_ref().map(BlockingStore::all_parts).transpose()?.unwrap_or_default();
    let read = |name| files.as_ref().context("the server has no files")?.get(name);
    let parts = AllParts { names, read: &read, seals: &source.seals };
    let new_runs = write(contents, &|name| source.read_run(name), Some(&parts), &master, to)?;
    Ok(Copied {
        vnodes: contents.origin.vnodes,
        runs: contents.runs.len(),
        new_runs,
        bytes: fs::metadata(to)?.len(),
    })
}

/// Writes and verifies the file `to`. Returns the number of runs that no earlier attempt had written.
fn write(
    contents: &Contents,
    read_run: &dyn Fn(RunName) -> Result<NewRun>,
    parts: Option<&AllParts<'_>>,
    master: &MasterKey,
    to: &Path,
) -> Result<usize> {
    let to = std::path::absolute(to)?;
    let mut partial = to.clone().into_os_string();
    partial.push(".partial");
    let partial = Path::new(&partial);
    let mut writer = Writer::open(partial, contents.origin, master)?;
    let missing: Vec<RunName> = contents.runs.iter().copied().filter(|name| !writer.has_run(*name)).collect();
    let count = Progress::of_data("exporting");
    for name in &missing {
        let run = read_run(*name)?;
        writer.add_run(&run)?;
        count(size_of_run(&run) as u64);
    }
    if let Some(parts) = parts {
        let kept = writer.keep_parts(&parts.names)?;
        parts.visit("exporting", |name| !kept.contains(name), |name, bytes| writer.add_part(name, bytes))?;
    }
    writer.finish(contents)?;
    let differs =
        || format!("{} differs from the server's data\n  remove it, and export again", partial.display());
    let export = Export::open(partial, master)?;
    ensure!(export.contents == *contents, differs());
    let count = Progress::of_data("comparing");
    for name in &contents.runs {
        let read = export.read_run(*name)?;
        let run = read_run(*name)?;
        count(size_of_run(&run) as u64);
        ensure!((read.vnode, read.blocks) == (run.vnode, run.blocks), differs());
    }
    if let Some(parts) = parts {
        parts.verify(|name, bytes| {
            ensure!(export.read_part(name)? == bytes, differs());
            Ok(())
        })?;
    }
    let rename =
        || rename_to_new(partial, &to).and_then(|()| File::open(to.parent().unwrap_or(&to))?.sync_all());
    rename().with_context(|| format!("cannot write {}", to.display()))?;
    Ok(missing.len())
}

pub(super) fn size_of_run(run: &NewRun) -> usize {
    run.blocks.iter().map(bytes::Bytes::len).sum()
}

/// Renames a file, and fails if a file with the name `to` exists.
fn rename_to_new(from: &Path, to: &Path) -> std::io::Result<()> {
    match renameat_with(CWD, from, CWD, to, RenameFlags::NOREPLACE) {
        // Some file systems, such as NFS, do not know the flag. A link replaces nothing either.
        Err(Errno::INVAL) => fs::hard_link(from, to).and_then(|()| fs::remove_file(from)),
        renamed => Ok(renamed?),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::VnodeId;
    use iris_worker::{ClusterId, Generation};

    use super::contents::Origin;
    use super::*;

    fn master() -> MasterKey {
        MasterKey::new([7; 32])
    }

    fn contents(cluster: u8, runs: &[u8]) -> Contents {
        Contents {
            origin: Origin { cluster: ClusterId([cluster; 8]), generation: Generation(0), vnodes: 4 },
            runs: runs.iter().map(|id| RunName([*id; 16])).collect(),
            registers: [("cell".to_owned(), "value".into())].into(),
        }
    }

    #[allow(clippy::unnecessary_wraps, reason = "it stands for a function that can fail")]
    fn read_run(name: RunName) -> Result<NewRun> {
        Ok(NewRun { vnode: VnodeId(3), name, blocks: vec!["secret".into(), name.0.to_vec().into()] })
    }

    /// Returns the bytes of an export of two runs.
    fn exported(folder: &Path) -> Vec<u8> {
        write(&contents(1, &[1, 2]), &read_run, None, &master(), &folder.join("whole")).unwrap();
        fs::read(folder.join("whole")).unwrap()
    }

    #[test]
    fn export_that_is_changed_or_cut_anywhere_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let (bytes, path) = (exported(folder.path()), folder.path().join("changed"));
        let opens = |bytes: &[u8], master: &MasterKey| {
            fs::write(&path, bytes).unwrap();
            Export::open(&path, master).is_ok()
        };
        assert!(opens(&bytes, &master()) && !bytes.windows(6).any(|part| part == b"secret"));
        assert!(!opens(&bytes, &MasterKey::new([8; 32])) && !opens(&[&bytes[..], &[0]].concat(), &master()));
        for at in 0..bytes.len() {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(!opens(&changed, &master()) && !opens(&bytes[..at], &master()), "byte {at}");
        }
    }

    #[test]
    fn interrupted_export_keeps_its_whole_runs_even_if_the_server_has_merged_others() {
        let folder = tempfile::tempdir().unwrap();
        let (bytes, path) = (exported(folder.path()), folder.path().join("again"));
        let (later, mut written) = (contents(1, &[2, 3]), Vec::new());
        for length in (0..=bytes.len()).step_by(13) {
            fs::write(folder.path().join("again.partial"), &bytes[..length]).unwrap();
            written.push(write(&later, &read_run, None, &master(), &path).unwrap());
            assert_eq!(Export::open(&path, &master()).unwrap().contents, later);
            fs::remove_file(&path).unwrap();
        }
        written.dedup();
        assert_eq!(written, [2, 1]);
    }

    #[test]
    fn interrupted_export_keeps_its_parts_and_no_deleted_one() {
        let folder = tempfile::tempdir().unwrap();
        let file = iris_types::files::StoredFile::parse(&format!("{0}-{0}-1", "ab".repeat(16))).unwrap();
        let reads = std::cell::Cell::new(0);
        let read = |(_, part): (_, u32)| {
            reads.set(reads.get() + 1);
            (part < 9).then(|| part.to_string().into()).context("the store fails")
        };
        for (name, later, copied) in [("same", [0, 1, 2], 1), ("fewer", [0, 2, 3], 2)] {
            let path = folder.path().join(name);
            let names = |parts: [u32; 3]| parts.map(|part| (file, part)).to_vec();
            let export = |parts| {
                let parts = AllParts { names: names(parts), read: &read, seals: &Default::default() };
                write(&contents(1, &[1]), &read_run, Some(&parts), &master(), &path)
            };
            export([0, 1, 9]).unwrap_err();
            reads.set(0);
            export(later).unwrap();
            assert_eq!(reads.get(), copied + later.len(), "each is read for the comparison, too");
            assert_eq!(Export::open(&path, &master()).unwrap().all_parts(), names(later));
        }
    }

    #[test]
    fn file_that_appears_during_an_export_is_not_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("taken");
        let read_run = |name| fs::write(&path, "notes").map(|()| read_run(name))?;
        assert!(write(&contents(1, &[1]), &read_run, None, &master(), &path).is_err());
        assert_eq!(fs::read(&path).unwrap(), b"notes");
    }

    #[test]
    fn missing_file_is_an_error_and_a_directory_is_no_export() {
        let folder = tempfile::tempdir().unwrap();
        assert!(file::is_export(&folder.path().join("missing")).is_err());
        assert!(!file::is_export(folder.path()).unwrap());
    }

    #[test]
    fn interrupted_export_of_another_server_is_left_alone() {
        let folder = tempfile::tempdir().unwrap();
        let (bytes, partial) = (exported(folder.path()), folder.path().join("other.partial"));
        for (cluster, master, found) in
            [(2, master(), &bytes[..]), (1, MasterKey::new([8; 32]), &bytes[..]), (1, master(), b"notes")]
        {
            fs::write(&partial, found).unwrap();
            let error =
                write(&contents(cluster, &[1]), &read_run, None, &master, &folder.path().join("other"))
                    .unwrap_err();
            assert!(!format!("{error:#}").contains("--master-key-file"), "{error:#}");
            assert_eq!(fs::read(&partial).unwrap(), found);
        }
    }
}

//! Reads and writes the data key, which is stored encrypted with the master key. A database keeps it in a register. A
//! data directory keeps two copies in separate files, because no data can be read without it.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_server_files::{random, write_private};
use iris_store::encryption::RING_REGISTER;
use iris_store::key_ring::{MasterKeys, OpenRing};
use iris_store::keys::{DataKey, KeyEpoch, MasterKey};
use iris_store::{Change, Compared, Engine, Value};

/// Names of the two files that contain the data key.
const FILES: [&str; 2] = ["keys", "keys.copy"];

/// Advice for an operator whose master key is missing or does not decrypt the data key.
pub(crate) const PUT_THE_KEY_BACK: &str =
    "put the file back from your copy: without it the data cannot be read";

/// Returns `true` if the data directory has a data key.
pub(crate) fn exists(directory: &Path) -> bool {
    FILES.iter().any(|name| directory.join(name).exists())
}

/// Reads and decrypts the key ring from one of its two files. If both are intact and differ, takes the one with the newer
/// data key, so that an old file that was put back cannot displace it.
///
/// # Errors
/// Both files are missing or damaged, or were encrypted with another master key.
pub(crate) fn read(directory: &Path, master: &MasterKeys) -> Result<OpenRing> {
    match FILES.map(|name| read_file(&directory.join(name), master)) {
        [Ok(first), Ok(second)] if second.ring.current.epoch() > first.ring.current.epoch() => Ok(second),
        [first, second] => first.or_else(|error| second.map_err(|_| error)),
    }
}

fn read_file(file: &Path, master: &MasterKeys) -> Result<OpenRing> {
    let wrapped = std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    master
        .open(&wrapped)
        .with_context(|| format!("cannot open {} with this master key\n  {PUT_THE_KEY_BACK}", file.display()))
}

/// Reads the data key from the data directory, and rewrites a copy that is missing or damaged. Creates a new key if
/// there is none and the store is empty.
///
/// # Errors
/// As [`read`], or a file cannot be written.
pub(crate) fn read_or_make(directory: &Path, master: &MasterKeys, engine: &Engine) -> Result<OpenRing> {
    if exists(directory) {
        let open = read(directory, master)?;
        // This comes before the write, because the file that cannot be opened may be the only one with the later key.
        let is_later = |value: &Value| KeyEpoch::of(&value.bytes) > Some(open.ring.current.epoch());
        if engine.registers.scan("")?.iter().any(|(_, value)| is_later(value)) {
            bail!(
                "the data key in {} is older than the data\n  use the master key and the files `keys` and `keys.copy` from \
                 after the last rotation",
                directory.display()
            );
        }
        write(directory, &open.wrapped)?;
        return Ok(open);
    }
    // A store that has a log or a run was encrypted with a key, which is missing now.
    if !engine.logs.list()?.is_empty() || !engine.runs.list()?.is_empty() {
        bail!(
            "{} is missing, and the data beside it cannot be read without it\n  put it back from a backup",
            directory.join(FILES[0]).display()
        );
    }
    let (_, wrapped) = make(&master.current)?;
    write(directory, &wrapped)?;
    Ok(master.open(&wrapped)?)
}

/// Returns a new data key and its encrypted form.
pub(crate) fn make(master: &MasterKey) -> Result<(DataKey, Vec<u8>)> {
    let key = DataKey::new(*random::<32>()?, KeyEpoch(1));
    let wrapped = key.wrap(master, *random::<12>()?)?.to_vec();
    Ok((key, wrapped))
}

/// Key of the register with the encrypted data key, in a database.
pub(crate) const REGISTER: &str = RING_REGISTER;

/// Reads the data key from the database. Returns `None` if there is none.
///
/// # Errors
/// The key was encrypted with another master key, or the database fails.
pub(crate) fn read_register(engine: &Engine, master: &MasterKeys) -> Result<Option<OpenRing>> {
    let key = engine.registers.read(REGISTER)?.map(|wrapped| master.open(&wrapped.bytes));
    key.transpose().with_context(|| {
        format!("cannot open the data key in the database with this master key\n  {PUT_THE_KEY_BACK}")
    })
}

/// Reads the data key from the database. Creates a new key if the database is empty.
///
/// # Errors
/// The key is missing, or was encrypted with another master key.
pub(crate) fn read_or_make_register(engine: &Engine, master: &MasterKeys) -> Result<OpenRing> {
    loop {
        if let Some(key) = read_register(engine, master)? {
            return Ok(key);
        }
        if !engine.logs.list()?.is_empty() || !engine.runs.list()?.is_empty() {
            bail!(
                "the database has data, but not the data key, without which nobody can read them\n  if `iris restore` was \
                 interrupted, run it again"
            );
        }
        let (_, wrapped) = make(&master.current)?;
        let change = Change { key: REGISTER.to_owned(), expected: None, bytes: wrapped.clone().into() };
        // After a conflict, the next round reads the key that another process has made.
        if let Compared::Set = engine.registers.compare_and_set(&[change])? {
            return Ok(master.open(&wrapped)?);
        }
    }
}

/// Writes the encrypted data key `wrapped` to both key files in `directory`, skipping a file that is already correct.
///
/// # Errors
/// A file cannot be written.
pub(crate) fn write(directory: &Path, wrapped: &[u8]) -> Result<()> {
    for file in FILES.map(|name| directory.join(name)) {
        if std::fs::read(&file).ok().as_deref() != Some(wrapped) {
            write_private(&file, wrapped)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn one_damaged_key_file_is_written_again() {
        let engine = iris_store::memory::MemoryEngine::new().engine();
        let master = MasterKeys::from(MasterKey::new([7; 32]));
        for (damaged, bytes) in [(0, None), (1, None), (0, Some("rot")), (1, Some("rot"))] {
            let folder = tempfile::tempdir().unwrap();
            assert!(!exists(folder.path()));
            read_or_make(folder.path(), &master, &engine).unwrap();
            let wrapped = read(folder.path(), &master).unwrap().wrapped;
            let file = folder.path().join(FILES[damaged]);
            match bytes {
                Some(bytes) => std::fs::write(&file, bytes).unwrap(),
                None => std::fs::remove_file(&file).unwrap(),
            }
            read_or_make(folder.path(), &master, &engine).unwrap();
            assert_eq!(std::fs::read(&file).unwrap(), wrapped);
            assert!(read(folder.path(), &MasterKey::new([8; 32]).into()).is_err());
        }
    }

    #[test]
    fn start_completes_a_change_of_the_ring_that_has_reached_only_one_file() {
        let engine = iris_store::memory::MemoryEngine::new().engine();
        let [old_master, new_master] = [7, 8].map(|byte| MasterKey::new([byte; 32]));
        let masters = MasterKeys { current: new_master.clone(), previous: Some(old_master.clone()) };
        let [first, second] = [1_u8, 2].map(|epoch| DataKey::new([epoch; 32], KeyEpoch(epoch.into())));
        let both = iris_store::key_ring::KeyRing { current: second.clone(), previous: Some(first.clone()) };
        let steps = [
            first.wrap(&old_master, [1; 12]).unwrap().to_vec(),
            first.wrap(&new_master, [2; 12]).unwrap().to_vec(),
            both.wrap(&new_master, [3; 12]).unwrap(),
            second.wrap(&new_master, [4; 12]).unwrap().to_vec(),
        ];
        // The last case is an old file that an operator has put back.
        for (stored, expected) in [([1, 0], 1), ([2, 1], 2), ([3, 2], 3), ([0, 3], 3)] {
            let folder = tempfile::tempdir().unwrap();
            let files = FILES.map(|name| folder.path().join(name));
            for (file, step) in files.iter().zip(stored) {
                std::fs::write(file, &steps[step]).unwrap();
            }
            read_or_make(folder.path(), &masters, &engine).unwrap();
            assert!(files.iter().all(|file| std::fs::read(file).unwrap() == steps[expected]), "{stored:?}");
        }
    }

    #[test]
    fn outdated_key_file_does_not_replace_the_one_that_the_data_need() {
        let folder = tempfile::tempdir().unwrap();
        let engine = iris_store::memory::MemoryEngine::new().engine();
        let masters = MasterKeys::from(MasterKey::new([7; 32]));
        read_or_make(folder.path(), &masters, &engine).unwrap();
        let copy = folder.path().join(FILES[1]);
        std::fs::write(&copy, "a later key, under another master key").unwrap();
        let register = Change { key: "cell".to_owned(), expected: None, bytes: vec![0, 0, 0, 2].into() };
        engine.registers.compare_and_set(&[register]).unwrap();
        let error = read_or_make(folder.path(), &masters, &engine).unwrap_err();
        assert!(error.to_string().contains("older than the data"), "{error}");
        assert_eq!(std::fs::read(&copy).unwrap(), b"a later key, under another master key");
    }

    #[test]
    fn data_key_in_a_register_is_made_once() {
        let engine = iris_store::memory::MemoryEngine::new().engine();
        let [master, other] = [7, 8].map(|byte| MasterKeys::from(MasterKey::new([byte; 32])));
        read_or_make_register(&engine, &master).unwrap();
        let first = engine.registers.read(REGISTER).unwrap();
        read_or_make_register(&engine, &master).unwrap();
        assert_eq!(engine.registers.read(REGISTER).unwrap(), first);
        assert!(read_or_make_register(&engine, &other).is_err());
        let without_key = iris_store::memory::MemoryEngine::new().engine();
        without_key.logs.create(iris_types::LogId([1; 16])).unwrap();
        assert!(read_or_make_register(&without_key, &master).is_err());
    }
}

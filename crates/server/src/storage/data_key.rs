//! Reads and writes the data key, which is stored encrypted with the master key. A database keeps it in a register. A
//! data directory keeps two copies in separate files, because no data can be read without it.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_server_files::{random, write_private};
use iris_store::keys::{DataKey, KeyEpoch, MasterKey};
use iris_store::{Change, Compared, Engine};

/// Names of the two files that contain the data key.
const FILES: [&str; 2] = ["keys", "keys.copy"];

/// Advice for an operator whose master key is missing or does not decrypt the data key.
pub(crate) const PUT_THE_KEY_BACK: &str =
    "put the file back from your copy: without it the data cannot be read";

/// Returns `true` if the data directory has a data key.
pub(crate) fn exists(directory: &Path) -> bool {
    FILES.iter().any(|name| directory.join(name).exists())
}

/// Reads and decrypts the data key from the first of its two files that is intact. Returns the key and its encrypted
/// form.
///
/// # Errors
/// Both files are missing or damaged, or were encrypted with another master key.
pub(crate) fn read(directory: &Path, master: &MasterKey) -> Result<(DataKey, Vec<u8>)> {
    let [first, second] = FILES.map(|name| read_file(&directory.join(name), master));
    first.or_else(|error| second.map_err(|_| error))
}

fn read_file(file: &Path, master: &MasterKey) -> Result<(DataKey, Vec<u8>)> {
    let wrapped = std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    let key = DataKey::unwrap(&wrapped, master).with_context(|| {
        format!("cannot open {} with this master key\n  {PUT_THE_KEY_BACK}", file.display())
    })?;
    Ok((key, wrapped))
}

/// Reads the data key from the data directory, and rewrites a copy that is missing or damaged. Creates a new key if
/// there is none and the store is empty. Returns the key and its encrypted form.
///
/// # Errors
/// As [`read`], or a file cannot be written.
pub(crate) fn read_or_make(
    directory: &Path,
    master: &MasterKey,
    engine: &Engine,
) -> Result<(DataKey, Vec<u8>)> {
    if exists(directory) {
        let (key, wrapped) = read(directory, master)?;
        write(directory, &wrapped)?;
        return Ok((key, wrapped));
    }
    // A store that has a log or a run was encrypted with a key, which is missing now.
    if !engine.logs.list()?.is_empty() || !engine.runs.list()?.is_empty() {
        bail!(
            "{} is missing, and the data beside it cannot be read without it\n  put it back from a backup",
            directory.join(FILES[0]).display()
        );
    }
    let (key, wrapped) = make(master)?;
    write(directory, &wrapped)?;
    Ok((key, wrapped))
}

/// Returns a new data key and its encrypted form.
pub(crate) fn make(master: &MasterKey) -> Result<(DataKey, Vec<u8>)> {
    let key = DataKey::new(*random::<32>()?, KeyEpoch(1));
    let wrapped = key.wrap(master, *random::<12>()?)?.to_vec();
    Ok((key, wrapped))
}

/// Key of the register with the encrypted data key, in a database.
pub(crate) const REGISTER: &str = "key";

/// Reads the data key from the database. Returns `None` if there is none.
///
/// # Errors
/// The key was encrypted with another master key, or the database fails.
pub(crate) fn read_register(engine: &Engine, master: &MasterKey) -> Result<Option<DataKey>> {
    let key = engine.registers.read(REGISTER)?.map(|wrapped| DataKey::unwrap(&wrapped.bytes, master));
    key.transpose().with_context(|| {
        format!("cannot open the data key in the database with this master key\n  {PUT_THE_KEY_BACK}")
    })
}

/// Reads the data key from the database. Creates a new key if the database is empty.
///
/// # Errors
/// The key is missing, or was encrypted with another master key.
pub(crate) fn read_or_make_register(engine: &Engine, master: &MasterKey) -> Result<DataKey> {
    loop {
        if let Some(key) = read_register(engine, master)? {
            return Ok(key);
        }
        if !engine.logs.list()?.is_empty() || !engine.runs.list()?.is_empty() {
            bail!("the database has data, but not the data key, without which nobody can read them");
        }
        let wrapped = DataKey::new(*random::<32>()?, KeyEpoch(1)).wrap(master, *random::<12>()?)?;
        let change = Change { key: REGISTER.to_owned(), expected: None, bytes: wrapped.to_vec().into() };
        // After a conflict, the next round reads the key that another process has made.
        if let Compared::Set = engine.registers.compare_and_set(&[change])? {
            return Ok(DataKey::unwrap(&wrapped, master)?);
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
        let master = MasterKey::new([7; 32]);
        for (damaged, bytes) in [(0, None), (1, None), (0, Some("rot")), (1, Some("rot"))] {
            let folder = tempfile::tempdir().unwrap();
            assert!(!exists(folder.path()));
            read_or_make(folder.path(), &master, &engine).unwrap();
            let (_, wrapped) = read(folder.path(), &master).unwrap();
            let file = folder.path().join(FILES[damaged]);
            match bytes {
                Some(bytes) => std::fs::write(&file, bytes).unwrap(),
                None => std::fs::remove_file(&file).unwrap(),
            }
            read_or_make(folder.path(), &master, &engine).unwrap();
            assert_eq!(std::fs::read(&file).unwrap(), wrapped);
            assert!(read(folder.path(), &MasterKey::new([8; 32])).is_err());
        }
    }
    #[test]
    fn data_key_in_a_register_is_made_once() {
        let engine = iris_store::memory::MemoryEngine::new().engine();
        let (master, other) = (MasterKey::new([7; 32]), MasterKey::new([8; 32]));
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

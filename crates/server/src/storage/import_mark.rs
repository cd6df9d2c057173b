//! The register that keeps servers away from a store until an import into it is complete.

use anyhow::{Result, bail};
use iris_store::Engine;

/// Key of the register that says if the import into this store is complete. A store without an import does not have it.
pub(crate) const REGISTER: &str = "import";
/// Beginning of the register's value during an import. The origin of the data follows it.
pub(crate) const UNFINISHED: &str = "unfinished: ";
/// Origin in a store that is reserved for the data of a server that still runs.
pub(crate) const AWAITED: &str = "a single server";
pub(crate) const WHOLE: &[u8] = b"whole";

/// Returns an error if an import into this store was interrupted, so that it has only a part of the data.
pub(crate) fn check_imported(engine: &Engine) -> Result<()> {
    match unfinished_origin(engine)?.as_deref() {
        None => Ok(()),
        Some(AWAITED) => bail!(
            "the database waits for the data of a single server: let `iris setup --cluster` finish there"
        ),
        Some(_) => bail!(
            "the import into this store was interrupted: run `iris admin import` again\n  during a move to a cluster, let `iris setup --cluster` finish instead"
        ),
    }
}

/// Returns the origin of the data that an interrupted import was copying, as text. `None` if no import is unfinished.
pub(crate) fn unfinished_origin(engine: &Engine) -> Result<Option<String>> {
    let value = engine.registers.read(REGISTER)?.filter(|value| value.bytes != WHOLE);
    Ok(value.map(|value| String::from_utf8_lossy(&value.bytes).trim_start_matches(UNFINISHED).to_owned()))
}

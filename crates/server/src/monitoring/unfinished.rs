//! The thread of a core that reports work which an operator has to finish.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::Result;
use iris_admin::problem::{Problem, Severity, Subject};
use iris_server_limits::FORMAT_READ_MS;
use iris_store::encryption::StoreKeys;
use iris_types::Format;
use iris_worker::Cell;

use super::status::Status;
use crate::config::{self, Config};
use crate::storage::{Maintenance, Storage, master_key};

/// File that `deploy/database/repair.py` keeps while this machine has replaced data of the database.
const REPLACED_DATA: &str = "/run/iris-database/replaced";

pub(crate) fn watch(
    config: &Config,
    storage: &Storage,
    status: &Arc<Status>,
    threads: &mut Maintenance,
) -> Result<()> {
    let encryption = config.encryption;
    let config = config.storage.clone();
    let store = storage.encrypted().clone();
    let status = Arc::clone(status);
    threads.start("unfinished", move |stop| {
        let mut format = None;
        let mut held_keys = None;
        while !stop.load(Ordering::SeqCst) {
            // The format only rises. Errors of the engine are reported by its own watch.
            if format != Some(Format::NEWEST)
                && let Ok(Some(cell)) = Cell::read(&store.engine())
            {
                format = Some(cell.format);
                held_keys = crate::node::first_keys::undecided(encryption, &cell);
            }
            let found = [
                rotation(&config, store.keys()),
                replaced_data(),
                format.and_then(upgrade),
                held_keys.clone(),
            ];
            status.post(Subject::Unfinished, found.into_iter().flatten());
            std::thread::park_timeout(Duration::from_millis(FORMAT_READ_MS));
        }
    })
}

fn rotation(config: &config::Storage, keys: &StoreKeys) -> Option<Problem> {
    // An operator may take the file away after each start.
    let configured = master_key(config).ok()?;
    let text = "the configured master key opens neither the data nor new backups, because its rotation is unfinished";
    let remedy = "keep the previous key, and run `iris admin keys rotate-master`";
    (configured != keys.ring().master).then(|| Problem::warning(Subject::Unfinished, text, remedy))
}

fn replaced_data() -> Option<Problem> {
    let text = "this machine has got a new copy of the database, and keeps the former one, with messages that were deleted since";
    let remedy = "remove /var/lib/iris-database/replaced-*, unless the other machines were put back to snapshots: see \
                  docs/operate/runbooks/fail-over.md";
    Path::new(REPLACED_DATA).exists().then(|| Problem::warning(Subject::Unfinished, text, remedy))
}

/// Returns only a notice, because operators keep the way back open on purpose.
fn upgrade(format: Format) -> Option<Problem> {
    (format < Format::NEWEST).then(|| {
        let text = format!(
            "the upgrade is not finished: the data keep format {format}, so what needs a newer one is off"
        );
        Problem::new(Severity::Notice, Subject::Unfinished, &text, "`iris upgrade` says what remains to do")
    })
}

//! The file that keeps servers and commands away from a data directory whose contents a cluster has taken over.
//!
//! It lies with the data, because a witness guards only the configuration after which it is named.

use std::path::Path;

use anyhow::Result;
use iris_server_files::write_new;

use super::missing_data::MissingData;

const FILE: &str = "moved";

pub(crate) fn exists(directory: &Path) -> bool {
    directory.join(FILE).exists()
}

pub(crate) fn write(directory: &Path) -> Result<()> {
    write_new(
        &directory.join(FILE),
        b"A cluster has taken these data over. Iris no longer opens them.\n",
        0o644,
    )
}

pub(super) fn check(directory: &Path) -> Result<(), MissingData> {
    if !exists(directory) {
        return Ok(());
    }
    Err(MissingData {
        problem: format!(
            "the data in {} have moved to a cluster, and lack all later messages and revocations",
            directory.display()
        ),
        advice: "use the configuration of the cluster; if `iris setup --cluster` was interrupted, repeat it"
            .to_owned(),
    })
}

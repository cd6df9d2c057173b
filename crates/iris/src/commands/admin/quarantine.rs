//! `iris admin quarantine`: moves a damaged file of a stopped server aside, and prints what is lost.

use anyhow::Result;
use iris_server::storage::check_converted;
use iris_server::storage::quarantine::{Quarantined, quarantine};
use iris_stdio::print_line;

use crate::commands::selection::ServerSelection;

pub(super) fn run(server: &ServerSelection, file: &str, accept_loss: bool) -> Result<()> {
    check_converted(&server.configuration()?.storage)?;
    let Quarantined { kept, lost } = quarantine(&server.data()?, file, accept_loss)?;
    for file in kept {
        print_line!("kept: {}", file.display());
    }
    for data in lost {
        print_line!("lost: {data}");
    }
    print_line!("A start can go on without it.");
    Ok(())
}

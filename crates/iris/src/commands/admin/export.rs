//! `iris admin export`: writes all data of a stopped server to one file.

use std::path::Path;

use anyhow::{Result, bail};
use iris_server::backup::export::{Copied, export};
use iris_stdio::print_line;

use crate::commands::selection::ServerSelection;

pub(super) fn run(server: &ServerSelection, to: &Path) -> Result<()> {
    if to.exists() {
        bail!("{} exists, and an export replaces nothing\n  give another --to", to.display());
    }
    let Copied { vnodes, runs, new_runs, bytes } = export(&server.configuration()?, to)?;
    print_line!(
        "exported {vnodes} vnodes with {runs} runs, {} MiB ({new_runs} runs were new); everything was read again and compared.\n\
         An import needs this server's master key.",
        bytes.div_ceil(1 << 20)
    );
    Ok(())
}

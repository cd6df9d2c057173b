//! `iris admin import`: copies the data of an export or of another server.

use std::path::Path;

use anyhow::{Result, bail};
use iris_server::backup::export::Copied;
use iris_server::backup::export::file::is_export;
use iris_server::backup::import::{from_export, from_server};
use iris_stdio::print_line;

use crate::commands::selection::ServerSelection;

/// Fills the server `to`. `from` is an export, the configuration file of the other server, or its directory if it was
/// started with `iris dev`. `master_key_file` opens an export, instead of the master key of `to`.
pub(super) fn run(from: &Path, master_key_file: Option<&Path>, to: &ServerSelection) -> Result<()> {
    let to = to.configuration()?;
    let Copied { vnodes, runs, new_runs, bytes } = if is_export(from)? {
        from_export(from, master_key_file, &to)?
    } else {
        if master_key_file.is_some() {
            bail!("{} is no export, so --master-key-file has no use", from.display());
        }
        let from =
            ServerSelection { dir: from.to_owned(), config: (!from.is_dir()).then(|| from.to_owned()) };
        from_server(&from.configuration()?, &to)?
    };
    print_line!(
        "copied {vnodes} vnodes with {runs} runs, {} MiB ({new_runs} runs were new); everything was read again and compared.\n\
         Start the new server, and not the old one: devices would see two different histories.",
        bytes.div_ceil(1 << 20)
    );
    Ok(())
}

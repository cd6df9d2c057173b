//! The arguments `--dir` and `--config`, which select the server that a command is about.

use std::path::PathBuf;

use anyhow::{Result, bail};
use clap::Args;
use iris_admin::client::ask;
use iris_admin::messages::AdminRequest;
use iris_server::config::{Config, OF_AN_EDGE};
use iris_server_files::DevFiles;

use super::dev::arguments::Dev;
use super::dev::configuration::default_configuration;

/// Selects the server that a command is about.
#[derive(Debug, Args)]
pub(crate) struct ServerSelection {
    /// Directory of a server that was started with `iris dev`
    #[arg(long, default_value = "iris-dev")]
    pub(crate) dir: PathBuf,
    /// Configuration file of a server that was started with `iris serve`
    #[arg(long, conflicts_with = "dir")]
    pub(crate) config: Option<PathBuf>,
}

/// Sends a request to the server and prints the reply.
pub(crate) fn run_request(server: &ServerSelection, request: &AdminRequest) -> Result<()> {
    Ok(iris_stdio::print(format_args!("{}\n", ask(&server.socket()?, request)?))?)
}

impl ServerSelection {
    /// Returns the path of the server's administration socket.
    pub(crate) fn socket(&self) -> Result<PathBuf> {
        Ok(match &self.config {
            Some(file) => {
                let config = Config::read(file)?;
                if config.storage.is_absent() {
                    bail!("{OF_AN_EDGE}");
                }
                config.admin.socket
            }
            None => {
                let files = DevFiles::new(&self.dir)?;
                super::dev::cluster::socket_of_a_core(&files).unwrap_or_else(|| files.socket())
            }
        })
    }

    /// Returns ` --config FILE` or ` --dir DIR` for this server, to be appended to commands that are suggested to the
    /// operator.
    pub(crate) fn as_arguments(&self) -> String {
        match &self.config {
            Some(file) => format!(" --config {}", file.display()),
            None => format!(" --dir {}", self.dir.display()),
        }
    }

    /// Returns the complete configuration of the server.
    pub(crate) fn configuration(&self) -> Result<Config> {
        Ok(match &self.config {
            Some(file) => Config::read(file)?,
            None => {
                let [listen, https, _] = Dev::DEFAULT_ADDRESSES;
                default_configuration(&DevFiles::new(&self.dir)?, listen, https)
            }
        })
    }

    /// Returns the server's data directory.
    pub(crate) fn data(&self) -> Result<PathBuf> {
        Ok(match &self.config {
            Some(file) => Config::read(file)?.storage.directory()?.to_owned(),
            None => DevFiles::new(&self.dir)?.data(),
        })
    }
}

//! `ready.json`: a file with the addresses of a development server. It exists only while the server is running.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};

use crate::write_private;

/// Contents of `ready.json`: everything that a client or a script needs to use the server. All paths are absolute. The
/// file contains tokens, so it must not be printed.
#[derive(Clone, Serialize, Deserialize)]
pub struct Ready {
    pub address: SocketAddr,
    pub admin_address: SocketAddr,
    /// Address of the web client over plain HTTP, for browsers on this machine.
    pub web_address: SocketAddr,
    pub web_https_address: SocketAddr,
    /// For each demo user, a link that opens the web client and logs the user in.
    pub web_links: BTreeMap<String, String>,
    /// Human-readable description of the server's rate limits.
    #[serde(default)]
    pub limits: String,
    pub ca_file: PathBuf,
    pub secret_file: PathBuf,
    pub data_dir: PathBuf,
    pub pid: u32,
    /// The other processes of `iris dev --edges`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub further_edges: Vec<FurtherEdge>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gateway: Option<ReadyGateway>,
}

/// The gateway of a development server, for back-ends.
#[derive(Clone, Serialize, Deserialize)]
pub struct ReadyGateway {
    pub url: String,
    /// A caller's token with all scopes.
    pub token: String,
}

/// An edge of a development server in a process of its own.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct FurtherEdge {
    /// Address for clients that are not browsers.
    pub address: SocketAddr,
    pub pid: u32,
}

impl Ready {
    /// Writes `ready.json` atomically, so that nobody reads an incomplete file.
    pub fn write(&self, path: &Path) -> Result<()> {
        let text = serde_json::to_string_pretty(self)?;
        write_private(path, text.as_bytes())
    }

    /// Reads the `ready.json` of a running server.
    pub fn read(path: &Path) -> Result<Self> {
        let text = std::fs::read_to_string(path).with_context(|| {
            format!("no server runs in {}: start one with `iris dev --dir {0}`", folder(path).display())
        })?;
        serde_json::from_str(&text).with_context(|| format!("{} is damaged", path.display()))
    }

    /// Removes `ready.json` if it exists.
    pub fn remove(path: &Path) -> Result<()> {
        match std::fs::remove_file(path) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                Err(error).with_context(|| format!("cannot remove {}", path.display()))
            }
            _ => Ok(()),
        }
    }
}

fn folder(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}

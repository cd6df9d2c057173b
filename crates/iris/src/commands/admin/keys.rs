//! `iris admin keys`: shows and rotates the keys that encrypt the stored data.

use anyhow::Result;
use clap::{Args, Subcommand};
use iris_admin::messages::{AdminRequest, KeysRequest};

use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct Keys {
    #[command(subcommand)]
    rotation: Option<Rotation>,
    #[command(flatten)]
    server: ServerSelection,
}

#[derive(Debug, Subcommand)]
enum Rotation {
    /// Wrap the data key with the master key that the configured file has now. No data are rewritten
    RotateMaster {
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Encrypt with a new data key. The server rewrites all data in the background, and then removes the old key
    RotateData {
        #[command(flatten)]
        server: ServerSelection,
    },
}

pub(super) fn run(keys: &Keys) -> Result<()> {
    let (server, request) = match &keys.rotation {
        None => (&keys.server, KeysRequest::Show),
        Some(Rotation::RotateMaster { server }) => (server, KeysRequest::RotateMaster),
        Some(Rotation::RotateData { server }) => (server, KeysRequest::RotateData),
    };
    run_request(server, &AdminRequest::Keys(request))
}

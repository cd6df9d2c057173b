//! Passes each command of `iris admin` to the function that carries it out.

use anyhow::{Result, bail};

use super::{AdminRequest, accounts, audit, cluster, revocation, run_request};
use crate::cli::Admin;

pub(crate) fn run(command: &Admin) -> Result<()> {
    match command {
        Admin::Accounts(command) => accounts::run(command),
        Admin::Audit(arguments) => audit::run(arguments),
        Admin::Organisation(command) => super::organisation::run(command),
        Admin::Devices { user, server } => {
            run_request(server, &AdminRequest::ListDevices { user: user.to_string() })
        }
        Admin::Revoke { user: Some(user), device: Some(device), retired: true, server, .. } => run_request(
            server,
            &AdminRequest::RetireDevice { user: user.to_string(), device: device.to_string() },
        ),
        Admin::Revoke { user, device, token, server, .. } => {
            run_request(server, &revocation(user.as_ref(), device.as_ref(), token.as_deref())?)
        }
        Admin::Home(arguments) => super::homes::run(arguments),
        Admin::Salvage { from, server } => super::salvage::run(from, server),
        Admin::Status(status) => cluster::status(status),
        Admin::Move { vnode, to, server, .. } => cluster::move_vnode(server, *vnode, to.as_deref()),
        Admin::Drain { node, undo, server } => cluster::drain(server, node, *undo),
        Admin::Isolated { server } => run_request(server, &AdminRequest::ListIsolations),
        Admin::Lift { user: Some(user), server, .. } => {
            run_request(server, &AdminRequest::LiftUser { user: user.to_string() })
        }
        Admin::Lift { conversation: Some(conversation), server, .. } => {
            run_request(server, &AdminRequest::LiftConversation { conversation: conversation.clone() })
        }
        Admin::Lift { all: true, server, .. } => run_request(server, &AdminRequest::LiftAll),
        Admin::Lift { .. } => bail!("give --user, --conversation or --all"),
        Admin::Export { to, server } => crate::export::run(server, to),
        Admin::Import { from, master_key_file, server } => {
            crate::import::run(from, master_key_file.as_deref(), server)
        }
        Admin::Certs(command) => crate::certs::run(command),
        Admin::Schema => Ok(iris_stdio::print(format_args!("{}", iris_store_postgres::whole_schema()))?),
        Admin::Quarantine { file, accept_loss, server } => {
            crate::storage::check_converted(&server.configuration()?.storage)?;
            crate::doctor::quarantine(&server.data()?, file, *accept_loss)
        }
    }
}

//! `iris admin node`: lets a machine join the cluster, or shuts a node out.

use anyhow::Result;
use clap::Subcommand;
use iris_admin::client::ask;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::nodes::{NodeRequest, TokenParts};
use iris_server::enrolment::token::{JoinSecret, JoinToken};

use crate::commands::role::Role;
use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Subcommand)]
pub(crate) enum Node {
    /// Print a token with which one machine can run `iris setup --join`, within an hour and while this core runs
    Token {
        /// Name of the new node, like core-4
        node: String,
        /// Role of the new node. An edge gets neither the master key nor the password of the database
        #[arg(long, value_enum)]
        role: Role,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// End the connections of a node, and refuse its certificate from now on. A core has to be stopped first
    Remove {
        /// Name of the node
        node: String,
        /// Allow the name again, and with it all its certificates that are still valid
        #[arg(long)]
        undo: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
}

pub(super) fn run(command: &Node) -> Result<()> {
    match command {
        Node::Token { node, role, server } => print_token(node, *role, server),
        Node::Remove { node, undo, server } => {
            run_request(server, &AdminRequest::Node(NodeRequest::Remove { node: node.clone(), undo: *undo }))
        }
    }
}

/// Prints the token alone on standard output, so that a script can pass it on.
fn print_token(node: &str, role: Role, server: &ServerSelection) -> Result<()> {
    let secret = JoinSecret::new()?;
    let role = format!("{role:?}").to_lowercase();
    let request = NodeRequest::Token { node: node.to_owned(), role, secret_hash: secret.hash() };
    let reply = ask(&server.socket()?, &AdminRequest::Node(request))?;
    let TokenParts { address, authority } = serde_json::from_str(&reply)?;
    iris_stdio::print_error!(
        "Within an hour, run `iris setup --join TOKEN` on the machine for {node}, with this token:"
    );
    let token = JoinToken { address, authority, secret, has_database: false, is_for_move: false };
    Ok(iris_stdio::print(format_args!("{token}\n"))?)
}

//! The last step of `iris setup`: the link with which the first owner signs in.

use std::path::Path;

use anyhow::Result;
use iris_stdio::print_line;
use iris_types::UserId;

use super::Setup;
use crate::commands::admin::accounts::invite_first_owner;
use crate::commands::selection::ServerSelection;

/// Prints the owner's link if the server runs and nobody has signed in yet. Otherwise prints the commands that make an
/// owner.
pub(super) fn print_link(arguments: &Setup, file: &Path) -> Result<()> {
    let server = ServerSelection { dir: Default::default(), config: Some(file.to_owned()) };
    let user = arguments.owner.clone().map_or_else(default_owner, Ok)?;
    let config = server.as_arguments();
    if iris_admin::socket::connect(&server.socket()?).is_err() {
        let name = arguments.owner_name.as_ref().map(|name| name.as_str().replace('\'', r"'\''"));
        let name = name.map(|name| format!(" --name '{name}'")).unwrap_or_default();
        print_line!(
            "\nWhen the server runs, this prints the link with which you become its owner:\n\n\
             \x20   iris admin invite --user {user}{name} --role owner{config}"
        );
        return Ok(());
    }
    match invite_first_owner(&server, &user, arguments.owner_name.as_ref())? {
        Some(link) => print_line!(
            "\nOpen this link to become the owner, with the user name {user}. It works once, within 7 days:\n\n    {link}"
        ),
        None => print_line!(
            "\nThe server has users already, so there is no new link. If an owner cannot sign in, or there is none:\n\n\
             \x20   iris admin recover --user NAME{config}\n\
             \x20   iris admin role --user NAME --role owner{config}"
        ),
    }
    Ok(())
}

/// Returns the name of the person who has run `sudo`, or else `owner`.
fn default_owner() -> Result<UserId> {
    let name = std::env::var("SUDO_USER").ok().filter(|name| name != "root");
    let of_person = name.and_then(|name| UserId::new(&name.to_ascii_lowercase()).ok());
    Ok(of_person.map_or_else(|| UserId::new("owner"), Ok)?)
}

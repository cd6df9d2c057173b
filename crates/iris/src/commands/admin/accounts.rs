//! `iris admin invite`, `recover`, `rename`, `role`, `suspend` and `resume`.
//!
//! The command makes the secret of a link itself, and sends only its hash to the server. Of an invitation key it sends only
//! the public half.

use anyhow::{Context, Result, bail};
use clap::{Args, Subcommand};
use iris_admin::client::ask;
use iris_admin::invitation::KEY_SUFFIX;
use iris_admin::messages::{AccountChange, AdminRequest, HAS_USERS, NOT_A_REQUEST, WITHOUT_KEY};
use iris_admin::secret::Secret;
use iris_client::InvitationSecret;
use iris_server::config::Config;
use iris_server::tls::certificate::first_name;
use iris_server_files::{DevFiles, Ready, random};
use iris_types::UserId;
use iris_worker::account::{DisplayName, Role};

use super::{homes, secrets};
use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Subcommand)]
pub(crate) enum Accounts {
    /// Make an account, and print the link with which its user chooses a passkey or a password. The link works once,
    /// within 7 days. Repeat the command to replace a link that was not used
    Invite {
        /// Display name, like "Anna Schmidt"
        #[arg(long)]
        name: Option<DisplayName>,
        /// owner, administrator or standard. Unless given, a new account is a standard user's
        #[arg(long)]
        role: Option<Role>,
        /// Region in which the user is to be at home. Unless given, it follows from the user name
        #[arg(long)]
        region: Option<String>,
        /// Keep the user out of open and default groups, except where a member adds them
        #[arg(long)]
        guest: bool,
        #[command(flatten)]
        link: NewLink,
    },
    /// Print a link for a user who cannot sign in any more. It works once, within 24 hours. Using it replaces the
    /// password or passkey, and signs out all other devices
    Recover(NewLink),
    /// Change a user's display name. The user name stays
    Rename {
        #[arg(long)]
        user: UserId,
        /// New display name, like "Anna Weber"
        #[arg(long)]
        name: DisplayName,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Set a user's role. It applies at once. Administrators and owners use the console of the web client
    Role {
        #[arg(long)]
        user: UserId,
        /// owner, administrator or standard
        #[arg(long)]
        role: Role,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Sign a user out everywhere, refuse every sign-in and token until `iris admin resume`, and take the user out of all
    /// groups. The user's links stop working. Webhooks and API keys that the user has made are named, and go on working
    Suspend {
        #[arg(long)]
        user: UserId,
        /// Also end those webhooks and API keys, unless an administrator has taken them over
        #[arg(long)]
        end_secrets: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Delete a user who has been suspended for 30 days: display name, password, passkeys, devices and inbox. Webhooks
    /// and API keys that the user has made end, unless they are taken over or from before 0.4. The user's
    /// messages stay in their conversations. This cannot be undone, and the user name can never be used again
    Erase {
        #[arg(long)]
        user: UserId,
        /// Do not wait for the 30 days
        #[arg(long)]
        now: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Let a suspended user sign in again. Groups have to add the user anew
    Resume {
        #[arg(long)]
        user: UserId,
        #[command(flatten)]
        server: ServerSelection,
    },
}

#[derive(Debug, Args)]
pub(crate) struct NewLink {
    /// Name with which the user signs in, like `anna`. It never changes
    #[arg(long)]
    pub(crate) user: UserId,
    /// Address of the web client, like https://chat.example.org. Unless given, it follows from the server's name
    /// or certificate, and its port
    #[arg(long)]
    pub(crate) url: Option<String>,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(super) fn run(command: &Accounts) -> Result<()> {
    match command {
        Accounts::Invite { name, role, region, guest, link: new } => {
            let name = name.as_ref().map(|name| name.as_str().to_owned());
            let role = role.map(|role| role.name().to_owned());
            let cell = region
                .as_ref()
                .map(|region| homes::choose_cell(&new.server, region, &new.user))
                .transpose()?;
            // The move comes second, so that a refused invitation moves nobody.
            print_link(new, *guest, |link| AccountChange::Invite { name, role, link })?;
            cell.map_or(Ok(()), |cell| homes::begin_move(&new.server, &new.user, &cell))
        }
        Accounts::Recover(new) => print_link(new, false, |link| AccountChange::Recover { link }),
        Accounts::Rename { user, name, server } => {
            run_request(server, &request(user, AccountChange::Rename { name: name.as_str().to_owned() }))
        }
        Accounts::Role { user, role, server } => {
            run_request(server, &request(user, AccountChange::SetRole { role: role.name().to_owned() }))
        }
        Accounts::Suspend { user, end_secrets, server } => {
            run_request(server, &request(user, AccountChange::Suspend))?;
            if *end_secrets {
                secrets::end_all(server, user)
                    .context("the user is suspended, but not all secrets have ended")?;
            }
            secrets::warn_of(server, user);
            Ok(())
        }
        Accounts::Erase { user, now, server } => {
            iris_stdio::print_error!(
                "an erasure deletes for good the display name, password, passkeys, devices, keys and inbox of one user: {user}"
            );
            run_request(server, &request(user, AccountChange::Erase { is_urgent: *now }))?;
            secrets::warn_of(server, user);
            Ok(())
        }
        Accounts::Resume { user, server } => run_request(server, &request(user, AccountChange::Resume)),
    }
}

/// Returns the link for the first owner, or `None` if the server has users already.
pub(crate) fn invite_first_owner(
    server: &ServerSelection,
    user: &UserId,
    name: Option<&DisplayName>,
) -> Result<Option<String>> {
    let (url, secret) = (web_address(server)?, Secret::for_link()?);
    let change = AccountChange::InviteFirstOwner {
        name: name.map(|name| name.as_str().to_owned()),
        link: secret.hash().0,
    };
    match ask(&server.socket()?, &request(user, change)) {
        Ok(_) => Ok(Some(address_of_link(&url, user, &secret) + &add_key(server, user, &secret)?)),
        Err(error) if error.to_string() == HAS_USERS => Ok(None),
        Err(error) => Err(error.context("cannot invite the owner")),
    }
}

fn request(user: &UserId, change: AccountChange) -> AdminRequest {
    AdminRequest::Account { user: user.to_string(), change }
}

/// Gives the account a new link. Prints it alone on standard output, so that a script can pass it on.
fn print_link(new: &NewLink, is_guest: bool, change: impl FnOnce([u8; 32]) -> AccountChange) -> Result<()> {
    let (NewLink { user, url, server }, secret) = (new, Secret::for_link()?);
    let url = match url {
        Some(url) if url.starts_with("https://") || url.starts_with("http://localhost") => url.clone(),
        Some(_) => bail!("--url begins with https://"),
        None => web_address(server)?,
    };
    let change = change(secret.hash().0);
    let is_invitation = matches!(change, AccountChange::Invite { .. });
    let said = ask(&server.socket()?, &request(user, change))?;
    // This comes before the key, with which a colleague asks to join the default groups.
    if is_guest {
        let change = AccountChange::SetColleague { is_colleague: false };
        ask(&server.socket()?, &request(user, change))
            .context("cannot make the user a guest, so no link is printed")?;
    }
    let key = if is_invitation { add_key(server, user, &secret)? } else { String::new() };
    iris_stdio::print_error!("{said}");
    Ok(iris_stdio::print(format_args!("{}{key}\n", address_of_link(&url, user, &secret)))?)
}

/// Makes an invitation key for a new link. Returns the end of the link, which has the key's secret.
fn add_key(server: &ServerSelection, user: &UserId, link: &Secret) -> Result<String> {
    let secret = InvitationSecret::from_bytes(&*random()?);
    let change = AccountChange::SetInvitationKey {
        link: link.hash().0,
        invitation: secret.invitation(false).encode(),
    };
    match ask(&server.socket()?, &request(user, change)) {
        Ok(reply) if reply != WITHOUT_KEY => return Ok(format!("{KEY_SUFFIX}{}", secret.reveal().as_str())),
        // A server of the release before does not know the request.
        Err(error) if !error.to_string().starts_with(NOT_A_REQUEST) => {
            return Err(error.context("cannot give the link its key: repeat the command"));
        }
        _ => iris_stdio::print_error!("{WITHOUT_KEY}"),
    }
    Ok(String::new())
}

fn address_of_link(url: &str, user: &UserId, secret: &Secret) -> String {
    // Browsers do not send the fragment, so no proxy logs the secret, and no preview of the link uses it.
    format!("{}/#link={}", url.trim_end_matches('/'), secret.link_of(user))
}

/// Returns the address at which browsers reach the server.
fn web_address(server: &ServerSelection) -> Result<String> {
    let Some(file) = &server.config else {
        // Passkeys need a name, and do not work with 127.0.0.1.
        let ready = Ready::read(&DevFiles::new(&server.dir)?.ready())?;
        return Ok(format!("http://localhost:{}", ready.web_address.port()));
    };
    let config = Config::read(file)?;
    let own = || {
        let port = config.web_address().filter(|_| config.role.has_edge())?.port();
        let of_certificate = || first_name(&std::fs::read(&config.tls.as_ref()?.certificate_file).ok()?);
        let name = config.name.clone().or_else(of_certificate)?;
        Some(if port == 443 { format!("https://{name}") } else { format!("https://{name}:{port}") })
    };
    own().context(
        "the address of the web client does not follow from this configuration: give --url https://NAME",
    )
}

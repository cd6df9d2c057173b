//! `iris sign-in`: signs this terminal in to an account, with a code from the web client.

use std::path::PathBuf;

use anyhow::{Context, Result};
use clap::Args;
use iris_stdio::{print_error, print_line};
use iris_terminal::session::sign_in;
use iris_types::UserId;

#[derive(Debug, Args)]
pub(crate) struct SignIn {
    /// Your user name
    #[arg(long = "as", value_name = "USER")]
    pub(crate) user: UserId,
    /// Address of the web client, like https://chat.example.org
    #[arg(long)]
    pub(crate) url: String,
    /// PEM file with the certificates to trust. Without it, those of the system are trusted
    #[arg(long)]
    pub(crate) ca: Option<PathBuf>,
    /// Directory for the session and the messages of this device
    #[arg(long)]
    pub(crate) state: PathBuf,
}

pub(crate) fn run(SignIn { user, url, ca, state }: &SignIn) -> Result<()> {
    sign_in(user, url, ca.as_deref(), state, || read_code(url))?;
    print_line!("Signed in as {user}. `iris chat` with the same --state needs no --token-file.");
    print_line!("At its first start it shows a code: approve the terminal with it in the web client.");
    Ok(())
}

fn read_code(url: &str) -> Result<String> {
    print_error!(
        "Open {url} where you are signed in, choose Settings, Devices, Add a device, and type the code:"
    );
    let mut code = String::new();
    std::io::stdin().read_line(&mut code).context("cannot read the code")?;
    Ok(code)
}

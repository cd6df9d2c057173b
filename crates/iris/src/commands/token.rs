//! `iris token`: prints a token.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use clap::Args;
use iris_edge::TokenSecret;
use iris_server::tls::token_secrets::UNTRIMMED_SECRET;
use iris_server_files::{
    DevFiles, hexadecimal, random, read_token_secret, read_untrimmed_token_secret, wall,
};
use iris_server_limits::TOKEN_LIFETIME_S_MAX;
use iris_stdio::print_error;
use iris_types::{DeviceId, UserId};

#[derive(Debug, Args)]
pub(crate) struct Token {
    #[arg(long)]
    pub(crate) user: UserId,
    /// Device that may use the token. Without it any device can use the token, if the server accepts such tokens
    /// (`accept_unbound`)
    #[arg(long)]
    pub(crate) device: Option<DeviceId>,
    /// Directory of a server that was started with `iris dev`
    #[arg(long, default_value = "iris-dev")]
    pub(crate) dir: PathBuf,
    /// File with the token secret of a server that was not started with `iris dev`
    #[arg(long, conflicts_with = "dir")]
    pub(crate) secret_file: Option<PathBuf>,
    /// Lifetime in seconds, at most 24 hours
    #[arg(long, default_value_t = 86_400)]
    pub(crate) seconds: u64,
}

pub(crate) fn run(arguments: &Token) -> Result<()> {
    if !(1..=TOKEN_LIFETIME_S_MAX).contains(&arguments.seconds) {
        bail!("--seconds: 1 to {TOKEN_LIFETIME_S_MAX}");
    }
    let file = match &arguments.secret_file {
        Some(file) => file.clone(),
        None => DevFiles::new(&arguments.dir)?.secret(),
    };
    let token = mint(&file, &arguments.user, arguments.device.as_ref(), arguments.seconds)?;
    if read_untrimmed_token_secret(&file, TokenSecret::new).is_some() {
        print_error!(
            "iris: warning: {} {UNTRIMMED_SECRET}. The token is signed without them, which a server of release 0.2 with \
             this file refuses",
            file.display()
        );
    }
    Ok(iris_stdio::print(format_args!("{token}\n"))?)
}

/// Creates a token with the secret in `file`, valid for `seconds`. If `device` is `None`, any device can use it.
pub(crate) fn mint(file: &Path, user: &UserId, device: Option<&DeviceId>, seconds: u64) -> Result<String> {
    let secret = read_token_secret(file, TokenSecret::new)?;
    let id = hexadecimal(&*random::<16>()?);
    Ok(iris_edge::token::mint(&secret, user, device, wall(), seconds, &id)?)
}

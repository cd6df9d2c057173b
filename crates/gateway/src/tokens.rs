//! The tokens with which callers use a gateway. The server has no say in them, or it could read through the gateway.
//!
//! Each token is a file in the state directory, which is named after the token's hash. So a command can add and remove
//! tokens while the gateway runs, and each request sees that.

use std::fmt;
use std::fs::{self, DirBuilder, File};
use std::io::ErrorKind;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _};
use std::path::{Path, PathBuf};
use std::str::FromStr;

use anyhow::{Context, Result, bail, ensure};
use aws_lc_rs::digest::{SHA256, digest};
use iris_server_files::{hexadecimal, random, wall, write_private};
use iris_server_limits::GATEWAY_TOKENS_MAX;
use iris_types::DeviceLabel;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// Beginning of each token, by which people and scanners tell it from an API key.
const PREFIX: &str = "irisgw_";
/// Number of the hash's first digits that are a token's id.
const ID_DIGITS: usize = 12;

/// A group of routes that a token may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    Send,
    Read,
    Groups,
    Webhooks,
}

impl Scope {
    pub const ALL: [Self; 4] = [Self::Send, Self::Read, Self::Groups, Self::Webhooks];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Send => "send",
            Self::Read => "read",
            Self::Groups => "groups",
            Self::Webhooks => "webhooks",
        }
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Scope {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let known = Self::ALL.into_iter().find(|scope| scope.name() == text);
        known.ok_or("a scope is send, read, groups or webhooks")
    }
}

/// All that a gateway knows about a token, beside its hash.
#[derive(Debug, Serialize, Deserialize)]
pub struct TokenDetails {
    pub id: String,
    pub name: Option<String>,
    pub scopes: Vec<Scope>,
    /// Milliseconds since 1970.
    pub created_at: u64,
}

/// The tokens in one state directory.
#[derive(Debug)]
pub struct Tokens {
    state: PathBuf,
    folder: PathBuf,
}

impl Tokens {
    pub fn of(state: &Path) -> Self {
        Self { state: state.to_owned(), folder: state.join("tokens") }
    }

    /// Makes a token, which works at once. Only its hash is stored.
    ///
    /// # Errors
    /// The directory cannot be written or is another user's, or it has too many tokens.
    pub fn create(&self, scopes: &[Scope], name: Option<&str>) -> Result<Zeroizing<String>> {
        name.map(DeviceLabel::new).transpose().context("the name of the token")?;
        if let Ok(metadata) = fs::metadata(&self.state) {
            ensure!(
                metadata.uid() == rustix::process::geteuid().as_raw(),
                "{} belongs to another user, who could not read the token: run this command as that user",
                self.state.display()
            );
        }
        let created = DirBuilder::new().recursive(true).mode(0o700).create(&self.folder);
        created.with_context(|| format!("cannot create {}", self.folder.display()))?;
        ensure!(
            self.files()?.len() < GATEWAY_TOKENS_MAX,
            "a gateway has at most {GATEWAY_TOKENS_MAX} tokens: end one with `iris gateway revoke`"
        );
        let token = Zeroizing::new(format!("{PREFIX}{}", *hexadecimal(&*random::<32>()?)));
        let hash = hash_of(&token);
        let mut scopes = scopes.to_vec();
        scopes.sort_unstable();
        scopes.dedup();
        let id = hash[..ID_DIGITS].to_owned();
        let details = TokenDetails { id, name: name.map(str::to_owned), scopes, created_at: wall().0 };
        write_private(&self.file(&hash), &serde_json::to_vec(&details)?)?;
        Ok(token)
    }

    /// Returns all tokens, the oldest first.
    ///
    /// # Errors
    /// A file cannot be read.
    pub fn list(&self) -> Result<Vec<TokenDetails>> {
        let mut all = Vec::new();
        for file in self.files()? {
            all.extend(read(&file)?);
        }
        all.sort_by_key(|details| details.created_at);
        Ok(all)
    }

    /// Ends the token with this id, from its next request on.
    ///
    /// # Errors
    /// No token has the id, or its file cannot be removed.
    pub fn revoke(&self, id: &str) -> Result<()> {
        for file in self.files()? {
            if read(&file)?.is_some_and(|details| details.id == id) {
                fs::remove_file(&file).with_context(|| format!("cannot remove {}", file.display()))?;
                return Ok(File::open(&self.folder)?.sync_all()?);
            }
        }
        bail!("no token has this id: `iris gateway tokens` lists them")
    }

    /// Returns the details of a token, `None` if it is unknown or revoked.
    ///
    /// # Errors
    /// Its file cannot be read.
    pub fn find(&self, token: &str) -> Result<Option<TokenDetails>> {
        read(&self.file(&hash_of(token)))
    }

    fn file(&self, hash: &str) -> PathBuf {
        self.folder.join(format!("{hash}.json"))
    }

    fn files(&self) -> Result<Vec<PathBuf>> {
        let entries = match fs::read_dir(&self.folder) {
            Err(error) if error.kind() == ErrorKind::NotFound && self.state.exists() => return Ok(Vec::new()),
            entries => entries.with_context(|| format!("cannot read {}", self.folder.display()))?,
        };
        let mut files = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
        files.retain(|file| file.extension().is_some_and(|extension| extension == "json"));
        Ok(files)
    }
}

fn hash_of(token: &str) -> String {
    hexadecimal(digest(&SHA256, token.as_bytes()).as_ref()).to_string()
}

fn read(file: &Path) -> Result<Option<TokenDetails>> {
    let bytes = match fs::read(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        bytes => bytes.with_context(|| format!("cannot read {}", file.display()))?,
    };
    serde_json::from_slice(&bytes).with_context(|| format!("{} is damaged: delete it", file.display()))
}

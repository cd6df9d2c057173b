//! The files that `iris setup` writes: configuration, master key, token secret, and an own authority.

use std::fs::{self, File, Permissions};
use std::net::{IpAddr, UdpSocket};
use std::os::unix::fs::{PermissionsExt as _, fchown};
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_server_files::{hexadecimal, random, write_new, write_private};
use rustix::fs::{Mode, OFlags};
use rustix::io::Errno;

use crate::config::{Config, OwnAuthority};
use crate::enrolment::node_files::FIRST_LINE;
use crate::storage::{Storage, check_master_key, directory_owner, missing_data};
use crate::tls::credentials::read_certificate;
use crate::tls::renewal::own_authority;

/// Name of the group in which the package runs the server.
pub(super) const GROUP: &str = "iris";

/// The way in which a new server gets its certificate.
#[derive(Clone, Copy, Debug)]
pub enum CertificateSource<'a> {
    LetsEncrypt,
    /// Another ACME authority, with the URL of its directory.
    Acme(&'a str),
    OwnAuthority,
    /// Files that the operator renews.
    Files {
        certificate: &'a Path,
        key: &'a Path,
    },
}

/// Writes the missing files of the server `name`, and returns its configuration. `file` is the absolute path of that.
pub fn write(name: &str, source: CertificateSource<'_>, file: &Path) -> Result<Config> {
    let _lock = lock_directory(file)?;
    let text = text(name, source)?;
    let wanted = Config::of_text(&text, file)?;
    if let Some(tls) = wanted.tls.as_ref().filter(|_| !wanted.renews_certificate()) {
        read_certificate(tls)?;
    }
    let config = if file.exists() { existing(file, &wanted)? } else { wanted };
    let mut secrets = vec![&config.tokens.secret_file];
    if config.storage.directory.is_some() {
        missing_data::check_before_opening(&config)?;
    }
    // A new master key could not read existing data. The check below says what to do then.
    let is_new = config.storage.directory.is_some() && !Storage::exists(&config.storage)?;
    secrets.extend(config.storage.master_key_file.iter().filter(|key| is_new || key.exists()));
    for secret in secrets {
        write_secret(secret, hexadecimal(&*random::<32>()?).as_bytes(), GROUP)?;
    }
    if config.storage.master_key_file.is_some() {
        check_master_key(&config.storage, None)?;
    }
    config.own_authority.iter().try_for_each(|files| write_authority(files, name))?;
    if !file.exists() {
        write_public(file, &text)?;
    }
    Ok(config)
}

/// Returns `true` if this machine has the address.
pub fn is_own_address(address: IpAddr) -> bool {
    UdpSocket::bind((address, 0)).is_ok()
}

/// Fails unless this user can write the configuration `file`, and create its directory if necessary. Changes nothing.
pub(super) fn check_directory(file: &Path) -> Result<&Path> {
    let directory = file.parent().context("--config has to name a file")?;
    directory_owner::check_new(directory)?;
    let existing = directory.ancestors().find(|folder| folder.exists()).unwrap_or(directory);
    rustix::fs::access(existing, rustix::fs::Access::WRITE_OK).with_context(|| cannot_write(directory))?;
    Ok(directory)
}

/// Creates the directory of the configuration `file`, and locks it until the result is dropped. Two commands at once could
/// replace each other's master key.
pub(super) fn lock_directory(file: &Path) -> Result<File> {
    let directory = check_directory(file)?;
    let lock = fs::create_dir_all(directory).and_then(|()| File::open(directory));
    lock.and_then(|lock| lock.lock().map(|()| lock)).with_context(|| cannot_write(directory))
}

fn cannot_write(directory: &Path) -> String {
    format!("cannot write in {}: run this as root", directory.display())
}

/// Returns the configuration of a new server.
pub(super) fn text(name: &str, source: CertificateSource<'_>) -> Result<String> {
    let quoted = |text: &str| toml::Value::from(text);
    let path =
        |path: &Path| anyhow::Ok(quoted(std::path::absolute(path)?.to_str().context("a path is not UTF-8")?));
    let source = match source {
        CertificateSource::OwnAuthority => "\n[own_authority]\n".to_owned(),
        CertificateSource::Acme(url) => format!("\n[acme]\ndirectory = {}\n", quoted(url)),
        CertificateSource::Files { certificate, key } => {
            format!("\n[tls]\ncertificate_file = {}\nkey_file = {}\n", path(certificate)?, path(key)?)
        }
        CertificateSource::LetsEncrypt => String::new(),
    };
    Ok(format!("{FIRST_LINE}name = {}\n{source}", quoted(name)))
}

/// Reads a configuration that is there already. Refuses it if it has another name than `wanted`, or another source of
/// certificates.
pub(super) fn existing(file: &Path, wanted: &Config) -> Result<Config> {
    let config = Config::read(file)?;
    let source = |config: &Config| {
        let files = config.tls.clone().filter(|_| !config.renews_certificate());
        (files, config.acme.as_ref().map(|acme| acme.directory.clone()), config.own_authority.is_some())
    };
    if config.name != wanted.name || source(&config) != source(wanted) {
        bail!(
            "{} has another name, or gets its certificate in another way\n  give the same arguments as before, edit the file, or \
             remove it; secrets and data stay as they are",
            file.display()
        );
    }
    Ok(config)
}

pub(super) fn write_authority(files: &OwnAuthority, name: &str) -> Result<()> {
    if !files.certificate_file.exists() {
        // An existing key stays, because devices may trust a copy of its certificate.
        if !files.key_file.exists() {
            write_private(&files.key_file, own_authority::new_key()?.as_bytes())?;
        }
        write_public(&files.certificate_file, &own_authority::certificate(&files.key_file, name)?)?;
    }
    give_to_group(&files.key_file, GROUP, 0o640)
}

/// Writes a file that everybody can read, whatever the mask of this process is.
pub(super) fn write_public(file: &Path, text: &str) -> Result<()> {
    write_new(file, text.as_bytes(), 0o644)?;
    Ok(fs::set_permissions(file, Permissions::from_mode(0o644))?)
}

/// Writes a secret unless its file exists, and lets `group` read it.
pub(super) fn write_secret(file: &Path, bytes: &[u8], group: &str) -> Result<()> {
    if !file.exists() {
        write_private(file, bytes)?;
    }
    give_to_group(file, group, 0o640)
}

/// Writes a secret that the server reads, also if its file exists.
pub(super) fn replace_secret(file: &Path, bytes: &[u8]) -> Result<()> {
    write_private(file, bytes)?;
    give_to_group(file, GROUP, 0o640)
}

/// Lets the group `name` read a secret that root has written, but not change it. Does nothing for other users, who run the
/// server themselves, or on a machine without that group. Leaves a link alone, because it may lead to any file.
pub(super) fn give_to_group(secret: &Path, name: &str, mode: u32) -> Result<()> {
    let groups = fs::read_to_string("/etc/group").unwrap_or_default();
    let group = groups
        .lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(':')?.split(':').nth(1)?.parse().ok());
    if group.is_none() || !rustix::process::geteuid().is_root() {
        return Ok(());
    }
    let cannot = || format!("cannot give {} to the group {name}", secret.display());
    let file = match rustix::fs::open(secret, OFlags::NOFOLLOW | OFlags::CLOEXEC, Mode::empty()) {
        Err(Errno::LOOP) => return Ok(()),
        opened => File::from(opened.with_context(cannot)?),
    };
    fchown(&file, Some(0), group)
        .and_then(|()| file.set_permissions(Permissions::from_mode(mode)))
        .with_context(cannot)
}

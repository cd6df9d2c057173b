//! The files with which the package `iris-database` runs etcd, Patroni and PostgreSQL on one of three machines.
//!
//! All three share one certificate. The key of its authority is never stored, so nobody can make a second one.

use std::fs::DirBuilder;
use std::net::IpAddr;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use iris_server_files::{hexadecimal, new_certificate_key, random, read_private, write_private};
use iris_server_limits::{DATABASE_CERTIFICATE_DAYS, KEPT_LOG_GIB_MAX, KEPT_LOG_GIB_MIN};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyUsagePurpose,
};

use super::files::{give_to_group, write_secret};
use crate::enrolment::messages::DatabaseSecrets;
use crate::enrolment::postgresql_version::Installed;
use crate::tls::cluster_authority::set_validity;

/// Name of the group in which the servers of the database run.
const GROUP: &str = "postgres";
/// Name of the file from which all others follow. Only root reads it.
const SECRETS: &str = "secrets.json";
/// Directory in which the templates put the data.
const DATA: &str = "/var/lib/iris-database";

/// The moment at which a machine becomes a server of the database.
#[derive(Clone, Copy)]
pub(super) enum Entry {
    WithTheOthers,
    /// The database exists, and this machine takes the place of a lost one.
    AsReplacement,
}

/// Returns the directory of the database's files, for the node with the configuration `file`.
pub fn directory(file: &Path) -> PathBuf {
    file.with_file_name("database")
}

/// Returns `true` if the node with the configuration `file` runs a server of the database.
pub fn is_configured(file: &Path) -> bool {
    directory(file).join(SECRETS).exists()
}

/// Fails if the path of the database's files would not stay text in the configurations of etcd and Patroni.
pub(super) fn check_path(file: &Path) -> Result<()> {
    let directory = directory(file);
    let is_special = |letter: char| letter.is_control() || ['"', '\\', '#', ':'].contains(&letter);
    ensure!(
        directory.to_str().is_some_and(|text| !text.contains(is_special)),
        "the configuration of the database cannot name {}\n  give --config a path without quotes, backslashes, # and :",
        directory.display()
    );
    Ok(())
}

/// Returns the secrets that this machine has, if any.
pub(super) fn read(file: &Path) -> Result<Option<DatabaseSecrets>> {
    const HOW: &str = "copy it from another machine of the database";
    let path = directory(file).join(SECRETS);
    if !path.exists() {
        return Ok(None);
    }
    let bytes = read_private(&path, "secrets of the database", HOW)?;
    // The parser's error could quote a secret.
    let secrets = serde_json::from_str(&iris_types::pasted::text(&bytes)?).ok();
    secrets.with_context(|| format!("{} is damaged\n  {HOW}", path.display())).map(Some)
}

/// Makes the certificate and the passwords of a new database.
pub(super) fn new_secrets(machines: &[IpAddr]) -> Result<DatabaseSecrets> {
    let named = |addresses: Vec<String>, name: &str| {
        let mut params = CertificateParams::new(addresses)?;
        params.distinguished_name.push(DnType::CommonName, name);
        set_validity(&mut params, DATABASE_CERTIFICATE_DAYS);
        anyhow::Ok(params)
    };
    let mut authority = named(Vec::new(), "Iris database authority")?;
    authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    authority.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    let mut server = named(machines.iter().map(IpAddr::to_string).collect(), "Iris database")?;
    server.extended_key_usages =
        vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
    server.use_authority_key_identifier_extension = true;
    let authority_key = new_certificate_key()?;
    let key = new_certificate_key()?;
    let password = || anyhow::Ok(hexadecimal(&*random::<24>()?).as_str().to_owned());
    Ok(DatabaseSecrets {
        machines: machines.to_vec(),
        postgresql: Installed::here().choose(),
        authority: authority.self_signed(&authority_key)?.pem(),
        certificate: server.signed_by(&key, &Issuer::new(authority, authority_key))?.pem(),
        key: key.serialize_pem(),
        iris_password: password()?,
        superuser_password: password()?,
        standby_password: password()?,
    })
}

/// Writes the missing files for the machine with the address `own`, beside the configuration `file`.
pub(super) fn write(file: &Path, secrets: &DatabaseSecrets, own: IpAddr, entry: Entry) -> Result<()> {
    Installed::here().check(secrets.postgresql)?;
    let directory = directory(file);
    let values = values(&directory, secrets, own, entry)?;
    let fill = |template: &str| {
        values.iter().fold(template.to_owned(), |text, (key, value)| text.replace(key, value))
    };
    let created = DirBuilder::new().recursive(true).mode(0o700).create(&directory);
    created.with_context(|| format!("cannot create {}", directory.display()))?;
    give_to_group(&directory, GROUP, 0o750)?;
    if !is_configured(file) {
        write_private(&directory.join(SECRETS), &serde_json::to_vec_pretty(secrets)?)?;
    }
    // `pg_monitor` lets Iris see how far the standbys are.
    let create = format!(
        "CREATE ROLE iris LOGIN PASSWORD '{}' IN ROLE pg_monitor;\nCREATE DATABASE iris OWNER iris;\n",
        secrets.iris_password
    );
    for (name, text) in [
        ("ca.pem", &secrets.authority),
        ("server.pem", &secrets.certificate),
        ("server.key", &secrets.key),
        ("create.sql", &create),
        ("etcd.yml", &fill(include_str!("patroni/etcd.yml"))),
        ("patroni.yml", &fill(include_str!("patroni/patroni.yml"))),
    ] {
        write_secret(&directory.join(name), text.as_bytes(), GROUP)?;
    }
    Ok(())
}

/// Returns the number, counted from 1, of the machine with the address `own`.
pub(super) fn number(secrets: &DatabaseSecrets, own: IpAddr) -> Result<usize> {
    let position = secrets.machines.iter().position(|machine| *machine == own).with_context(|| {
        format!(
            "the servers of the database are {:?}, and this machine has the address {own}\n  give it the address of the \
             one that it replaces",
            secrets.machines
        )
    })?;
    Ok(position + 1)
}

/// Returns the placeholders of the templates with their values.
fn values(
    directory: &Path,
    secrets: &DatabaseSecrets,
    own: IpAddr,
    entry: Entry,
) -> Result<[(&'static str, String); 12]> {
    let host =
        |address: &IpAddr| if address.is_ipv6() { format!("[{address}]") } else { address.to_string() };
    let machines = || secrets.machines.iter();
    let members: Vec<String> = (1..)
        .zip(machines())
        .map(|(number, one)| format!("db-{number}=https://{}:2380", host(one)))
        .collect();
    let hosts: Vec<String> = machines().map(|one| format!("{}:2379", host(one))).collect();
    let logins = machines().flat_map(|one| {
        let bits = if one.is_ipv6() { 128 } else { 32 };
        ["all postgres", "replication standby"]
            .map(|login| format!("    - hostssl {login} {one}/{bits} scram-sha-256"))
    });
    let slots: Vec<String> = (1..=secrets.machines.len())
        .map(|number| format!("      db_{number}: {{ type: physical }}"))
        .collect();
    let state = match entry {
        Entry::WithTheOthers => "new",
        Entry::AsReplacement => "existing",
    };
    Ok([
        ("@NAME@", format!("db-{}", number(secrets, own)?)),
        ("@HOST@", host(&own)),
        ("@PROGRAMS@", secrets.postgresql.programs()),
        ("@STATE@", state.to_owned()),
        ("@ETCD_MEMBERS@", members.join(",")),
        ("@ETCD_HOSTS@", serde_json::to_string(&hosts)?),
        ("@SERVER_LOGINS@", logins.collect::<Vec<_>>().join("\n")),
        ("@SLOTS@", slots.join("\n")),
        ("@KEPT_LOG@", format!("{}GB", kept_log_gib(free_bytes()))),
        ("@SUPERUSER_PASSWORD@", secrets.superuser_password.clone()),
        ("@STANDBY_PASSWORD@", secrets.standby_password.clone()),
        ("@DIRECTORY@", directory.to_str().context("a path is not UTF-8")?.to_owned()),
    ])
}

/// Returns the free space of the disk that will have the data, or 0 if it is not known.
fn free_bytes() -> u64 {
    let disk = Path::new(DATA).ancestors().find_map(|folder| rustix::fs::statvfs(folder).ok());
    disk.map_or(0, |disk| disk.f_bavail.saturating_mul(disk.f_frsize))
}

/// Returns the GiB of write-ahead log that are kept for an absent standby.
fn kept_log_gib(free_bytes: u64) -> u64 {
    ((free_bytes / 4) >> 30).clamp(KEPT_LOG_GIB_MIN, KEPT_LOG_GIB_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn database_of_release_0_3_stays_on_postgresql_15() -> Result<()> {
        let own = IpAddr::from([10, 0, 0, 1]);
        let mut stored = serde_json::to_value(new_secrets(&[own])?)?;
        stored.as_object_mut().and_then(|fields| fields.remove("postgresql")).context("no version")?;
        let values = values(Path::new("/etc"), &serde_json::from_value(stored)?, own, Entry::AsReplacement)?;
        assert!(values.contains(&("@PROGRAMS@", "/usr/lib/postgresql/15/bin".to_owned())));
        Ok(())
    }

    #[test]
    fn database_has_the_connections_that_plans_assume() {
        let line = format!("max_connections: {}\n", iris_server_limits::OWN_DATABASE_CONNECTIONS);
        assert!(include_str!("patroni/patroni.yml").contains(&line));
    }

    #[test]
    fn kept_log_is_a_quarter_of_the_free_space_within_bounds() {
        assert_eq!([0, 2, 100, 4_000].map(|gib| kept_log_gib(gib << 30)), [1, 1, 25, 64]);
    }

    #[test]
    fn path_that_would_not_stay_text_is_refused() {
        let fits = |name: &str| check_path(&Path::new("/etc").join(name).join("iris.toml")).is_ok();
        assert!(fits("iris") && fits("our chat"));
        assert!(!["a\"b", "a\\b", "a #b", "a: b", "a\nb"].into_iter().any(fits));
    }
}

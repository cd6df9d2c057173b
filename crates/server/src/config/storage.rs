//! The section `[storage]`: where the data is, and the key that encrypts it.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_server_limits::{TAKE_OVER_SECONDS_MAX, TAKE_OVER_SECONDS_MIN};
use iris_store_postgres::ServerAddress;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

/// Message for commands that work with files, if the server has its data in a database.
pub(crate) const IN_A_DATABASE: &str = "this server has its data in PostgreSQL, and the command is for data on files\n  use the tools \
                             of the database, such as pg_amcheck, or restore a backup";

/// Error message for commands that need the data, if the configuration has no section `[storage]`.
pub const OF_AN_EDGE: &str =
    "this configuration has no [storage], as that of an edge\n  run the command at a core";

/// The section `[storage]`: the location of the data, and the source of the master key. The `Default` value stands for
/// a configuration without this section.
#[derive(Clone, Debug, Default, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Storage {
    /// Directory in which the server stores its data. `None` if the data are in PostgreSQL.
    pub directory: Option<PathBuf>,
    pub master_key_file: Option<PathBuf>,
    pub master_key_environment: Option<String>,
    /// File with a master key that only unwraps: see [`Self::previous_master_key`].
    pub previous_master_key_file: Option<PathBuf>,
    /// Free disk space in bytes below which the server refuses new messages. `None` selects the default: 1 GiB or 5 %
    /// of the disk, whichever is less.
    pub reserve_bytes: Option<u64>,
    #[serde(default = "segment_bytes")]
    pub segment_bytes: u64,
    /// PostgreSQL database in which the server stores its data. `None` if the data are in `directory`.
    pub postgres: Option<Postgres>,
}

/// A PostgreSQL database, and how to log in.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Postgres {
    /// Addresses of the primary PostgreSQL server and its standbys, in any order.
    #[serde(deserialize_with = "addresses")]
    pub(crate) servers: Vec<ServerAddress>,
    pub(crate) database: String,
    pub user: String,
    pub(crate) password_file: Option<PathBuf>,
    /// PEM file with the CA certificates that verify the database servers in TLS. Required if one of them is on another
    /// machine.
    pub(crate) ca_file: Option<PathBuf>,
    /// `true` if the server may use a database without synchronous standbys.
    #[serde(default)]
    pub(crate) single_database: bool,
    /// `true` if the storage below the database has each commit on several machines, so that it needs no standbys.
    #[serde(default)]
    pub(crate) replicated_storage: bool,
    /// Number of standbys that should follow the primary, if `servers` does not tell.
    standbys: Option<u8>,
    /// Name of the standby in another region with which this region goes on after its loss.
    pub(crate) recovery_standby: Option<String>,
    /// Seconds of silence after which this core takes its region over. Until then it stands by, and `servers` is the region's
    /// recovery copy.
    pub(crate) take_over_after_seconds: Option<u64>,
    /// Directory in which the server records revocations, so that a restore of the database cannot undo them.
    pub(crate) revocations_directory: Option<PathBuf>,
    /// `true` if the operator says that the database is backed up, which Iris cannot see.
    #[serde(default)]
    pub(crate) backed_up: bool,
    /// Lease that the server takes on the database: exclusive, or shared with the other cores of a cluster. It is not
    /// in the file: [`super::Config::with_role`] sets it.
    #[serde(skip)]
    pub(crate) lease: iris_store_postgres::Lease,
}

fn segment_bytes() -> u64 {
    iris_server_limits::SEGMENT_BYTES
}

fn addresses<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<ServerAddress>, D::Error> {
    let texts = Vec::<String>::deserialize(deserializer)?;
    texts.iter().map(|text| text.parse().map_err(D::Error::custom)).collect()
}

impl Storage {
    /// Returns the directory with the data.
    ///
    /// # Errors
    /// The data are in PostgreSQL, or the section is missing. The message tells the operator what to do
    /// instead.
    pub fn directory(&self) -> Result<&Path> {
        self.directory.as_deref().context(if self.is_absent() { OF_AN_EDGE } else { IN_A_DATABASE })
    }

    /// Describes where the data are, for operators.
    pub fn place(&self) -> String {
        match &self.postgres {
            Some(postgres) => format!("the database {}", postgres.database),
            None => self.directory.as_deref().unwrap_or(Path::new("")).display().to_string(),
        }
    }

    /// Returns the file with the previous master key, or `None` if it does not exist. The file has a default name and may
    /// be missing, so that a rotation needs no change of the configuration, and thus no restart.
    pub(crate) fn previous_master_key(&self) -> Option<PathBuf> {
        let beside = || self.master_key_file.as_ref().map(|file| file.with_added_extension("previous"));
        self.previous_master_key_file.clone().or_else(beside).filter(|file| file.exists())
    }

    /// Returns `true` if the configuration has no section `[storage]`, which an edge does not need.
    pub fn is_absent(&self) -> bool {
        *self == Self::default()
    }

    /// Returns the paths of this section, so that the caller can resolve them against the configuration file's
    /// directory.
    pub(super) fn paths(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        let database = self.postgres.as_mut().map(|one| {
            [one.password_file.as_mut(), one.ca_file.as_mut(), one.revocations_directory.as_mut()]
        });
        let own =
            [self.directory.as_mut(), self.master_key_file.as_mut(), self.previous_master_key_file.as_mut()];
        own.into_iter().chain(database.into_iter().flatten()).flatten()
    }

    /// Checks the values of `[storage]` that parsing alone does not validate. An error is the name of the offending key
    /// and an explanation.
    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        let keys = [self.master_key_file.is_some(), self.master_key_environment.is_some()];
        if keys == [false, false] || keys == [true, true] {
            return Err((
                "master_key_file",
                "give exactly one of master_key_file and master_key_environment".to_owned(),
            ));
        }
        if self.directory.is_some() == self.postgres.is_some() {
            return Err(("directory", "give exactly one of directory and [storage.postgres]".to_owned()));
        }
        if let Some(postgres) = &self.postgres {
            postgres.check()?;
        }
        let mib = 1_024 * 1_024;
        if !(64 * 1_024..=1_024 * mib).contains(&self.segment_bytes)
            || !self.segment_bytes.is_multiple_of(4096)
        {
            return Err(("segment_bytes", "65536 to 1073741824, a multiple of 4096".to_owned()));
        }
        Ok(())
    }
}

impl Postgres {
    /// Returns the number of standbys that should follow the primary, without the recovery copy.
    pub(crate) fn expected_standbys(&self) -> usize {
        match self.standbys {
            Some(standbys) => standbys.into(),
            None if self.single_database || self.replicated_storage => 0,
            None => self.servers.len().saturating_sub(1),
        }
    }

    fn check(&self) -> Result<(), (&'static str, String)> {
        if self.servers.is_empty() {
            return Err(("servers", "name the primary and its standbys".to_owned()));
        }
        if let Some(seconds) = self.take_over_after_seconds {
            let problem = |text| Err(("take_over_after_seconds", text));
            if !(TAKE_OVER_SECONDS_MIN..=TAKE_OVER_SECONDS_MAX).contains(&seconds) {
                return problem(format!("{TAKE_OVER_SECONDS_MIN} to {TAKE_OVER_SECONDS_MAX}"));
            }
            if self.servers.len() > 1 || self.recovery_standby.is_some() {
                return problem(
                    "give only the recovery copy in `servers`, and no recovery_standby".to_owned(),
                );
            }
        }
        match self.servers.iter().find(|server| !server.is_local()) {
            Some(remote) if self.ca_file.is_none() => Err((
                "servers",
                format!("{remote} is another machine: give ca_file, so that TLS protects the way"),
            )),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn parse(text: &str) -> Result<Storage, (&'static str, String)> {
        let storage: Storage = toml::from_str(&format!("master_key_file = \"key\"\n{text}")).unwrap();
        storage.check().map(|()| storage)
    }

    #[test]
    fn data_is_in_a_directory_or_in_a_database() {
        let database = "[postgres]\ndatabase = \"iris\"\nuser = \"iris\"\n";
        let local = format!("{database}servers = [\"/run/postgresql\"]");
        assert_eq!(parse("directory = \"data\"").unwrap().directory().unwrap(), Path::new("data"));
        let refused = parse(&local).unwrap().directory().unwrap_err().to_string();
        assert!(refused.contains("has its data in PostgreSQL"), "{refused}");
        for wrong in [String::new(), format!("directory = \"data\"\n{local}")] {
            assert_eq!(parse(&wrong).unwrap_err().0, "directory");
        }
        assert_eq!(parse(&format!("{database}servers = []")).unwrap_err().0, "servers");
    }

    #[test]
    fn all_servers_but_one_are_expected_as_standbys() {
        let database = "[postgres]\ndatabase = 'i'\nuser = 'i'\nservers = ['/a', '/b', '/c']\n";
        for (more, expected) in [("", 2), ("standbys = 1", 1), ("replicated_storage = true", 0)] {
            let postgres = parse(&format!("{database}{more}")).unwrap().postgres.unwrap();
            assert_eq!(postgres.expected_standbys(), expected, "{more}");
        }
    }

    #[test]
    fn standby_has_one_server_and_no_copy_of_its_own() {
        let with = |servers: &str, more: &str| {
            let text = format!("[postgres]\ndatabase = \"i\"\nuser = \"i\"\nservers = [{servers}]\n");
            parse(&format!("{text}take_over_after_seconds = {more}")).map(drop).map_err(|error| error.0)
        };
        assert_eq!(with("'/a'", "30"), Ok(()));
        for (servers, more) in [("'/a'", "1"), ("'/a', '/b'", "30"), ("'/a'", "30\nrecovery_standby = 'c'")] {
            assert_eq!(with(servers, more), Err("take_over_after_seconds"), "{servers} {more}");
        }
    }

    #[test]
    fn server_on_another_machine_needs_trusted_certificates() {
        let with = |more: &str| {
            parse(&format!(
                "[postgres]\ndatabase = \"iris\"\nuser = \"iris\"\nservers = [\"db1\", \"db2\"]\n{more}"
            ))
        };
        assert_eq!(with("").unwrap_err().0, "servers");
        assert!(with("ca_file = \"ca.pem\"").is_ok());
    }
}

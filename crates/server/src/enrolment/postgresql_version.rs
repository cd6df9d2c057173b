//! The major version of PostgreSQL in a database that `iris setup` makes.
//!
//! The first machine chooses it, and it never changes: a standby cannot follow a primary of another major version, and no server
//! opens the data of one.

use std::path::Path;

use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};

/// Directory in which Debian has one directory for each installed version.
const DIRECTORY: &str = "/usr/lib/postgresql";
/// The versions that a new database may get, the preferred one first. They are those of Debian 13 and 12.
const TESTED: [Version; 2] = [Version(17), Version(15)];

/// A major version of PostgreSQL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Version(u16);

/// Release 0.3 names no version, and always uses this one.
impl Default for Version {
    fn default() -> Self {
        Self(15)
    }
}

impl Version {
    /// Returns the directory with this version's programs.
    pub(crate) fn programs(self) -> String {
        format!("{DIRECTORY}/{}/bin", self.0)
    }
}

/// The versions whose servers a machine has from packages. Without any, its operator provides the programs.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Installed(Vec<Version>);

/// Stands for a machine with release 0.3.
impl Default for Installed {
    fn default() -> Self {
        Self(vec![Version::default()])
    }
}

impl Installed {
    pub(crate) fn here() -> Self {
        Self::in_directory(Path::new(DIRECTORY))
    }

    fn in_directory(directory: &Path) -> Self {
        let entries = directory.read_dir().into_iter().flatten().flatten();
        let servers = entries.filter(|entry| entry.path().join("bin/postgres").exists());
        Self(servers.filter_map(|entry| entry.file_name().to_str()?.parse().ok().map(Version)).collect())
    }

    /// Returns the version for a new database: a tested one if there is any, or else the newest.
    pub(crate) fn choose(&self) -> Version {
        let newest = self.0.iter().copied().max_by_key(|version| version.0);
        TESTED.into_iter().find(|version| self.0.contains(version)).or(newest).unwrap_or_default()
    }

    /// Fails if the machine cannot run a server of a database with this version.
    pub(crate) fn check(&self, version: Version) -> Result<()> {
        let Version(number) = version;
        ensure!(
            self.0.is_empty() || self.0.contains(&version),
            "the cluster's database runs PostgreSQL {number}, which this machine cannot run\n  give it the same releases of \
             Debian and Iris as the other machines, and the package postgresql-{number}. If Debian lacks that, PostgreSQL's \
             own apt repository has it. Then repeat this command"
        );
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn new_database_gets_a_tested_version_and_an_existing_one_needs_its_own() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let install = |version: &str, program: &str| {
            let programs = folder.path().join(version).join("bin");
            fs::create_dir_all(&programs)?;
            fs::write(programs.join(program), "").map(|()| Installed::in_directory(folder.path()))
        };
        assert_eq!(install("17", "psql")?.choose(), Version(15));
        assert_eq!(install("18", "postgres")?.choose(), Version(18));
        let without_15 = install("17", "postgres")?;
        assert_eq!(without_15.choose(), Version(17));
        assert!(
            without_15.check(Version(15)).is_err_and(|error| error.to_string().contains("postgresql-15"))
        );
        assert!(Installed::default().check(Version(17)).is_err());
        install("15", "postgres")?.check(Version(15))
    }
}

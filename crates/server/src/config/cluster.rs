//! The section `[cluster]`: this process as one of several nodes, and the role that it has.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Result, bail};
use iris_link_tls::{NodeNames, NodeRole};
use iris_server_limits::{
    CORES_MAX, DATABASE_WORKERS_MAX, MEMBER_WEIGHT_MAX, NODE_CERTIFICATE_DAYS, NODE_CERTIFICATE_MS_MIN,
};
use iris_store_postgres::Lease;
use serde::{Deserialize, Deserializer, Serialize};

use super::Config;

/// Rule for the name of a node, for error messages.
pub(crate) const NODE_NAME_RULE: &str = "up to 63 small letters, digits and hyphens, like core-1";
/// Name of the file with the key of the cluster's authority. It lies beside `ca_file`.
pub(crate) const AUTHORITY_KEY: &str = "delegated-ca.key";
/// Name of the file with the secret for which edges get certificates. It lies there, too.
const EDGE_SECRET: &str = "edges.secret";

/// The parts of a server that one process runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// Serves clients, and has no data.
    Edge,
    /// Has the data, and serves edges.
    Core,
    /// Does both.
    #[default]
    All,
}

#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Cluster {
    /// Name of this node, as in its certificate.
    pub node: String,
    /// Parts that this node runs, unless `--role` names a single one.
    #[serde(default)]
    pub role: Role,
    /// Name of the region to which this node belongs. `None` if the deployment has no regions.
    pub region: Option<String>,
    /// Address at which a core listens for edges and other cores.
    pub listen: Option<SocketAddr>,
    /// Address (`HOST:PORT`) at which other nodes reach this core. `None` if they can use `listen` itself.
    pub advertise: Option<String>,
    /// Addresses (`HOST:PORT`) of the cores that an edge contacts first. It learns the other cores from them.
    #[serde(default)]
    pub cores: Vec<String>,
    /// Share of the vnodes that this core gets, in relation to the weights of the other cores.
    #[serde(default = "default_weight")]
    pub weight: u8,
    pub ca_file: PathBuf,
    pub certificate_file: PathBuf,
    pub key_file: PathBuf,
    /// Lifetime of the certificates that this core signs for nodes. `None` selects the usual one.
    #[serde(default, deserialize_with = "lifetime")]
    pub certificate_lifetime: Option<Duration>,
    /// File in which this node keeps the certificate and key that it has renewed by itself. `None` for `iris dev`.
    #[serde(skip)]
    pub renewed_file: Option<PathBuf>,
}

fn lifetime<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Duration>, D::Error> {
    super::backup::duration(deserializer).map(Some)
}

const fn default_weight() -> u8 {
    1
}

impl Role {
    pub const fn has_edge(self) -> bool {
        matches!(self, Self::Edge | Self::All)
    }

    pub(crate) const fn has_core(self) -> bool {
        matches!(self, Self::Core | Self::All)
    }

    /// Returns the roles that a node's certificate has to allow, so that the node can run with this role.
    pub(crate) const fn in_certificate(self) -> &'static [NodeRole] {
        match self {
            Self::Edge => &[NodeRole::Edge],
            Self::Core => &[NodeRole::Core],
            Self::All => &[NodeRole::Edge, NodeRole::Core],
        }
    }
}

impl Cluster {
    /// Returns the file with which this core signs the certificates of nodes, if it exists. It has no key in the
    /// configuration, so that a cluster can begin to use it without a restart.
    pub(crate) fn authority_key_file(&self) -> PathBuf {
        self.ca_file.with_file_name(AUTHORITY_KEY)
    }

    /// Returns the file with the secret for which the cores give any edge a certificate, if it exists.
    pub(crate) fn edge_secret_file(&self) -> PathBuf {
        self.ca_file.with_file_name(EDGE_SECRET)
    }

    /// Returns the paths of this section, so that the caller can resolve them against the configuration file's
    /// directory.
    pub(super) fn paths(&mut self) -> [&mut PathBuf; 3] {
        [&mut self.ca_file, &mut self.certificate_file, &mut self.key_file]
    }

    /// Checks the values of `[cluster]` that parsing alone does not validate. An error is the name of the offending key
    /// and an explanation.
    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        if !NodeNames::is_valid(&self.node) {
            return Err(("node", NODE_NAME_RULE.to_owned()));
        }
        let cores = self.cores.iter().map(|address| ("cores", address));
        let mut addresses = cores.chain(self.advertise.iter().map(|address| ("advertise", address)));
        if let Some((key, address)) = addresses.find(|(_, address)| !is_address(address)) {
            return Err((key, format!("`{address}` is not HOST:PORT")));
        }
        if !(1..=MEMBER_WEIGHT_MAX).contains(&self.weight) {
            return Err(("weight", format!("1 to {MEMBER_WEIGHT_MAX}")));
        }
        let shortest = Duration::from_millis(NODE_CERTIFICATE_MS_MIN);
        let longest = Duration::from_hours(24 * u64::from(NODE_CERTIFICATE_DAYS));
        if self.certificate_lifetime.is_some_and(|lifetime| !(shortest..=longest).contains(&lifetime)) {
            return Err((
                "certificate_lifetime",
                format!("{}s to {NODE_CERTIFICATE_DAYS}d", shortest.as_secs()),
            ));
        }
        if self.cores.len() >= CORES_MAX {
            return Err(("cores", format!("fewer than {CORES_MAX} addresses")));
        }
        if self.advertise.is_none() && self.listen.is_some_and(|listen| listen.ip().is_unspecified()) {
            return Err((
                "[cluster]",
                "give `advertise`: the address at which other nodes reach this one".to_owned(),
            ));
        }
        Ok(())
    }
}

impl Config {
    /// Returns the configuration for a process with this role. [`Role::All`] stands for the one in `[cluster]`.
    ///
    /// # Errors
    /// A section or key is missing that the role needs.
    pub fn with_role(mut self, role: Role) -> Result<Self> {
        let configured = self.cluster.as_ref().map(|cluster| cluster.role);
        let role = configured.filter(|_| role == Role::All).unwrap_or(role);
        match &self.cluster {
            None if role == Role::All => {}
            None => {
                bail!("an edge or a core alone needs the section [cluster]: see `iris serve --print-config`")
            }
            Some(_) if role.has_core() && self.storage.is_absent() => {
                bail!("a core needs the section [storage]; start an edge with --role edge")
            }
            Some(_) if role.has_edge() && self.tls.is_none() => {
                bail!("an edge needs the section [tls]; start a core with --role core")
            }
            Some(cluster) if role.has_core() && cluster.listen.is_none() => {
                bail!("a core needs `listen` in [cluster]: the address to which edges connect")
            }
            Some(cluster) if role == Role::Edge && cluster.cores.is_empty() && self.regions.is_empty() => {
                bail!("an edge needs `cores` in [cluster]: the address of at least one core")
            }
            Some(_)
                if role.has_core()
                    && self.storage.postgres.is_some()
                    && usize::from(self.worker.workers_on_database()) > DATABASE_WORKERS_MAX =>
            {
                bail!(
                    "a core on PostgreSQL has at most {DATABASE_WORKERS_MAX} workers: lower `workers` in [worker], and start more cores"
                )
            }
            Some(_) => self.storage.postgres.iter_mut().for_each(|postgres| postgres.lease = Lease::Shared),
        }
        Ok(Self { role, ..self })
    }

    /// Chooses the file for the renewed certificate of this node. Without a state directory it lies beside the socket of
    /// `iris admin`, where every server can write. Call this when all paths are absolute.
    pub(super) fn place_renewed_certificate(&mut self) {
        if let Some(cluster) = &mut self.cluster {
            let name = format!("renewed-{}.pem", cluster.node);
            let in_state = self.state_directory.as_ref().map(|directory| directory.join(&name));
            cluster.renewed_file = in_state.or_else(|| Some(self.admin.socket.with_file_name(name)));
        }
    }

    /// Returns `true` if this process runs a core that is a member of a cluster, which means that it shares a
    /// PostgreSQL database with other cores. A core with its data in a directory is never a member.
    pub(crate) fn is_member(&self) -> bool {
        self.role.has_core()
            && self.storage.postgres.as_ref().is_some_and(|postgres| postgres.lease == Lease::Shared)
    }
}

/// Returns `true` if the text has the form `HOST:PORT` and at most 255 bytes. Longer addresses do not fit into the list
/// of cores that edges receive.
pub(super) fn is_address(text: &str) -> bool {
    let has_port =
        |(host, port): (&str, &str)| !host.is_empty() && port.parse::<u16>().is_ok_and(|port| port > 0);
    u8::try_from(text.len()).is_ok() && text.rsplit_once(':').is_some_and(has_port)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::path::Path;

    use super::*;
    use crate::config::DEFAULT;

    /// Returns the printed configuration with its section `[cluster]` switched on.
    fn printed() -> String {
        let (before, section) = DEFAULT.split_once("# [cluster]").unwrap();
        let keys =
            section.lines().filter_map(|line| line.strip_prefix("# ")).filter(|line| line.contains(" = "));
        format!("{before}[cluster]\n{}", keys.collect::<Vec<_>>().join("\n"))
    }

    fn problem(text: &str, role: Role) -> String {
        let config = Config::parse(text, Path::new("iris.toml")).map_err(anyhow::Error::from);
        config
            .and_then(|config| config.with_role(role))
            .err()
            .map(|error| error.to_string())
            .unwrap_or_default()
    }

    #[test]
    fn documented_configuration_makes_a_member_with_both_roles() {
        let text = include_str!("../../../../docs/operate/cluster.md")
            .split("```toml")
            .nth(1)
            .unwrap()
            .split("```")
            .next()
            .unwrap();
        let config = Config::parse(text, Path::new("iris.toml")).unwrap();
        assert!(config.clone().with_role(Role::All).unwrap().is_member());
        assert!(!config.is_member(), "a command that changes the data must not run beside cores");
    }

    #[test]
    fn each_role_names_what_it_misses() {
        let without = |key: &str| printed().replace(&format!("\n{key}"), &format!("\n# {key}"));
        for (text, role, told) in [
            (DEFAULT.to_owned(), Role::Core, "needs the section [cluster]"),
            (without("listen = \"0.0.0.0:7450"), Role::All, "a core needs `listen`"),
            (without("cores"), Role::Edge, "an edge needs `cores`"),
            (without("advertise"), Role::Core, "give `advertise`"),
            (
                printed().replace("node = \"core-1", "node = \"Core"),
                Role::All,
                "node: up to 63 small letters",
            ),
            (printed().replace(":7450\"]", "\"]"), Role::All, "is not HOST:PORT"),
        ] {
            assert!(problem(&text, role).contains(told), "{told}: {}", problem(&text, role));
        }
        for role in [Role::Edge, Role::Core, Role::All] {
            assert_eq!(problem(&printed(), role), "");
        }
    }
}

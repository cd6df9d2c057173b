//! Configuration: the servers of the database, and how to log in.

use std::fmt;
use std::net::IpAddr;
use std::path::PathBuf;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

use iris_types::Timestamp;
use zeroize::Zeroizing;

/// Port of a PostgreSQL server, unless its address names another one.
const DEFAULT_PORT: u16 = 5_432;

/// Configuration of the engine on PostgreSQL.
#[derive(Clone)]
pub struct Config {
    /// Addresses of the primary PostgreSQL server and its standbys, in any order. The engine finds out which is the
    /// primary.
    pub servers: Vec<ServerAddress>,
    pub database: String,
    pub user: String,
    /// Password with which `user` logs in to the database. `None` if the servers need none, for example over a Unix
    /// socket.
    pub password: Option<Password>,
    /// Name of this Iris process. It is sent as `application_name`, so that operators see it in `pg_stat_activity`.
    pub name: String,
    /// TLS settings for connections to the database, with the certificates to trust. With `None`, connections are not
    /// encrypted, and all servers have to be on this machine.
    pub tls: Option<rustls::ClientConfig>,
    /// `true` permits a database without synchronous standbys. Acknowledged data may then be on the disk of only one
    /// machine.
    pub is_single: bool,
    /// `true` if the storage below the database has each commit on several machines. Then no standby is needed.
    pub has_replicated_storage: bool,
    /// Time after which a statement or a login is given up, although the database may still be at work.
    pub wait_max: Duration,
    /// Name of the standby in another region with which this one would go on after its loss.
    pub recovery_standby: Option<String>,
    /// Function that returns this machine's wall-clock time. The engine refuses a database whose clock differs too much
    /// from it.
    pub clock: Arc<dyn Fn() -> Timestamp + Send + Sync>,
    /// Seed for the random order in which the engine tries `servers` when it looks for the primary.
    pub seed: u64,
}

/// Password with which Iris logs in to PostgreSQL. It is erased from memory when dropped, and hidden in debug output.
#[derive(Clone)]
pub struct Password(Zeroizing<String>);

/// Address of a PostgreSQL server, as text: `db1.example.org`, `10.0.0.5:5433`, or the directory of a Unix socket,
/// `/run/postgresql`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerAddress {
    /// The server has a Unix socket in `directory`. `port` is part of the socket's file name.
    Socket {
        directory: PathBuf,
        port: u16,
    },
    Network {
        host: String,
        port: u16,
    },
}

/// Error for a text that cannot be parsed as a `ServerAddress`. Contains the text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{0}` is no address like db1.example.org, 10.0.0.5:5433 or /run/postgresql")]
pub struct InvalidAddress(String);

impl Config {
    /// Returns `true` if a commit counts only when a synchronous standby has it.
    pub(crate) const fn needs_standby(&self) -> bool {
        !self.is_single && !self.has_replicated_storage
    }
}

impl Password {
    #[must_use]
    pub fn new(text: Zeroizing<String>) -> Self {
        Self(text)
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

impl fmt::Debug for Password {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Password(redacted)")
    }
}

impl ServerAddress {
    /// Returns `true` if the server is reached by a Unix socket or a loopback address. Such a connection needs no TLS,
    /// because it does not leave this machine.
    #[must_use]
    pub fn is_local(&self) -> bool {
        match self {
            Self::Socket { .. } => true,
            Self::Network { host, .. } => {
                host == "localhost" || host.parse().is_ok_and(|address: IpAddr| address.is_loopback())
            }
        }
    }
}

impl FromStr for ServerAddress {
    type Err = InvalidAddress;

    fn from_str(text: &str) -> Result<Self, InvalidAddress> {
        let invalid = || InvalidAddress(text.to_owned());
        // An IPv6 address contains colons. With a port it is in brackets.
        let is_address = text.parse::<IpAddr>().is_ok();
        let (host, port) = match text.rsplit_once(':').filter(|_| !is_address) {
            Some((host, port)) => (host, port.parse().map_err(|_| invalid())?),
            None => (text, DEFAULT_PORT),
        };
        let host = host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host);
        if host.starts_with('/') {
            return Ok(Self::Socket { directory: PathBuf::from(host), port });
        }
        let is_name = |byte: u8| byte.is_ascii_alphanumeric() || b"-._".contains(&byte);
        if host.is_empty() || !(host.parse::<IpAddr>().is_ok() || host.bytes().all(is_name)) {
            return Err(invalid());
        }
        Ok(Self::Network { host: host.to_owned(), port })
    }
}

impl fmt::Display for ServerAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Socket { directory, port } => write!(f, "{}:{port}", directory.display()),
            Self::Network { host, port } if host.contains(':') => write!(f, "[{host}]:{port}"),
            Self::Network { host, port } => write!(f, "{host}:{port}"),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn address_is_a_host_or_a_directory() {
        let shown = |text: &str| {
            let address: ServerAddress = text.parse().unwrap();
            (address.to_string(), address.is_local())
        };
        assert_eq!(shown("db1.example.org"), ("db1.example.org:5432".to_owned(), false));
        assert_eq!(shown("10.0.0.5:5433"), ("10.0.0.5:5433".to_owned(), false));
        assert_eq!(shown("fd00::5"), ("[fd00::5]:5432".to_owned(), false));
        assert_eq!(shown("[::1]:5433"), ("[::1]:5433".to_owned(), true));
        assert_eq!(shown("127.0.0.2"), ("127.0.0.2:5432".to_owned(), true));
        assert_eq!(shown("localhost:1"), ("localhost:1".to_owned(), true));
        assert_eq!(shown("/run/postgresql"), ("/run/postgresql:5432".to_owned(), true));
        assert_eq!(shown("/run/postgresql:5433"), ("/run/postgresql:5433".to_owned(), true));
        for wrong in ["", ":5432", "a:b", "a:70000", "a b", "postgres://iris@db1/iris", "db1,db2"] {
            assert!(wrong.parse::<ServerAddress>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn debug_output_has_no_password() {
        let password = Password::new(Zeroizing::new("secret".to_owned()));
        assert_eq!(format!("{password:?}"), "Password(redacted)");
    }
}

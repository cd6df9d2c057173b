//! Opens connections to the configured PostgreSQL servers.

use std::time::Duration;

use tokio_postgres::config::SslMode;
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::config::{Config, ServerAddress};
use crate::error::{Failure, OpenError};
use crate::runtime::Runtime;
use crate::session::{Observer, Session};

/// Time after which a connection ends if the server's machine acknowledges no packet. Its system answers at once, however
/// slow the database is.
const NETWORK_TIME: Duration = Duration::from_secs(4);
/// Time without packets after which a connection sends a keepalive.
const KEEPALIVE_TIME: Duration = Duration::from_secs(2);

/// The means to log in to each configured server.
pub(crate) struct Connector {
    pub(crate) config: Config,
    tls: Option<MakeRustlsConnect>,
    runtime: Runtime,
}

impl Connector {
    pub(crate) fn new(config: Config) -> Result<Self, OpenError> {
        if let Some(remote) = config.servers.iter().find(|server| config.tls.is_none() && !server.is_local())
        {
            return Err(OpenError::NoTls(remote.to_string()));
        }
        Ok(Self {
            tls: config.tls.clone().map(MakeRustlsConnect::new),
            config,
            runtime: Runtime::start().map_err(|error| OpenError::NoThread(error.to_string()))?,
        })
    }

    /// Logs in to the server with this index in the configuration.
    pub(crate) fn open(&self, server: usize, observer: Option<Observer>) -> Result<Session, Failure> {
        let address = self.config.servers.get(server);
        let address = address.ok_or_else(|| Failure::Unreachable("no server is named".to_owned()))?;
        let tls = self.tls.clone().filter(|_| !matches!(address, ServerAddress::Socket { .. }));
        let login = self.login(address, tls.is_some());
        Session::open(&self.runtime.handle, login, tls, self.config.wait_max, observer)
    }

    fn login(&self, address: &ServerAddress, has_tls: bool) -> tokio_postgres::Config {
        let mut login = tokio_postgres::Config::new();
        match address {
            ServerAddress::Socket { directory, port } => login.host_path(directory).port(*port),
            ServerAddress::Network { host, port } => login.host(host).port(*port),
        };
        login.connect_timeout(NETWORK_TIME).tcp_user_timeout(NETWORK_TIME);
        login.keepalives_idle(KEEPALIVE_TIME).keepalives_interval(KEEPALIVE_TIME / 2);
        login.ssl_mode(if has_tls { SslMode::Require } else { SslMode::Disable });
        login.dbname(&self.config.database).user(&self.config.user).application_name(&self.config.name);
        if let Some(password) = &self.config.password {
            login.password(password.as_bytes());
        }
        login
    }
}

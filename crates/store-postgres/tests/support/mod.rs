//! Opens engines on the servers of a test.
#![allow(dead_code, unreachable_pub, clippy::unwrap_used, clippy::disallowed_methods)] // each test binary uses its part

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use iris_server_limits::DATABASE_WAIT_MS_MAX;
use iris_store_postgres::{Config, PostgresEngine, ServerAddress};
use iris_testkit::postgres::PostgresServer;
use iris_types::Timestamp;

/// Returns the configuration for a database on these servers. It accepts a database without standbys.
pub fn config(servers: &[&PostgresServer]) -> Config {
    let address =
        |server: &&PostgresServer| ServerAddress::Socket { directory: server.socket().into(), port: 5432 };
    Config {
        servers: servers.iter().map(address).collect(),
        database: "postgres".to_owned(),
        user: "postgres".to_owned(),
        password: None,
        name: "iris test".to_owned(),
        tls: None,
        is_single: true,
        has_replicated_storage: false,
        wait_max: Duration::from_millis(DATABASE_WAIT_MS_MAX),
        recovery_standby: None,
        clock: Arc::new(wall),
        seed: 7,
    }
}

pub fn wall() -> Timestamp {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or(Duration::ZERO);
    Timestamp(since.as_millis() as u64)
}

pub fn open(config: Config) -> PostgresEngine {
    PostgresEngine::open(config).unwrap()
}

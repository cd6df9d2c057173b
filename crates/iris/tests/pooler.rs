//! Tests of the commands behind a real PgBouncer.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use iris_testkit::pgbouncer::PgBouncer;
use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok, command};
use crate::support::{iris, run};

#[test]
fn advice_about_a_pooler_helps() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let pooler = PgBouncer::start(&database, "pool_mode = transaction");
    let address = pooler.socket().display().to_string();
    let section = format!(
        "[storage.postgres]\nservers = [\"{address}\"]\ndatabase = \"postgres\"\nuser = \"postgres\"\n\
         single_database = true\n[admin]"
    );
    let mut server = Configured::new(folder.path(), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    for words in ["serve", "restore --database", "admin export --to export", "admin import --from iris.toml"]
    {
        let mut refused = iris();
        refused.current_dir(folder.path()).args(words.split(' ')).args(["--config", "iris.toml"]);
        let (code, _, error) = run(&mut refused);
        assert!(
            code == Some(1) && error.contains("pooler in transaction or statement mode"),
            "{words}: {error}"
        );
    }
    let advice = advice(&server.doctor().1, "database", "pool_mode");
    assert_eq!(database.query("SELECT count(*) FROM pg_namespace WHERE nspname = 'iris'"), "0");

    let pooler = PgBouncer::start(&database, command(&advice, "pool_mode"));
    server.reconfigure(&address, &pooler.socket().display().to_string());
    check_ok(&server.doctor().1, "database");
    server.start();
    server.chat("alice", "a").ask("send", json!({"to": "bob", "text": "through the pooler"}), "sent");
    assert_eq!(server.stop(), Some(0));
}

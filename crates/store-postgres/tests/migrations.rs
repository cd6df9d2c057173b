//! Migrations of the tables, and the version that shuts earlier programs out.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use iris_store_postgres::{Config, Migration, SCHEMA, whole_schema};
use iris_testkit::postgres::PostgresServer;
use iris_types::Format;

use crate::support::{config, open};

#[test]
fn servers_that_start_together_migrate_once_and_leave_the_version() {
    let server = PostgresServer::start("");
    let engines = [(); 2].map(|()| open(config(&[&server])));
    assert_ne!(engines[0].missing_migrations().unwrap(), []);
    // The lock is held until both have found that migrations are missing, and wait for it.
    let hold = format!(
        "DO $$ BEGIN PERFORM pg_advisory_lock({}); \
         WHILE (SELECT count(*) FROM pg_locks WHERE NOT granted) < 2 LOOP PERFORM pg_sleep(0.01); END LOOP; END $$",
        i64::from_be_bytes(*b"iristabl")
    );
    std::thread::scope(|scope| {
        scope.spawn(|| server.query(&hold));
        server.wait_until("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'", "1");
        for engine in &engines {
            scope.spawn(|| assert_eq!(engine.migrate(), Ok(vec![])));
        }
    });
    assert_eq!(server.query("SELECT number FROM iris.migration"), "1");
    assert_eq!(server.query("SELECT version FROM iris.version"), "1");

    // A later version may have added more.
    server.query("INSERT INTO iris.migration (number) VALUES (1000)");
    assert_eq!(engines[0].migrate(), Ok(vec![]));
    for format in [Format::NEWEST, Format::FIRST] {
        engines[0].record_format(format).unwrap();
        assert_eq!(server.query("SELECT version FROM iris.version"), Format::NEWEST.to_string());
    }
    open(config(&[&server]));
}

#[test]
fn role_without_the_right_gets_the_statements_for_the_owner() {
    let server = PostgresServer::start("");
    let grants = "GRANT USAGE ON SCHEMA iris TO iris; \
                  GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA iris TO iris";
    server.query(&format!("CREATE ROLE iris LOGIN; {SCHEMA} {grants}"));
    let engine = open(Config { user: "iris".to_owned(), ..config(&[&server]) });
    let missing = engine.migrate().unwrap();
    assert_ne!(missing, []);
    assert_eq!(engine.engine().runs.list(), Ok(vec![]), "the connection stays usable");
    server.query(&Migration::script(&missing));
    assert_eq!(engine.migrate(), Ok(vec![]));

    server.query("DROP SCHEMA iris CASCADE");
    server.query(&format!("{} {grants}", whole_schema()));
    assert_eq!(engine.missing_migrations(), Ok(vec![]));
}

//! Files and commands of the nodes. All files are in memory, in mounts that only this run sees.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use iris_bench::generator::Access;
use iris_bench::transport::Endpoint;
use iris_edge::TokenSecret;
use iris_protocol::Versions;
use iris_server_files::{hexadecimal, random, read_token_secret, write_private};

use super::machines::{CORES, DATABASES, EDGES, FOURTH_CORE, Machine, command, regular, run, script};

/// Directory of all files. The user `postgres` can enter it, which may not be true of the repository.
const HOME: &str = "/run/chaos";
/// Size of each database's disk, for `mount`.
pub(super) const DISK_SIZE: &str = "2g";
pub(super) const CLIENT_PORT: u16 = 7443;
const AS_POSTGRES: &str = "setpriv --reuid postgres --regid postgres --clear-groups";

/// Returns the path of a file or directory of a machine.
pub(super) fn path(machine: Machine, name: &str) -> PathBuf {
    format!("{HOME}/{machine}/{name}").into()
}

/// Mounts the file systems, and writes the files of all machines. With `quorum`, commits wait for a standby.
pub(super) fn create(iris: &Path, patroni: &Path, quorum: bool) -> Result<()> {
    script(&format!(
        "mount -t tmpfs -o mode=755 run /run\nmount -t tmpfs shm /dev/shm\nmkdir -p {HOME}/python"
    ))?;
    run(command("mount --bind").arg(patroni).arg(format!("{HOME}/python")))?;
    create_server_certificate()?;
    for name in ["tokens.secret", "master.key", "database.password"] {
        write_private(&Path::new(HOME).join(name), hexadecimal(&random::<32>()?[..]).as_bytes())?;
    }
    let certify = |line: &str| {
        run(Command::new(iris).args(format!("admin certs {line} --dir {HOME}/certs").split(' ')))
    };
    certify("init")?;
    for machine in regular().chain([FOURTH_CORE]) {
        fs::create_dir(path(machine, ""))?;
        if let Machine::Database(_) = machine {
            fs::write(path(machine, "patroni.yml"), patroni_configuration(machine, quorum)?)?;
            script(&format!(
                "mkdir {HOME}/{machine}/disk
                 mount -t tmpfs -o size={DISK_SIZE} disk {HOME}/{machine}/disk
                 install -m 600 {HOME}/server.key {HOME}/server.pem {HOME}/{machine}
                 chown -R postgres: {HOME}/{machine}"
            ))?;
        } else {
            certify(&format!("issue --role {} --node {machine}", role(machine)))?;
            fs::write(path(machine, "iris.toml"), iris_configuration(machine, quorum))?;
            set_clock(machine, 0)?;
        }
    }
    Ok(())
}

/// Creates an authority, and one certificate for the addresses of all edges and databases.
fn create_server_certificate() -> Result<()> {
    let names: Vec<String> =
        DATABASES.iter().chain(&EDGES).map(|one| format!("IP:{}", one.address())).collect();
    let new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30";
    script(&format!(
        "{new} -subj /CN=authority -keyout {HOME}/ca.key -out {HOME}/ca.pem
         {new} -subj /CN=server -keyout {HOME}/server.key -out {HOME}/server.pem -CA {HOME}/ca.pem -CAkey {HOME}/ca.key \
           -addext basicConstraints=CA:FALSE -addext subjectAltName={}",
        names.join(",")
    ))
}

/// Returns everything that clients need to log in at the first edge.
pub(super) fn access() -> Result<Access> {
    let tls = iris_bench::tls::client_config(&Path::new(HOME).join("ca.pem"))?;
    Ok(Access {
        endpoint: Endpoint { address: (EDGES[0].address(), CLIENT_PORT).into(), tls },
        secret: read_token_secret(&Path::new(HOME).join("tokens.secret"), TokenSecret::new)?,
        versions: Versions::ALL,
        window: 64,
    })
}

const fn role(machine: Machine) -> &'static str {
    if matches!(machine, Machine::Edge(_)) { "edge" } else { "core" }
}

/// Returns the addresses of machines, each followed by `suffix`.
fn addresses(machines: &[Machine], suffix: &str) -> Vec<String> {
    machines.iter().map(|machine| format!("{}{suffix}", machine.address())).collect()
}

fn iris_configuration(machine: Machine, quorum: bool) -> String {
    let address = machine.address();
    let of_role = if let Machine::Edge(_) = machine {
        format!(
            r#"cores = {:?}
[server]
listen = "{address}:{CLIENT_PORT}"
event_loops = 1
[tls]
certificate_file = "../server.pem"
key_file = "../server.key"
"#,
            addresses(&CORES, ":7450")
        )
    } else {
        // Vnodes are flushed early, so that a new owner needs both runs and the log.
        format!(
            r#"listen = "{address}:7450"
[worker]
vnodes = 64
flush_bytes = 32768
[storage]
master_key_file = "../master.key"
[storage.postgres]
servers = {:?}
database = "iris"
user = "iris"
password_file = "../database.password"
ca_file = "../ca.pem"
single_database = {}
"#,
            addresses(&DATABASES, ""),
            !quorum
        )
    };
    // All clients have the same address, and write faster than people.
    format!(
        r#"[tokens]
secret_file = "../tokens.secret"
[admin]
listen = "127.0.0.1:7480"
socket = "admin.sock"
[limits]
connections_per_minute = 10000
logins_per_minute = 50
messages_per_minute = 60000
messages_burst = 10000
[cluster]
node = "{machine}"
ca_file = "../certs/ca.pem"
certificate_file = "../certs/nodes/{machine}.pem"
key_file = "../certs/nodes/{machine}.key"
{of_role}"#
    )
}

/// Returns the settings of `docs/operate/use-postgresql.md`, with the shortest `ttl`.
fn patroni_configuration(machine: Machine, quorum: bool) -> Result<String> {
    let (address, home) = (machine.address(), format!("{HOME}/{machine}"));
    let settings = serde_json::json!({
        "scope": "chaos",
        "name": machine.to_string(),
        "etcd3": { "hosts": addresses(&DATABASES, ":2379") },
        "restapi": { "listen": format!("{address}:8008"), "connect_address": format!("{address}:8008") },
        "bootstrap": {
            "initdb": ["data-checksums", "no-sync"],
            "dcs": {
                "synchronous_mode": if quorum { "quorum" } else { "off" },
                "synchronous_mode_strict": quorum,
                "maximum_lag_on_failover": 1 << 30,
                "ttl": 20,
                "loop_wait": 2,
                "retry_timeout": 6,
                "failsafe_mode": true,
                "slots": { "db_1": null, "db_2": null, "db_3": null },
                "postgresql": {
                    "use_pg_rewind": true,
                    "parameters": { "max_connections": 200, "max_slot_wal_keep_size": "1GB" },
                },
            },
        },
        "postgresql": {
            "bin_dir": newest("/usr/lib/postgresql", "bin/postgres")?.parent(),
            "data_dir": format!("{home}/disk/data"),
            "pgpass": format!("{home}/pgpass"),
            "listen": address,
            "connect_address": format!("{address}:5432"),
            "basebackup": { "checkpoint": "fast" },
            "authentication": { "superuser": { "username": "postgres" }, "replication": { "username": "standby" } },
            // Nothing outside of this run can reach the network.
            "pg_hba": ["hostssl iris iris all scram-sha-256", "host all postgres all trust", "host replication all all trust"],
            "parameters": {
                "ssl": "on",
                "ssl_cert_file": format!("{home}/server.pem"),
                "ssl_key_file": format!("{home}/server.key"),
                "unix_socket_directories": home,
                "max_wal_size": "256MB",
                "wal_init_zero": "off",
                "autovacuum_naptime": "10s",
            },
        },
    });
    // JSON is a part of YAML.
    Ok(format!("{settings:#}"))
}

/// Returns the file `name` in the last subdirectory of `directory` that has it.
fn newest(directory: &str, name: &str) -> Result<PathBuf> {
    let found = fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path().join(name));
    found.filter(|path| path.exists()).max().with_context(|| format!("{directory}/*/{name} is missing"))
}

pub(super) fn etcd(machine: Machine) -> Command {
    let url = |machine: Machine, port: u16| format!("http://{}:{port}", machine.address());
    let (clients, peers) = (url(machine, 2379), url(machine, 2380));
    let all = DATABASES.map(|one| format!("{one}={}", url(one, 2380))).join(",");
    machine.command(&format!(
        "etcd --name {machine} --data-dir {HOME}/{machine}/etcd --initial-cluster {all} --listen-peer-urls {peers} \
         --initial-advertise-peer-urls {peers} --listen-client-urls {clients} --advertise-client-urls {clients}"
    ))
}

pub(super) fn patroni(machine: Machine) -> Command {
    let mut command =
        machine.command(&format!("{AS_POSTGRES} python3 -m patroni {HOME}/{machine}/patroni.yml"));
    command.env("PYTHONPATH", format!("{HOME}/python")).env("HOME", path(machine, ""));
    command
}

/// Returns the command of a core or an edge. The wall clock of a core follows [`set_clock`].
pub(super) fn iris(machine: Machine, program: &Path) -> Result<Command> {
    let mut command = machine.command("env");
    if let Machine::Core(_) = machine {
        command.arg(format!("LD_PRELOAD={}", newest("/usr/lib", "faketime/libfaketimeMT.so.1")?.display()));
        command.arg(format!("FAKETIME_TIMESTAMP_FILE={HOME}/{machine}/clock"));
        command.args(["FAKETIME_CACHE_DURATION=1", "FAKETIME_DONT_FAKE_MONOTONIC=1", "NO_FAKE_STAT=1"]);
    }
    command.arg(program).args(["serve", "--role", role(machine), "--config"]).arg(path(machine, "iris.toml"));
    Ok(command)
}

/// Sets the wall clock of a core to the true time plus `offset_s`. The core sees it within two seconds.
pub(super) fn set_clock(machine: Machine, offset_s: i64) -> Result<()> {
    fs::write(path(machine, "clock.new"), format!("{offset_s:+}\n"))?;
    Ok(fs::rename(path(machine, "clock.new"), path(machine, "clock"))?)
}

/// Returns a command that runs a statement at a database server, and prints the values of its result.
pub(super) fn psql(machine: Machine, statement: &str) -> Command {
    let mut command = command(&format!("psql -X -A -t -U postgres -h {} -c", machine.address()));
    command.arg(statement).env("PGCONNECT_TIMEOUT", "2").env("PGSSLMODE", "disable");
    command
}

/// Creates the role and the database of Iris.
pub(super) fn create_database(primary: Machine) -> Result<()> {
    let password = fs::read_to_string(Path::new(HOME).join("database.password"))?;
    run(&mut psql(primary, &format!("CREATE ROLE iris LOGIN PASSWORD '{password}'")))?;
    run(&mut psql(primary, "CREATE DATABASE iris OWNER iris"))
}

//! Tests of the advice of `iris doctor`. Each causes a finding, does what the advice says, and sees the finding gone.
//! Advice about lost data is tested in `damage.rs`.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

mod support;

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, SystemTime};

use iris_testkit::postgres::PostgresServer;
use rustix::process::Signal;
use support::cluster::Cluster;
use support::configured::Configured;
use support::{iris, run, write_private};

/// Runs a script of the shell that has to succeed, and returns its output.
fn shell(script: &str) -> String {
    let (code, text, errors) = run(Command::new("sh").args(["-ec", script]));
    assert_eq!(code, Some(0), "{script}: {text}{errors}");
    text
}

/// Returns the findings of `iris doctor --verify`. `before` is the beginning of the shell's command line.
fn findings_after(before: &str, server: &Configured) -> String {
    let (iris, file) = (env!("CARGO_BIN_EXE_iris"), server.file("iris.toml"));
    shell(&format!("{before} {iris} doctor --verify --config {} || true", file.display()))
}

fn findings(server: &Configured) -> String {
    findings_after("", server)
}

/// Returns the advice of the first finding about `what` that is not ok. Checks that it contains `expected`.
#[track_caller]
fn advice(findings: &str, what: &str, expected: &str) -> String {
    let finding = [format!("bad      {what} "), format!("warning  {what} ")];
    let start = finding.iter().find_map(|finding| findings.find(finding)).expect(findings);
    let mut lines = findings[start..].split_once("-> ").unwrap().1.lines();
    let first = lines.next().unwrap().to_owned();
    let advice = lines.take_while(|line| line.starts_with(' ')).fold(first, |text, line| text + line);
    assert!(advice.contains(expected), "{findings}");
    advice
}

/// Checks that there are findings about `what`, and that all of them are ok.
#[track_caller]
fn check_ok(findings: &str, what: &str) {
    let has = |mark: &str| findings.contains(&format!("{mark}  {what} "));
    assert!(has("ok     ") && !has("warning") && !has("bad    "), "{findings}");
}

/// Returns the quoted command in `advice` that starts with `beginning`.
fn command<'a>(advice: &'a str, beginning: &str) -> &'a str {
    advice.split('`').find(|text| text.starts_with(beginning)).expect(advice)
}

/// Returns a stopped server that has a data directory with a run file.
fn with_data(folder: &tempfile::TempDir) -> Configured {
    let mut server = Configured::new(folder.path(), &[("segment_bytes = 16777216", "segment_bytes = 65536")]);
    server.start();
    server.chat("alice", "a");
    assert_eq!(server.stop(), Some(0));
    server
}

#[test]
fn advice_about_files_from_the_future_helps() {
    let folder = tempfile::tempdir().unwrap();
    let server = with_data(&folder);
    let tomorrow = SystemTime::now() + Duration::from_secs(86_400);
    std::fs::File::open(server.file("data/keys")).unwrap().set_modified(tomorrow).unwrap();
    shell(command(&advice(&findings(&server), "clock", "If it is right"), "touch"));
    check_ok(&findings(&server), "clock");
}

/// A limit that was lowered cannot be raised without privileges, so the advice is followed in a new shell.
#[test]
fn advice_about_descriptors_helps() {
    let folder = tempfile::tempdir().unwrap();
    let server = Configured::new(folder.path(), &[]);
    let advice = advice(&findings_after("ulimit -n 1024;", &server), "descriptors", "raise");
    check_ok(&findings_after(&format!("{};", command(&advice, "ulimit")), &server), "descriptors");
}

#[test]
fn advice_about_ports_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    let taken = TcpListener::bind((server.proxy, 0)).unwrap();
    let address = taken.local_addr().unwrap().to_string();
    server.reconfigure("127.0.0.1:0", &address);
    server.reconfigure("# listen = \"0.0.0.0:8443\"", "listen = \"127.0.0.1:0\"");
    let shown = shell(command(&advice(&findings(&server), "port", "stop the program"), "ss"));
    assert!(shown.contains(&format!("pid={},", std::process::id())), "{shown}");
    drop(taken);
    // Other tests start processes, which have a copy of the socket for a moment.
    let deadline = std::time::Instant::now() + support::PATIENCE;
    while std::net::TcpStream::connect(&address).is_ok() {
        assert!(std::time::Instant::now() < deadline, "{address} stays open");
    }
    check_ok(&findings(&server), "port");

    // This address is reserved for documentation, so no machine has it.
    server.reconfigure(&address, "192.0.2.1:7443");
    assert!(!advice(&findings(&server), "port", "another address").contains("`ss "));
    server.reconfigure("192.0.2.1:7443", "127.0.0.1:0");
    check_ok(&findings(&server), "port");
}

#[test]
fn advice_about_an_address_at_which_the_server_does_not_answer_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let address = format!("{}:{}", server.proxy, server.addresses[0].port());
    server.reconfigure("127.0.0.1:0", &address);
    advice(&findings(&server), "served", "restart it");
    assert_eq!(server.stop(), Some(0));
    server.start();
    check_ok(&findings(&server), "served");
}

/// A mount namespace, in which a test can mount file systems that nobody else sees. It ends when this value is dropped.
struct Mounts(Child);

impl Mounts {
    /// Returns `None` if the machine does not allow namespaces.
    fn new() -> Option<Self> {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "sh", "-c", "echo ready; read line"]);
        let mut mounts = Self(command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap());
        BufReader::new(mounts.0.stdout.take().unwrap()).lines().next().map(|_| mounts)
    }

    /// Returns the beginning of a command line that runs in the namespace.
    fn enter(&self) -> String {
        format!("nsenter --target {} --user --mount --preserve-credentials", self.0.id())
    }

    fn run(&self, command: &str) {
        shell(&format!("{} {command}", self.enter()));
    }
}

impl Drop for Mounts {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
#[allow(clippy::print_stderr)]
fn advice_about_a_full_a_read_only_and_a_misplaced_disk_helps() {
    let Some(mounts) = Mounts::new() else { return eprintln!("SKIPPED: this machine allows no namespaces") };
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_data(&folder);
    let (data, disk) = (server.file("data").display().to_string(), server.file("disk").display().to_string());
    let findings = |server: &Configured| findings_after(&mounts.enter(), server);
    mounts.run(&format!("mkdir {disk}"));
    mounts.run(&format!("mount -t tmpfs -o size=20m tmpfs {disk}"));
    mounts.run("mount -t tmpfs tmpfs /etc");
    mounts.run(&format!("cp -a {data} /etc/data"));
    server.reconfigure("directory = \"data\"", "directory = \"/etc/data\"");
    advice(&findings(&server), "data", "move the directory");
    mounts.run(&format!("mv /etc/data {disk}/data"));
    server.reconfigure("\"/etc/data\"", "\"disk/data\"");
    check_ok(&findings(&server), "data");

    mounts.run(&format!("sh -c 'head -c 21m /dev/zero > {disk}/other; truncate -s -512K {disk}/other'"));
    advice(&findings(&server), "free space", "below 1 MiB sends are refused: make room");
    mounts.run(&format!("truncate -s -2M {disk}/other"));
    advice(&findings(&server), "free space", "plan for more");
    server.reconfigure("# reserve_bytes = 1073741824", "reserve_bytes = 100000");
    check_ok(&findings(&server), "free space");
    server.reconfigure("reserve_bytes = 100000", "");
    mounts.run(&format!("mount -t tmpfs -o remount,size=40m tmpfs {disk}"));
    check_ok(&findings(&server), "free space");

    mounts.run(&format!("mount -o remount,bind,ro {disk}"));
    let (read_only, checks) = (findings(&server), ["sync latency", "data"]);
    checks.iter().for_each(|what| drop(advice(&read_only, what, "mend the disk")));
    mounts.run(&format!("mount -o remount,bind,rw {disk}"));
    let writable = findings(&server);
    checks.iter().for_each(|what| check_ok(&writable, what));
}

/// strace makes the disk slow, and a file system in memory stands for the faster disk.
#[test]
fn advice_about_a_slow_disk_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    let slow = "strace -f -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_enter=21000";
    advice(&findings_after(slow, &server), "sync latency", "use a disk");
    let fast = tempfile::tempdir_in("/dev/shm").unwrap();
    server.reconfigure("directory = \"data\"", &format!("directory = \"{}\"", fast.path().display()));
    check_ok(&findings(&server), "sync latency");
}

#[test]
fn advice_about_damage_that_the_server_repairs_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_data(&folder);
    for name in ["data/runs/0000000000000001.runs", "data/registers", "data/mark"] {
        let mut bytes = std::fs::read(server.file(name)).unwrap();
        bytes[20] ^= 1;
        std::fs::write(server.file(name), bytes).unwrap();
    }
    advice(&findings(&server), "data", "start the server");
    server.start();
    server.wait_for_log("it was repaired", 1);
    advice(&findings(&server), "data", "stop the server");
    assert_eq!(server.stop(), Some(0));
    check_ok(&findings(&server), "data");
}

#[test]
#[allow(clippy::print_stderr)]
fn advice_about_files_of_another_user_helps() {
    if !rustix::process::geteuid().is_root() {
        return eprintln!("SKIPPED: only root can give a file to another user");
    }
    let folder = tempfile::tempdir().unwrap();
    let server = with_data(&folder);
    std::os::unix::fs::chown(server.file("data/mark"), Some(65_534), None).unwrap();
    shell(command(&advice(&findings(&server), "data", "belongs to the user"), "chown"));
    check_ok(&findings(&server), "data");
}

#[test]
fn advice_about_secrets_of_a_new_server_helps() {
    let folder = tempfile::tempdir().unwrap();
    let server = Configured::new(folder.path(), &[]);
    let make = |what: &str, name: &str| {
        let advice = advice(&findings(&server), what, "make one with: ");
        shell(&advice.split_once(": ").unwrap().1.replace("FILE", server.file(name).to_str().unwrap()));
        check_ok(&findings(&server), what);
    };
    for (what, name) in [("master key", "master.key"), ("token secret", "tokens.secret")] {
        std::fs::remove_file(server.file(name)).unwrap();
        make(what, name);
    }
    server.renew_secret("weak");
    make("token secret", "tokens.secret");
    for (what, name) in
        [("master key", "master.key"), ("token secret", "tokens.secret"), ("certificate", "server.key")]
    {
        std::fs::set_permissions(server.file(name), std::fs::Permissions::from_mode(0o644)).unwrap();
        shell(advice(&findings(&server), what, "chmod").strip_prefix("run: ").unwrap());
        check_ok(&findings(&server), what);
    }
}

#[test]
fn advice_about_the_master_key_of_existing_data_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_data(&folder);
    let (file, copy) =
        (server.file("master.key"), std::fs::read_to_string(server.file("master.key")).unwrap());
    let other = "fedcba9876543210".repeat(4);
    for (wrong, expected) in
        [(None, "put the file back"), (Some(&*other), "put the file back"), (Some("key"), "mend the file")]
    {
        std::fs::remove_file(&file).unwrap();
        wrong.inspect(|text| write_private(&file, text.as_bytes()));
        advice(&findings(&server), "master key", expected);
        write_private(&file, copy.as_bytes());
        check_ok(&findings(&server), "master key");
    }
    server.reconfigure("master_key_file = \"master.key\"\n# ", "");
    advice(&findings(&server), "master key", "run this where it is set");
    check_ok(&findings_after(&format!("IRIS_MASTER_KEY={copy}"), &server), "master key");
}

#[test]
fn advice_about_the_certificate_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    std::fs::remove_file(server.file("server.pem")).unwrap();
    advice(&findings(&server), "certificate", "get a certificate");
    std::fs::write(server.file("server.pem"), "no certificate").unwrap();
    advice(&findings(&server), "certificate", "mend the file");
    server.renew_certificate(-1);
    server.start();
    let expired = findings(&server);
    ["certificate", "served"].iter().for_each(|what| drop(advice(&expired, what, "renew it")));
    server.renew_certificate(90);
    advice(&findings(&server), "served", "kill -HUP");
    server.signal(Signal::HUP);
    server.wait_for_log("new connections get the certificate", 1);
    let renewed = findings(&server);
    ["certificate", "served"].iter().for_each(|what| check_ok(&renewed, what));
}

#[test]
fn advice_about_the_certificate_of_a_node_helps() {
    let folder = tempfile::tempdir().unwrap();
    let cluster = Cluster::new(folder.path());
    let findings = || run(iris().args(["doctor", "--config"]).arg(cluster.core.file("iris.toml"))).1;
    let copy = "cp iris-certs/nodes/core-1.pem core-1/node.pem";
    cluster.execute(&format!("iris admin certs renew --days 3; {copy}"));
    let renew = advice(&findings(), "node", "copy the new certificate");
    cluster.execute(&format!("{}; {copy}", command(&renew, "iris")));
    cluster.core.signal(Signal::HUP);
    cluster.core.wait_for_log("new connections get the node certificate", 1);
    check_ok(&findings(), "node");
    cluster.execute("rm core-1/node.pem");
    advice(&findings(), "node", "`iris admin certs` makes and renews");
    cluster.execute(&format!("iris admin certs renew; {copy}"));
    check_ok(&findings(), "node");
}

/// Each step removes one problem, which shows the next one. The advice about the database's clock is tested by
/// `iris-store-postgres`, which can pass a wrong time in.
#[test]
fn advice_about_the_database_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut database = PostgresServer::start("fsync = off\nfull_page_writes = off");
    database.query("CREATE ROLE iris LOGIN");
    database.kill();
    let section = format!(
        "[storage.postgres]\nservers = [\"{}\"]\ndatabase = \"postgres\"\nuser = \"iris\"\npassword_file = \"password\"\n[admin]",
        database.socket().display()
    );
    let mut server = Configured::new(folder.path(), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    advice(&server.doctor().1, "database", "write it to this file");
    write_private(&server.file("password"), b"not asked for on this socket");
    advice(&server.doctor().1, "database", "start the database");
    database.restart();
    for setting in ["fsync", "full_page_writes"] {
        database.configure(advice(&server.doctor().1, "database", setting).strip_prefix("set ").unwrap());
        database.reload();
        database.wait_until(&format!("SHOW {setting}"), "on");
    }
    advice(&server.doctor().1, "database", "single_database = true");
    server.reconfigure("\n[admin]", "\nsingle_database = true\n[admin]");
    let advice = advice(&server.doctor().1, "database", "as the owner of the database");
    let schema = run(iris().args(command(&advice, "iris").split(' ').skip(1))).1;
    database.query(&schema);
    // The comment at the top of the schema says to run these afterwards.
    schema
        .lines()
        .filter_map(|line| line.strip_prefix("--   "))
        .for_each(|grant| drop(database.query(grant)));
    check_ok(&server.doctor().1, "database");
}

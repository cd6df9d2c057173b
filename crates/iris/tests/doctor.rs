//! Tests of the advice of `iris doctor`. Each causes a finding, does what the advice says, and sees the finding gone.
//! Advice about lost data is tested in `damage.rs`, and advice about PostgreSQL in `doctor_database.rs`.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, SystemTime};

use rustix::process::Signal;

use crate::support;
use crate::support::cluster::Cluster;
use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok, command, findings_with_clock, shell};
use crate::support::{DevServer, iris, run, write_private};

/// Returns the findings of `iris doctor --verify`. `before` is the beginning of the shell's command line.
fn findings_after(before: &str, server: &Configured) -> String {
    let (iris, file) = (env!("CARGO_BIN_EXE_iris"), server.file("iris.toml"));
    shell(&format!("{before} {iris} doctor --verify --config {} || true", file.display()))
}

fn findings(server: &Configured) -> String {
    findings_after("", server)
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
fn advice_about_a_late_clock_helps() {
    let folder = tempfile::tempdir().unwrap();
    let server = with_data(&folder);
    for (offset, seen) in [("@2020-01-01 00:00:00", "before 2026"), ("-2h", "earlier than the newest file")] {
        let findings = findings_with_clock(offset, &server);
        assert!(findings.contains(seen), "{findings}");
        advice(&findings, "clock", "set the clock");
    }
    check_ok(&findings_with_clock("+0", &server), "clock");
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
    let advice = advice(&findings_after("ulimit -n 1024;", &server), "descriptors", "higher hard limit");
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
    advice(&findings(&server), "served", "restart the server");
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
    mounts.run(&format!("mv {disk}/other /etc/other"));
    check_ok(&findings(&server), "free space");
    mounts.run(&format!("mv /etc/other {disk}/other"));
    mounts.run(&format!("truncate -s -2M {disk}/other"));
    advice(&findings(&server), "free space", "enlarge the disk");
    server.reconfigure("# reserve_bytes = 1073741824", "reserve_bytes = 100000");
    check_ok(&findings(&server), "free space");
    server.reconfigure("reserve_bytes = 100000", "");
    mounts.run(&format!("mount -t tmpfs -o remount,size=40m tmpfs {disk}"));
    check_ok(&findings(&server), "free space");

    mounts.run(&format!("mount -o remount,bind,ro {disk}"));
    let (read_only, checks) = (findings(&server), ["sync latency", "data"]);
    checks.iter().for_each(|what| drop(advice(&read_only, what, "mount the disk writable")));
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
    advice(&findings_after(slow, &server), "sync latency", "use a faster disk");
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
    shell(command(&advice(&findings(&server), "data", "the user of the server"), "chown"));
    check_ok(&findings(&server), "data");

    // This user has no name, as in many containers, and may not be able to reach the binary by its full path.
    let (programs, file) =
        (Path::new(env!("CARGO_BIN_EXE_iris")).parent().unwrap(), server.file("iris.toml"));
    let as_server_user = || {
        let doctor = format!("./iris doctor --verify --config {} || true", file.display());
        shell(&format!(
            "cd {}; setpriv --reuid 54321 --regid 54321 --clear-groups {doctor}",
            programs.display()
        ))
    };
    shell(&format!("cd {}; chmod 755 .; chmod 644 iris.toml", folder.path().display()));
    let refused = as_server_user();
    advice(&refused, "sync latency", "let this user write there");
    advice(&refused, "master key", "mend the file or its permissions");
    shell(command(&advice(&refused, "data", "if that is 54321"), "chown"));
    std::os::unix::fs::chown(server.file("master.key"), Some(54_321), None).unwrap();
    advice(&findings(&server), "data", "run it as the user of the server");
    let allowed = as_server_user();
    ["data", "sync latency", "master key"].iter().for_each(|what| check_ok(&allowed, what));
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
    for wrong in ["key", &other] {
        advice(
            &findings_after(&format!("IRIS_MASTER_KEY={wrong}"), &server),
            "master key",
            "set IRIS_MASTER_KEY",
        );
    }
    check_ok(&findings_after(&format!("IRIS_MASTER_KEY={copy}"), &server), "master key");
}

#[test]
fn advice_about_the_certificate_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    std::fs::remove_file(server.file("server.pem")).unwrap();
    assert!(advice(&findings(&server), "certificate", "get a certificate").contains("or try `iris dev`"));
    let dev = DevServer::start(&folder.path().join("dev"));
    check_ok(&run(iris().args(["doctor", "--dir"]).arg(dev.directory())).1, "certificate");
    std::fs::write(server.file("server.pem"), "no certificate").unwrap();
    advice(&findings(&server), "certificate", "mend the file");
    server.renew_certificate(-1);
    server.start();
    let expired = findings(&server);
    ["certificate", "served"].iter().for_each(|what| drop(advice(&expired, what, "renew it")));
    server.renew_certificate(90);
    advice(&findings(&server), "served", "send the server SIGHUP");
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
    for harm in [
        "rm core-1/node.pem",
        "rm core-1/node.key",
        "cp edge-1/node.key core-1",
        "cp edge-1/node.pem edge-1/node.key core-1",
    ] {
        cluster.execute(harm);
        advice(&findings(), "node", "copy the files that `iris admin certs` has made for this node");
        cluster.execute(&format!("{copy}; cp -p iris-certs/nodes/core-1.key core-1/node.key"));
        check_ok(&findings(), "node");
    }
}

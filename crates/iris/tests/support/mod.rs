//! Starts real processes for end-to-end tests: a development server, and clients with `--json`.
#![allow(dead_code, unreachable_pub, clippy::unwrap_used, clippy::disallowed_methods)] // each test binary uses its part

pub mod api;
pub mod canary;
pub mod cluster;
pub mod configured;
pub mod curl;
pub mod findings;
pub mod fixture;
pub mod guide;
pub mod pages;
pub mod regions;
pub mod relay;
pub mod service;
pub mod tls;
pub mod waiting;
pub mod watch;

use std::io::{BufRead, BufReader, Write};
use std::net::SocketAddr;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::Duration;

use rustix::net::{self, AddressFamily, SocketFlags, SocketType, sockopt};
use serde_json::{Value, json};

use self::waiting::Deadline;

/// Maximum time to wait for a single event. A [`Deadline`] extends it on a busy machine.
pub const PATIENCE: Duration = Duration::from_secs(30);

/// Test modules whose [`Chat::with`] gives `--plain`. They are about the server's storage and operation, and write to
/// users who have never signed in, or count requests. The clients of all others encrypt.
const PLAIN_TESTS: &[&str] = &[
    "accounts",
    "backup",
    "damage",
    "database",
    "disk_faults",
    "doctor_database",
    "isolation",
    "metrics",
    "missing_data",
    "operator",
    "pooler",
    "scheduled_backups",
    "upgrade",
    "web",
];

/// Returns the path of the tested binary.
pub fn this_program() -> PathBuf {
    env!("CARGO_BIN_EXE_iris").into()
}

/// Returns a command that runs the tested binary.
pub fn iris() -> Command {
    Command::new(this_program())
}

/// Binds a socket beside a running server without listening, so that the system gives the port to no other test while that
/// server restarts. Returns `None` if the server does not share its port.
pub fn reserve(address: SocketAddr) -> Option<OwnedFd> {
    let socket =
        net::socket_with(AddressFamily::INET, SocketType::STREAM, SocketFlags::CLOEXEC, None).unwrap();
    sockopt::set_socket_reuseaddr(&socket, true).unwrap();
    sockopt::set_socket_reuseport(&socket, true).unwrap();
    net::bind(&socket, &address).ok().map(|()| socket)
}

/// A process that runs `iris dev` in its own directory. It is killed when this value is dropped.
pub struct DevServer {
    directory: PathBuf,
    child: Option<Child>,
    lines: Option<Receiver<String>>,
    address: String,
    reservation: Option<OwnedFd>,
    prefix: Vec<String>,
    arguments: Vec<String>,
    overrides: Option<PathBuf>,
    has_accounts: bool,
}

impl DevServer {
    /// Starts a server in `directory` and waits until it is ready.
    pub fn start(directory: &Path) -> Self {
        let mut server = Self::new(directory);
        server.restart();
        server
    }

    /// Returns a server that is not started yet.
    pub fn new(directory: &Path) -> Self {
        Self {
            directory: directory.to_owned(),
            child: None,
            lines: None,
            address: "127.0.0.1:0".to_owned(),
            reservation: None,
            prefix: Vec::new(),
            arguments: Vec::new(),
            overrides: None,
            has_accounts: false,
        }
    }

    /// Sets the address at which the server listens.
    pub fn at(mut self, address: &str) -> Self {
        address.clone_into(&mut self.address);
        self
    }

    /// Starts the server and waits until it is ready.
    pub fn started(mut self) -> Self {
        self.restart();
        self
    }

    /// Runs the server as an argument of another command, such as strace.
    pub fn under(mut self, prefix: &[&str]) -> Self {
        self.prefix = prefix.iter().map(|&word| word.to_owned()).collect();
        self
    }

    /// Adds command-line arguments for the next start.
    pub fn with(mut self, arguments: &[&str]) -> Self {
        self.arguments = arguments.iter().map(|&word| word.to_owned()).collect();
        self
    }

    /// Lets the first start make the accounts of alice, bob and carol. Other servers begin with empty data.
    pub fn with_accounts(mut self) -> Self {
        self.has_accounts = true;
        self
    }

    /// Changes settings of [server], [storage] and [worker] for the next start. `toml` contains them as TOML.
    pub fn overridden(mut self, toml: &str) -> Self {
        let file = self.directory.with_extension("overrides.toml");
        std::fs::write(&file, toml).unwrap();
        self.overrides = Some(file);
        self
    }

    /// Starts the process without waiting until the server is ready.
    pub fn launch(&mut self) {
        let mut command = match self.prefix.split_first() {
            Some((program, rest)) => {
                let mut command = Command::new(program);
                command.args(rest).arg(env!("CARGO_BIN_EXE_iris"));
                command
            }
            None => iris(),
        };
        command.args(["dev", "--dir"]).arg(&self.directory).args(["--listen", &self.address]);
        command.args(&self.arguments).args((!self.has_accounts).then_some("--no-accounts"));
        if let Some(file) = &self.overrides {
            command.arg("--overrides").arg(file);
        }
        let mut child =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::inherit()).spawn().unwrap();
        self.lines = Some(lines_of(child.stdout.take().unwrap()));
        self.child = Some(child);
    }

    /// Starts the server again at the same address, and waits until it is ready.
    pub fn restart(&mut self) {
        self.launch();
        self.wait_until_ready();
        self.address = self.ready()["address"].as_str().unwrap().to_owned();
        self.reservation = self.address.parse().ok().and_then(reserve);
    }

    pub fn wait_until_ready(&mut self) {
        let lines = self.lines.as_ref().unwrap();
        let deadline = Deadline::after(PATIENCE);
        loop {
            match deadline.receive(lines) {
                Ok(line) if line.starts_with("Iris is ready") => return,
                Ok(_) => {}
                Err(RecvTimeoutError::Timeout) => panic!("the server was not ready in {PATIENCE:?}"),
                Err(RecvTimeoutError::Disconnected) => panic!("the server ended before it was ready"),
            }
        }
    }

    /// Reads the server's output until a line ends with `end`.
    pub fn wait_for_line(&self, end: &str) {
        let lines = self.lines.as_ref().unwrap();
        let deadline = Deadline::after(PATIENCE);
        while let Ok(line) = deadline.receive(lines) {
            if line.ends_with(end) {
                return;
            }
        }
        panic!("the server did not say {end}");
    }

    /// Types a command of `iris dev --regions`.
    pub fn command(&mut self, line: &str) {
        writeln!(self.child.as_mut().unwrap().stdin.as_mut().unwrap(), "{line}").unwrap();
    }

    pub fn directory(&self) -> &Path {
        &self.directory
    }

    pub fn data(&self) -> PathBuf {
        self.directory.join("data")
    }

    /// Returns the contents of `ready.json`.
    pub fn ready(&self) -> Value {
        serde_json::from_slice(&std::fs::read(self.directory.join("ready.json")).unwrap()).unwrap()
    }

    pub fn pid(&self) -> u32 {
        self.child.as_ref().unwrap().id()
    }

    /// Kills the server with SIGKILL and waits until the process has ended.
    pub fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }

    /// Stops the server with SIGTERM. Returns its exit code.
    pub fn stop(&mut self) -> Option<i32> {
        let pid = rustix::process::Pid::from_raw(i32::try_from(self.pid()).unwrap()).unwrap();
        rustix::process::kill_process(pid, rustix::process::Signal::TERM).unwrap();
        self.wait()
    }

    /// Waits until the process has ended. Returns its exit code, or `None` if a signal has killed it.
    pub fn wait(&mut self) -> Option<i32> {
        wait(self.child.take().unwrap())
    }

    /// Starts a client of this server.
    pub fn chat(&self, user: &str, device: &str) -> Chat {
        Chat::start(&self.directory, user, device)
    }

    /// Starts a client that does not encrypt, and waits until it is synced.
    pub fn plain_chat(&self, user: &str, device: &str) -> Chat {
        let arguments = ["chat", "--json", "--plain", "--as", user, "--device", device, "--dir"];
        let mut chat = Chat::spawn(iris().args(arguments).arg(&self.directory));
        chat.wait_for("synced");
        chat
    }

    /// Lets a device sign in and end, so that messages can be encrypted for it.
    pub fn introduce(&self, user: &str, device: &str) {
        let mut chat = self.chat(user, device);
        chat.wait_for("synced");
        assert_eq!(chat.quit().1, Some(0));
    }

    /// Starts a client that uses only one version of the protocol.
    pub fn start_in(&self, version: &str, user: &str, device: &str) -> Chat {
        let directory = self.directory.to_str().unwrap();
        Chat::with(&["--as", user, "--device", device, "--dir", directory, "--protocol", version])
    }

    /// Starts a client that uses only one version of the protocol, and waits until it is synced.
    pub fn chat_in(&self, version: &str, user: &str, device: &str) -> Chat {
        let mut chat = self.start_in(version, user, device);
        chat.wait_for("synced");
        chat
    }
}

impl Drop for DevServer {
    fn drop(&mut self) {
        self.kill();
    }
}

/// A process that runs `iris chat --json`. It is killed when this value is dropped.
pub struct Chat {
    child: Child,
    input: Option<ChildStdin>,
    lines: Receiver<String>,
    /// All events that the client has written so far.
    pub seen: Vec<Value>,
    /// Maximum time to wait for one of its events.
    pub patience: Duration,
    asked: u64,
}

impl Chat {
    pub fn start(directory: &Path, user: &str, device: &str) -> Self {
        Self::with(&["--as", user, "--device", device, "--dir", directory.to_str().unwrap()])
    }

    pub fn with(arguments: &[&str]) -> Self {
        // The thread of a test is named after its path.
        let thread = std::thread::current();
        let (module, _) = thread.name().and_then(|test| test.split_once("::")).unwrap();
        let plain = PLAIN_TESTS.contains(&module).then_some("--plain");
        Self::spawn(iris().args(["chat", "--json"]).args(plain).args(arguments))
    }

    /// Starts a client with a whole command line.
    pub fn spawn(command: &mut Command) -> Self {
        Self::spawn_with_errors(command, Stdio::inherit())
    }

    pub fn spawn_with_errors(command: &mut Command, errors: Stdio) -> Self {
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(errors).spawn().unwrap();
        let input = child.stdin.take();
        let lines = lines_of(child.stdout.take().unwrap());
        Self { child, input, lines, seen: Vec::new(), patience: PATIENCE, asked: 0 }
    }

    /// Sends one line to the client.
    pub fn line(&mut self, line: &str) {
        let input = self.input.as_mut().unwrap();
        writeln!(input, "{line}").unwrap();
        input.flush().unwrap();
    }

    pub fn command(&mut self, command: &Value) {
        self.line(&command.to_string());
    }

    pub fn send(&mut self, to: &str, text: &str) {
        self.command(&json!({"send": {"to": to, "text": text}}));
    }

    /// Sends a command with a new reference, and waits for the event with this reference. `answer` is the event's
    /// expected name.
    pub fn ask(&mut self, command: &str, fields: Value, answer: &str) -> Value {
        self.asked += 1;
        let reference = json!(self.asked);
        self.command(&json!({command: fields, "ref": reference}));
        self.wait_until_any(&[answer, "error"], |fields| fields["ref"] == reference)
    }

    /// Waits for an event that has one of these names and for which `test` returns `true`.
    pub fn wait_until_any(&mut self, names: &[&str], test: impl Fn(&Value) -> bool) -> Value {
        let deadline = Deadline::after(self.patience);
        loop {
            let Ok(line) = deadline.receive(&self.lines) else {
                panic!("none of {names:?} in {:?}; seen: {:#?}", self.patience, self.seen);
            };
            let event: Value = serde_json::from_str(&line).unwrap();
            self.seen.push(event.clone());
            let fields = names.iter().find_map(|name| event.get(name));
            if let Some(fields) = fields.filter(|fields| test(fields)) {
                return fields.clone();
            }
        }
    }

    /// Waits for an event with this name and returns its fields.
    pub fn wait_for(&mut self, name: &str) -> Value {
        self.wait_until(name, |_| true)
    }

    /// Waits for an event with this name for which `test` returns `true`. Returns its fields.
    pub fn wait_until(&mut self, name: &str, test: impl Fn(&Value) -> bool) -> Value {
        self.wait_until_any(&[name], test)
    }

    /// Waits for a message with this text, and returns its fields. A message can arrive before its keys, above all
    /// on a device that has just joined. Its text then follows in the event `decrypted`.
    pub fn wait_for_text(&mut self, text: &str) -> Value {
        self.wait_until_any(&["message", "decrypted"], |message| message["text"] == text)
    }

    /// Returns the texts of all received messages in order, except those in answers to history queries. A text that
    /// was decrypted later has the place of its message.
    pub fn texts(&self) -> Vec<String> {
        let events = |name| self.seen.iter().filter_map(move |event| event.get(name));
        let decrypted = |message: &Value| events("decrypted").find(|later| later["id"] == message["id"]);
        let live = events("message").filter(|message| message.get("history").is_none());
        let texts = live.filter_map(|message| decrypted(message).unwrap_or(message)["text"].as_str());
        texts.map(str::to_owned).collect()
    }

    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Kills the client with SIGKILL and waits until the process has ended.
    pub fn kill(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }

    /// Sends `quit`. Returns the remaining events and the exit code.
    pub fn quit(mut self) -> (Vec<Value>, Option<i32>) {
        self.command(&json!({"quit": {}}));
        self.end()
    }

    /// Closes the input. Returns the remaining events and the exit code.
    pub fn end(mut self) -> (Vec<Value>, Option<i32>) {
        drop(self.input.take());
        let mut events = Vec::new();
        while let Ok(line) = Deadline::after(PATIENCE).receive(&self.lines) {
            events.push(serde_json::from_str(&line).unwrap());
        }
        let code = self.child.wait().unwrap().code();
        (events, code)
    }
}

impl Drop for Chat {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Writes a file that only its owner can read.
pub fn write_private(path: &Path, bytes: &[u8]) {
    use std::os::unix::fs::PermissionsExt;
    std::fs::write(path, bytes).unwrap();
    std::fs::set_permissions(path, std::fs::Permissions::from_mode(0o600)).unwrap();
}

/// Runs a command until it ends. Returns its exit code, output and errors.
pub fn run(command: &mut Command) -> (Option<i32>, String, String) {
    let output = command.output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[allow(clippy::disallowed_methods)] // a test may have threads
pub fn lines_of(stream: impl std::io::Read + Send + 'static) -> Receiver<String> {
    let (sender, receiver) = channel();
    std::thread::spawn(move || {
        for line in BufReader::new(stream).lines().map_while(Result::ok) {
            if sender.send(line).is_err() {
                return;
            }
        }
    });
    receiver
}

pub fn wait(mut child: Child) -> Option<i32> {
    let deadline = Deadline::after(PATIENCE);
    // The standard library cannot wait with a time limit. So a helper thread kills the process if it takes too long.
    let pid = rustix::process::Pid::from_raw(i32::try_from(child.id()).unwrap()).unwrap();
    let (done, ended) = channel::<()>();
    #[allow(clippy::disallowed_methods)]
    let guard = std::thread::spawn(move || {
        if deadline.receive(&ended).is_err() {
            let _ = rustix::process::kill_process(pid, rustix::process::Signal::KILL);
        }
    });
    let code = child.wait().unwrap().code();
    let _ = done.send(());
    guard.join().unwrap();
    code
}

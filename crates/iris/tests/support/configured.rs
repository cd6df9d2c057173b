//! Runs `iris serve` with the configuration that it prints, on other ports.

use std::net::{Ipv4Addr, SocketAddr};
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::sync::mpsc::Receiver;
use std::time::{Duration, SystemTime};

use iris_testkit::postgres::PostgresServer;
use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair, SanType};

use super::waiting::Deadline;
use super::watch::Watch;
use super::{Chat, PATIENCE, iris, lines_of, reserve, run, this_program, wait, write_private};

const DAY: Duration = Duration::from_secs(86_400);

/// A server with its configuration, certificates and secrets in one directory. The process is killed when this value is
/// dropped.
pub struct Configured {
    pub directory: PathBuf,
    /// The configuration as text. The operating system chooses its ports.
    configuration: String,
    authority: Issuer<'static, KeyPair>,
    /// Environment variables for the next start.
    pub environment: Vec<(&'static str, String)>,
    /// Binary for the next start.
    pub program: PathBuf,
    child: Option<Child>,
    lines: Option<Receiver<String>>,
    /// Addresses for clients, for browsers and for operators. They are known when the server is ready.
    pub addresses: [SocketAddr; 3],
    /// Sockets that keep other tests off the ports that `iris doctor` checks after a stop.
    reservations: [Option<OwnedFd>; 2],
    /// Loopback address that a proxy uses to connect to this server. No other test uses it.
    pub proxy: Ipv4Addr,
}

impl Configured {
    /// Writes all files that the server needs. `more` contains texts of the printed configuration and their
    /// replacements.
    pub fn new(directory: &Path, more: &[(&str, &str)]) -> Self {
        Self::of_program(this_program(), directory, more)
    }

    /// Does the same as [`Self::new`] for the binary `program`, with the configuration that it prints.
    pub fn of_program(program: PathBuf, directory: &Path, more: &[(&str, &str)]) -> Self {
        std::fs::create_dir_all(directory).unwrap();
        let (code, mut text, _) = run(std::process::Command::new(&program).args(["serve", "--print-config"]));
        assert_eq!(code, Some(0));
        let ports = [("0.0.0.0:7443", "127.0.0.1:0"), ("127.0.0.1:7480", "127.0.0.1:0")];
        for (printed, wanted) in ports.iter().chain(more) {
            assert!(text.contains(printed), "{printed} is not in the printed configuration");
            text = text.replace(printed, wanted);
        }
        let mut params = CertificateParams::new(Vec::new()).unwrap();
        // OpenSSL takes a certificate with the name of its issuer for self-signed.
        params.distinguished_name.push(rcgen::DnType::CommonName, "test authority");
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        // Python demands this, and the identifier of this key in each certificate.
        params.key_usages = vec![rcgen::KeyUsagePurpose::KeyCertSign];
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        std::fs::write(directory.join("ca.pem"), params.self_signed(&key).unwrap().pem()).unwrap();
        let nowhere = SocketAddr::from(([0, 0, 0, 0], 0));
        let server = Self {
            directory: directory.to_owned(),
            configuration: text,
            authority: Issuer::new(params, key),
            environment: Vec::new(),
            program,
            child: None,
            lines: None,
            addresses: [nowhere; 3],
            reservations: [None, None],
            proxy: own_address(),
        };
        server.renew_secret("0123456789abcdefghijklmnopqrstuv");
        write_private(&server.file("master.key"), "0123456789abcdef".repeat(4).as_bytes());
        server.renew_certificate(90);
        server.write_configuration(&server.configuration);
        server
    }

    /// Writes all files of a server that has its data in `database`, and logs in as `role`.
    pub fn on_database(program: PathBuf, directory: &Path, database: &PostgresServer, role: &str) -> Self {
        let section = format!(
            "[storage.postgres]\nservers = ['{}']\ndatabase = 'postgres'\nuser = '{role}'\nsingle_database = true\n[admin]",
            database.socket().display()
        );
        Self::of_program(program, directory, &[("directory = \"data\"\n", ""), ("[admin]", &section)])
    }

    /// Writes a configuration with the name `localhost`, free ports and the section `source`. Then runs `iris setup` with
    /// `arguments`, which makes the secrets. Returns the server and the output of the command.
    pub fn set_up(directory: &Path, source: &str, arguments: &[&str]) -> (Self, String) {
        let mut server = Self::new(directory, &[]);
        for file in ["iris.toml", "master.key", "tokens.secret"] {
            std::fs::remove_file(server.file(file)).unwrap();
        }
        let sections =
            "state_directory = \"state\"\nserver.listen = \"127.0.0.1:0\"\nadmin.listen = \"127.0.0.1:0\"\n";
        server.configuration = format!("name = \"localhost\"\n{sections}{source}");
        server.write_configuration(&server.configuration);
        let (code, output, errors) = run(iris()
            .args(["setup", "localhost", "--config"])
            .arg(server.file("iris.toml"))
            .args(arguments));
        assert_eq!(code, Some(0), "{errors}");
        (server, output)
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.directory.join(name)
    }

    pub fn renew_secret(&self, secret: &str) {
        write_private(&self.file("tokens.secret"), secret.as_bytes());
    }

    /// Writes a new certificate and key. The certificate is valid for `days` days; a negative number makes an expired
    /// one.
    pub fn renew_certificate(&self, days: i32) {
        let mut params = CertificateParams::new(vec!["localhost".to_owned()]).unwrap();
        for address in [Ipv4Addr::LOCALHOST, self.proxy] {
            params.subject_alt_names.push(SanType::IpAddress(address.into()));
        }
        let (now, distance) = (SystemTime::now(), DAY * days.unsigned_abs());
        params.use_authority_key_identifier_extension = true;
        params.not_before = (now - 400 * DAY).into();
        params.not_after = if days < 0 { now - distance } else { now + distance }.into();
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        let certificate = params.signed_by(&key, &self.authority).unwrap();
        std::fs::write(self.file("server.pem"), certificate.pem()).unwrap();
        write_private(&self.file("server.key"), key.serialize_pem().as_bytes());
    }

    /// Replaces the first occurrence of `old` in the configuration, as an operator would with an editor.
    pub fn reconfigure(&mut self, old: &str, new: &str) {
        assert!(self.configuration.contains(old), "{old} is not in the configuration");
        self.configuration = self.configuration.replacen(old, new, 1);
        self.write_configuration(&self.configuration);
    }

    pub fn replace_configuration(&mut self, text: String) {
        self.write_configuration(&text);
        self.configuration = text;
    }

    fn write_configuration(&self, text: &str) {
        std::fs::write(self.file("iris.toml"), text).unwrap();
    }

    /// Starts the process without waiting until the server is ready. Returns its output.
    pub fn launch(&mut self) -> Receiver<String> {
        self.write_configuration(&self.configuration);
        let log = std::fs::OpenOptions::new().create(true).append(true).open(self.file("log")).unwrap();
        let mut command = std::process::Command::new(&self.program);
        // The proxy of the developer's network cannot reach the authorities of the tests.
        command.env_remove("https_proxy").env_remove("HTTPS_PROXY");
        command.args(["serve", "--config"]).arg(self.file("iris.toml")).envs(self.environment.clone());
        let mut child = command.stdout(Stdio::piped()).stderr(log).spawn().unwrap();
        let lines = lines_of(child.stdout.take().unwrap());
        self.child = Some(child);
        lines
    }

    /// Starts the server and waits until it is ready. Then writes its ports into the configuration, for `iris doctor`.
    pub fn start(&mut self) {
        let lines = self.launch();
        let line = Deadline::after(PATIENCE).receive(&lines);
        let line = line.unwrap_or_else(|error| panic!("{error}: {}", self.log()));
        let words = line.split([' ', ';', '/']).filter_map(|word| word.parse().ok());
        self.addresses = words.collect::<Vec<_>>().try_into().unwrap_or_else(|_| panic!("{line}"));
        self.lines = Some(lines);
        let [clients, browsers, _] = self.addresses;
        self.reservations = [clients, browsers].map(reserve);
        let listen = |address: SocketAddr| format!("listen = \"{address}\"");
        let text = self.configuration.replacen(&listen("127.0.0.1:0".parse().unwrap()), &listen(clients), 1);
        self.write_configuration(&text.replace("# listen = \"0.0.0.0:8443\"", &listen(browsers)));
    }

    /// Returns the log of the server.
    pub fn log(&self) -> String {
        std::fs::read_to_string(self.file("log")).unwrap()
    }

    /// Waits until the log contains `text` at least `times` times.
    pub fn wait_for_log(&self, text: &str, times: usize) {
        let (watch, child) = (Watch::new(&self.file("log")), self.child.as_ref().unwrap());
        while self.log().matches(text).count() < times {
            assert!(watch.next(child), "`{text}` is not in the log: {}", self.log());
        }
    }

    pub fn signal(&self, signal: rustix::process::Signal) {
        let pid = i32::try_from(self.child.as_ref().unwrap().id()).unwrap();
        rustix::process::kill_process(rustix::process::Pid::from_raw(pid).unwrap(), signal).unwrap();
    }

    /// Kills the server, and waits for the end of its process, because it holds its locks until then.
    pub fn kill(&mut self) {
        self.signal(rustix::process::Signal::KILL);
        assert_eq!(wait(self.child.take().unwrap()), None);
    }

    /// Stops the server with SIGTERM. Returns its exit code.
    pub fn stop(&mut self) -> Option<i32> {
        self.signal(rustix::process::Signal::TERM);
        wait(self.child.take().unwrap())
    }

    /// Starts a client with a token that is made with the server's current secret.
    pub fn chat(&self, user: &str, device: &str) -> Chat {
        self.chat_at(self.addresses[0], user, device)
    }

    /// Starts a client that connects to another address.
    pub fn chat_at(&self, address: SocketAddr, user: &str, device: &str) -> Chat {
        let mut chat = self.start_chat(address, user, device);
        chat.wait_for("synced");
        chat
    }

    /// Starts a client that does not encrypt, and connects to another address.
    pub fn plain_chat_at(&self, address: SocketAddr, user: &str) -> Chat {
        let mut chat = self.start_chat_with(address, user, "d", &["--plain"]);
        chat.wait_for("synced");
        chat
    }

    /// Starts a client without waiting until it has logged in.
    pub fn start_chat(&self, address: SocketAddr, user: &str, device: &str) -> Chat {
        self.start_chat_with(address, user, device, &[])
    }

    fn start_chat_with(&self, address: SocketAddr, user: &str, device: &str, options: &[&str]) -> Chat {
        let secret = self.file("tokens.secret");
        let is_named = self.configuration.starts_with("name");
        let bound = if is_named { &["--device", device][..] } else { &[] };
        let (code, token, _) =
            run(iris().args(["token", "--user", user, "--secret-file"]).arg(secret).args(bound));
        assert_eq!(code, Some(0));
        let (file, state) =
            (self.file(&format!("{user}-{device}.token")), self.file(&format!("{user}-{device}")));
        std::fs::write(&file, token).unwrap();
        let address = if is_named { format!("localhost:{}", address.port()) } else { address.to_string() };
        let authority = self.file("ca.pem");
        let arguments = [
            "--as",
            user,
            "--device",
            device,
            "--server",
            &address,
            "--ca",
            authority.to_str().unwrap(),
            "--token-file",
            file.to_str().unwrap(),
            "--state",
            state.to_str().unwrap(),
        ];
        Chat::with(&[&arguments, options].concat())
    }

    /// Returns the web client's first page as curl gets it, which trusts only `ca.pem`. Returns `None` if curl fails.
    pub fn first_page(&self) -> Option<String> {
        let mut curl = std::process::Command::new("curl");
        curl.args(["--silent", "--fail", "--max-time", "30", "--noproxy", "*", "--cacert"])
            .arg(self.file("ca.pem"));
        let (code, page, _) = run(curl.arg(format!("https://localhost:{}/", self.addresses[1].port())));
        (code == Some(0)).then_some(page)
    }

    /// Runs `iris doctor` for this server. Returns the exit code and the output.
    pub fn doctor(&self) -> (Option<i32>, String) {
        let (code, findings, _) = run(iris().args(["doctor", "--config"]).arg(self.file("iris.toml")));
        (code, findings)
    }
}

/// Returns a loopback address that depends on the id of this thread, so that tests use different ones, also within one process.
fn own_address() -> Ipv4Addr {
    let thread = std::fs::read_link("/proc/thread-self").unwrap();
    let [_, a, b, c] = thread.file_name().unwrap().to_str().unwrap().parse::<u32>().unwrap().to_be_bytes();
    Ipv4Addr::new(127, 128 | a, b, c)
}

impl Drop for Configured {
    fn drop(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

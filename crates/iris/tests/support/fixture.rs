//! Servers with the configuration and the data that a release has left in `releases/`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use super::configured::Configured;
use super::findings::wrong_clock;
use super::{iris, run, write_private};

/// A server of this version on a copy of a fixture. Its clock shows ten minutes after the fixture was made.
pub struct Fixture {
    pub server: Configured,
    release: PathBuf,
    _folder: tempfile::TempDir,
}

impl Fixture {
    /// Prepares a server with the configuration of `release`, and without data.
    pub fn new(release: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let release = repository().join("releases").join(release).join("server");
        let mut server = Configured::new(folder.path(), &[]);
        let text = std::fs::read_to_string(release.join("iris.toml")).unwrap();
        server.replace_configuration(text.replace("linger_ms = 100", "linger_ms = 0"));
        // This certificate is valid on every day.
        let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        std::fs::write(server.file("server.pem"), made.cert.pem()).unwrap();
        write_private(&server.file("server.key"), made.signing_key.serialize_pem().as_bytes());
        let facts: serde_json::Value =
            serde_json::from_slice(&std::fs::read(release.join("fixture.json")).unwrap()).unwrap();
        server.environment = clock_after(facts["made_at"].as_i64().unwrap());
        Self { server, release, _folder: folder }
    }

    /// Unpacks one of the release's archives beside the configuration.
    pub fn with(self, archive: &str) -> Self {
        let mut tar = Command::new("tar");
        tar.args(["--no-same-owner", "-xzf"]).arg(self.release.join(format!("{archive}.tar.gz")));
        let (code, _, errors) = run(tar.current_dir(&self.server.directory));
        assert_eq!(code, Some(0), "{errors}");
        self
    }

    /// Runs a command of `iris` for this server. Returns the exit code, and output and errors together.
    pub fn command(&self, line: &str) -> (Option<i32>, String) {
        let mut command = iris();
        command.args(line.split(' ')).args(["--config", "iris.toml"]).envs(self.server.environment.clone());
        let (code, output, errors) = run(command.current_dir(&self.server.directory));
        (code, output + &errors)
    }

    /// Asserts that the running server has all that the release has reported in the file `expected`, that it recognises
    /// retries, and that its conversations go on.
    pub fn assert_contents(&self, expected: &str) {
        self.assert_script(&["check.py"], expected);
    }

    /// Asserts that the running server has all of `contents.json` but some of the `lost` rows, and tells what is missing.
    pub fn assert_contents_without(&self, lost: &str) {
        self.assert_script(&["check_loss.py", lost], "contents.json");
    }

    /// Runs a script of `releases/server` against the server. `command` is its name and its first arguments.
    fn assert_script(&self, command: &[&str], expected: &str) {
        let [clients, browsers, _] = self.server.addresses;
        let mut check = Command::new("python3");
        check.arg("-B").arg(repository().join("releases/server").join(command[0]));
        check.args(&command[1..]).arg(self.release.join(expected));
        check.args([clients.to_string(), browsers.to_string()]).arg(self.server.file("server.pem"));
        check.env("PYTHONPATH", repository().join("examples/python")).envs(self.server.environment.clone());
        let (code, _, faults) = run(&mut check);
        assert_eq!(code, Some(0), "{faults}\n{}", self.server.log());
    }

    /// Returns the names and contents of everything below a directory of the server. A directory has no contents.
    pub fn files(&self, directory: &str) -> BTreeMap<PathBuf, Vec<u8>> {
        let root = self.server.file(directory);
        let mut files = BTreeMap::new();
        let mut directories = vec![root.clone()];
        while let Some(directory) = directories.pop() {
            for path in std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()) {
                let bytes = if path.is_dir() { Vec::new() } else { std::fs::read(&path).unwrap() };
                files.insert(path.strip_prefix(&root).unwrap().to_owned(), bytes);
                directories.extend(path.is_dir().then_some(path));
            }
        }
        files
    }
}

/// Returns the environment variables for a clock that shows ten minutes after `made_at`, in seconds since 1970.
pub fn clock_after(made_at: i64) -> Vec<(&'static str, String)> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs().cast_signed();
    wrong_clock(&format!("{:+}", made_at + 600 - now))
}

fn repository() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
}

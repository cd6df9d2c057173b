//! One machine with `iris serve`, as its operator sees it.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::PathBuf;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use iris_http_client::blocking::read_page;
use iris_server_files::{hexadecimal, random, write_private};
use iris_testkit::port::ReservedPort;
use rustix::process::Signal;

use super::bucket::objects_in;
use super::clock::{Clock, PATIENCE, poll};
use super::plan::Setup;
use super::process::{Cost, Process};

pub(super) const CONFIGURATION: &str = "iris.toml";
pub(super) const MASTER_KEY: &str = "master.key";
pub(super) const PREVIOUS_MASTER_KEY: &str = "master.key.previous";
pub(super) const TOKEN_SECRET: &str = "tokens.secret";
/// File with the output of the server and of all commands.
const LOG: &str = "server.log";

pub(super) struct Server {
    directory: PathBuf,
    pub(super) setup: Setup,
    /// The folder with the objects of its file store.
    pub(super) store: PathBuf,
    pub(super) program: PathBuf,
    clock: Clock,
    pub(super) port: ReservedPort,
    admin_port: ReservedPort,
    /// Id of a process whose mounts the server and its commands see.
    pub(super) namespace: Option<u32>,
    process: Option<Process>,
}

/// The result of a command.
pub(super) struct Output {
    pub(super) has_succeeded: bool,
    /// Standard output and standard error.
    pub(super) text: String,
}

impl Server {
    /// Writes the configuration, which ends with `sections`.
    pub(super) fn new(
        directory: PathBuf,
        setup: Setup,
        store: PathBuf,
        sections: &str,
        program: PathBuf,
        clock: Clock,
    ) -> Result<Self> {
        let port = ReservedPort::any();
        let admin_port = ReservedPort::any();
        let configuration = format!(
            "name = 'localhost'\nstate_directory = 'state'\n[server]\nlisten = '{}'\nevent_loops = 1\n[admin]\nlisten = '{}'{sections}",
            port.address, admin_port.address
        );
        fs::write(directory.join(CONFIGURATION), configuration)?;
        fs::write(directory.join(LOG), "")?;
        Ok(Self { directory, setup, store, program, clock, port, admin_port, namespace: None, process: None })
    }

    pub(super) fn file(&self, name: &str) -> PathBuf {
        self.directory.join(name)
    }

    pub(super) fn renew_secret(&self, name: &str) -> Result<()> {
        write_private(&self.file(name), hexadecimal(&*random::<32>()?).as_bytes())
    }

    /// Starts the server, and waits until it is ready. Returns `false` if it refuses because it misses its data.
    pub(super) fn try_start(&mut self) -> Result<bool> {
        let logged = self.log()?.len();
        let mut process = self.spawn(&["serve"], self.open_log()?)?;
        let has_decided =
            poll(PATIENCE, || Ok(process.has_ended()? || self.log()?[logged..].contains("ready at")))?;
        let text = self.log()?.split_off(logged);
        ensure!(has_decided, "the start hangs: {text}");
        self.process = (!process.has_ended()?).then_some(process);
        let misses_data = text.contains("the data of this server are missing");
        ensure!(self.is_running() || misses_data, "the server does not start: {text}");
        Ok(self.is_running())
    }

    pub(super) fn start(&mut self) -> Result<()> {
        ensure!(self.try_start()?, "the server misses its data");
        Ok(())
    }

    pub(super) const fn is_running(&self) -> bool {
        self.process.is_some()
    }

    pub(super) fn is_busy(&self) -> bool {
        self.process.as_ref().is_some_and(Process::is_busy)
    }

    pub(super) fn stop(&mut self) -> Result<()> {
        if let Some(mut process) = self.process.take() {
            process.signal(Signal::TERM)?;
            let status = process.wait()?;
            ensure!(status.success(), "the server has stopped with {status}");
        }
        Ok(())
    }

    pub(super) fn kill(&mut self) {
        self.process = None;
    }

    /// Lets the server read its secrets again, and waits for that.
    pub(super) fn reload(&self) -> Result<()> {
        let logged = self.log()?.len();
        self.process.as_ref().context("the server does not run")?.signal(Signal::HUP)?;
        ensure!(
            poll(PATIENCE, || Ok(self.log()?[logged..].contains("SIGHUP")))?,
            "the server does not reload"
        );
        // The list of problems is locked until the reload has ended.
        self.alarms().map(drop)
    }

    /// Runs a command of `iris` with this server's configuration.
    pub(super) fn try_run(&self, arguments: &[&str]) -> Result<Output> {
        let file = self.file("command.log");
        let status = self.spawn(arguments, File::create(&file)?)?.wait();
        let text = fs::read_to_string(file)?;
        self.open_log()?.write_all(text.as_bytes())?;
        let status = status.with_context(|| format!("`iris {}`", arguments.join(" ")))?;
        Ok(Output { has_succeeded: status.success(), text })
    }

    /// Runs a command that has to succeed, and returns its output.
    pub(super) fn run(&self, arguments: &[&str]) -> Result<String> {
        let output = self.try_run(arguments)?;
        ensure!(output.has_succeeded, "`iris {}` has failed: {}", arguments.join(" "), output.text.trim());
        Ok(output.text)
    }

    /// Runs a command, and returns its cost and its output.
    pub(super) fn measure(&self, arguments: &[&str]) -> Result<(Cost, String)> {
        let file = self.file("command.log");
        let cost = self.spawn(arguments, File::create(&file)?)?.measure()?;
        Ok((cost, fs::read_to_string(file)?))
    }

    /// Returns a token that is dated by the server's clock, like that of a browser.
    pub(super) fn token(&self, user: &str, device: &str) -> Result<Vec<u8>> {
        let mut command = self.clock.command(&self.program);
        command
            .args(["token", "--user", user, "--device", device, "--secret-file"])
            .arg(self.file(TOKEN_SECRET));
        let output = command.output()?;
        ensure!(output.status.success(), "no token: {}", String::from_utf8_lossy(&output.stderr));
        Ok(output.stdout)
    }

    /// Returns the critical problems and the warnings, each after its subject.
    pub(super) fn alarms(&self) -> Result<Vec<String>> {
        let problems: Vec<serde_json::Value> = serde_json::from_str(&self.page("/problems")?)?;
        let alarms = problems.iter().filter(|problem| problem["severity"] != "notice");
        Ok(alarms
            .map(|problem| {
                format!("{}: {}", problem["subject"].as_str().unwrap_or_default(), problem["text"])
            })
            .collect())
    }

    /// Returns the sum of all series of the metrics with these names.
    pub(super) fn metric(&self, names: &[&str]) -> Result<u64> {
        let page = self.page("/metrics")?;
        let is_wanted = |line: &&str| names.contains(&line.split([' ', '{']).next().unwrap_or_default());
        let series: Vec<&str> = page.lines().filter(is_wanted).collect();
        ensure!(series.len() >= names.len(), "the server lacks one of the metrics {names:?}");
        series.iter().map(|line| Ok(line.rsplit(' ').next().unwrap_or_default().parse::<u64>()?)).sum()
    }

    /// Returns the names of the parts in the file store, which are `CELL/FILE/NUMBER`.
    pub(super) fn parts(&self) -> BTreeSet<String> {
        objects_in(&self.store)
            .into_iter()
            .filter(|name| name.split('/').count() == 3 && !name.contains("/lines/"))
            .collect()
    }

    fn page(&self, path: &str) -> Result<String> {
        let page = read_page(self.admin_port.address, path, PATIENCE);
        Ok(page.with_context(|| format!("the server does not answer {path}"))?.into_body())
    }

    fn spawn(&self, arguments: &[&str], output: File) -> Result<Process> {
        writeln!(self.open_log()?, "$ iris {}", arguments.join(" "))?;
        let mut command = self.clock.command(&self.program);
        if let Some(process) = self.namespace {
            command = self.clock.command("nsenter".as_ref());
            command
                .args(["--user", "--mount", "--preserve-credentials", "--target", &process.to_string()])
                .arg(&self.program);
        }
        command.args(arguments).arg("--config").arg(self.file(CONFIGURATION));
        Ok(Process(command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output).spawn()?))
    }

    fn open_log(&self) -> Result<File> {
        Ok(File::options().append(true).open(self.file(LOG))?)
    }

    fn log(&self) -> Result<String> {
        Ok(fs::read_to_string(self.file(LOG))?)
    }
}

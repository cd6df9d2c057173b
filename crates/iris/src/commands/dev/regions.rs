//! `iris dev --regions N`: each region is a core on files in a process of its own, and they reach each other through
//! [`super::network`]. This process is the edge. It reaches all regions directly, as if each user were connected at home.
//!
//! ```text
//! DIR/cluster/certs/     authority and certificates of the nodes, new at each start
//! DIR/cluster/NAME/      configuration, data, log and pid of a region
//! ```

use std::collections::BTreeMap;
use std::fs;
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::thread::JoinHandle;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_server::config::{Config, Region};
use iris_server_files::DevFiles;
use iris_stdio::print_line;
use iris_types::UserId;
use tokio::sync::watch;
use toml::{Table, Value, toml};

use super::DEMO_USERS;
use super::arguments::Dev;
use super::cluster::{
    become_edge, core_configuration, directory, issue_certificates, overrides_of_cores, start_core,
};
use super::network::{Condition, proxy};
use super::ports;
use super::processes::Process;
use crate::commands::admin::homes::{ask_about, move_to};

const NAMES: [&str; 5] = ["eu", "us", "asia", "africa", "oceania"];
/// Pause between two looks at the regions.
const PAUSE: Duration = Duration::from_millis(500);
const COMMANDS: &str = "cut eu | cut eu us | heal | delay eu-us=90ms | kill eu | start eu | move alice eu";

/// The regions of a development server. They are stopped when this value is dropped.
pub(super) struct DevRegions {
    orders: SyncSender<Order>,
    supervisor: Option<JoinHandle<()>>,
}

/// An order for the supervisor's thread.
enum Order {
    /// Begins to print the state of the regions.
    Show,
    /// A line of standard input.
    Command(String),
    Stop,
}

/// Runs the processes of the regions, which end with its thread.
struct Supervisor {
    names: Vec<String>,
    cores: Vec<Process>,
    /// Address of each region's pages for operators.
    pages: Vec<SocketAddr>,
    /// Link between each pair of regions, the lower number first.
    links: BTreeMap<(usize, usize), watch::Sender<Condition>>,
    /// Socket for `iris admin`.
    socket: PathBuf,
}

impl DevRegions {
    /// Starts `count` regions, and modifies `config` so that this process runs as their edge.
    pub(super) fn start(files: &DevFiles, count: u8, arguments: &Dev, config: &mut Config) -> Result<Self> {
        let names: Vec<String> = NAMES.iter().take(count.into()).map(|name| (*name).to_owned()).collect();
        print_line!("Starting the regions {} in {}", names.join(", "), directory(files).display());
        let listen = || names.iter().map(|_| TcpListener::bind("127.0.0.1:0")).collect::<Result<Vec<_>, _>>();
        let addresses = |sockets: &[TcpListener]| {
            sockets.iter().map(TcpListener::local_addr).collect::<Result<Vec<_>, _>>()
        };
        let reserve = |count| names.iter().map(|_| ports::reserve(count)).collect::<Result<Vec<_>>>();
        let cores = reserve(config.worker.workers_on_database())?;
        let pages = reserve(1)?;
        let regions = |cores: &[SocketAddr]| {
            let region = |(name, address): (&String, &SocketAddr)| Region {
                name: name.clone(),
                cores: vec![address.to_string()],
                added: false,
                part_of: None,
            };
            names.iter().zip(cores).map(region).collect::<Vec<_>>()
        };
        let (mut links, mut proxies) = (BTreeMap::new(), Vec::new());
        for own in 0..names.len() {
            let sockets = listen()?;
            let mut table =
                configuration(files, config, &regions(&addresses(&sockets)?), own, (cores[own], pages[own]));
            table.extend(overrides_of_cores(arguments.overrides.as_deref())?);
            let home = directory(files).join(&names[own]);
            fs::create_dir_all(&home).with_context(|| format!("cannot create {}", home.display()))?;
            fs::write(home.join("iris.toml"), table.to_string())?;
            for (other, socket) in sockets.into_iter().enumerate().filter(|(other, _)| *other != own) {
                let link: &mut watch::Sender<Condition> =
                    links.entry((own.min(other), own.max(other))).or_default();
                proxies.push((socket, cores[other], link.subscribe()));
            }
        }
        become_edge(config, files, Vec::new(), names.first().cloned());
        // To this edge all cells are one region, so it needs no gateway, which a cut would part from the others.
        let join = |region| Region { part_of: names.first().cloned(), ..region };
        config.regions = regions(&cores).into_iter().map(join).collect();
        let supervisor = Supervisor { socket: files.socket(), names, cores: Vec::new(), pages, links };
        arguments.delay.iter().try_for_each(|delay| supervisor.set_delay(delay))?;
        start_network(proxies)?;
        let ((orders, received), (report, started)) = (sync_channel(1), sync_channel(1));
        let files = DevFiles::new(&files.directory)?;
        let supervisor = spawn("supervisor", move || match supervisor.start(&files) {
            Ok(supervisor) => drop(report.send(Ok(())).map(|()| supervisor.run(&received))),
            Err(error) => drop(report.send(Err(error))),
        })?;
        started.recv()??;
        Ok(Self { orders, supervisor: Some(supervisor) })
    }

    /// Prints the state of the regions now and whenever it changes, and takes commands from standard input.
    pub(super) fn show(&self) {
        let orders = self.orders.clone();
        let read = move || {
            let commands = std::io::stdin().lines().map_while(Result::ok).map(Order::Command);
            // If the supervisor has ended, the process is about to end.
            let _ = [Order::Show].into_iter().chain(commands).try_for_each(|order| orders.send(order));
        };
        if let Err(error) = spawn("commands", read) {
            print_line!("commands cannot be read: {error}");
        }
    }
}

impl Drop for DevRegions {
    fn drop(&mut self) {
        // A panic of the thread is printed already.
        let _ = self.orders.send(Order::Stop);
        self.supervisor.take().into_iter().for_each(|thread| _ = thread.join());
    }
}

#[allow(clippy::disallowed_methods, reason = "the binary starts its threads")]
fn spawn(name: &str, run: impl FnOnce() + Send + 'static) -> std::io::Result<JoinHandle<()>> {
    std::thread::Builder::new().name(name.to_owned()).spawn(run)
}

/// Runs the proxies on a thread of their own, until the process ends.
fn start_network(proxies: Vec<(TcpListener, SocketAddr, watch::Receiver<Condition>)>) -> Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    for (socket, target, condition) in proxies {
        let _entered = runtime.enter();
        socket.set_nonblocking(true)?;
        runtime.spawn(proxy(socket.try_into()?, target, condition));
    }
    spawn("network", move || runtime.block_on(std::future::pending()))?;
    Ok(())
}

/// Returns the configuration of the region with the number `own`. The first one has the socket for `iris admin`.
fn configuration(
    files: &DevFiles,
    config: &Config,
    regions: &[Region],
    own: usize,
    (listen, pages): (SocketAddr, SocketAddr),
) -> Table {
    let name = regions[own].name.clone();
    let mut table = core_configuration(files, &name, &listen.to_string(), config);
    if let Some(Value::Table(cluster)) = table.get_mut("cluster") {
        cluster.insert("region".to_owned(), name.into());
    }
    let socket = if own == 0 { files.socket().display().to_string() } else { "admin.sock".to_owned() };
    let (master_key, pages) = (files.master_key().display().to_string(), pages.to_string());
    let region = |Region { name, cores, .. }| toml! { name = name cores = cores };
    let regions: Vec<Table> = regions.iter().cloned().map(region).collect();
    table.extend(toml! {
        regions = regions
        [storage]
        directory = "data"
        master_key_file = master_key
        [admin]
        listen = pages
        socket = socket
    });
    table
}

/// Returns the bytes that a region has for the others, from its page `/stats`. `None` if it does not answer.
fn queued_bytes(pages: SocketAddr) -> Option<u64> {
    let figures: serde_json::Value = serde_json::from_str(&read_page(pages, "/stats")?).ok()?;
    figures["worker"]["region_queue_bytes"].as_u64()
}

/// Returns the body of a region's page for operators. `None` unless it answers with the status 200.
fn read_page(pages: SocketAddr, path: &str) -> Option<String> {
    let page = iris_http_client::blocking::read_page(pages, path, PAUSE).ok()?;
    (page.status() == 200).then(|| page.into_body())
}

impl Supervisor {
    /// Starts the regions, and waits until they serve.
    fn start(mut self, files: &DevFiles) -> Result<Self> {
        issue_certificates(files, &self.names)?;
        self.cores = self.names.iter().map(|name| start_core(files, name)).collect::<Result<_>>()?;
        for (core, pages) in self.cores.iter_mut().zip(&self.pages) {
            core.wait_until(false, || read_page(*pages, "/readyz").is_some())?;
        }
        Ok(self)
    }

    fn run(mut self, orders: &Receiver<Order>) {
        let mut shown = None;
        loop {
            match orders.recv_timeout(PAUSE) {
                Ok(Order::Show) => {
                    print_line!("\nHomes: {}.\nType a command: {COMMANDS}", self.homes());
                    shown = Some(String::new());
                }
                Ok(Order::Command(line)) => {
                    if let Err(error) = self.obey(&line.split_whitespace().collect::<Vec<_>>()) {
                        print_line!("{error:#}");
                    }
                }
                Ok(Order::Stop) | Err(RecvTimeoutError::Disconnected) => {
                    return self.cores.iter_mut().for_each(Process::interrupt);
                }
                Err(RecvTimeoutError::Timeout) => {}
            }
            if let Some(shown) = &mut shown
                && let state = self.state()
                && state != *shown
            {
                print_line!("{state}");
                *shown = state;
            }
        }
    }

    fn obey(&mut self, words: &[&str]) -> Result<()> {
        match *words {
            [] => {}
            ["cut", one] => {
                let one = self.number(one)?;
                let links = self.links.iter().filter(|((lower, higher), _)| [*lower, *higher].contains(&one));
                links.for_each(|(_, link)| link.send_modify(|condition| condition.is_cut = true));
            }
            ["cut", one, other] => self.link(one, other)?.send_modify(|condition| condition.is_cut = true),
            ["heal"] => {
                self.links.values().for_each(|link| link.send_modify(|condition| condition.is_cut = false))
            }
            ["delay", delay] => self.set_delay(delay)?,
            ["kill", one] => self.number(one).map(|one| self.cores[one].kill())?,
            ["move", user, region] => {
                let (socket, user, region) = (self.socket.clone(), UserId::new(user)?, region.to_owned());
                // The move may have to wait for another command.
                spawn("move", move || match move_to(&socket, vec![user.to_string()], &region) {
                    Ok(()) => print_line!("{user} is in {region}"),
                    Err(error) => print_line!("{error:#}"),
                })?;
            }
            ["start", name] => {
                let one = self.number(name)?;
                if self.cores[one].pid().is_some() {
                    bail!("{name} is running");
                }
                self.cores[one].restart()?;
            }
            _ => bail!("commands are like these: {COMMANDS}"),
        }
        Ok(())
    }

    /// Returns a sentence that says where the demo users are at home.
    fn homes(&self) -> String {
        let users = DEMO_USERS.map(|(user, _)| user.to_owned());
        match ask_about(&self.socket, &users, None) {
            Ok(homes) => users
                .iter()
                .zip(homes)
                .map(|(user, home)| format!("{user} {home}"))
                .collect::<Vec<_>>()
                .join(", "),
            Err(error) => format!("{error:#}"),
        }
    }

    fn set_delay(&self, text: &str) -> Result<()> {
        let parsed = text.split_once('=').and_then(|(pair, delay)| {
            Some((pair.split_once('-')?, delay.strip_suffix("ms")?.parse::<u16>().ok()?))
        });
        let ((one, other), ms) =
            parsed.with_context(|| format!("`{text}` is not a delay like eu-us=90ms"))?;
        self.link(one, other)?.send_modify(|condition| condition.delay = Duration::from_millis(ms.into()));
        Ok(())
    }

    fn number(&self, name: &str) -> Result<usize> {
        let number = self.names.iter().position(|known| known == name);
        number.with_context(|| format!("`{name}` is none of the regions {}", self.names.join(", ")))
    }

    fn link(&self, one: &str, other: &str) -> Result<&watch::Sender<Condition>> {
        let (one, other) = (self.number(one)?, self.number(other)?);
        self.links.get(&(one.min(other), one.max(other))).context("name two different regions")
    }

    /// Returns a line about all regions, and about the links that are cut or delayed.
    fn state(&self) -> String {
        let regions = self.names.iter().zip(&self.pages).map(|(name, pages)| match queued_bytes(*pages) {
            None => format!("{name} is down"),
            Some(0) => format!("{name} is up"),
            Some(bytes) => format!("{name} has {} KiB for others", bytes.div_ceil(1_024)),
        });
        let links = self.links.iter().filter_map(|((one, other), link)| {
            let (pair, Condition { delay, is_cut }) =
                (format!("{}-{}", self.names[*one], self.names[*other]), *link.borrow());
            if is_cut {
                Some(format!("{pair} is cut"))
            } else {
                (!delay.is_zero()).then(|| format!("{pair} takes {delay:?}"))
            }
        });
        regions.chain(links).collect::<Vec<_>>().join(", ")
    }
}

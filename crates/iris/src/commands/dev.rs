//! `iris dev`: a server for development. All of its files are in one directory.

pub(super) mod arguments;
pub(super) mod cluster;
pub(super) mod configuration;
mod databases;
mod edges;
mod gateway;
mod network;
mod ports;
mod processes;
mod regions;
mod writeback;

use std::collections::BTreeMap;
use std::fs::{self, File, TryLockError};
use std::net::SocketAddr;
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_admin::client::ask;
use iris_admin::limits::Limits;
use iris_admin::messages::{AccountChange, AdminRequest};
use iris_server::node::plain_web::PlainWeb;
use iris_server::node::{self, Serving};
use iris_server_files::{DevFiles, FurtherEdge, Ready, ReadyGateway};
use iris_server_limits::TOKEN_LIFETIME_S_MAX;
use iris_stdio::print_line;
use iris_types::UserId;

use self::arguments::Dev;
use self::configuration::configuration;
use self::edges::DevEdge;
use super::selection::ServerSelection;
use super::serve::REPORTER;

/// Gives a user whom the server does not know an account, for which nobody has a link.
fn create_account(server: &ServerSelection, user: &str, name: &str) -> Result<()> {
    let change = AccountChange::Create { name: name.to_owned() };
    ask(&server.socket()?, &AdminRequest::Account { user: user.to_owned(), change }).map(drop)
}

/// Users who get an account, each with its display name. The server prints a link to the web client for each.
const DEMO_USERS: [(&str, &str); 3] =
    [("alice", "Alice Adams"), ("bob", "Bob Brown"), ("carol", "Carol Clark")];

pub(crate) fn run(arguments: &Dev) -> Result<()> {
    let files = DevFiles::new(&arguments.dir)?;
    let _lock = lock(&files.directory)?;
    files.prepare()?;
    Ready::remove(&files.ready())?;
    let plain = PlainWeb::on_loopback(arguments.http_port());
    let mut config = configuration(arguments, &files)?;
    // With a cluster or regions, this process is their edge.
    let start =
        |cores| cluster::DevCluster::start(&files, cores, arguments.overrides.as_deref(), &mut config);
    let cluster = arguments.cluster.map(start).transpose()?;
    let start = |count| regions::DevRegions::start(&files, count, arguments, &mut config);
    let regions = arguments.regions.map(start).transpose()?;
    let start = |count| edges::start_all(&files, count, &mut config);
    let mut edges = arguments.edges.map(start).transpose()?.unwrap_or_default();
    let result = node::run(&config, Some(&plain), REPORTER, async |serving| {
        // `announce` writes this file, so a first start that was killed before it is a first start again.
        if !arguments.no_accounts && !files.last_address().exists() {
            create_accounts(&arguments.dir).await;
        }
        let further_edges = wait_for_edges(&mut edges).await?;
        let gateway = match serving.address.filter(|_| !arguments.no_accounts) {
            Some(server) => Some(start_gateway(&files, server, arguments.gateway_port()).await?),
            None => None,
        };
        announce(&files, &config.limits, serving, further_edges, gateway)?;
        cluster.iter().for_each(cluster::DevCluster::show);
        regions.iter().for_each(regions::DevRegions::show);
        Ok(())
    });
    Ready::remove(&files.ready())?;
    result
}

/// Creates the directory of `iris dev`, and locks it against a second `iris dev` until the returned file is dropped.
/// Child processes do not inherit the lock, because the file is closed on exec.
fn lock(directory: &Path) -> Result<File> {
    let shown = directory.display();
    fs::create_dir_all(directory).with_context(|| format!("cannot create {shown}"))?;
    let opened = File::open(directory).with_context(|| format!("cannot open {shown}"))?;
    match opened.try_lock() {
        Ok(()) => Ok(opened),
        Err(TryLockError::WouldBlock) => {
            bail!("another `iris dev` uses {shown}\n  stop it, or give another --dir")
        }
        Err(TryLockError::Error(error)) => Err(error).with_context(|| format!("cannot lock {shown}")),
    }
}

/// Gives the demo users accounts, through the socket of `iris admin`, which also reaches the cores of a cluster. A failure
/// is only logged, because the printed links need no account.
async fn create_accounts(directory: &Path) {
    let server = ServerSelection { config: None, dir: directory.to_owned() };
    let create = move || DEMO_USERS.iter().try_for_each(|(user, name)| create_account(&server, user, name));
    #[allow(clippy::disallowed_methods, reason = "the calling thread has to serve the socket meanwhile")]
    let created = tokio::task::spawn_blocking(create).await;
    if let Err(error) = created.unwrap_or_else(|error| Err(error.into())) {
        tracing::warn!(
            "not all of alice, bob and carol have an account: {error:#}\n  `iris admin invite` makes one"
        );
    }
}

#[allow(clippy::disallowed_methods, reason = "the calling thread has to serve the socket meanwhile")]
async fn start_gateway(files: &DevFiles, server: SocketAddr, port: u16) -> Result<ReadyGateway> {
    let files = files.clone();
    tokio::task::spawn_blocking(move || gateway::start(&files, server, port)).await?
}

/// Waits until the further edges take clients.
async fn wait_for_edges(edges: &mut Vec<DevEdge>) -> Result<Vec<FurtherEdge>> {
    let mut waiting = std::mem::take(edges);
    let wait = move || {
        let ready = waiting.iter_mut().map(DevEdge::wait_until_ready).collect::<Result<_>>();
        (waiting, ready)
    };
    #[allow(clippy::disallowed_methods, reason = "the calling thread has to serve the edges meanwhile")]
    let (waited, ready) = tokio::task::spawn_blocking(wait).await?;
    *edges = waited;
    ready
}

fn announce(
    files: &DevFiles,
    limits: &Limits,
    serving: &Serving,
    further_edges: Vec<FurtherEdge>,
    gateway: Option<ReadyGateway>,
) -> Result<()> {
    let (Some(address), Some(web_address), Some(web_https_address)) =
        (serving.address, serving.http_address, serving.https_address)
    else {
        bail!("the web client is not served")
    };
    let web_links = links(files, &format!("http://{web_address}"))?;
    let shown = list_links(&web_links);
    let edges: String =
        further_edges.iter().map(|edge| format!("A further edge is at {}\n", edge.address)).collect();
    let curl_lines = gateway.as_ref().map(gateway::examples).unwrap_or_default();
    Ready {
        address,
        web_address,
        web_https_address,
        web_links,
        limits: limits.to_string(),
        admin_address: serving.admin_address,
        ca_file: files.authority(),
        secret_file: files.secret(),
        data_dir: files.data(),
        pid: std::process::id(),
        further_edges,
        gateway,
    }
    .write(&files.ready())?;
    iris_server_files::write_new(&files.last_address(), address.to_string().as_bytes(), 0o644)?;
    let folder = files.directory.display();
    print_line!(
        "Iris is ready at {address} (TLS 1.3); health at http://{}/readyz\n\
         {edges}\
         Web client at http://{web_address}/ on this machine, and at https://{web_https_address}/\n\
         Your own app on localhost connects to ws://{web_address}/ws\n\
         Limits: {limits}\n\n\
         Open two of these links in a browser; each is logged in for 24 hours:\n\n\
         {shown}\n\
         Or chat from two more terminals:\n\n\
         \x20   {me} chat --as alice --to bob --dir {folder}\n\
         \x20   {me} chat --as bob --to alice --dir {folder}\n\n\
         {curl_lines}\
         Or sign in with a passkey or a password, as an owner who has the console:\n\n\
         \x20   {me} admin invite --user dave --role owner --dir {folder}\n\n\
         Kill this server at any moment and start it again: the chat goes on. Ctrl-C stops it cleanly.",
        serving.admin_address,
        me = own_name(),
    );
    announce_to_host(files, web_https_address)
}

/// Prints links with TLS if the web client listens on all addresses, as in a container. The others do not leave the container.
fn announce_to_host(files: &DevFiles, https: SocketAddr) -> Result<()> {
    if https.ip().is_unspecified() {
        print_line!(
            "\nIf this server runs in a container, open two of these links on its host instead.\n\
             The browser warns of the certificate, because this server has signed it itself.\n\n{}",
            list_links(&links(files, &format!("https://localhost:{}", https.port()))?)
        );
    }
    Ok(())
}

fn list_links(links: &BTreeMap<String, String>) -> String {
    links.iter().map(|(user, link)| format!("    {user:<6} {link}\n")).collect()
}

/// Returns for each demo user a link to the web client. The token and the recovery key are in the fragment of the link,
/// which browsers do not send to the server.
fn links(files: &DevFiles, origin: &str) -> Result<BTreeMap<String, String>> {
    let link = |name: &str| {
        let token = super::token::mint(&files.secret(), &UserId::new(name)?, None, TOKEN_LIFETIME_S_MAX)?;
        let recovery = iris_terminal::recovery_file::read_or_create(&files.recovery_key(name))?.reveal();
        Ok((name.to_owned(), format!("{origin}/#user={name}&recovery={}&token={token}", *recovery)))
    };
    DEMO_USERS.into_iter().map(|(name, _)| link(name)).collect()
}

/// Returns the path of this program, for the commands that are printed.
fn own_name() -> String {
    std::env::current_exe().map_or_else(|_| "iris".to_owned(), |path| path.display().to_string())
}

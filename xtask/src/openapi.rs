//! Tests the HTTP APIs against their OpenAPI descriptions with Schemathesis, which makes valid and invalid requests from those.

use std::io::{self, Read as _, Write as _};
use std::net::TcpStream;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};

use crate::outcome::Outcome;
use crate::python::Server;
use crate::{build, lints, process};

const SCHEMATHESIS: [&str; 1] = ["schemathesis==4.32.5"];
const LIMIT: Duration = Duration::from_secs(900);
const GATEWAY_START_LIMIT: Duration = Duration::from_secs(60);

const SERVER: Api = Api { description: "docs/openapi.json", settings: ".config/schemathesis.toml" };
const GATEWAY: Api =
    Api { description: "docs/gateway-openapi.json", settings: ".config/schemathesis-gateway.toml" };

/// The files of an API, as paths below the root.
struct Api {
    description: &'static str,
    settings: &'static str,
}

/// An installed Schemathesis.
struct Schemathesis<'a> {
    root: &'a Path,
    tools: &'a Path,
}

pub(crate) fn run(root: &Path) -> Result<Outcome> {
    let Some(tools) = lints::install_python_packages(root, &SCHEMATHESIS)? else {
        return Ok(Outcome::Skipped(format!("{} from PyPI, which pip could not install", SCHEMATHESIS[0])));
    };
    let schemathesis = Schemathesis { root, tools: &tools };
    let binary = build::program(root, "iris")?;
    Ok(server(&schemathesis, &binary)?.and(gateway(&schemathesis, &binary)?))
}

/// Tests the server API of `iris dev` with a key that has all scopes, and the route for devices with a token.
fn server(schemathesis: &Schemathesis<'_>, binary: &Path) -> Result<Outcome> {
    let mut server = Server::start(binary)?;
    let url = format!("http://{}", server.ready()?.web_address);
    let scopes = "chat,users:read,users:write,users:sign-in";
    let key = server.command(&["admin", "bot", "create", "tester", "--scope", scopes])?;
    let with_key = process::run(schemathesis.command(&SERVER, &url, key.trim()), LIMIT)?;
    let token = server.command(&["token", "--user", "alice"])?;
    let mut with_token = schemathesis.command(&SERVER, &url, token.trim());
    with_token.args(["--include-operation-id", "find_bots"]);
    Ok(with_key.and(process::run(with_token, LIMIT)?))
}

/// Tests the gateway of `iris dev` with a token that has all scopes. It has no webhook, so it calls nobody but its server.
fn gateway(schemathesis: &Schemathesis<'_>, binary: &Path) -> Result<Outcome> {
    let mut server = Server::start(binary)?;
    let gateway = server.ready()?.gateway.context("iris dev has no gateway")?;
    wait_until_ready(gateway.url.trim_start_matches("http://"))?;
    process::run(schemathesis.command(&GATEWAY, &gateway.url, &gateway.token), LIMIT)
}

/// Waits for the gateway's device, which starts with the first connection.
#[allow(clippy::disallowed_methods, reason = "a tool: polls another process, with a deadline")]
fn wait_until_ready(address: &str) -> Result<()> {
    let end = Instant::now() + GATEWAY_START_LIMIT;
    loop {
        let answer = read_readiness(address).context("the gateway of iris dev does not answer")?;
        if answer.starts_with("HTTP/1.1 200") {
            return Ok(());
        }
        if Instant::now() > end {
            bail!("the gateway was not ready within {} s: {answer}", GATEWAY_START_LIMIT.as_secs());
        }
        std::thread::sleep(Duration::from_millis(50));
    }
}

fn read_readiness(address: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect(address)?;
    stream.set_read_timeout(Some(GATEWAY_START_LIMIT))?;
    stream.write_all(b"GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    Ok(answer)
}

impl Schemathesis<'_> {
    /// Returns the command that tests `api` at `url`. `bearer` authenticates its requests.
    fn command(&self, api: &Api, url: &str, bearer: &str) -> Command {
        let mut command = Command::new("python3");
        // Schemathesis writes its caches into the current directory.
        command.current_dir(self.tools).env("PYTHONPATH", self.tools).env("no_proxy", "*");
        command
            .arg(self.tools.join("bin/schemathesis"))
            .arg("--config-file")
            .arg(self.root.join(api.settings));
        command.arg("run").arg(self.root.join(api.description)).args(["--url", url]);
        command.args(["--header", &format!("Authorization: Bearer {bearer}")]);
        command
    }
}

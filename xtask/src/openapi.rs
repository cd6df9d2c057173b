//! Tests an HTTP API against its OpenAPI description with Schemathesis, which makes valid and invalid requests from that.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::python::Server;
use crate::{build, lints, process};

const SCHEMATHESIS: [&str; 1] = ["schemathesis==4.32.5"];
const SETTINGS: &str = ".config/schemathesis.toml";
const LIMIT: Duration = Duration::from_secs(900);

/// Tests the server API of `iris dev`, with a key that has all scopes.
pub(crate) fn server(root: &Path) -> Result<Outcome> {
    let mut server = Server::start(&build::program(root, "iris")?)?;
    let url = format!("http://{}", server.ready()?.web_address);
    let scopes = "chat,users:read,users:write,users:sign-in";
    let key = server.command(&["admin", "bot", "create", "tester", "--scope", scopes])?;
    check(root, "docs/openapi.json", &url, key.trim())
}

/// Tests the API at `url` against the `description`, a path below `root`. `bearer` authenticates its requests.
pub(crate) fn check(root: &Path, description: &str, url: &str, bearer: &str) -> Result<Outcome> {
    let Some(tools) = lints::install_python_packages(root, &SCHEMATHESIS)? else {
        return Ok(Outcome::Skipped(format!("{} from PyPI, which pip could not install", SCHEMATHESIS[0])));
    };
    let mut command = Command::new("python3");
    // Schemathesis writes its caches into the current directory.
    command.current_dir(&tools).env("PYTHONPATH", &tools).env("no_proxy", "*");
    command.arg(tools.join("bin/schemathesis")).arg("--config-file").arg(root.join(SETTINGS));
    command.arg("run").arg(root.join(description)).args(["--url", url]);
    command.args(["--header", &format!("Authorization: Bearer {bearer}")]);
    process::run(command, LIMIT)
}

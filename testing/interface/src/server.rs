//! A development server, and what it tells programs: `ready.json`, `/stats` and `/metrics`.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::Value;
use tempfile::TempDir;

use crate::json::add_shape;
use crate::listing::{Facts, read_text};
use crate::process::{Running, TIME_LIMIT};

/// Labels whose values depend on the build or the machine.
const VARYING_LABELS: [&str; 2] = ["version", "worker"];
/// Pause between two looks at the metrics.
const POLL: Duration = Duration::from_millis(20);

/// A running `iris dev` on free ports of this machine.
pub(crate) struct Server {
    /// It is declared first, so that it ends before its files are removed.
    _process: Running,
    _temporary: TempDir,
    directory: PathBuf,
    ready: Value,
}

impl Server {
    pub(crate) fn start(iris: &Path) -> Result<Self> {
        let temporary = tempfile::tempdir()?;
        let directory = temporary.path().join("server");
        let mut command = Command::new(iris);
        let process =
            Running::start(command.args(["dev", "--listen", "127.0.0.1:0", "--dir"]).arg(&directory))?;
        while !process.read_line().context("the server does not start")?.starts_with("Iris is ready") {}
        let ready = serde_json::from_str(&read_text(&directory.join("ready.json"))?)?;
        Ok(Self { _process: process, _temporary: temporary, directory, ready })
    }

    pub(crate) fn directory(&self) -> &Path {
        &self.directory
    }

    /// Lists the fields of `ready.json` and of `/stats`.
    pub(crate) fn json(&self) -> Result<Facts> {
        let mut facts = Facts::new();
        add_shape(&mut facts, "ready", &self.ready);
        add_shape(&mut facts, "stats", &serde_json::from_str(&self.page("/stats")?)?);
        Ok(facts)
    }

    /// Lists the metrics with their types and labels.
    pub(crate) fn metrics(&self) -> Result<Facts> {
        for _ in 0..TIME_LIMIT.div_duration_f64(POLL) as u32 {
            let facts: Facts = self.page("/metrics")?.lines().filter_map(metric).collect();
            // A server is ready before it has counted its files. Releases up to 0.3 do not count them.
            if facts.contains("iris_files{}") || !facts.contains("iris_files: gauge") {
                return Ok(facts);
            }
            #[allow(clippy::disallowed_methods, reason = "it polls another process")]
            std::thread::sleep(POLL); // poll
        }
        bail!("the server does not count its files")
    }

    /// Returns the body of a page for operators.
    fn page(&self, path: &str) -> Result<String> {
        let address = self.ready["admin_address"].as_str().context("ready.json has no admin_address")?;
        let mut stream = TcpStream::connect(address)?;
        stream.set_read_timeout(Some(TIME_LIMIT))?;
        stream.write_all(format!("GET {path} HTTP/1.0\r\n\r\n").as_bytes())?;
        let mut response = String::new();
        stream.read_to_string(&mut response)?;
        Ok(response.split_once("\r\n\r\n").context("the response has no body")?.1.to_owned())
    }
}

/// Returns the fact in a line of `/metrics`: the type of a metric, or the name and the labels of a sample.
fn metric(line: &str) -> Option<String> {
    if let Some(declaration) = line.strip_prefix("# TYPE ") {
        return Some(declaration.replacen(' ', ": ", 1));
    }
    let (sample, _) = line.rsplit_once(' ').filter(|_| !line.starts_with('#'))?;
    let (name, labels) = sample.trim_end_matches('}').split_once('{').unwrap_or((sample, ""));
    let labels: Vec<&str> = (labels.split(','))
        .map(|label| label.split('=').next().filter(|name| VARYING_LABELS.contains(name)).unwrap_or(label))
        .collect();
    Some(format!("{name}{{{}}}", labels.join(",")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn samples_keep_their_labels_and_lose_their_values() {
        let page = "# HELP a Text.\n# TYPE a gauge\na 1\nb_bucket{le=\"0.1\",worker=\"0\"} 7\n# EOF";
        let facts: Vec<String> = page.lines().filter_map(metric).collect();
        assert_eq!(facts, ["a: gauge", "a{}", "b_bucket{le=\"0.1\",worker}"]);
    }
}

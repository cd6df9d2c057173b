//! Sends HTTP requests with curl, as the manual does.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::run;
use super::waiting::CURL_SECONDS_MAX;

/// A request that is not sent yet.
pub struct Curl(Command);

#[derive(Debug)]
pub struct Reply {
    pub status: u16,
    pub head: String,
    pub body: String,
}

impl Curl {
    pub fn new(url: &str) -> Self {
        let mut command = Command::new("curl");
        command.args([
            "--silent",
            "--show-error",
            "--include",
            "--max-time",
            CURL_SECONDS_MAX,
            "--noproxy",
            "*",
            url,
        ]);
        Self(command)
    }

    /// Trusts only the authority in this file.
    pub fn trusting(mut self, authority: &Path) -> Self {
        self.0.arg("--cacert").arg(authority);
        self
    }

    /// Adds arguments of curl.
    pub fn with(mut self, arguments: &[&str]) -> Self {
        self.0.args(arguments);
        self
    }

    /// Adds a header like `Name: value`.
    pub fn header(self, line: &str) -> Self {
        self.with(&["--header", line])
    }

    /// Adds a body, which makes the request a POST unless it names another method.
    pub fn data(self, body: &str) -> Self {
        self.with(&["--data-raw", body])
    }

    pub fn send(mut self) -> Reply {
        let (code, output, errors) = run(&mut self.0);
        assert_eq!(code, Some(0), "{errors}");
        let response = output.trim_start_matches("HTTP/1.1 100 Continue\r\n\r\n");
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        Reply { status: head[9..12].parse().unwrap(), head: head.to_owned(), body: body.to_owned() }
    }
}

impl Reply {
    pub fn header(&self, name: &str) -> Option<&str> {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    #[track_caller]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_else(|_| panic!("{self:?}"))
    }

    /// Returns the status and the code of a problem.
    #[track_caller]
    pub fn problem(&self) -> (u16, String) {
        assert_eq!(self.header("Content-Type"), Some("application/problem+json"), "{self:?}");
        (self.status, self.json()["code"].as_str().unwrap().to_owned())
    }
}

//! A client of the HTTP API of a development server.

use std::io::Write as _;
use std::net::TcpStream;

use serde_json::{Value, json};

use super::waiting::Deadline;
use super::{DevServer, PATIENCE};

pub const PASSWORD: &str = "green tea at five";

pub struct Api {
    pub address: String,
}

impl Api {
    pub fn of(server: &DevServer) -> Self {
        Self { address: server.ready()["web_address"].as_str().unwrap().to_owned() }
    }

    /// Sends a request with these further header lines. Returns the head and the body of the response.
    pub fn exchange(&self, path: &str, headers: &str, body: &Value) -> (String, Value) {
        let mut stream = TcpStream::connect(&self.address).unwrap();
        let body = body.to_string();
        let (host, length) = (&self.address, body.len());
        write!(
            stream,
            "POST /api/v1/{path} HTTP/1.0\r\nHost: {host}\r\n{headers}Content-Length: {length}\r\n\r\n{body}"
        )
        .unwrap();
        // The server hashes passwords at a low priority, so a busy machine delays a sign-in ten times as much as other requests.
        let response = Deadline::after(PATIENCE).read_text(&stream).unwrap();
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        (head.to_owned(), serde_json::from_str(body).unwrap_or_default())
    }

    /// Sends a request as a client that is not a browser. Returns the body, or the code of the problem.
    pub fn post(&self, path: &str, session: &Value, body: &Value) -> Result<Value, String> {
        let secret = session["secret"].as_str().unwrap_or_default();
        let headers = format!("Content-Type: application/json\r\nAuthorization: Bearer {secret}\r\n");
        let (head, body) = self.exchange(path, &headers, body);
        if head.starts_with("HTTP/1.1 200") {
            Ok(body)
        } else {
            Err(body["code"].as_str().unwrap().to_owned())
        }
    }

    pub fn use_link(&self, url: &str, device: &str, password: &str) -> Result<Value, String> {
        let link = url.trim().split_once("#link=").unwrap().1;
        self.post(
            "sign-in/link",
            &Value::Null,
            &json!({"link": link, "device": device, "password": password}),
        )
    }

    /// Uses a link to choose [`PASSWORD`]. Returns the session.
    pub fn join(&self, url: &str, device: &str) -> Value {
        self.use_link(url, device, PASSWORD).unwrap()
    }

    pub fn sign_in(&self, user: &str, device: &str, password: &str) -> Result<Value, String> {
        self.post(
            "sign-in/password",
            &Value::Null,
            &json!({"user": user, "device": device, "password": password}),
        )
    }

    pub fn renew(&self, session: &Value) -> Result<(), String> {
        self.post("token", session, &json!({"user": session["user"], "device": session["device"]})).map(drop)
    }

    /// Returns the user names that a search finds.
    pub fn search(&self, session: &Value, text: &str) -> Vec<String> {
        let found =
            self.post("users/search", session, &json!({"user": session["user"], "text": text})).unwrap();
        found["users"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["user"].as_str().unwrap().to_owned())
            .collect()
    }
}

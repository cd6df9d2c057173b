//! Two users of the soak test, one of whom sends encrypted files to the other.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::process::Process;

const FILE_BYTES: usize = 64 * 1_024;
const INTERVAL: Duration = Duration::from_secs(5);

/// Sends a file after each [`INTERVAL`] until `is_over` is set, and checks what its recipient downloads. Returns the number of
/// files. `directory` is that of the server.
pub(super) fn exchange(iris: &Path, directory: &Path, is_over: &AtomicBool) -> Result<u64> {
    let chat = |user: &str| -> Result<Process> {
        let mut command = Command::new(iris);
        let mut chat =
            Process::start(command.args(["chat", "--json", "--as", user, "--dir"]).arg(directory))?;
        chat.event("synced")?;
        Ok(chat)
    };
    let mut recipient = chat("file-recipient")?;
    let mut sender = chat("file-sender")?;
    let original = directory.with_file_name("original");
    let copy = directory.with_file_name("copy");
    let mut bytes = vec![0; FILE_BYTES];
    let mut count = 0;
    while !is_over.load(Ordering::Relaxed) {
        fastrand::Rng::with_seed(count).fill(&mut bytes);
        fs::write(&original, &bytes)?;
        let send = json!({"to": "file-recipient", "file": {"path": original, "as_file": true}});
        ask(&mut sender, &json!({"send": send}), "sent")?;
        let event: Value = serde_json::from_str(&recipient.event("message")?)?;
        let message = json!({"from": "file-sender", "id": event["message"]["id"]});
        let download = json!({"with": "file-sender", "message": message, "path": copy});
        ask(&mut recipient, &json!({"download": download}), "downloaded")?;
        ensure!(fs::read(&copy)? == bytes, "the file {count} has arrived with other bytes");
        fs::remove_file(&copy)?;
        count += 1;
        std::thread::park_timeout(INTERVAL);
    }
    Ok(count)
}

fn ask(chat: &mut Process, command: &Value, answer: &str) -> Result<()> {
    writeln!(chat.child.stdin.as_mut().context("no input")?, "{command}")?;
    chat.event(answer).map(drop)
}

//! The credentials for a bucket. Only the source that the configuration names is used, and never a metadata service.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context, Result, anyhow, bail, ensure};
use iris_file_store::{AwsCredential, Credentials};
use iris_server_files::read_private;
use iris_server_limits::SERVICE_CREDENTIALS_BYTES_MAX;
use iris_types::pasted;
use serde_json::Value;

use crate::config::{S3, S3Login};

/// Names of the three values in a profile. In capital letters they are those of the environment.
const NAMES: [&str; 3] = ["aws_access_key_id", "aws_secret_access_key", "aws_session_token"];
const JSON_NAMES: [&str; 3] = ["AccessKeyId", "SecretAccessKey", "SessionToken"];

const ABOUT_SECRET: &str = "write only the secret access key of the bucket into it, and give it mode 0600";
const ABOUT_FILE: &str = "write the lines `aws_access_key_id = ID`, `aws_secret_access_key = SECRET` and optionally \
                          `aws_session_token = TOKEN` into it, and give it mode 0600";
const ABOUT_ENVIRONMENT: &str = "set AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and optionally AWS_SESSION_TOKEN, for the server and for commands";

/// A file that another program renews.
struct RenewedFile {
    path: PathBuf,
    last_good: Arc<AwsCredential>,
    is_failing: bool,
}

/// Reads the credentials of a bucket, and returns the function that gives them for each request.
pub(super) fn open(s3: &S3) -> Result<Credentials> {
    let fixed = Arc::new(match s3.login().map_err(anyhow::Error::msg)? {
        S3Login::Key { id, secret_file } => of_key(id, secret_file)?,
        S3Login::Environment => of_environment()?,
        S3Login::File(path) => {
            let file = Mutex::new(RenewedFile {
                path: path.to_owned(),
                last_good: Arc::new(read(path)?),
                is_failing: false,
            });
            return Ok(Arc::new(move || file.lock().unwrap_or_else(PoisonError::into_inner).current()));
        }
    });
    Ok(Arc::new(move || Arc::clone(&fixed)))
}

impl RenewedFile {
    /// Reads the file again, which costs little beside a request. While it is missing or unfinished, the last credentials stay.
    fn current(&mut self) -> Arc<AwsCredential> {
        let result = read(&self.path);
        let was_failing = std::mem::replace(&mut self.is_failing, result.is_err());
        match result {
            Ok(credential) => self.last_good = Arc::new(credential),
            Err(_) if was_failing => {}
            Err(error) => tracing::warn!("the bucket's former credentials stay in use: {error:#}"),
        }
        Arc::clone(&self.last_good)
    }
}

fn of_key(id: &str, secret_file: &Path) -> Result<AwsCredential> {
    let file = secret_file.display();
    let bytes = read_private(secret_file, "secret key for files", ABOUT_SECRET)?;
    let secret_key = pasted::word(&bytes).with_context(|| format!("cannot read {file}\n  {ABOUT_SECRET}"))?;
    ensure!(!secret_key.is_empty(), "{file} is empty\n  {ABOUT_SECRET}");
    Ok(AwsCredential { key_id: id.to_owned(), secret_key: secret_key.to_string(), token: None })
}

fn of_environment() -> Result<AwsCredential> {
    let names = NAMES.map(str::to_uppercase);
    let values = names
        .each_ref()
        .map(|name| std::env::var_os(name).unwrap_or_default().to_string_lossy().into_owned());
    of_values(names.each_ref().map(String::as_str), values.each_ref().map(String::as_str)).map_err(|error| {
        anyhow!("the environment has no credentials for files: {error}\n  {ABOUT_ENVIRONMENT}")
    })
}

fn read(path: &Path) -> Result<AwsCredential> {
    let bytes = read_private(path, "credentials for files", ABOUT_FILE)?;
    parse(&bytes).map_err(|error| anyhow!("cannot use {}: {error}\n  {ABOUT_FILE}", path.display()))
}

/// Reads the forms that the tools of AWS write: profiles, variables of a shell, or JSON. No error quotes the file.
fn parse(bytes: &[u8]) -> Result<AwsCredential> {
    ensure!(
        bytes.len() <= SERVICE_CREDENTIALS_BYTES_MAX,
        "it has more than {SERVICE_CREDENTIALS_BYTES_MAX} bytes"
    );
    let text = pasted::text(bytes)?;
    if !text.trim_start().starts_with('{') {
        return of_values(NAMES, values_in_lines(&text)?);
    }
    let json: Value =
        serde_json::from_str(text.trim()).map_err(|error| anyhow!("it is not JSON: {error}"))?;
    let object = json.get("Credentials").unwrap_or(&json);
    of_values(JSON_NAMES, JSON_NAMES.map(|name| object[name].as_str().unwrap_or_default()))
}

/// Returns the values of the only profile, or else of `[default]`. A missing one is empty.
fn values_in_lines(text: &str) -> Result<[&str; 3]> {
    let lines = || text.lines().flat_map(|line| line.split('\r')).map(without_comment);
    let profiles: Vec<&str> = lines().filter_map(profile).collect();
    ensure!(
        profiles.len() < 2 || profiles.contains(&"default"),
        "it has several profiles, and none is [default]"
    );
    let mut values = [""; 3];
    let mut is_chosen = true;
    for (line, number) in lines().zip(1_usize..) {
        if let Some(name) = profile(line) {
            is_chosen = profiles.len() == 1 || name == "default";
        } else if is_chosen && !line.is_empty() {
            let Some((name, value)) = line.strip_prefix("export ").unwrap_or(line).split_once(['=', ':'])
            else {
                bail!("line {number} is not NAME = VALUE");
            };
            let name = pasted::word(name.as_bytes())?;
            if let Some(index) = NAMES.iter().position(|known| name.eq_ignore_ascii_case(known)) {
                ensure!(values[index].is_empty(), "line {number} gives {} again", NAMES[index]);
                values[index] = value.trim().trim_matches(['"', '\'']);
            }
        }
    }
    Ok(values)
}

fn profile(line: &str) -> Option<&str> {
    Some(line.strip_prefix('[')?.strip_suffix(']')?.trim())
}

/// Removes a comment that is the whole line, or that follows a value after a space.
fn without_comment(line: &str) -> &str {
    let before_marks = line.match_indices(['#', ';']).map(|(at, _)| &line[..at]);
    let mut ends = before_marks.filter(|before| before.is_empty() || before.ends_with(char::is_whitespace));
    ends.next().unwrap_or(line).trim()
}

fn of_values(names: [&str; 3], values: [&str; 3]) -> Result<AwsCredential> {
    let value = |index: usize| {
        let value = pasted::trimmed(values[index].as_bytes())?;
        ensure!(
            value.bytes().all(|byte| byte.is_ascii_graphic()),
            "{} has a space, or a character outside ASCII",
            names[index]
        );
        Ok((!value.is_empty()).then(|| value.to_string()))
    };
    let needed = |index: usize| value(index)?.with_context(|| format!("{} is missing", names[index]));
    Ok(AwsCredential { key_id: needed(0)?, secret_key: needed(1)?, token: value(2)? })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    const LINES: &str =
        "aws_access_key_id = id\naws_secret_access_key = hidden/#1\naws_session_token = to+ken==\n";
    const JSON: &str =
        r#"{"Version": 1, "AccessKeyId": "id", "SecretAccessKey": "hidden/#1", "SessionToken": "to+ken=="}"#;

    #[test]
    fn profiles_variables_and_json_give_the_same_credentials() {
        for text in [
            LINES.to_owned(),
            format!("\u{feff}; renewed hourly\n[iris]\nregion = eu\n{LINES}").replace('\n', " # note\r\n"),
            format!("[other]\naws_access_key_id = no\n[default]\n{LINES}[third]\naws_session_token = no"),
            "export AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY='hidden/#1'\nAWS_SESSION_TOKEN=\"to+ken==\""
                .to_owned(),
            JSON.to_owned(),
            format!("{{\"Credentials\": {JSON}}}"),
        ] {
            let AwsCredential { key_id, secret_key, token } = parse(text.as_bytes()).unwrap();
            assert_eq!([key_id, secret_key, token.unwrap()], ["id", "hidden/#1", "to+ken=="], "{text}");
        }
        assert_eq!(parse(LINES.replace("to+ken==", "").as_bytes()).unwrap().token, None);
    }

    #[test]
    fn mistake_is_named_without_the_secret() {
        for (text, expected) in [
            (String::new(), "aws_access_key_id is missing"),
            ("\nhidden".to_owned(), "line 2 is not"),
            (LINES.repeat(2), "line 4 gives aws_access_key_id again"),
            (LINES.repeat(1_000), "more than"),
            (LINES.replace("/#", " "), "aws_secret_access_key has a space"),
            (format!("[a]\n{LINES}[b]\n{LINES}"), "none is [default]"),
            (JSON.replace('}', ""), "not JSON"),
            (JSON.replace("Secret", ""), "SecretAccessKey is missing"),
        ] {
            let error = parse(text.as_bytes()).unwrap_err().to_string();
            assert!(error.contains(expected) && !error.contains("hidden"), "{error}");
        }
    }
}

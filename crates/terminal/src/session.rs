//! The session of a terminal: its sign-in with a code, and the tokens that it then gets from the HTTP API.

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use hyper::header::{AUTHORIZATION, CONTENT_TYPE};
use hyper::{Request, Response};
use iris_client::Trust;
use iris_http_client::blocking::{Limits, exchange_over_tls, status_line};
use iris_server_files::{new_terminal_key, read_pem, read_private, terminal_name, write_private};
use iris_types::UserId;
use iris_types::limits::{API_CALL_MS_MAX, API_RESPONSE_BYTES_MAX, HTTP_HEAD_MS_MAX};
use rustls::RootCertStore;
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// Name of the file with the session, in the directory of the device.
const FILE: &str = "session.json";

/// The session of a terminal. Its file is readable only by its owner.
#[derive(Serialize, Deserialize)]
pub struct Session {
    /// Host and port of the web client.
    host: String,
    /// File with the certificates to trust. `None` trusts those of the system.
    pub ca: Option<PathBuf>,
    pub user: String,
    pub device: String,
    /// Secret from which `device` is derived. With it, the terminal can sign in again under that name.
    #[serde(default)]
    device_key: String,
    secret: String,
}

/// Signs the device in the directory `state` in at the web client's address `url`, and stores its session there. `ca` has the
/// certificates to trust. `read_code` asks the user for the code that a signed-in device shows.
pub fn sign_in(
    user: &UserId,
    url: &str,
    ca: Option<&Path>,
    state: &Path,
    read_code: impl FnOnce() -> Result<String>,
) -> Result<()> {
    let host = url.strip_prefix("https://").context("--url begins with https://")?.trim_end_matches('/');
    let absolute = |ca: &Path| ca.canonicalize().with_context(|| format!("cannot read {}", ca.display()));
    let ca = ca.map(absolute).transpose()?;
    // The directory will hold the messages, too.
    let created = DirBuilder::new().recursive(true).mode(0o700).create(state);
    created.with_context(|| format!("cannot create {}", state.display()))?;
    // The messages in the directory belong to the device that has signed in there before.
    let (device, device_key) = match state.join(FILE).exists().then(|| Session::read(state)).transpose()? {
        Some(former) if former.user == user.as_str() => (former.device, former.device_key),
        Some(former) => bail!("{} belongs to {}: give another --state", state.display(), former.user),
        None => {
            let key = new_terminal_key()?;
            (terminal_name(&key)?.to_string(), key)
        }
    };
    let code = read_code()?;
    let mut session = Session {
        host: host.to_owned(),
        ca,
        user: user.to_string(),
        device,
        device_key,
        secret: String::new(),
    };
    let body = json!({"user": session.user, "device": session.device, "device_key": session.device_key, "code": code.trim()});
    session.secret = session.ask("sign-in/code", &body, "secret")?;
    write_private(&state.join(FILE), &serde_json::to_vec(&session)?)?;
    Ok(())
}

impl Session {
    /// Reads the session from the directory of a device.
    pub fn read(state: &Path) -> Result<Self> {
        let (file, how) = (state.join(FILE), "run `iris sign-in`, or give --token-file");
        // The parser's message is left out, because it may quote the secret.
        serde_json::from_slice(&read_private(&file, "session", how)?)
            .map_err(|_| anyhow!("{} is damaged: delete it, and {how}", file.display()))
    }

    /// Deletes the session in the directory of a device, if there is one.
    pub(crate) fn delete(state: &Path) -> Result<()> {
        match std::fs::remove_file(state.join(FILE)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                Err(error).with_context(|| format!("cannot delete the session in {}", state.display()))
            }
            _ => Ok(()),
        }
    }

    /// Asks the server for a new token. Blocks.
    pub fn token(&self) -> Result<String> {
        self.ask("token", &json!({"user": self.user, "device": self.device}), "token")
    }

    /// Sends a request to the HTTP API, and returns one field of the response.
    fn ask(&self, path: &str, body: &Value, field: &str) -> Result<String> {
        let response = self
            .exchange(path, &body.to_string())
            .with_context(|| format!("cannot ask https://{}", self.host))?;
        let body = response.body();
        match (body[field].as_str(), body["code"].as_str(), body["detail"].as_str()) {
            (Some(value), ..) => Ok(value.to_owned()),
            (_, Some("device_revoked"), _) => {
                bail!("this device was revoked: run `iris sign-in` with another --state")
            }
            (_, Some("device_exists"), _) => bail!("the name of this device is in use: give another --state"),
            (_, Some("no_session"), _) => bail!("the session has ended: run `iris sign-in` again"),
            (.., Some(detail)) => bail!("{}", detail.escape_debug()),
            _ => bail!("https://{} answers {:?}", self.host, status_line(&response)),
        }
    }

    /// Sends a request, and returns the response. Its body is `null` if it is not JSON.
    fn exchange(&self, path: &str, body: &str) -> Result<Response<Value>> {
        let Self { host, secret, .. } = self;
        let (name, port) = match host.rsplit_once(':').filter(|_| !host.ends_with(']')) {
            Some((name, port)) => (name, port.parse().context("the port is not a number")?),
            None => (host.as_str(), 443),
        };
        let name = name.trim_matches(['[', ']']);
        let request = Request::post(format!("https://{host}/api/v1/{path}"))
            .header(AUTHORIZATION, format!("Bearer {secret}"))
            .header(CONTENT_TYPE, "application/json")
            .body(body.to_owned())?;
        let limits = Limits {
            connect: Duration::from_millis(HTTP_HEAD_MS_MAX),
            answer: Duration::from_millis(API_CALL_MS_MAX + HTTP_HEAD_MS_MAX),
            body_bytes: usize::try_from(API_RESPONSE_BYTES_MAX)?,
        };
        let (head, body) = exchange_over_tls(name, port, self.roots()?, request, limits)?.into_parts();
        Ok(Response::from_parts(head, serde_json::from_slice(&body?).unwrap_or_default()))
    }

    /// Returns the authorities that this session trusts.
    fn roots(&self) -> Result<RootCertStore> {
        let roots = match crate::trust::trust(self.ca.as_deref())? {
            Trust::Roots(roots) => roots,
            Trust::File(file) => {
                let unreadable = || format!("cannot read {}", file.display());
                let text = read_pem(&file).with_context(unreadable)?;
                let certificates: Result<Vec<_>, _> =
                    CertificateDer::pem_slice_iter(text.as_bytes()).collect();
                let mut roots = RootCertStore::empty();
                roots.add_parsable_certificates(certificates.with_context(unreadable)?);
                roots
            }
        };
        Ok(roots)
    }
}

//! Converts the arguments of the Python class `Client` into the options of the Rust SDK.

use std::path::PathBuf;
use std::sync::Arc;

use iris_client::{DeviceId, Encryption, EncryptionConfig, Options, RecoveryKey, TokenSource, Trust, UserId};
use pyo3::prelude::*;

use crate::Failure;
use crate::api_key::ApiKey;
use crate::argument::wrong;

/// The attributes of `Settings` in `iris_chat/_connection.py`.
#[derive(FromPyObject)]
pub(crate) struct Settings {
    server: String,
    user: String,
    device: String,
    state: PathBuf,
    credential: Credential,
    ca: Option<PathBuf>,
    recovery_key: Option<String>,
    pub(crate) changes: bool,
}

/// The source of the device's tokens. The variants are tried in this order, because the last one takes any object.
#[derive(FromPyObject)]
enum Credential {
    ApiKey(Py<ApiKey>),
    TokenFile(PathBuf),
    TokenFunction(Py<PyAny>),
}

impl Settings {
    /// Returns the options, or a `ValueError` that names the wrong argument. With an API key, an unusable address or authority
    /// is found here already, and is a [`Failure`].
    pub(crate) fn into_options(self) -> PyResult<Options> {
        let user = UserId::new(&self.user).map_err(|error| wrong("user", error))?;
        let device = DeviceId::new(&self.device).map_err(|error| wrong("device", error))?;
        let trust = match self.ca {
            Some(file) => Trust::File(file),
            None => Trust::system().map_err(|error| wrong("ca", error))?,
        };
        let token = match self.credential {
            Credential::ApiKey(given) => {
                let source = TokenSource::api_key(&self.server, &trust, given.get().key.clone(), &device);
                source.map_err(|error| Failure::new_err(error.to_string()))?
            }
            Credential::TokenFile(file) => TokenSource::File(file),
            Credential::TokenFunction(function) => TokenSource::Provider(Arc::new(move || call(&function))),
        };
        let recovery_key = self.recovery_key.map(|key| parse_recovery_key(&key)).transpose()?;
        let encryption =
            Encryption::EndToEnd(EncryptionConfig { recovery_key, ..EncryptionConfig::default() });
        Ok(Options { encryption, ..Options::new(self.server, trust, token, user, device, self.state) })
    }
}

fn parse_recovery_key(key: &str) -> PyResult<RecoveryKey> {
    // A key that was read from a file may begin with a byte order mark.
    RecoveryKey::parse(key.trim_start_matches('\u{feff}').trim())
        .map_err(|error| wrong("recovery_key", error))
}

/// Calls the program's function for a token.
fn call(function: &Py<PyAny>) -> Result<String, String> {
    let called = Python::try_attach(|python| {
        function.call0(python).and_then(|token| token.extract(python)).map_err(|error| error.to_string())
    });
    called.unwrap_or_else(|| Err("Python is ending".to_owned()))
}

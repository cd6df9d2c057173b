//! Converts the arguments of the Python class `Client` into the options of the Rust SDK.

use std::fmt::Display;
use std::path::PathBuf;
use std::sync::Arc;

use iris_client::{DeviceId, Encryption, EncryptionConfig, Options, RecoveryKey, TokenSource, Trust, UserId};
use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;

/// The attributes of `Settings` in `iris_chat/_connection.py`.
#[derive(FromPyObject)]
pub(crate) struct Settings {
    server: String,
    user: String,
    device: String,
    state: PathBuf,
    token: Option<Py<PyAny>>,
    token_file: Option<PathBuf>,
    ca: Option<PathBuf>,
    recovery_key: Option<String>,
    pub(crate) changes: bool,
}

impl Settings {
    /// Returns the options, or a `ValueError` that names the wrong argument.
    pub(crate) fn into_options(self) -> PyResult<Options> {
        let user = UserId::new(&self.user).map_err(|error| wrong("user", error))?;
        let device = DeviceId::new(&self.device).map_err(|error| wrong("device", error))?;
        let trust = match self.ca {
            Some(file) => Trust::File(file),
            None => Trust::system().map_err(|error| wrong("ca", error))?,
        };
        let token = match (self.token, self.token_file) {
            (Some(function), None) => TokenSource::Provider(Arc::new(move || call(&function))),
            (None, Some(file)) => TokenSource::File(file),
            _ => return Err(PyValueError::new_err("give exactly one of token and token_file")),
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

fn wrong(argument: &str, error: impl Display) -> PyErr {
    PyValueError::new_err(format!("{argument}: {error}"))
}

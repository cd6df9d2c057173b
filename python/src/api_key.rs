//! The API key of a bot. Python needs its user before the client runs.

use std::path::PathBuf;

use pyo3::prelude::*;

use crate::argument::wrong;

/// A key whose form has been checked. Python cannot read its secret.
#[pyclass(frozen, module = "iris_chat._native")]
pub(crate) struct ApiKey {
    pub(crate) key: iris_client::ApiKey,
}

#[pymethods]
impl ApiKey {
    #[staticmethod]
    fn parse(text: &str) -> PyResult<Self> {
        let key = text.parse::<iris_client::ApiKey>().map_err(|error| wrong("api_key", error))?;
        Ok(Self { key })
    }

    #[staticmethod]
    fn read(path: PathBuf) -> PyResult<Self> {
        // The error for a missing file would quote the key.
        if path.to_string_lossy().parse::<iris_client::ApiKey>().is_ok() {
            return Err(wrong("api_key_file", "that is a key and no path: give it as api_key"));
        }
        let key = iris_client::ApiKey::read(path).map_err(|error| wrong("api_key_file", error))?;
        Ok(Self { key })
    }

    /// Returns the user name of the key's bot.
    fn user(&self) -> String {
        self.key.user().to_string()
    }
}

//! Options of a client.

use std::io;
use std::path::PathBuf;

use iris_client_core::EncryptionConfig;
use iris_protocol::Versions;
use iris_types::{DeviceId, UserId};

use crate::TokenSource;

/// Options of [`crate::Client::connect`].
#[derive(Clone, Debug)]
pub struct Options {
    /// Address of the server: `HOST:PORT` or `ADDRESS:PORT`, with an IPv6 address in brackets. The certificate of the
    /// server must contain the host or address. Several servers are separated by commas: the client connects to one
    /// that answers, and tries the next one first when it reconnects.
    pub server: String,
    pub trust: Trust,
    pub token: TokenSource,
    /// User to whom the device belongs. The tokens must name the same user.
    pub user: UserId,
    pub device: DeviceId,
    /// Directory of the local database. It is created if it is missing. Each device needs its own directory, and only
    /// one process can use it. On Windows, choose one that only the user can read, for example below `%LOCALAPPDATA%`.
    pub state_dir: PathBuf,
    /// Protocol versions that the client offers to the server.
    pub versions: Versions,
    pub encryption: Encryption,
}

impl Options {
    /// Returns the options of a device that offers all protocol versions and encrypts end to end. For other values,
    /// write `Options { versions, ..Options::new(…) }`.
    #[must_use]
    pub fn new(
        server: impl Into<String>,
        trust: Trust,
        token: TokenSource,
        user: UserId,
        device: DeviceId,
        state_dir: impl Into<PathBuf>,
    ) -> Self {
        Self {
            server: server.into(),
            trust,
            token,
            user,
            device,
            state_dir: state_dir.into(),
            versions: Versions::ALL,
            encryption: Encryption::default(),
        }
    }
}

/// Protection of the messages from the server. The default is end-to-end encryption.
#[derive(Clone, Debug)]
pub enum Encryption {
    /// The device's keys are in the local database. A device that Iris 0.1 has set up is the exception: it stays in plain
    /// text until [`crate::ClientBuilder::start_encrypting`].
    EndToEnd(EncryptionConfig),
    /// The server can read the messages. The client can neither read nor write in encrypted conversations, and refuses
    /// a local database that was used with encryption, unless its server has never been able to encrypt.
    PlainText,
}

impl Default for Encryption {
    fn default() -> Self {
        Self::EndToEnd(EncryptionConfig::default())
    }
}

/// Protection that a running client gives its messages: see [`crate::Client::encryption_mode`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum EncryptionMode {
    EndToEnd,
    /// The options say [`Encryption::PlainText`].
    PlainText,
    /// The device is older than encryption, and stays in plain text until [`crate::ClientBuilder::start_encrypting`].
    #[non_exhaustive]
    KeptPlain {
        /// `true` if this start has converted the local database. An application tells its user then.
        is_first_start: bool,
    },
}

/// Root certificates against which the client verifies the server's TLS certificate.
#[derive(Clone, Debug)]
pub enum Trust {
    /// Root certificates from a PEM file.
    File(PathBuf),
    Roots(rustls::RootCertStore),
}

impl Trust {
    /// Returns the root certificates of the operating system, which fit a server with a certificate from a public
    /// authority. The variables `SSL_CERT_FILE` and `SSL_CERT_DIR` name others in their place. Blocks.
    ///
    /// # Errors
    /// [`io::ErrorKind::NotFound`] if the system has no usable root certificate, as in a minimal container.
    pub fn system() -> io::Result<Self> {
        let found = rustls_native_certs::load_native_certs();
        let mut roots = rustls::RootCertStore::empty();
        roots.add_parsable_certificates(found.certs);
        if roots.is_empty() {
            let cause = found.errors.first().map(|error| format!(" ({error})")).unwrap_or_default();
            let text = format!("this system has no root certificates{cause}");
            return Err(io::Error::new(io::ErrorKind::NotFound, text));
        }
        Ok(Self::Roots(roots))
    }
}

//! The requests on `iris-join/1` and their answers, as JSON. They have secrets, and therefore no `Debug`.
//!
//! Nodes of different versions exchange these values. So readers ignore unknown fields, and a new field needs a default.

use std::collections::BTreeMap;
use std::net::IpAddr;

use serde::{Deserialize, Serialize};

use super::postgresql_version::{Installed, Version};
use crate::config::Role;
use crate::tls::renewal::shared::SharedCertificate;

/// A request to a core. Each `public_key` is a point on the curve P-256, in uncompressed form.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Request {
    /// Asks if the core runs.
    Hello,
    Join {
        secret: Vec<u8>,
        attempt: Vec<u8>,
        machine: IpAddr,
        public_key: Vec<u8>,
        /// Name and role of the node that the machine is already, if any. The token has to be for the same.
        #[serde(default)]
        former: Option<(String, Role)>,
        #[serde(default)]
        postgresql: Installed,
    },
    /// Asks for a new certificate in place of the one that the sender shows.
    Renew { public_key: Vec<u8> },
    /// Asks for the certificate of an edge, with the secret that all edges share.
    Edge { secret: Vec<u8>, node: String, public_key: Vec<u8> },
    /// Asks for the certificate that edges show to the clients of the server `name`.
    ForClients { name: String },
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Answer {
    Hello,
    Joined(Box<Admission>),
    /// A certificate of a node, in PEM form.
    Certificate(String),
    ForClients(Box<SharedCertificate>),
    /// The core has no key of the authority, so an operator renews the certificates.
    CannotSign,
    /// The cause of a refusal, and the way out. Nothing has changed.
    Refused(String),
}

/// Everything that a new node needs beside its private key.
#[derive(Serialize, Deserialize)]
pub(crate) struct Admission {
    pub(crate) certificate: String,
    pub(crate) configuration: String,
    /// The files that the configuration names: their contents in Base64, by their names.
    pub(crate) files: BTreeMap<String, String>,
    /// `None` unless the machine is one of the first, and runs a server of the database.
    pub(crate) database: Option<DatabaseSecrets>,
}

/// The addresses, version, certificates and passwords that all servers of a database share.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct DatabaseSecrets {
    pub(crate) machines: Vec<IpAddr>,
    #[serde(default)]
    pub(crate) postgresql: Version,
    pub(crate) authority: String,
    pub(crate) certificate: String,
    pub(crate) key: String,
    pub(crate) iris_password: String,
    pub(crate) superuser_password: String,
    pub(crate) standby_password: String,
}

//! The directory of `iris dev`: the names of its files, and their creation at the first start.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use rcgen::{BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair, KeyUsagePurpose, SanType};

use crate::{hexadecimal, random, write_new, write_private};

/// Paths of all files in the directory of a development server.
#[derive(Clone, Debug)]
pub struct DevFiles {
    pub directory: PathBuf,
}

impl DevFiles {
    /// Returns the paths of all files of a development server that uses `directory`.
    pub fn new(directory: &Path) -> Result<Self> {
        let directory = std::path::absolute(directory)
            .with_context(|| format!("cannot resolve {}", directory.display()))?;
        Ok(Self { directory })
    }

    /// Returns the path of `ready.json`, which contains the server's addresses while it is running.
    #[must_use]
    pub fn ready(&self) -> PathBuf {
        self.directory.join("ready.json")
    }
    /// Returns the path of the certificate of the development certificate authority, which clients have to trust.
    #[must_use]
    pub fn authority(&self) -> PathBuf {
        self.directory.join("ca.pem")
    }
    /// Returns the path of the server's certificate.
    #[must_use]
    pub fn certificate(&self) -> PathBuf {
        self.directory.join("server.pem")
    }
    /// Returns the path of the server's private key.
    #[must_use]
    pub fn key(&self) -> PathBuf {
        self.directory.join("server.key")
    }
    /// Returns the path of the secret that signs tokens.
    #[must_use]
    pub fn secret(&self) -> PathBuf {
        self.directory.join("tokens.secret")
    }
    /// Returns the path of the master key, which protects the stored data.
    #[must_use]
    pub fn master_key(&self) -> PathBuf {
        self.directory.join("master.key")
    }
    /// Returns the path of the data directory.
    #[must_use]
    pub fn data(&self) -> PathBuf {
        self.directory.join("data")
    }
    /// Returns the path of the socket for `iris admin`.
    #[must_use]
    pub fn socket(&self) -> PathBuf {
        self.directory.join("admin.sock")
    }
    /// Returns the directory in which `iris chat` keeps its local data for `device` of `user`.
    #[must_use]
    pub fn client(&self, user: &str, device: &str) -> PathBuf {
        self.directory.join("clients").join(format!("{user}-{device}"))
    }
    /// Returns the path of the recovery key with which further devices of `user` approve themselves.
    #[must_use]
    pub fn recovery_key(&self, user: &str) -> PathBuf {
        self.directory.join("clients").join(format!("{user}.recovery-key"))
    }
    /// Returns the path of the file with the address at which the server listened most recently. Unlike `ready.json`,
    /// it remains when the server stops, so that `iris chat` can start before the server does.
    #[must_use]
    pub fn last_address(&self) -> PathBuf {
        self.directory.join("address")
    }
    fn authority_key(&self) -> PathBuf {
        self.directory.join("ca.key")
    }

    /// Creates the directory, the certificate authority, the token secret and the master key if they do not exist.
    /// Always issues a new server certificate.
    ///
    /// # Errors
    /// A file cannot be read or written, or the master key is missing although there is data.
    pub fn prepare(&self) -> Result<()> {
        fs::create_dir_all(&self.directory)
            .with_context(|| format!("cannot create {}", self.directory.display()))?;
        if !self.secret().exists() {
            write_private(&self.secret(), hexadecimal(&*random::<32>()?).as_bytes())?;
        }
        if !self.master_key().exists() {
            // A new master key could not decrypt the existing data. So an error here is clearer than a later one.
            if self.data().join("keys").exists() {
                bail!(
                    "{} is missing, and the data in {} cannot be read without it: put the file back",
                    self.master_key().display(),
                    self.data().display()
                );
            }
            write_private(&self.master_key(), hexadecimal(&*random::<32>()?).as_bytes())?;
        }
        self.issue_certificate()
    }

    /// Writes a new server certificate and its key. Called at each start, so that the certificate never expires. The
    /// certificate authority that signs it is created only once, so that clients keep trusting the server.
    fn issue_certificate(&self) -> Result<()> {
        let mut authority = CertificateParams::new(Vec::new())?;
        authority.distinguished_name.push(DnType::CommonName, "Iris development authority");
        authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        authority.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        let authority_key = if self.authority_key().exists() && self.authority().exists() {
            KeyPair::from_pem(&crate::read_pem(&self.authority_key())?)
                .with_context(|| format!("{} is not a private key", self.authority_key().display()))?
        } else {
            let key = crate::new_certificate_key()?;
            write_private(&self.authority_key(), key.serialize_pem().as_bytes())?;
            write_new(&self.authority(), authority.self_signed(&key)?.pem().as_bytes(), 0o644)?;
            key
        };
        let mut server = CertificateParams::new(vec!["localhost".to_owned()])?;
        for address in ["127.0.0.1", "::1"] {
            server.subject_alt_names.push(SanType::IpAddress(address.parse()?));
        }
        server.distinguished_name.push(DnType::CommonName, "Iris development server");
        // Python refuses a certificate without it.
        server.use_authority_key_identifier_extension = true;
        let key = crate::new_certificate_key()?;
        let issuer = Issuer::new(authority, authority_key);
        let certificate = server.signed_by(&key, &issuer)?;
        write_new(&self.certificate(), certificate.pem().as_bytes(), 0o644)?;
        write_private(&self.key(), key.serialize_pem().as_bytes())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn a_second_start_keeps_authority_secret_and_master_key() {
        let folder = tempfile::tempdir().unwrap();
        let files = DevFiles::new(folder.path()).unwrap();
        files.prepare().unwrap();
        let read = |path: PathBuf| fs::read(path).unwrap();
        let before = [files.authority(), files.secret(), files.master_key()].map(read);
        files.prepare().unwrap();
        assert_eq!([files.authority(), files.secret(), files.master_key()].map(read), before);
        for private in [files.secret(), files.master_key(), files.key(), files.authority_key()] {
            assert_eq!(fs::metadata(private).unwrap().permissions().mode() & 0o777, 0o600);
        }
    }
}

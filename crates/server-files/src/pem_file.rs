//! Reads files with certificates and private keys in PEM form, however an editor has saved them.

use std::path::Path;

use anyhow::{Result, bail};
use iris_types::pasted;
use zeroize::Zeroizing;

use crate::private_file::{read_limited, read_private};

/// Returns the sections of a file with certificates, in the form of [`pasted::pem`]. A private key may be among them.
///
/// # Errors
/// The file cannot be read, or is too long. The error does not name it.
pub fn read_pem(path: &Path) -> Result<Zeroizing<String>> {
    Ok(pasted::pem(&read_limited(path)?)?)
}

/// Returns the sections of a file with a private key.
///
/// # Errors
/// Those of [`read_private`], or the key has a passphrase.
pub fn read_private_pem(path: &Path, what: &str, advice: &str) -> Result<Zeroizing<String>> {
    let pem = pasted::pem(&read_private(path, what, advice)?)?;
    // The first is the label of PKCS #8, the second a header of OpenSSL's older form.
    if pem.contains("BEGIN ENCRYPTED PRIVATE KEY") || pem.contains("4,ENCRYPTED") {
        bail!(
            "the {what} {path} is encrypted with a passphrase, for which a server cannot ask\n  replace it by the \
             output of `openssl pkey -in {path}`",
            path = path.display()
        );
    }
    Ok(pem)
}

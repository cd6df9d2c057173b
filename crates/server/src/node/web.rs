//! The files of the web client. They are part of this binary.

use bytes::Bytes;
use iris_http::{Asset, Assets};

/// A file of the web client: its path, its contents, and these compressed with gzip and with Brotli, if they are.
type File = (&'static str, &'static [u8], Option<&'static [u8]>, Option<&'static [u8]>);

/// All files of the web client. `build.rs` writes this list.
const FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/web_client.rs"));

/// Returns the embedded files of the web client as assets for the edge to serve, without copying their contents.
pub(crate) fn assets() -> Assets {
    Assets::new(FILES.iter().map(|(path, bytes, gzip, brotli)| Asset {
        path: (*path).to_owned(),
        bytes: Bytes::from_static(bytes),
        gzip: gzip.map(Bytes::from_static),
        brotli: brotli.map(Bytes::from_static),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_is_a_first_page() {
        assert!(FILES.iter().any(|(path, bytes, ..)| *path == "index.html" && !bytes.is_empty()));
        assert!(FILES.iter().all(|(path, ..)| !path.starts_with('/') && !path.contains("..")));
    }
}

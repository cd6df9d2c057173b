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
    #![allow(clippy::unwrap_used)]

    use std::io::Read;

    use super::*;

    fn read(mut decoder: impl Read) -> Vec<u8> {
        let mut plain = Vec::new();
        decoder.read_to_end(&mut plain).unwrap();
        plain
    }

    #[test]
    fn compressed_copies_have_the_contents_of_their_files() {
        for (path, bytes, gzip, brotli) in FILES {
            assert!(gzip.is_none_or(|copy| read(flate2::read::GzDecoder::new(copy)) == *bytes), "{path}");
            assert!(brotli.is_none_or(|copy| read(brotli::Decompressor::new(copy, 0)) == *bytes), "{path}");
        }
        let (_, module, gzip, brotli) = FILES.iter().find(|(path, ..)| path.ends_with(".wasm")).unwrap();
        assert!(gzip.unwrap().len().max(brotli.unwrap().len()) < module.len() / 2);
    }

    #[test]
    fn there_is_a_first_page() {
        assert!(FILES.iter().any(|(path, bytes, ..)| *path == "index.html" && !bytes.is_empty()));
        assert!(FILES.iter().all(|(path, ..)| !path.starts_with('/') && !path.contains("..")));
    }
}

//! JavaScript API for the encryption of files and the removal of their metadata. Its errors are sentences for people.

#![allow(unreachable_pub, reason = "what is exported to JavaScript is public")]

use iris_client_core::{FileOpener, FileSealer};
use iris_client_json::FileFields;
use wasm_bindgen::prelude::wasm_bindgen;
use zeroize::Zeroizing;

const FINISHED: &str = "the file is finished already";

/// Returns the media type with which a file that begins with `bytes` may be shown or saved.
#[wasm_bindgen(js_name = safeMediaType)]
#[must_use]
pub fn safe_media_type(bytes: &[u8], claimed: &str) -> String {
    iris_client_core::safe_media_type(bytes, claimed).to_owned()
}

/// Returns the size of the largest file.
#[wasm_bindgen(js_name = fileBytesMax)]
#[must_use]
pub fn file_bytes_max() -> f64 {
    iris_types::limits::FILE_BYTES_MAX as f64
}

/// Returns the number of bytes that `isMedia` needs.
#[wasm_bindgen(js_name = signatureBytes)]
#[must_use]
pub fn signature_bytes() -> usize {
    iris_media::SIGNATURE_BYTES
}

/// Returns `true` if a file that begins with `start` can be a picture or video with metadata.
#[wasm_bindgen(js_name = isMedia)]
#[must_use]
pub fn is_media(start: &[u8]) -> bool {
    iris_media::is_media(start)
}

/// Returns a picture or video without its metadata, and nothing if a location could remain.
#[wasm_bindgen(js_name = withoutMetadata)]
#[must_use]
pub fn without_metadata(file: Vec<u8>) -> Option<Vec<u8>> {
    iris_media::without_metadata(file).ok()
}

/// Encrypts a file part by part.
#[derive(Debug)]
#[wasm_bindgen]
pub struct Sealer(Option<FileSealer>);

/// Decrypts a file part by part.
#[derive(Debug)]
#[wasm_bindgen]
pub struct Opener {
    parts: u32,
    opener: Option<FileOpener>,
}

#[wasm_bindgen]
impl Sealer {
    /// Begins a file of `size` bytes. `random` is 48 new random bytes.
    #[wasm_bindgen(constructor)]
    pub fn new(random: Vec<u8>, size: f64) -> Result<Self, String> {
        let random = Zeroizing::new(random);
        let random: &[u8; 48] = random.as_slice().try_into().map_err(|_| "a file needs 48 random bytes")?;
        let sealer = FileSealer::new(random, size as u64).map_err(|error| error.to_string())?;
        Ok(Self(Some(sealer)))
    }

    pub fn id(&self) -> Result<String, String> {
        Ok(self.0.as_ref().ok_or(FINISHED)?.id().to_string())
    }

    /// Returns the number of the file's bytes in the next part, and nothing after the last part.
    #[wasm_bindgen(js_name = nextBytes)]
    pub fn next_bytes(&self) -> Option<usize> {
        self.0.as_ref()?.next_bytes()
    }

    pub fn seal(&mut self, bytes: &[u8]) -> Result<Vec<u8>, String> {
        self.0.as_mut().ok_or(FINISHED)?.seal(bytes).map_err(|error| error.to_string())
    }

    /// Returns the field `file` of a message, as JSON.
    pub fn finish(&mut self, name: &str, media_type: &str) -> Result<String, String> {
        let sealer = self.0.take().ok_or(FINISHED)?;
        let file = sealer.finish(name, media_type).map_err(|error| error.to_string())?;
        serde_json::to_string(&FileFields::from(&file)).map_err(|error| error.to_string())
    }
}

#[wasm_bindgen]
impl Opener {
    /// Begins the file with this `key`, which is a field of `file` in a message.
    #[wasm_bindgen(constructor)]
    pub fn new(key: &str) -> Result<Self, String> {
        let file = FileFields::described_by(key).map_err(|error| error.to_string())?;
        Ok(Self { parts: file.parts(), opener: Some(FileOpener::new(&file)) })
    }

    pub fn parts(&self) -> u32 {
        self.parts
    }

    pub fn open(&mut self, sealed: &[u8]) -> Result<Vec<u8>, String> {
        self.opener.as_mut().ok_or(FINISHED)?.open(sealed).map_err(|error| error.to_string())
    }

    /// Throws unless the parts were those that the author has signed.
    pub fn finish(&mut self) -> Result<(), String> {
        self.opener.take().ok_or(FINISHED)?.finish().map_err(|error| error.to_string())
    }
}

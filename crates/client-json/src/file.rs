//! The file of a message in JSON.

use iris_client_core::FileInfo;
use serde::{Deserialize, Serialize};

use crate::values::bad;
use crate::{BadCommand, from_hexadecimal, hexadecimal};

/// The file of a message. All of it is the sender's word.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields, rename = "FileInfo"))]
pub struct FileFields {
    pub id: String,
    /// Without paths, control characters and direction characters.
    pub name: String,
    /// Media type. A download has it only if it is audio or video, or if the bytes are JPEG, PNG, WebP or GIF.
    #[serde(rename = "type")]
    pub media_type: String,
    /// Bytes before encryption.
    pub size: u64,
    /// Opaque and secret. With it the file is decrypted and checked.
    pub key: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub width: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub height: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
    /// Hexadecimal bytes of a small picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub thumbnail: Option<String>,
}

impl FileFields {
    /// Returns the file that the field `key` describes.
    ///
    /// # Errors
    /// [`BadCommand`] if it is malformed.
    pub fn described_by(key: &str) -> Result<FileInfo, BadCommand> {
        let described = from_hexadecimal(key).ok().and_then(|bytes| FileInfo::from_bytes(&bytes));
        described.ok_or_else(|| bad("file", "key is not that of a file"))
    }

    /// Returns the file that `key` describes, with the optional fields of `self`.
    ///
    /// # Errors
    /// [`BadCommand`] if `key` or `thumbnail` is malformed.
    pub(crate) fn parse(self) -> Result<FileInfo, BadCommand> {
        let mut file = Self::described_by(&self.key)?;
        let thumbnail = self.thumbnail.as_deref().map(from_hexadecimal).transpose();
        file.thumbnail = thumbnail.map_err(|_| bad("file", "thumbnail is not hexadecimal"))?.map(Into::into);
        file.width = self.width;
        file.height = self.height;
        file.duration_ms = self.duration_ms;
        Ok(file)
    }
}

impl From<&FileInfo> for FileFields {
    fn from(file: &FileInfo) -> Self {
        let mut described = file.clone();
        let thumbnail = described.thumbnail.take();
        Self {
            id: file.id.to_string(),
            name: file.name.clone(),
            media_type: file.media_type.clone(),
            size: file.size,
            key: hexadecimal(&described.to_bytes()),
            width: file.width,
            height: file.height,
            duration_ms: file.duration_ms,
            thumbnail: thumbnail.as_deref().map(hexadecimal),
        }
    }
}

//! Decides with which type a file may be shown. A browser runs SVG and HTML with the rights of the page, so the sender's
//! claim is not enough.

use iris_types::limits::MEDIA_TYPE_BYTES_MAX;

/// Type of a file that is only saved.
const OPAQUE: &str = "application/octet-stream";
/// Types of sounds and videos that a client plays. No browser takes a file of such a type for a document.
const PLAYED: [&str; 10] = [
    "audio/mp4",
    "audio/webm",
    "audio/ogg",
    "audio/mpeg",
    "audio/aac",
    "audio/wav",
    "audio/flac",
    "video/mp4",
    "video/webm",
    "video/quicktime",
];

/// Returns the media type of a JPEG, PNG, WebP or GIF by its first 12 bytes, `None` for anything else.
#[must_use]
pub const fn picture_type(bytes: &[u8]) -> Option<&'static str> {
    match bytes {
        [0xff, 0xd8, 0xff, ..] => Some("image/jpeg"),
        [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1a, b'\n', ..] => Some("image/png"),
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => Some("image/webp"),
        [b'G', b'I', b'F', b'8', b'7' | b'9', b'a', ..] => Some("image/gif"),
        _ => None,
    }
}

/// Returns the type for a file that begins with `bytes`: that of a picture, the `claimed` type of a sound or video, or else
/// `application/octet-stream`.
#[must_use]
pub fn safe_media_type(bytes: &[u8], claimed: &str) -> &'static str {
    let claimed = claimed.split(';').next().unwrap_or_default().trim();
    let played = PLAYED.into_iter().find(|played| played.eq_ignore_ascii_case(claimed));
    picture_type(bytes).or(played).unwrap_or(OPAQUE)
}

/// Returns a claimed type if it is short and printable, and otherwise `application/octet-stream`.
pub(super) fn clean_media_type(claimed: &str) -> &str {
    let is_printable = claimed.bytes().all(|byte| byte.is_ascii_graphic() || byte == b' ');
    if is_printable && claimed.contains('/') && claimed.len() <= MEDIA_TYPE_BYTES_MAX {
        claimed
    } else {
        OPAQUE
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_bytes_make_a_picture() {
        assert_eq!(safe_media_type(b"\x89PNG\r\n\x1a\n....", "text/html"), "image/png");
        assert_eq!(safe_media_type(b"RIFF\0\0\0\0WEBPVP8 ", ""), "image/webp");
        assert_eq!(safe_media_type(b"\x1aE\xdf\xa3", "Audio/WebM; codecs=opus"), "audio/webm");
        for claimed in ["image/svg+xml", "image/png", "text/html", "audio/x+xml"] {
            assert_eq!(safe_media_type(b"<svg onload='alert(1)'/>", claimed), OPAQUE);
        }
        assert_eq!(clean_media_type("text/plain\r\nX: 1"), OPAQUE);
    }
}

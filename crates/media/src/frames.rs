//! Finds metadata among the frames of a video, where the container does not name them.

/// Returns `true` if a frame is a photo with Exif or XMP, as in a time-lapse, a dashboard camera has inserted positions, or
/// an editor has left former tags behind.
pub(crate) fn have_metadata(mut video: &[u8]) -> bool {
    while let [_, rest @ ..] = video {
        match video {
            [0xff, 0xe1, _, _, body @ ..]
                if body.starts_with(b"Exif\0\0") || body.starts_with(b"http://ns.") =>
            {
                return true;
            }
            [b'f', ..] if video.starts_with(b"freeGPS ") => return true,
            [0xa9, b'x', b'y', b'z', 0, _, _, _, b'+' | b'-', ..] => return true,
            [b'q', ..] if video.starts_with(b"quicktime.location") => return true,
            [b'<', ..] if video.starts_with(b"<rdf:RDF") => return true,
            [b'$', ..] if video.starts_with(b"$GPRMC,") || video.starts_with(b"$GNRMC,") => return true,
            _ => video = rest,
        }
    }
    false
}

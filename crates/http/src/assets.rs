//! The files of the web client, in memory, and the responses to requests for them.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::{Duration, UNIX_EPOCH};

use bytes::Bytes;
use iris_types::Timestamp;
use sha1::{Digest as _, Sha1};

use crate::{AllowedOrigins, ApiResponse, NOT_FOUND, RequestHead, encodings};

const OK: (u16, &str) = (200, "OK");
const NO_CONTENT: (u16, &str) = (204, "No Content");
const NOT_MODIFIED: (u16, &str) = (304, "Not Modified");
const METHOD_NOT_ALLOWED: (u16, &str) = (405, "Method Not Allowed");

const TEXT: &str = "text/plain; charset=utf-8";
/// `Cache-Control` for files whose name contains no digest. Browsers ask each time if the file has changed.
const REVALIDATE: &str = "no-cache";
/// `Cache-Control` for files whose name contains a digest of their content. Browsers never ask for them again.
const IMMUTABLE: &str = "public, max-age=31536000, immutable";

/// Number of characters of the digest in a file's name, as in `app-7XQ2MN4K.js`. Bundlers write it in base 32, in
/// capital letters.
const NAME_DIGEST_CHARACTERS: usize = 8; // layout

/// A file of the web client.
#[derive(Clone, Debug)]
pub struct Asset {
    /// Path in URLs without the first slash: `assets/app.js`.
    pub path: String,
    pub bytes: Bytes,
    /// The file's content compressed with gzip, `None` if there is no compressed copy. It is sent instead of `bytes` if
    /// it is smaller and the browser accepts gzip.
    pub gzip: Option<Bytes>,
    /// The same with Brotli, which is preferred.
    pub brotli: Option<Bytes>,
}

/// All files of the web client by path. `/` returns `index.html`.
#[derive(Clone, Debug, Default)]
pub struct Assets(BTreeMap<String, PreparedAsset>);

#[derive(Clone, Debug)]
struct PreparedAsset {
    content_type: &'static str,
    cache: &'static str,
    plain: Variant,
    /// Variants with the names of their encodings, the preferred one first.
    compressed: Vec<(&'static str, Variant)>,
}

#[derive(Clone, Debug)]
struct Variant {
    bytes: Bytes,
    /// Value of the header `ETag`, with its quotes.
    etag: String,
}

/// An HTTP response: the status line and headers (`head`), and the body.
pub(crate) struct Response {
    pub(crate) head: String,
    pub(crate) body: Bytes,
}

impl Assets {
    #[must_use]
    pub fn new(files: impl IntoIterator<Item = Asset>) -> Self {
        let mut assets = BTreeMap::new();
        for file in files {
            let path = format!("/{}", file.path);
            let prepared = PreparedAsset::new(file);
            if path == "/index.html" {
                assets.insert("/".to_owned(), prepared.clone());
            }
            assets.insert(path, prepared);
        }
        Self(assets)
    }

    /// Returns the response to a request. `host` is the name of the server in the browser's URL. If `is_last` is set,
    /// the response says that the connection closes after it.
    pub(crate) fn respond(
        &self,
        head: &RequestHead,
        (allowed_origins, host): (&AllowedOrigins, &str),
        now: Timestamp,
        is_last: bool,
    ) -> Response {
        let mut writer = ResponseWriter::new(now, is_last, allowed_origins, host);
        let is_head = head.method() == "HEAD";
        match self.0.get(head.path()) {
            _ if !is_head && head.method() != "GET" => {
                writer.header("Allow", "GET, HEAD");
                writer.note(METHOD_NOT_ALLOWED, "Only GET and HEAD are answered here.\n", is_head)
            }
            Some(asset) => writer.asset(asset, head, is_head),
            None => writer.note(NOT_FOUND, "There is nothing here.\n", is_head),
        }
    }
}

impl Response {
    /// Returns a response of the API with the headers that all responses have. No cache may keep it. A page of `origin`,
    /// which the listener allows, may read it.
    pub(crate) fn of_api(
        response: ApiResponse,
        origin: Option<&str>,
        (allowed_origins, host): (&AllowedOrigins, &str),
        now: Timestamp,
        is_last: bool,
    ) -> Self {
        let mut writer = ResponseWriter::new(now, is_last, allowed_origins, host);
        if let Some(origin) = origin {
            writer.allow_origin(origin);
            writer.header("Access-Control-Expose-Headers", "Retry-After");
        }
        writer.header("Cache-Control", "no-store");
        response.headers.iter().for_each(|(name, value)| writer.header(name, value));
        if response.status != NO_CONTENT {
            writer.header("Content-Length", &response.body.len().to_string());
        }
        writer.finish(response.status, response.body)
    }

    /// Returns the response to a browser that asks if a page of `origin` may use `methods` (a preflight request of CORS). The
    /// listener allows that origin.
    pub(crate) fn of_preflight(
        origin: &str,
        methods: &str,
        allowed_origins: &AllowedOrigins,
        host: &str,
        now: Timestamp,
        is_last: bool,
    ) -> Self {
        let mut writer = ResponseWriter::new(now, is_last, allowed_origins, host);
        writer.allow_origin(origin);
        writer.header("Access-Control-Allow-Methods", methods);
        writer.header("Access-Control-Allow-Headers", "Authorization, Content-Type");
        writer.header("Access-Control-Max-Age", "600");
        writer.finish(NO_CONTENT, Bytes::new())
    }
}

impl PreparedAsset {
    fn new(file: Asset) -> Self {
        let name = file.path.rsplit('/').next().unwrap_or_default();
        // The entity tags of all variants contain the digest of the uncompressed file, because the variants always
        // change together.
        let digest = hexadecimal(&Sha1::digest(&file.bytes));
        let variant = |(encoding, bytes): (&'static str, Option<Bytes>)| {
            let bytes = bytes.filter(|bytes| bytes.len() < file.bytes.len())?;
            Some((encoding, Variant { bytes, etag: format!("\"{digest}-{encoding}\"") }))
        };
        Self {
            content_type: content_type(name),
            cache: if has_digest(name) { IMMUTABLE } else { REVALIDATE },
            compressed: [("br", file.brotli), ("gzip", file.gzip)].into_iter().filter_map(variant).collect(),
            plain: Variant { bytes: file.bytes, etag: format!("\"{digest}\"") },
        }
    }
}

/// Builder of an HTTP response. It starts with the headers that all responses have, such as the security headers.
struct ResponseWriter {
    headers: String,
}

impl ResponseWriter {
    fn new(now: Timestamp, is_last: bool, allowed_origins: &AllowedOrigins, host: &str) -> Self {
        let mut writer = Self { headers: String::with_capacity(1_024) };
        let date =
            UNIX_EPOCH.checked_add(Duration::from_millis(now.0.min(DATE_MS_MAX))).unwrap_or(UNIX_EPOCH);
        writer.header("Date", &httpdate::fmt_http_date(date));
        if is_last {
            writer.header("Connection", "close");
        }
        writer.header("Content-Security-Policy", &content_security_policy(allowed_origins, host));
        for (name, value) in SECURITY {
            writer.header(name, value);
        }
        writer
    }

    fn header(&mut self, name: &str, value: &str) {
        // A string can always be written to.
        let _ = write!(self.headers, "{name}: {value}\r\n");
    }

    /// Lets a page of `origin` read the response, also to a request with cookies.
    fn allow_origin(&mut self, origin: &str) {
        self.header("Access-Control-Allow-Origin", origin);
        self.header("Access-Control-Allow-Credentials", "true");
        self.header("Vary", "Origin");
    }

    fn asset(mut self, asset: &PreparedAsset, head: &RequestHead, is_head: bool) -> Response {
        let compressed = encodings::preferred(head, &asset.compressed);
        let variant = compressed.map_or(&asset.plain, |(_, variant)| variant);
        self.header("ETag", &variant.etag);
        self.header("Cache-Control", asset.cache);
        if !asset.compressed.is_empty() {
            self.header("Vary", "Accept-Encoding");
        }
        if is_known(head, &variant.etag) {
            return self.finish(NOT_MODIFIED, Bytes::new());
        }
        if let Some((encoding, _)) = compressed {
            self.header("Content-Encoding", encoding);
        }
        self.header("Content-Type", asset.content_type);
        self.header("Content-Length", &variant.bytes.len().to_string());
        self.finish(OK, if is_head { Bytes::new() } else { variant.bytes.clone() })
    }

    /// Returns an error response with `status` and the plain-text explanation `text`. The body is omitted if `is_head`
    /// is set, for a HEAD request.
    fn note(mut self, status: (u16, &str), text: &'static str, is_head: bool) -> Response {
        self.header("Cache-Control", "no-store");
        self.header("Content-Type", TEXT);
        self.header("Content-Length", &text.len().to_string());
        self.finish(status, if is_head { Bytes::new() } else { Bytes::from_static(text.as_bytes()) })
    }

    fn finish(self, (number, phrase): (u16, &str), body: Bytes) -> Response {
        Response { head: format!("HTTP/1.1 {number} {phrase}\r\n{}\r\n", self.headers), body }
    }
}

/// End of the year 9999 in Unix milliseconds, the latest time that HTTP dates can express.
const DATE_MS_MAX: u64 = 253_402_300_799_000; // layout

/// Security headers of each response, besides the content security policy. They forbid browsers to guess content types,
/// to show the pages inside other pages, and to tell other sites the address of a page.
const SECURITY: &[(&str, &str)] = &[
    ("X-Content-Type-Options", "nosniff"),
    ("X-Frame-Options", "DENY"),
    ("Referrer-Policy", "no-referrer"),
    ("Cross-Origin-Opener-Policy", "same-origin"),
    ("Cross-Origin-Embedder-Policy", "require-corp"),
    ("Cross-Origin-Resource-Policy", "same-origin"),
    ("Permissions-Policy", "camera=(), geolocation=(), microphone=(self), payment=(), usb=()"),
];

/// Returns the value of the header `Content-Security-Policy`, which restricts pages to resources of their own origin.
/// It also lists the server's WebSocket URL, because in older browsers `'self'` does not cover WebSockets. Pictures and
/// sounds that the page has decrypted are blobs.
fn content_security_policy(allowed_origins: &AllowedOrigins, host: &str) -> String {
    // An IPv6 address cannot be written in a content security policy.
    let socket = if host.starts_with('[') {
        String::new()
    } else {
        " ".to_owned() + &allowed_origins.websocket_source(host)
    };
    format!(
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:; \
         media-src blob:; connect-src 'self'{socket}; font-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
         form-action 'none'; frame-ancestors 'none'"
    )
}

/// Returns `true` if the request's `If-None-Match` header matches `etag`, which means that the browser has the current
/// version of the file in its cache.
fn is_known(head: &RequestHead, etag: &str) -> bool {
    head.elements("if-none-match")
        .any(|one| one == b"*" || one.strip_prefix(b"W/").unwrap_or(one) == etag.as_bytes())
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit_once('.').map(|(_, ending)| ending) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("json" | "map") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        Some("txt") => TEXT,
        _ => "application/octet-stream",
    }
}

fn has_digest(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default();
    stem.rsplit_once('-').is_some_and(|(_, digest)| {
        digest.len() == NAME_DIGEST_CHARACTERS
            && digest.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'2'..=b'7'))
    })
}

fn hexadecimal(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut text, byte| {
        // A string can always be written to.
        let _ = write!(text, "{byte:02x}");
        text
    })
}

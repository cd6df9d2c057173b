//! Tests the HTTP server of a web listener. It needs limited memory, and its answers do not depend on how the input is
//! divided. It sends nothing after the last response, and serves only existing files.

use std::sync::Arc;

use bytes::Bytes;
use iris_http::{AllowedOrigins, ApiResponse, Asset, Assets, HttpConnection, Site};
use iris_server_limits::{
    API_V2_BODY_BYTES_MAX, HTTP_CHUNK_METADATA_BYTES_MAX, HTTP_HEAD_BYTES_MAX, HTTP_RESPONSES_MAX,
};
use iris_types::{Monotonic, Timestamp};

const NOW: Monotonic = Monotonic(1_000);
const BODY: &str = "the body of the only file";

/// Tests one input. Its first byte decides into how large pieces the rest is divided when it arrives.
pub(crate) fn run(input: &[u8]) {
    let Some((piece, bytes)) = input.split_first() else { return };
    let whole = outcome(bytes, bytes.len().max(1));
    assert!(whole == outcome(bytes, usize::from(piece % 64) + 1), "a cut changes the outcome");
}

#[derive(PartialEq, Eq)]
struct Outcome {
    told: String,
    is_closing: bool,
    upgraded_at: Option<usize>,
}

fn outcome(bytes: &[u8], piece: usize) -> Outcome {
    let file = Asset {
        path: "index.html".to_owned(),
        bytes: Bytes::from_static(BODY.as_bytes()),
        gzip: None,
        brotli: None,
    };
    let site = Site {
        assets: Arc::new(Assets::new([file])),
        allowed_origins: AllowedOrigins::secure(Vec::new()),
        proxies: Arc::default(),
    };
    let (mut connection, mut out) = (HttpConnection::new(NOW), Vec::new());
    let (mut taken, mut upgraded_at) = (0, None);
    for piece in bytes.chunks(piece) {
        let progress = connection.receive(piece, &site, Timestamp(0));
        let responses = 4 * HTTP_RESPONSES_MAX * size_of::<Bytes>();
        let body = 2 * (API_V2_BODY_BYTES_MAX + HTTP_CHUNK_METADATA_BYTES_MAX);
        assert!(connection.heap_bytes() <= HTTP_HEAD_BYTES_MAX + body + responses);
        taken += progress.consumed;
        if progress.is_upgraded {
            upgraded_at = Some(taken);
            break;
        }
        assert_eq!(progress.consumed, piece.len(), "something is left over");
    }
    if let Some(request) = connection.take_api_request(NOW) {
        assert!(request.body.len() <= API_V2_BODY_BYTES_MAX);
        let body = format!("{:?}", request.body).into();
        connection.respond_to_api(
            ApiResponse { status: (202, "Accepted"), headers: Vec::new(), body },
            &site,
            Timestamp(0),
        );
    }
    while connection.transmit(97, NOW, &mut out) {}
    assert_eq!(connection.pending_output_bytes(), 0);
    let told = String::from_utf8(out).unwrap_or_default();
    let responses = told.matches("\r\n\r\n").count() - told.matches("HTTP/1.1 100 Continue\r\n").count();
    assert!(responses <= HTTP_RESPONSES_MAX + 1, "{responses} responses");
    assert!(told.matches(BODY).count() <= told.matches("HTTP/1.1 200 OK\r\n").count());
    assert!(bytes.is_empty() || told.is_empty() || told.starts_with("HTTP/1.1 "));
    Outcome { told, is_closing: connection.is_closing(), upgraded_at }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let get = |path: &str, more: &str| format!("GET {path} HTTP/1.1\r\nHost: example.org\r\n{more}\r\n");
    let websocket = get(
        "/ws",
        "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
         Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n",
    );
    let requests = [
        get("/", ""),
        get("/index.html", "If-None-Match: *\r\nAccept-Encoding: gzip, br\r\n"),
        get("/", "Connection: close\r\n"),
        get("/nothing", "").replace("GET", "HEAD"),
        get("/", "").replace("GET", "POST"),
        get("/", "Content-Length: 4\r\n"),
        get("/api/v1/token", "Content-Length: 2\r\n").replace("GET", "POST") + "{}",
        get("/api/v1/token", "Transfer-Encoding: chunked\r\nExpect: 100-continue\r\n").replace("GET", "POST")
            + "1;a=b\r\n{\r\n01\r\n}\r\n0\r\nTrailer: c\r\n\r\n",
        get("/api/v1/token", "Origin: https://example.org\r\n").replace("GET", "OPTIONS"),
        get("/api/v2/a?b", "Transfer-Encoding: chunked\r\n").replace("GET", "PUT") + "2\r\n{}\r\n0\r\n\r\n",
        get("/api/v2/a", "Origin: https://example.org\r\n"),
        get("/api/v2/a", "").replace("GET", "HEAD"),
        get("https://example.org/?a", "Accept-Encoding: gzip;q=0.5, *;q=0\r\n"),
        get("/", "").repeat(12),
        get("/", "") + &websocket,
        websocket + "frames",
        "GET / HTTP/1.1\r\n".to_owned(),
    ];
    requests.iter().map(|request| [&[9][..], request.as_bytes()].concat()).collect()
}

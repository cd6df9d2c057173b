//! Requests to a web listener, in any pieces, and the exact bytes of its responses.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

mod api;
mod api_v2;
mod bodies;
mod files;

use std::sync::Arc;

use bytes::Bytes;
use iris_http::proxy::{ForwardedError, Proxies};
use iris_http::websocket::UpgradeError;
use iris_http::{AllowedOrigins, Asset, Assets, HttpConnection, Site};
use iris_server_limits::{HTTP_CONNECTION_MS_MAX, HTTP_HEAD_BYTES_MAX, HTTP_HEADERS_MAX, HTTP_RESPONSES_MAX};
use iris_types::limits::HTTP_HEAD_MS_MAX;
use iris_types::{Monotonic, Timestamp};

const NOW: Monotonic = Monotonic(1_000);
/// Sun, 06 Nov 1994 08:49:37 GMT, the example of RFC 9110.
const WALL: Timestamp = Timestamp(784_111_777_000);
const DATE: &str = "Date: Sun, 06 Nov 1994 08:49:37 GMT\r\n";
const SECURITY: &str = "Content-Security-Policy: default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
     style-src 'self'; img-src 'self' data: blob:; media-src blob:; \
     connect-src 'self' wss://iris.test; font-src 'self'; \
     manifest-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'\r\n\
     X-Content-Type-Options: nosniff\r\n\
     X-Frame-Options: DENY\r\n\
     Referrer-Policy: no-referrer\r\n\
     Cross-Origin-Opener-Policy: same-origin\r\n\
     Cross-Origin-Embedder-Policy: require-corp\r\n\
     Cross-Origin-Resource-Policy: same-origin\r\n\
     Permissions-Policy: camera=(), geolocation=(), microphone=(self), payment=(), usb=()\r\n";
const WEBSOCKET: &str = "GET /ws HTTP/1.1\r\nHost: iris.test\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
     Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
/// SHA-1 of `<p>`.
const INDEX: &str = "\"63ada55c0ba212a5b1f8d5a70890788f00972bf4\"";

fn site() -> Site {
    let file = |path: &str, bytes: &'static str, gzip: Option<&'static str>| Asset {
        path: path.to_owned(),
        bytes: Bytes::from_static(bytes.as_bytes()),
        gzip: gzip.map(|gzip| Bytes::from_static(gzip.as_bytes())),
        brotli: None,
    };
    let assets = Assets::new([
        file("index.html", "<p>", None),
        Asset {
            brotli: Some(Bytes::from_static(b"(br)")),
            ..file("both.js", "let application;", Some("(short)"))
        },
        file("assets/app-7XQ2MN4K.js", "let application;", Some("(short)")),
        file("assets/terminal-listener.css", "p{}", Some("longer than plain")),
        file("assets/core_bg.wasm", "\0asm", None),
        file("data.unknown", "?", None),
    ]);
    Site {
        assets: Arc::new(assets),
        allowed_origins: AllowedOrigins::secure(Vec::new()),
        proxies: Arc::default(),
    }
}

fn get(path: &str, more: &str) -> String {
    format!("GET {path} HTTP/1.1\r\nHost: iris.test\r\n{more}\r\n")
}

/// Returns the responses to `sent`, received in pieces of `size`, and `true` if the connection closes behind them.
fn answered(sent: &str, size: usize) -> (String, bool) {
    let (site, mut connection, mut out) = (site(), HttpConnection::new(NOW), Vec::new());
    for piece in sent.as_bytes().chunks(size) {
        let progress = connection.receive(piece, &site, WALL);
        assert!(!progress.is_upgraded && progress.consumed == piece.len());
        assert!(connection.heap_bytes() <= HTTP_HEAD_BYTES_MAX + 2_000, "{connection:?}");
    }
    while connection.transmit(7, NOW, &mut out) {}
    assert_eq!(connection.pending_output_bytes(), 0);
    (String::from_utf8(out).unwrap(), connection.is_closing())
}

fn check(sent: &str, status: &str, headers: &str, body: &str) {
    let expected = format!("HTTP/1.1 {status}\r\n{DATE}{SECURITY}{headers}\r\n{body}");
    for size in [1, 7, sent.len()] {
        let (told, is_closing) = answered(sent, size);
        assert_eq!(told, expected, "{sent}");
        assert!(!is_closing);
    }
}

#[test]
fn file_is_served_with_all_headers() {
    let html = "Content-Type: text/html; charset=utf-8\r\nContent-Length: 3\r\n";
    let headers = format!("ETag: {}\r\nCache-Control: no-cache\r\n{html}", digest("/"));
    check(&get("/", ""), "200 OK", &headers, "<p>");
    check(&get("/index.html", ""), "200 OK", &headers, "<p>");
    check(&get("/?a=b", "Accept-Encoding: gzip\r\n"), "200 OK", &headers, "<p>");
    check(&get("/", "").replace("GET", "HEAD"), "200 OK", &headers, "");
}

#[test]
fn brotli_is_preferred_to_gzip() {
    for (accepted, encoding, body) in [("gzip, br", "br", "(br)"), ("gzip", "gzip", "(short)")] {
        let (told, _) = answered(&get("/both.js", &format!("Accept-Encoding: {accepted}\r\n")), 9);
        let headers = [format!("Content-Encoding: {encoding}\r\n"), format!("-{encoding}\"\r\n")];
        assert!(told.ends_with(body) && headers.iter().all(|header| told.contains(header)), "{told}");
    }
}

#[test]
fn encoding_with_the_highest_weight_is_served() {
    for (accepted, body) in [
        ("gzip;q=1.0, identity;q=0.5", "(short)"),
        ("br;q=0.9, gzip", "(short)"),
        ("gzip ; Q=0.001, br;q=0", "(short)"),
        ("gzip;q=0.5,,br;q=0.5", "(br)"),
        ("*", "(br)"),
        ("*;q=0.1, br;q=0", "(short)"),
        ("gzip;q=0.5, identity", "let application;"),
        ("gzip;q=2, br;q=NaN", "let application;"),
        ("*;q=0", "let application;"),
    ] {
        let (told, _) = answered(&get("/both.js", &format!("Accept-Encoding: {accepted}\r\n")), 9);
        assert!(told.ends_with(body), "{accepted}: {told}");
    }
}

#[test]
fn absolute_target_large_cookies_and_a_leading_empty_line_change_nothing() {
    let expected = answered(&get("/", ""), 9);
    for sent in [
        get("https://iris.test/index.html?a=b", ""),
        get("HTTP://iris.test", ""),
        get("https://iris.test?a=/b", "").replace("Host: iris.test", "Host: ignored.test"),
        get("/", &format!("Cookie: {}\r\n", format!("a={}; ", "b".repeat(4_000)).repeat(7))),
        format!("\r\n{}", get("/", "")),
    ] {
        assert_eq!(answered(&sent, 9), expected, "{sent}");
    }
}

#[test]
fn compressed_file_is_served_if_the_client_accepts_it() {
    let etag = digest("/assets/app-7XQ2MN4K.js");
    let gzip = etag.replace("\"", "") + "-gzip";
    let cache = "Cache-Control: public, max-age=31536000, immutable\r\nVary: Accept-Encoding\r\n";
    let script = "Content-Type: text/javascript; charset=utf-8\r\n";
    let path = "/assets/app-7XQ2MN4K.js";
    for accepted in ["gzip", "br, GZIP", "deflate,gzip , br"] {
        check(
            &get(path, &format!("Accept-Encoding: {accepted}\r\n")),
            "200 OK",
            &format!("ETag: \"{gzip}\"\r\n{cache}Content-Encoding: gzip\r\n{script}Content-Length: 7\r\n"),
            "(short)",
        );
    }
    for accepted in ["", "Accept-Encoding: br\r\n", "Accept-Encoding: gzip;q=0\r\n"] {
        let headers = format!("ETag: {etag}\r\n{cache}{script}Content-Length: 16\r\n");
        check(&get(path, accepted), "200 OK", &headers, "let application;");
    }
    // A compressed file that is not smaller is not used. A name without a digest is checked again each time.
    let (told, _) = answered(&get("/assets/terminal-listener.css", "Accept-Encoding: gzip\r\n"), 9);
    assert!(told.ends_with("\r\n\r\np{}") && told.contains("no-cache") && !told.contains("Vary"), "{told}");
}

#[test]
fn cached_file_is_not_sent_again() {
    let etag = digest("/");
    let headers = format!("ETag: {etag}\r\nCache-Control: no-cache\r\n");
    for known in [&etag, "*", &format!("W/{etag}"), &format!("\"x\", {etag}")] {
        check(&get("/", &format!("If-None-Match: {known}\r\n")), "304 Not Modified", &headers, "");
    }
    for other in ["\"x\"", "", "78ccc3dd", &etag.replace("\"", "")] {
        assert!(
            answered(&get("/", &format!("If-None-Match: {other}\r\n")), 9).0.starts_with("HTTP/1.1 200 ")
        );
    }
    // Each variant has its own entity tag.
    let path = "/assets/app-7XQ2MN4K.js";
    let plain = format!("If-None-Match: {}\r\nAccept-Encoding: gzip\r\n", digest(path));
    assert!(answered(&get(path, &plain), 9).0.starts_with("HTTP/1.1 200 "));
}

#[test]
fn missing_file_and_wrong_method_get_their_status() {
    let note = |text: &str| {
        format!(
            "Cache-Control: no-store\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: {}\r\n",
            text.len()
        )
    };
    let nothing = "There is nothing here.\n";
    for path in
        ["/favicon.ico", "/assets", "/assets/", "//", "/../index.html", "/%69ndex.html", "/ws/", "/WS"]
    {
        check(&get(path, ""), "404 Not Found", &note(nothing), nothing);
    }
    check(&get("/x", "").replace("GET", "HEAD"), "404 Not Found", &note(nothing), "");
    let only = "Only GET and HEAD are answered here.\n";
    for method in ["POST", "PUT", "DELETE", "OPTIONS", "get"] {
        let sent = get("/", "").replacen("GET", method, 1);
        check(&sent, "405 Method Not Allowed", &format!("Allow: GET, HEAD\r\n{}", note(only)), only);
    }
}

#[test]
fn content_type_follows_from_the_file_name() {
    for (path, expected) in
        [("/assets/core_bg.wasm", "application/wasm"), ("/data.unknown", "application/octet-stream")]
    {
        assert!(
            answered(&get(path, ""), 9).0.contains(&format!("\r\nContent-Type: {expected}\r\n")),
            "{path}"
        );
    }
}

#[test]
fn requests_are_answered_in_order_up_to_the_first_fault() {
    let (told, is_closing) = answered(&(get("/", "") + &get("/x", "") + &get("/", "")), 50);
    assert_eq!((told.matches("HTTP/1.1 ").count(), is_closing), (3, false));
    let (told, is_closing) = answered(&(get("/", "Connection: close\r\n") + &get("/", "")), 50);
    assert_eq!((told.matches("HTTP/1.1 200 OK").count(), is_closing), (1, true));
    assert!(told.contains("\r\nConnection: close\r\n"));
    // nginx uses HTTP/1.0 by default.
    let (told, is_closing) = answered(&get("/", "").replace("HTTP/1.1", "HTTP/1.0").repeat(2), 50);
    assert_eq!((told.matches("HTTP/1.1 200 OK").count(), is_closing), (1, true));
    assert!(told.contains("\r\nConnection: close\r\n"));
    let faults = [
        ("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc".to_owned(), "400 Bad Request"),
        ("GET / HTTP/1.0\r\n\r\n".to_owned(), "400 Bad Request"),
        ("GET / HTTP/1.1\r\n\r\n".to_owned(), "400 Bad Request"),
        (
            get("/", &format!("X: {}\r\n", "x".repeat(HTTP_HEAD_BYTES_MAX))),
            "431 Request Header Fields Too Large",
        ),
        ("\u{16}\u{3}\u{1}\u{2}".to_owned(), "400 Bad Request"),
        (get("/ws", ""), "426 Upgrade Required"),
        (WEBSOCKET.replace("GET", "HEAD"), "405 Method Not Allowed"),
        (
            WEBSOCKET.replace("Host: iris.test", "Host: iris.test\r\nOrigin: https://evil.example"),
            "403 Forbidden",
        ),
        (get("/", "") + WEBSOCKET, "400 Bad Request"),
    ];
    for (sent, status) in faults {
        let (told, is_closing) = answered(&(sent.clone() + &get("/", "")), sent.len() + 10);
        assert!(told.contains(&format!("HTTP/1.1 {status}\r\nConnection: close")), "{sent}: {told}");
        let has_reason = told.contains("\r\n\r\nThe request is refused: ");
        assert!(is_closing && has_reason != sent.starts_with("HEAD"), "{told}");
    }
}

/// A browser loads a page and its files again and again over one connection, because the limits hold for each head.
#[test]
fn connection_serves_any_number_of_requests() {
    let (site, mut connection, mut out) = (site(), HttpConnection::new(NOW), Vec::new());
    let request = get("/", &"X: y\r\n".repeat(HTTP_HEADERS_MAX - 1));
    let times = 3 * HTTP_HEAD_BYTES_MAX / request.len();
    for _ in 0..times {
        connection.receive(request.as_bytes(), &site, WALL);
        while connection.transmit(1_000_000, NOW, &mut out) {}
    }
    let told = String::from_utf8(out).unwrap();
    assert_eq!((told.matches("HTTP/1.1 200 OK").count(), connection.is_closing()), (times, false));
}

#[test]
fn pipelined_requests_beyond_the_limit_close_the_connection() {
    let (told, is_closing) = answered(&get("/", "").repeat(HTTP_RESPONSES_MAX + 5), 1_000_000);
    assert_eq!(told.matches("HTTP/1.1 200 OK").count(), HTTP_RESPONSES_MAX);
    assert_eq!(told.matches("Connection: close").count(), 1);
    assert!(is_closing);
    let (told, is_closing) = answered(&get("/", "").repeat(HTTP_RESPONSES_MAX - 1), 1_000_000);
    assert_eq!((told.matches("HTTP/1.1 200 OK").count(), is_closing), (HTTP_RESPONSES_MAX - 1, false));
}

#[test]
fn websocket_frames_may_follow_the_request_at_once() {
    let (site, mut connection, mut out) = (site(), HttpConnection::new(NOW), Vec::new());
    connection.receive(get("/", "").as_bytes(), &site, WALL);
    while connection.transmit(100, NOW, &mut out) {}
    out.clear();
    let progress = connection.receive((WEBSOCKET.to_owned() + "frames").as_bytes(), &site, WALL);
    assert!(progress.is_upgraded);
    assert_eq!(progress.consumed, WEBSOCKET.len());
    assert!(connection.transmit(usize::MAX, NOW, &mut out));
    assert!(out.starts_with(b"HTTP/1.1 101 Switching Protocols\r\n"));
}

#[test]
fn request_for_another_host_without_tls_is_forbidden() {
    let site = Site { allowed_origins: AllowedOrigins::loopback(7_445), ..site() };
    for (host, status) in [("localhost:7445", "200 OK"), ("evil.example:7445", "403 Forbidden")] {
        let (mut connection, mut out) = (HttpConnection::new(NOW), Vec::new());
        connection.receive(get("/", "").replace("iris.test", host).as_bytes(), &site, WALL);
        connection.transmit(usize::MAX, NOW, &mut out);
        assert!(out.starts_with(format!("HTTP/1.1 {status}").as_bytes()), "{host}");
    }
}

/// A proxy's connection carries requests of many clients, and browsers know the server by the proxy's name.
#[test]
fn forwarded_request_has_the_client_and_host_of_the_proxy_header() {
    let proxies = Proxies { x_forwarded_for: vec!["10.0.0.1".parse().unwrap()], ..Proxies::default() };
    let site = Site { proxies: Arc::new(proxies), ..site() };
    let proxy = "10.0.0.1".parse().unwrap();
    let told = "Origin: https://chat.example.org\r\nX-Forwarded-For: 192.0.2.7\r\n";
    let named = told.to_owned() + "X-Forwarded-Host: chat.example.org\r\n";
    let websocket = |headers: &str| WEBSOCKET.replace("\r\n\r\n", &format!("\r\n{headers}\r\n"));
    let ask = |request: &str| {
        let (mut connection, mut out) = (HttpConnection::behind(proxy, NOW), Vec::new());
        let progress = connection.receive(request.as_bytes(), &site, WALL);
        while connection.transmit(usize::MAX, NOW, &mut out) {}
        (progress, String::from_utf8(out).unwrap())
    };
    let (progress, answer) = ask(&(get("/", &named)));
    assert!(answer.starts_with("HTTP/1.1 200 OK") && answer.contains("wss://chat.example.org;"), "{answer}");
    assert_eq!(progress.refused, None);
    let (progress, _) = ask(&websocket(&named));
    assert_eq!((progress.is_upgraded, progress.client), (true, "192.0.2.7".parse().ok()));
    let (progress, _) = ask(&websocket(told));
    assert_eq!(progress.refused, Some(UpgradeError::Forbidden), "the page is not of iris.test");
    let (progress, answer) = ask(&get("/", ""));
    assert_eq!(progress.refused, Some(UpgradeError::Forwarded(ForwardedError::Missing)));
    assert!(answer.starts_with("HTTP/1.1 400 Bad Request"), "{answer}");
    // Headers from other addresses are ignored.
    let (mut direct, mut out) = (HttpConnection::new(NOW), Vec::new());
    assert!(!direct.receive(websocket(&named).as_bytes(), &site, WALL).is_upgraded);
    direct.transmit(usize::MAX, NOW, &mut out);
    assert!(out.starts_with(b"HTTP/1.1 403 Forbidden"));
}

#[test]
fn slow_head_and_slow_responses_close_the_connection() {
    let (site, mut connection, mut out) = (site(), HttpConnection::new(NOW), Vec::new());
    let late = NOW.plus_millis(HTTP_HEAD_MS_MAX);
    assert_eq!(connection.deadline(), Some(late));
    connection.receive(b"GET / HTTP", &site, WALL);
    assert_eq!(connection.deadline(), Some(late));
    connection.receive(b"/1.1\r\nHost: a\r\n\r\n", &site, WALL);
    let end = NOW.plus_millis(HTTP_CONNECTION_MS_MAX);
    assert_eq!(connection.deadline(), Some(end), "it is the client that is waited for");
    let later = NOW.plus_millis(60_000);
    connection.handle_deadline(later);
    assert!(!connection.is_closing());
    connection.transmit(usize::MAX, later, &mut out);
    assert_eq!(connection.deadline(), Some(later.plus_millis(HTTP_HEAD_MS_MAX)));
    connection.receive(get("/", "").as_bytes(), &site, WALL);
    assert_eq!(connection.deadline(), Some(end));
    connection.handle_deadline(end);
    assert_eq!((connection.is_closing(), connection.pending_output_bytes()), (true, 0));
    assert_eq!(connection.deadline(), None);

    let mut silent = HttpConnection::new(NOW);
    silent.handle_deadline(Monotonic(late.0 - 1));
    assert!(!silent.is_closing());
    silent.handle_deadline(late);
    assert!(silent.is_closing() && !silent.transmit(usize::MAX, late, &mut out));
}

#[test]
fn debug_output_hides_cookies_and_links() {
    let (site, mut connection) = (site(), HttpConnection::new(NOW));
    connection.receive(get("/secret", "Cookie: secret\r\n").as_bytes(), &site, WALL);
    connection.receive(b"GET /secret", &site, WALL);
    assert!(!format!("{connection:?}").contains("secret"));
}

/// Returns the entity tag of a file from its first response.
fn digest(path: &str) -> String {
    let (told, _) = answered(&get(path, ""), 1_000_000);
    let line = told.lines().find(|line| line.starts_with("ETag: ")).unwrap();
    let etag = line.trim_start_matches("ETag: ").to_owned();
    assert!(path != "/" || etag == INDEX, "{etag}");
    etag
}

//! Requests to the HTTP API: their bodies, and the responses that come later.

use iris_http::{AllowedOrigins, ApiResponse, HttpConnection, Site};
use iris_server_limits::{API_BODY_BYTES_MAX, HTTP_CONNECTION_MS_MAX};
use iris_types::limits::HTTP_HEAD_MS_MAX;

use super::{NOW, WALL, answered, get, site};

fn post(more: &str, body: &str) -> String {
    get("/api/v1/token", more).replace("GET", "POST") + body
}

fn receiving(sent: &str, size: usize) -> HttpConnection {
    let mut connection = HttpConnection::new(NOW);
    for piece in sent.as_bytes().chunks(size) {
        connection.receive(piece, &site(), WALL);
    }
    connection
}

/// Responds to the waiting request, and returns all output.
fn respond(connection: &mut HttpConnection) -> String {
    assert!(!connection.is_closing());
    connection.respond_to_api(
        ApiResponse { status: (200, "OK"), headers: Vec::new(), body: "{}".into() },
        &site(),
        WALL,
    );
    let mut out = Vec::new();
    while connection.transmit(7, NOW, &mut out) {}
    String::from_utf8(out).unwrap()
}

#[test]
fn request_is_passed_on_whole_and_the_connection_stays_open() {
    for size in [1, 7, 1_000] {
        let mut connection =
            receiving(&post("Origin: https://iris.test\r\nContent-Length: 5\r\n", "hell"), size);
        assert!(connection.take_api_request(NOW).is_none());
        connection.receive(b"o", &site(), WALL);
        let request = connection.take_api_request(NOW).unwrap();
        assert_eq!(
            (&request.body[..], request.origin.as_deref()),
            (&b"hello"[..], Some("https://iris.test"))
        );
        assert!(connection.take_api_request(NOW).is_none());
        assert!(respond(&mut connection).ends_with("Cache-Control: no-store\r\nContent-Length: 2\r\n\r\n{}"));
        assert!(!connection.is_closing());
    }
}

#[test]
fn request_behind_an_unanswered_one_is_dropped_and_the_connection_closes() {
    let mut connection =
        receiving(&(get("/", "") + &post("Content-Length: 1\r\n", "1") + &get("/", "")), 1_000);
    assert_eq!(connection.take_api_request(NOW).unwrap().body, b"1");
    let told = respond(&mut connection);
    assert!(
        told.matches("HTTP/1.1 200").count() == 2 && told.ends_with("{}") && connection.is_closing(),
        "{told}"
    );
}

#[test]
fn foreign_origins_and_ambiguous_or_long_bodies_are_refused() {
    let length = |length: &str| post(&format!("Content-Length: {length}\r\n"), "");
    let cases = [
        (post("Origin: https://evil.example\r\n", ""), "403"),
        (post("Origin: null\r\n", ""), "403"),
        (post("Content-Length: 1\r\nContent-Length: 1\r\n", "1"), "400"),
        (length("+1"), "400"),
        (length("1, 1"), "400"),
        (length(""), "400"),
        (length("1").replace("POST", "HEAD"), "400"),
        (length(&(API_BODY_BYTES_MAX + 1).to_string()), "413"),
        (length(&"9".repeat(30)), "413"),
    ];
    for (sent, status) in cases {
        let (told, is_closing) = answered(&sent, 3);
        assert!(told.starts_with(&format!("HTTP/1.1 {status}")) && is_closing, "{sent}: {told}");
    }
}

#[test]
fn slow_body_is_cut_off_but_a_complete_request_gets_its_response() {
    let mut slow = receiving(&post("Content-Length: 5\r\n", "he"), 1_000);
    slow.handle_deadline(NOW.plus_millis(HTTP_HEAD_MS_MAX));
    let mut told = Vec::new();
    slow.transmit(usize::MAX, NOW, &mut told);
    assert!(slow.is_closing() && told.starts_with(b"HTTP/1.1 408 "));
    let (mut late, end) = (receiving(&post("", ""), 1_000), NOW.plus_millis(HTTP_CONNECTION_MS_MAX));
    late.take_api_request(end).unwrap();
    late.handle_deadline(end.plus_millis(1_000));
    late.close();
    assert!(respond(&mut late).contains("Connection: close") && late.is_closing());
}

#[test]
fn only_a_listed_origin_passes_the_preflight_and_may_read_the_response() {
    let site =
        Site { allowed_origins: AllowedOrigins::secure(vec!["https://app.test".to_owned()]), ..site() };
    let told = |method: &str, origin: &str| {
        let mut connection = HttpConnection::new(NOW);
        let sent = post(&format!("Origin: {origin}\r\n"), "").replace("POST", method);
        connection.receive(sent.as_bytes(), &site, WALL);
        if connection.take_api_request(NOW).is_some() {
            return respond(&mut connection);
        }
        let mut out = Vec::new();
        connection.transmit(usize::MAX, NOW, &mut out);
        String::from_utf8(out).unwrap()
    };
    let allowed =
        "Access-Control-Allow-Origin: https://app.test\r\nAccess-Control-Allow-Credentials: true\r\n";
    let preflight = told("OPTIONS", "https://app.test");
    assert!(preflight.starts_with("HTTP/1.1 204 ") && preflight.contains(allowed), "{preflight}");
    assert!(preflight.contains("Allow-Headers: Authorization, Content-Type\r\n"), "{preflight}");
    assert!(told("POST", "https://app.test").contains(allowed));
    for origin in ["https://other.test", "http://app.test", "null"] {
        let refused = told("OPTIONS", origin);
        assert!(refused.starts_with("HTTP/1.1 403 ") && !refused.contains("Access-Control"), "{refused}");
        assert!(refused.contains("`origins` in [web]"), "{refused}");
    }
}

//! The rules of the transport that differ under `/api/v2/`, and the refusals that it shares with the rest of `/api/`.

use iris_http::{ApiResponse, HttpConnection};
use iris_server_limits::{API_V2_BODY_BYTES_MAX, HTTP_HEAD_BYTES_MAX};
use iris_types::limits::HTTP_HEAD_MS_MAX;
use serde_json::Value;

use super::{NOW, WALL, get, site};

const CHUNKED: &str = "Transfer-Encoding: chunked\r\n";

fn put(more: &str, body: &str) -> String {
    get("/api/v2/a?b", more).replace("GET", "PUT") + body
}

fn receiving(sent: &str) -> HttpConnection {
    let mut connection = HttpConnection::new(NOW);
    connection.receive(sent.as_bytes(), &site(), WALL);
    connection
}

fn output(connection: &mut HttpConnection) -> String {
    let mut out = Vec::new();
    connection.transmit(usize::MAX, NOW, &mut out);
    String::from_utf8(out).unwrap()
}

/// Returns the status of the problem with which the connection ends.
fn problem_status(connection: &mut HttpConnection) -> u64 {
    let told = output(connection);
    let (head, body) = told.split_once("\r\n\r\n").unwrap();
    let problem: Value = serde_json::from_str(body).unwrap();
    assert!(connection.is_closing() && head.contains("Content-Type: application/problem+json"), "{told}");
    assert!(head.starts_with(&format!("HTTP/1.1 {} ", problem["status"])), "{told}");
    assert!(head.ends_with(&format!("Content-Length: {}", body.len())), "{told}");
    assert!(problem["code"].is_string() && problem["detail"].is_string(), "{told}");
    problem["status"].as_u64().unwrap()
}

#[test]
fn largest_body_is_passed_on() {
    let body = "x".repeat(API_V2_BODY_BYTES_MAX);
    let announced = put(&format!("Content-Length: {}\r\n", body.len()), &body);
    let chunked = put(CHUNKED, &format!("{:x}\r\n{body}\r\n0\r\n\r\n", body.len()));
    for sent in [announced, chunked] {
        assert_eq!(receiving(&sent).take_api_request(NOW).unwrap().body, body.as_bytes());
    }
}

#[test]
fn refusals_of_the_transport_are_problems() {
    let too_long = API_V2_BODY_BYTES_MAX + 1;
    for (sent, status) in [
        (put(&format!("Content-Length: {too_long}\r\n"), ""), 413),
        (put(CHUNKED, &format!("{too_long:x}\r\n")), 413),
        (put(CHUNKED, "x\r\n"), 400),
        (put(&format!("{CHUNKED}Content-Length: 1\r\n"), ""), 400),
        (put(&format!("Cookie: {}\r\n", "x".repeat(HTTP_HEAD_BYTES_MAX)), ""), 431),
        (put("Origin: https://iris.test\r\n", ""), 403),
        (put("Origin: https://iris.test\r\n", "").replace("PUT", "OPTIONS"), 403),
    ] {
        assert_eq!(problem_status(&mut receiving(&sent)), status, "{sent}");
    }
    for sent in ["PUT /api/v2/a HTTP/1.1\r\n".to_owned(), put("Content-Length: 2\r\n", "{")] {
        let mut slow = receiving(&sent);
        slow.handle_deadline(NOW.plus_millis(HTTP_HEAD_MS_MAX));
        assert_eq!(problem_status(&mut slow), 408, "{sent}");
    }
}

#[test]
fn refusals_are_problems_everywhere_under_the_api() {
    for path in ["/api/v1/token", "/api/v2/a", "/api/other"] {
        let post = |more: &str| get(path, more).replace("GET", "POST");
        let too_long = API_V2_BODY_BYTES_MAX + 1;
        for (sent, status) in [
            (post(&format!("Content-Length: {too_long}\r\n")), 413),
            (format!("{}{too_long:x}\r\n", post(CHUNKED)), 413),
            (post("Content-Length: many\r\n"), 400),
            (post("").replace("HTTP/1.1", "HTTP/7"), 400),
            (post("").replace('\r', ""), 400),
            (post("Origin: https://other.example\r\n"), 403),
            (post("Expect: more\r\n"), 417),
            (post(&"X: y\r\n".repeat(1_000)), 431),
            (get(&format!("{path}?{}", "x".repeat(HTTP_HEAD_BYTES_MAX)), ""), 431),
            (post("Transfer-Encoding: gzip, chunked\r\n"), 501),
        ] {
            assert_eq!(problem_status(&mut receiving(&sent)), status, "{sent}");
        }
        for sent in [format!("POST {path}"), post("Content-Length: 2\r\n")] {
            let mut slow = receiving(&sent);
            slow.handle_deadline(NOW.plus_millis(HTTP_HEAD_MS_MAX));
            assert_eq!(problem_status(&mut slow), 408, "{sent}");
        }
    }
}

#[test]
fn response_to_head_has_the_length_but_no_body() {
    let mut connection = receiving(&put("", "").replace("PUT", "HEAD"));
    connection.take_api_request(NOW).unwrap();
    let response = ApiResponse { status: (200, "OK"), headers: Vec::new(), body: "{}".into() };
    connection.respond_to_api(response, &site(), WALL);
    assert!(output(&mut connection).ends_with("Content-Length: 2\r\n\r\n"));
}

#[test]
fn listener_for_frames_serves_it_too() {
    let mut connection = HttpConnection::new(NOW);
    connection.serve_only_programs();
    connection.receive(put("Content-Length: 2\r\n", "{}").as_bytes(), &site(), WALL);
    assert_eq!(connection.take_api_request(NOW).unwrap().body, b"{}");
}

//! Requests for the parts of files: their checks before the body, their memory, and their deadlines.

use std::sync::Arc;

use iris_http::{ApiResponse, FileAction, FileGate, FileProblem, HttpConnection, PartMemory};
use iris_server_limits::{FILE_PROGRESS_BYTES, FILE_STALL_MS_MAX, HTTP_CONNECTION_MS_MAX};
use iris_types::files::FileGrant;
use iris_types::limits::FILE_PART_BYTES;
use iris_types::{Monotonic, Timestamp};

use super::{NOW, WALL, WEBSOCKET, site};

const ID: &str = "abababababababababababababababab";

/// Accepts the tickets `put` and `get` for a file of one whole part and 5 bytes, and has memory for one part.
#[derive(Default)]
struct Gate(Arc<()>);

impl Gate {
    fn is_reserved(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }
}

impl FileGate for Gate {
    fn verify(&self, ticket: &str, _: Timestamp) -> Option<FileGrant> {
        let grant = FileGrant::parse(&format!("{ticket}.0.{ID}-{ID}-1.{}.7", FILE_PART_BYTES + 5));
        grant.filter(|_| matches!(ticket, "put" | "get"))
    }

    fn reserve(&self, _: &FileGrant, _: FileAction) -> Result<PartMemory, FileProblem> {
        if self.is_reserved() {
            return Err(FileProblem::Busy);
        }
        Ok(Box::new(Arc::clone(&self.0)))
    }
}

fn head(method: &str, part: &str, ticket: &str, length: usize) -> String {
    format!(
        "{method} /files/{ID}{part} HTTP/1.1\r\nHost: iris.test\r\nAuthorization: Bearer {ticket}\r\n\
         Content-Length: {length}\r\n\r\n"
    )
}

fn after(gate: &Arc<Gate>, sent: &str) -> HttpConnection {
    let mut connection = HttpConnection::new(NOW);
    connection.serve_files(Arc::<Gate>::clone(gate));
    connection.receive(sent.as_bytes(), &site(), WALL);
    connection
}

fn output(connection: &mut HttpConnection) -> String {
    let mut out = Vec::new();
    while connection.transmit(1_000, NOW, &mut out) {}
    String::from_utf8(out).unwrap()
}

#[test]
fn wrong_request_is_refused_from_its_head_and_takes_no_memory() {
    let whole = head("PUT", "/0", "put", FILE_PART_BYTES);
    for (sent, status, name) in [
        (head("PUT", "/0", "forged", FILE_PART_BYTES), 401, "bad_ticket"),
        (whole.replace("Authorization", "Other"), 401, "bad_ticket"),
        (whole.replace("/ab", "/cd"), 401, "bad_ticket"),
        (head("PUT", "/0", "get", FILE_PART_BYTES), 401, "bad_ticket"),
        (head("GET", "/0", "put", 0), 401, "bad_ticket"),
        (head("PUT", "/0", "put", FILE_PART_BYTES - 1), 400, "bad_part"),
        (head("PUT", "/1", "put", usize::MAX), 400, "bad_part"),
        (head("PUT", "/2", "put", 5), 400, "bad_part"),
        (head("PUT", "/../1", "put", 5), 400, "bad_part"),
        (
            head("PUT", "/1", "put", 5).replace("Content-Length: 5", "Transfer-Encoding: chunked"),
            400,
            "bad_part",
        ),
        (head("GET", "", "get", 5), 400, "bad_part"),
        (head("DELETE", "/0", "put", 0), 405, "method_not_allowed"),
    ] {
        let gate = Arc::new(Gate::default());
        let mut connection = after(&gate, &sent);
        assert!(connection.take_file_request(NOW).is_none() && !gate.is_reserved(), "{sent}");
        let told = output(&mut connection);
        assert!(told.starts_with(&format!("HTTP/1.1 {status} ")) && told.contains(name), "{sent}{told}");
        assert_eq!(connection.is_closing(), !sent.contains("Content-Length: 0"), "{sent}");
    }
}

#[test]
fn part_holds_its_memory_from_the_head_on() {
    let gate = Arc::new(Gate::default());
    let mut first = after(&gate, &format!("{}he", head("PUT", "/1", "put", 5)));
    assert!(first.take_file_request(NOW).is_none());
    let told = output(&mut after(&gate, &head("GET", "/1", "get", 0)));
    assert!(told.starts_with("HTTP/1.1 503 ") && told.contains("Retry-After: 1\r\n"), "{told}");
    first.receive(b"llo", &site(), WALL);
    assert!(first.take_api_request(NOW).is_none());
    let request = first.take_file_request(NOW).unwrap();
    assert_eq!((request.action, &request.body[..]), (FileAction::Put(1), &b"hello"[..]));
    drop(request);
    assert!(!gate.is_reserved());
}

#[test]
fn slow_upload_lives_while_it_makes_progress_and_a_trickle_does_not() {
    let gate = Arc::new(Gate::default());
    let mut connection = after(&gate, &head("PUT", "/0", "put", FILE_PART_BYTES));
    let mut now = NOW;
    assert!(connection.take_file_request(now).is_none());
    while now < NOW.plus_millis(2 * HTTP_CONNECTION_MS_MAX) {
        now = now.plus_millis(FILE_STALL_MS_MAX - 1);
        connection.handle_deadline(now);
        connection.receive(&[0; FILE_PROGRESS_BYTES], &site(), WALL);
        assert!(connection.take_file_request(now).is_none() && gate.is_reserved());
    }
    connection.receive(&[0], &site(), WALL);
    assert!(connection.take_file_request(now.plus_millis(FILE_STALL_MS_MAX - 1)).is_none());
    connection.handle_deadline(now.plus_millis(FILE_STALL_MS_MAX));
    assert!(output(&mut connection).starts_with("HTTP/1.1 408 ") && !gate.is_reserved());
}

#[test]
fn slow_download_lives_while_it_makes_progress() {
    let mut connection = after(&Arc::default(), &head("GET", "/0", "get", 0));
    assert_eq!(connection.take_file_request(NOW).unwrap().action, FileAction::Get(0));
    let body = vec![7; FILE_PART_BYTES].into();
    connection.respond_to_api(ApiResponse { status: (200, "OK"), headers: Vec::new(), body }, &site(), WALL);
    let mut out = Vec::new();
    let mut now: Monotonic = NOW;
    while connection.transmit(FILE_PROGRESS_BYTES, now, &mut out) {
        now = now.plus_millis(FILE_STALL_MS_MAX - 1);
        connection.handle_deadline(now);
    }
    assert!(out.ends_with(&vec![7; FILE_PART_BYTES]) && !connection.is_closing());
}

#[test]
fn only_a_page_that_may_open_a_websocket_passes_the_preflight() {
    let preflight = |origin: &str| {
        let sent = format!("OPTIONS /files/{ID}/0 HTTP/1.1\r\nHost: iris.test\r\nOrigin: {origin}\r\n\r\n");
        output(&mut after(&Arc::default(), &sent))
    };
    let told = preflight("https://iris.test");
    assert!(told.starts_with("HTTP/1.1 204 ") && told.contains("Methods: GET, PUT\r\n"), "{told}");
    assert!(preflight("https://other.test").starts_with("HTTP/1.1 403 "));
}

#[test]
fn listener_for_frames_serves_neither_version_1_of_the_api_nor_websockets() {
    for sent in [WEBSOCKET, "POST /api/v1/token HTTP/1.1\r\nHost: iris.test\r\nContent-Length: 2\r\n\r\n{}"] {
        let mut connection = HttpConnection::new(NOW);
        connection.serve_only_programs();
        assert!(!connection.receive(sent.as_bytes(), &site(), WALL).is_upgraded);
        assert!(connection.take_api_request(NOW).is_none() && connection.is_closing());
        assert!(output(&mut connection).starts_with("HTTP/1.1 40"));
    }
}

//! Reads the HTTP pages for operators.

use std::io::Write;
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use super::PATIENCE;
use super::waiting::Deadline;

/// Returns status code and text of a page.
pub fn page(address: SocketAddr, path: &str) -> (u16, String) {
    let mut stream = TcpStream::connect(address).unwrap();
    write!(stream, "GET {path} HTTP/1.1\r\nHost: iris\r\nConnection: close\r\n\r\n").unwrap();
    let text = Deadline::after(PATIENCE).read_text(&stream).unwrap();
    (text[9..12].parse().unwrap(), text.split_once("\r\n\r\n").unwrap().1.to_owned())
}

/// Returns the value of a sample of `/metrics`, or `None` if the page lacks it. `name` includes the labels.
pub fn metric(address: SocketAddr, name: &str) -> Option<f64> {
    let (_, text) = page(address, "/metrics");
    text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok())
}

/// Waits until a sample exists and `test` accepts its value. Threads publish their counters after they have acted.
#[track_caller]
pub fn wait_for_metric(address: SocketAddr, name: &str, test: impl Fn(f64) -> bool) {
    let deadline = Deadline::after(PATIENCE);
    while !metric(address, name).is_some_and(&test) {
        assert!(!deadline.has_passed(), "{name} is not as expected: {}", page(address, "/metrics").1);
        std::thread::sleep(Duration::from_millis(20)); // poll
    }
}

/// Waits until `is_done`, which looks at another process, returns `true`.
#[track_caller]
pub fn wait_until(is_done: impl Fn() -> bool) {
    let deadline = Deadline::after(PATIENCE);
    while !is_done() {
        assert!(!deadline.has_passed(), "not in time");
        std::thread::sleep(Duration::from_millis(100)); // poll
    }
}

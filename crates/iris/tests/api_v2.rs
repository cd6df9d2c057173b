//! The rules that hold for all requests under `/api/v2/`, and the description of these requests.

#![allow(clippy::unwrap_used)]

use crate::support::DevServer;
use crate::support::api::Api;
use crate::support::configured::Configured;
use crate::support::curl::Curl;

const DESCRIPTION: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/openapi.json");

#[test]
fn served_description_is_the_committed_one() {
    let directory = tempfile::tempdir().unwrap();
    let server = DevServer::start(directory.path());
    let served = Curl::new(&format!("http://{}/api/v2/openapi.json", Api::of(&server).address)).send();
    assert_eq!((served.status, served.header("Content-Type")), (200, Some("application/json")));
    if std::env::var_os("UPDATE_OPENAPI").is_some() {
        std::fs::write(DESCRIPTION, &served.body).unwrap();
    }
    assert!(
        std::fs::read_to_string(DESCRIPTION).unwrap() == served.body,
        "docs/openapi.json is out of date: run this test with UPDATE_OPENAPI=1"
    );
}

#[test]
fn both_listeners_answer_and_refuse_with_problems() {
    let directory = tempfile::tempdir().unwrap();
    let mut server = Configured::new(directory.path(), &[]);
    server.start();
    for address in &server.addresses[..2] {
        let origin = format!("https://localhost:{}", address.port());
        let request =
            |path: &str| Curl::new(&format!("{origin}/api/v2/{path}")).trusting(&server.file("ca.pem"));
        assert_eq!(request("openapi.json?unknown=1").send().json()["info"]["version"], "2");
        assert_eq!(request("openapi.json").with(&["--head"]).send().status, 200);
        assert_eq!(request("nothing").send().problem(), (404, "not_found".to_owned()));
        let deleted = request("openapi.json").with(&["--request", "DELETE"]).send();
        assert_eq!(deleted.problem(), (405, "bad_request".to_owned()));
        assert_eq!(deleted.header("Allow"), Some("GET,HEAD"));
        let from_page = request("openapi.json").header(&format!("Origin: {origin}")).send();
        assert_eq!(from_page.problem(), (403, "not_allowed".to_owned()));
        let long = request("nothing").header("Expect: 100-continue").data(&"x".repeat(65_537)).send();
        assert_eq!(long.problem(), (413, "too_large".to_owned()));
    }
}

#[test]
fn edge_refuses_requests_of_version_1_with_problems_too() {
    let directory = tempfile::tempdir().unwrap();
    let mut server = Configured::new(directory.path(), &[]);
    server.start();
    let [frames, browsers, _] = server.addresses.map(|address| address.port());
    let request = |port: u16| {
        Curl::new(&format!("https://localhost:{port}/api/v1/token")).trusting(&server.file("ca.pem"))
    };
    let long = request(browsers).header("Expect: 100-continue").data(&"x".repeat(16_385)).send();
    assert_eq!(long.problem(), (413, "too_large".to_owned()));
    let foreign = request(browsers).header("Origin: https://other.example").data("{}").send();
    assert_eq!(foreign.problem(), (403, "foreign_origin".to_owned()));
    assert_eq!(request(frames).data("{}").send().problem(), (404, "not_found".to_owned()));
}

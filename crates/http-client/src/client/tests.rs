//! Tests of the client against a scripted service on loopback.
#![allow(clippy::unwrap_used)]

use std::sync::Mutex;

use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use super::*;
use crate::NotPublic;

const OK: &str = "200 OK\r\nContent-Length: 2\r\n\r\nok";
const BUSY: &str = "503 Busy\r\nContent-Length: 0\r\n\r\n";
/// After these two, the service closes the connection.
const NOTHING: &str = "";
const CUT_SHORT: &str = "200 OK\r\nContent-Length: 2\r\n\r\no";

struct Service {
    request: Request<Bytes>,
    /// For each request, the number of its connection.
    connections: Arc<Mutex<Vec<usize>>>,
    _task: JoinSet<()>,
}

impl Service {
    async fn start(answers: &'static [&'static str]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let request = request_to(&listener);
        let connections = Arc::new(Mutex::new(Vec::new()));
        let seen = Arc::clone(&connections);
        let mut task = JoinSet::new();
        task.spawn(async move {
            let mut tasks = JoinSet::new();
            loop {
                let socket = listener.accept().await.unwrap().0;
                tasks.spawn(serve(socket, tasks.len(), answers, Arc::clone(&seen)));
            }
        });
        Self { request, connections, _task: task }
    }

    async fn status(&self, client: &Client, retries: Retries) -> Option<u16> {
        client.send(&self.request, retries).await.ok().map(|answer| answer.status().as_u16())
    }

    fn connections(&self) -> Vec<usize> {
        self.connections.lock().unwrap().clone()
    }
}

async fn serve(socket: tokio::net::TcpStream, number: usize, answers: &[&str], seen: Arc<Mutex<Vec<usize>>>) {
    let mut lines = BufReader::new(socket).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        if line.is_empty() {
            let answer = answers[seen.lock().unwrap().len() % answers.len()];
            seen.lock().unwrap().push(number);
            lines.get_mut().write_all(format!("HTTP/1.1 {answer}").as_bytes()).await.unwrap();
            if [NOTHING, CUT_SHORT].contains(&answer) {
                break;
            }
        }
    }
}

fn request_to(listener: &TcpListener) -> Request<Bytes> {
    Request::get(format!("http://{}/", listener.local_addr().unwrap())).body(Bytes::new()).unwrap()
}

fn client() -> Client {
    Client::new(Arc::default(), Route::new(None), Policy::new(60_000, 2))
}

#[tokio::test]
async fn connection_is_used_again_and_replaced_when_it_breaks() {
    let service = Service::start(&[OK, OK, NOTHING, OK]).await;
    let client = client();
    for _ in 0..3 {
        assert_eq!(service.status(&client, Retries::ByCaller).await, Some(200));
    }
    assert_eq!(service.connections(), [0, 0, 0, 1]);
}

#[tokio::test]
async fn request_that_is_valid_once_is_sent_once_on_its_own_connection() {
    let mut service = Service::start(&[OK, NOTHING, BUSY]).await;
    let client = client();
    assert_eq!(service.status(&client, Retries::if_safe(&service.request)).await, Some(200));
    *service.request.method_mut() = hyper::Method::POST;
    for expected in [None, Some(503)] {
        assert_eq!(service.status(&client, Retries::if_safe(&service.request)).await, expected);
    }
    assert_eq!(service.connections(), [0, 1, 2]);
}

async fn check(answers: &'static [&'static str], retries: Retries, status: u16, attempts: usize) {
    let service = Service::start(answers).await;
    let client = client();
    assert_eq!(service.status(&client, retries).await, Some(status), "{answers:?}");
    assert_eq!(service.connections().len(), attempts, "{answers:?}");
    assert_eq!(client.dependency().counts().retried + 1, attempts as u64);
}

#[tokio::test]
async fn only_transient_failures_are_repeated_and_within_limits() {
    tokio::join!(
        check(&[NOTHING, CUT_SHORT, BUSY, OK], Retries::Few, 200, 4),
        check(&[BUSY], Retries::Few, 503, 5),
        check(&[BUSY], Retries::ByCaller, 503, 1),
        check(&[BUSY, BUSY, BUSY, BUSY, BUSY, OK], Retries::Patient, 200, 6),
        check(&["403 No\r\nContent-Length: 0\r\n\r\n"], Retries::Patient, 403, 1),
        check(&["307 Go\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n"], Retries::Few, 307, 1),
        check(&["200 OK\r\nContent-Length: 8\r\n\r\ntoo long"], Retries::Few, 200, 1),
        check(
            &["429 Wait\r\nRetry-After: 99999999999999999999\r\nContent-Length: 0\r\n\r\n"],
            Retries::Few,
            429,
            1
        ),
        async {
            let never_answering = Service::start(&[NOTHING]).await;
            assert_eq!(never_answering.status(&client(), Retries::Patient).await, None);
            assert_eq!(never_answering.connections().len(), 5);
        },
    );
}

#[tokio::test]
async fn pause_is_as_long_as_the_service_asks() {
    let began = Instant::now();
    check(&["429 Wait\r\nRetry-After: 1\r\nContent-Length: 0\r\n\r\n", OK], Retries::Few, 200, 2).await;
    assert!(began.elapsed() >= Duration::from_secs(1));
}

#[tokio::test(start_paused = true)]
async fn silent_service_meets_the_time_limit() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let error = client().send(&request_to(&listener), Retries::Few).await.unwrap_err();
    assert_eq!(error.to_string(), "no answer within 60 seconds");
}

#[tokio::test]
async fn forbidden_address_or_scheme_gets_no_connection() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut request = request_to(&listener);
    let guarded = Client { route: Route { is_public_only: true, ..Route::new(None) }, ..client() };
    assert!(guarded.send(&request, Retries::Few).await.unwrap_err().is::<NotPublic>());
    *request.uri_mut() = request.uri().to_string().replace("http", "https").parse().unwrap();
    assert!(client().send(&request, Retries::Few).await.is_err());
    assert_eq!(listener.into_std().unwrap().accept().unwrap_err().kind(), ErrorKind::WouldBlock);
}

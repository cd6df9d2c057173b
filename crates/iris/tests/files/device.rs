//! A device that asks for tickets and moves parts by itself, so that a test can stop it anywhere.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;

use iris_protocol::client::ClientEvent;
use iris_types::files::{CreateFile, FileRefusal, FileTicket, OpenFile};
use iris_types::limits::FILE_PART_BYTES;
use iris_types::request::{Answer, Request, RequestId, SendMessage, Sent};
use iris_types::{Attributes, Body, BodyKind, Durability, FileId, MessageId, RemovedMessage, Target, UserId};

use crate::support::{DevServer, iris, run};
use crate::web::{Browser, plain};

pub(super) struct Device {
    browser: Browser<TcpStream>,
    address: String,
    requests: u32,
}

/// A ticket, and where to use it.
pub(super) struct Transfer {
    pub(super) address: String,
    pub(super) file: FileId,
    pub(super) ticket: String,
    size: usize,
}

/// Returns `size` seeded random bytes.
pub(super) fn contents(size: usize) -> Vec<u8> {
    let mut bytes = vec![0; size];
    fastrand::Rng::with_seed(size as u64).fill(&mut bytes);
    bytes
}

fn file(number: u8) -> FileId {
    FileId::from_bytes([number; 16])
}

fn target(name: &str) -> Target {
    UserId::new(name).unwrap().into()
}

impl Device {
    pub(super) fn log_in(server: &DevServer, user: &str) -> Self {
        let address = server.ready()["web_address"].as_str().unwrap().to_owned();
        let arguments = ["token", "--user", user, "--device", "browser", "--dir"];
        let (_, token, _) = run(iris().args(arguments).arg(server.directory()));
        let browser = Browser::open(plain(&address), &address, "http", token.trim());
        Self { browser, address, requests: 0 }
    }

    pub(super) fn create(&mut self, to: &str, number: u8, size: usize) -> Result<Transfer, FileRefusal> {
        let create = CreateFile { target: target(to), file: file(number), size: size as u64 };
        self.transfer(number, Request::CreateFile(create))
    }

    pub(super) fn open(&mut self, with: &str, number: u8) -> Result<Transfer, FileRefusal> {
        self.transfer(number, Request::OpenFile(OpenFile { target: target(with), file: file(number) }))
    }

    /// Uploads a file and sends its message.
    pub(super) fn send_file(&mut self, to: &str, number: u8, bytes: &[u8]) -> Sent {
        self.create(to, number, bytes.len()).unwrap().upload(bytes);
        self.send_message_of(to, number)
    }

    pub(super) fn send_message_of(&mut self, to: &str, number: u8) -> Sent {
        let mut attributes = Attributes::new();
        attributes.file = Some(file(number));
        self.send(to, attributes)
    }

    pub(super) fn delete(&mut self, with: &str, message: Sent) {
        let mut attributes = Attributes::new();
        attributes.quiet = true;
        attributes.removes = vec![RemovedMessage::new(message.seq, message.id)];
        self.send(with, attributes);
    }

    pub(super) fn send(&mut self, to: &str, attributes: Attributes) -> Sent {
        let id = MessageId::from_parts(iris_server_files::wall(), *iris_server_files::random().unwrap());
        let body = Body::new(BodyKind::TEXT, "text".into()).unwrap().with_attributes(attributes);
        let send = SendMessage { id, to: target(to), previous: None, body, durability: Durability::Quorum };
        match self.ask(&Request::SendMessage(send)) {
            ClientEvent::Sent { sent, .. } => sent,
            other => panic!("{other:?}"),
        }
    }

    fn transfer(&mut self, number: u8, request: Request) -> Result<Transfer, FileRefusal> {
        let event = self.ask(&request);
        let ClientEvent::Answered { answer: Answer::FileTicket(result), .. } = event else {
            panic!("{event:?}")
        };
        let FileTicket { size, ticket } = result?;
        let size = usize::try_from(size).unwrap();
        Ok(Transfer { address: self.address.clone(), file: file(number), ticket, size })
    }

    fn ask(&mut self, request: &Request) -> ClientEvent {
        self.requests += 1;
        self.browser.machine.request(RequestId(self.requests), request).unwrap();
        self.browser.wait(|event| {
            matches!(
                event,
                ClientEvent::Sent { .. } | ClientEvent::Answered { .. } | ClientEvent::Refused { .. }
            )
        })
    }
}

impl Transfer {
    /// Sends the head of a request whose body has `length` bytes. `path` follows the id of the file.
    pub(super) fn begin(&self, method: &str, path: &str, length: usize) -> TcpStream {
        let Self { address, file, ticket, .. } = self;
        let mut stream = plain(address);
        let head = format!(
            "{method} /files/{file}{path} HTTP/1.1\r\nHost: {address}\r\nAuthorization: Bearer {ticket}\r\n\
             Content-Length: {length}\r\nConnection: close\r\n\r\n"
        );
        stream.write_all(head.as_bytes()).unwrap();
        stream
    }

    /// Stores a part, and returns the status.
    pub(super) fn put(&self, part: usize, bytes: &[u8]) -> u16 {
        let mut stream = self.begin("PUT", &format!("/{part}"), bytes.len());
        stream.write_all(bytes).unwrap();
        response(stream).0
    }

    pub(super) fn get(&self, part: usize) -> (u16, Vec<u8>) {
        response(self.begin("GET", &format!("/{part}"), 0))
    }

    /// Returns the numbers of the stored parts.
    pub(super) fn parts(&self) -> Vec<usize> {
        let (status, body) = response(self.begin("GET", "", 0));
        assert_eq!(status, 200);
        let list: serde_json::Value = serde_json::from_slice(&body).unwrap();
        serde_json::from_value(list["parts"].clone()).unwrap()
    }

    /// Stores the parts that the server lacks.
    pub(super) fn upload(&self, bytes: &[u8]) {
        let stored = self.parts();
        for (part, bytes) in
            bytes.chunks(FILE_PART_BYTES).enumerate().filter(|(part, _)| !stored.contains(part))
        {
            assert_eq!(self.put(part, bytes), 204);
        }
    }

    pub(super) fn download(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        for part in 0..self.size.div_ceil(FILE_PART_BYTES) {
            let (status, body) = self.get(part);
            assert_eq!(status, 200, "part {part}");
            bytes.extend(body);
        }
        bytes
    }
}

/// Reads a response to its end. Returns status and body.
pub(super) fn response(mut stream: TcpStream) -> (u16, Vec<u8>) {
    let mut bytes = Vec::new();
    stream.read_to_end(&mut bytes).unwrap();
    let end_of_head = bytes.windows(4).position(|four| four == b"\r\n\r\n").unwrap() + 4;
    let status = str::from_utf8(&bytes["HTTP/1.1 ".len()..][..3]).unwrap().parse().unwrap();
    (status, bytes.split_off(end_of_head))
}

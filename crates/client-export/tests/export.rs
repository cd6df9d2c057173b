//! Exports from a device that answers from memory.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::collections::BTreeMap;
use std::io::Read as _;
use std::task::{Context, Poll, Waker};

use iris_client_export::{Device, Error, ExportProgress, Plan, export};
use serde_json::{Map, Value, json};

const MARKUP: &str = "<script>alert(1)</script>\"'&";
const SECRET_KEY: &str = "secret-key";

/// A device with one group.
#[derive(Default)]
struct Memory {
    title: String,
    items: Vec<Value>,
    /// Number of `fetch_history` commands that are needed before pages are complete.
    fetches: u64,
    refuses_history: bool,
    /// The items get a mark with the next `fetch_history`.
    is_checking: bool,
    /// Pages show nothing between these seqs, and end there as if the device had given up.
    expired: std::ops::Range<u64>,
    /// A restore of the server takes all messages once so many pages are read.
    restore_after: Option<u64>,
    lost: Vec<Value>,
    room: Option<usize>,
    open: Vec<Vec<u8>>,
    pages_read: u64,
    zip: Vec<u8>,
    /// The most pages that were read between two writes with bytes.
    pages_held: u64,
    pages_at_write: u64,
}

impl Memory {
    fn with(items: Vec<Value>) -> Self {
        Self { title: "Team".to_owned(), items, ..Self::default() }
    }

    fn last_seq(&self) -> u64 {
        self.items.last().map_or(0, seq_of)
    }

    fn page(&mut self, fields: &Value) -> Value {
        self.pages_read += 1;
        if self.restore_after.is_some_and(|pages| self.pages_read > pages) {
            self.items.clear();
        }
        let limit = fields["limit"].as_u64().unwrap();
        let (first, count) = match fields["after"].as_str() {
            Some(key) => (key[1..].parse::<u64>().unwrap() + 1, limit),
            None => (fields["around"]["seq"].as_u64().unwrap(), limit.div_ceil(2)),
        };
        let split = self.items.partition_point(|item| seq_of(item) < first);
        let start = if fields["after"].is_null() { split.saturating_sub(limit as usize / 2) } else { split };
        let gives_up = self.expired.contains(&first) && self.expired.end - first > 2_048;
        let end = if gives_up { split } else { self.items.len().min(split + count as usize) };
        let crosses = self.items[split..end]
            .iter()
            .position(|it| first < self.expired.start && seq_of(it) > self.expired.start);
        let end = crosses.map_or(end, |at| split + at);
        json!({
            "items": self.items[start..end], "has_newer": end < self.items.len(), "last_seq": self.last_seq(),
            "fetching": self.fetches > 0, "checking": self.is_checking,
        })
    }

    fn fetch(&mut self) -> Value {
        if self.refuses_history {
            return json!({"error": {"name": "not_member"}});
        }
        self.fetches = self.fetches.saturating_sub(1);
        if self.fetches == 0 && std::mem::take(&mut self.is_checking) {
            self.items[0]["doubtful"] = true.into();
        }
        json!({"done": {}})
    }

    fn run(&mut self, place: Option<Value>, language: &str) -> Result<ExportProgress, Error<&'static str>> {
        let account = Some(json!({"role": "standard"}));
        let plan =
            Plan { user: "alice".to_owned(), now: u64::MAX, language: language.to_owned(), place, account };
        let task = std::pin::pin!(export(plan, self));
        let Poll::Ready(result) = task.poll(&mut Context::from_waker(Waker::noop())) else {
            panic!("it waits")
        };
        result
    }

    /// Exports the group, and returns the last progress and the entries of the ZIP file.
    fn export(&mut self) -> (ExportProgress, BTreeMap<String, String>) {
        (self.run(Some(json!({"group": "g"})), "en").unwrap(), unzip(&self.zip))
    }
}

impl Device for Memory {
    type Error = &'static str;

    async fn ask(&mut self, command: Value) -> Result<Value, Self::Error> {
        let (name, fields) = command.as_object().unwrap().iter().next().unwrap();
        let chat = json!({
            "conversation": "c", "group": "g", "name": self.title, "standing": "member", "seq": self.last_seq(),
            "last": {"text": "preview"},
        });
        Ok(match name.as_str() {
            "conversations" | "chats" => json!({name: {"items": [chat]}}),
            "losses" => json!({name: {"lost": self.lost}}),
            "timeline" => json!({name: self.page(fields)}),
            "fetch_history" => self.fetch(),
            "blocked" => json!({"conversations": {"items": [{"with": "xena", "last": {"text": "preview"}}]}}),
            "quiet_hours" => json!({"error": {"name": "unknown_opcode"}}),
            _ => json!({name: {}}),
        })
    }

    async fn names(&mut self, users: Vec<String>) -> Result<Map<String, Value>, Self::Error> {
        Ok(users.into_iter().filter(|user| user == "bob").map(|user| (user, MARKUP.into())).collect())
    }

    async fn open_file(&mut self, _: &Value, file: &Value) -> Result<Result<(), String>, Self::Error> {
        self.open = vec![b"two".to_vec(), b"one ".to_vec()];
        Ok(if file["name"] == "gone" { Err("file_gone".to_owned()) } else { Ok(()) })
    }

    async fn read_file(&mut self) -> Result<Vec<u8>, Self::Error> {
        Ok(self.open.pop().unwrap_or_default())
    }

    async fn write(&mut self, bytes: Vec<u8>, progress: ExportProgress) -> Result<(), Self::Error> {
        if !bytes.is_empty() {
            self.pages_held = self.pages_held.max(self.pages_read - self.pages_at_write);
            self.pages_at_write = self.pages_read;
        }
        self.zip.extend(bytes);
        assert!(progress.done <= progress.total && progress.bytes == self.zip.len() as u64);
        if self.room.is_some_and(|room| self.zip.len() > room) { Err("full") } else { Ok(()) }
    }
}

fn seq_of(item: &Value) -> u64 {
    item["seq"].as_u64().unwrap()
}

/// Returns a message of bob, with `more` in the place of its usual fields.
fn item(seq: u64, text: &str, more: Value) -> Value {
    let mut item = json!({
        "type": "message", "key": format!("s{seq}"), "seq": seq, "from": "bob", "sent_at": 1_800_000_000_000_u64,
        "encrypted": true, "text": text, "pieces": [{"text": text}],
    });
    let Value::Object(more) = more else { panic!("no object") };
    item.as_object_mut().unwrap().extend(more);
    item
}

fn numbered(seqs: impl IntoIterator<Item = u64>) -> Vec<Value> {
    seqs.into_iter().map(|seq| item(seq, "hello", json!({}))).collect()
}

fn file(seq: u64, name: &str) -> Value {
    item(seq, "", json!({"file": {"name": name, "type": "image/png", "size": 7, "key": SECRET_KEY}}))
}

fn unzip(zip: &[u8]) -> BTreeMap<String, String> {
    let archive = rawzip::ZipArchive::from_slice(zip).unwrap();
    let mut entries = BTreeMap::new();
    for header in archive.entries() {
        let header = header.unwrap();
        let path = String::from_utf8(header.file_path().as_ref().to_vec()).unwrap();
        let entry = archive.get_entry(header.wayfinder()).unwrap();
        let mut text = String::new();
        entry
            .verifying_reader(flate2::read::DeflateDecoder::new(entry.data()))
            .read_to_string(&mut text)
            .unwrap();
        assert!(entries.insert(path, text).is_none());
    }
    entries
}

fn exported_seqs(entries: &BTreeMap<String, String>) -> Vec<u64> {
    let pages = entries.iter().filter(|(path, _)| path.starts_with("chats/") && path.contains(".json"));
    let items = pages.flat_map(|(_, page)| serde_json::from_str::<Vec<Value>>(page).unwrap());
    items.map(|item| seq_of(&item)).collect()
}

#[test]
fn texts_of_users_stay_text_wherever_they_stand() {
    let link = |link: &str| json!({"text": MARKUP, "link": link, "bold": true});
    let mut device = Memory::with(vec![
        item(1, MARKUP, json!({"earlier_text": MARKUP, "reply_to": {"from": "bob"}})),
        item(2, "", json!({"pieces": [link("javascript:alert(1)"), link(&format!("https://a/{MARKUP}"))]})),
        item(3, "", json!({"reactions": [{"emoji": MARKUP, "users": ["bob"]}]})),
        item(4, "", json!({"poll": {"question": MARKUP, "options": [{"text": MARKUP, "voters": ["bob"]}]}})),
        item(5, MARKUP, json!({"type": "notice", "webhook": MARKUP})),
        item(6, "", json!({"type": "change", "change": "renamed", "name": MARKUP})),
        file(7, "a#b?&'%20.png"),
    ]);
    device.title = MARKUP.to_owned();
    let (_, entries) = device.export();
    let pages =
        Vec::from_iter(entries.iter().filter(|(path, _)| path.contains(".html")).map(|(_, page)| page));
    assert_eq!(pages.len(), 2);
    for page in &pages {
        assert!(
            !page.contains("<script") && !page.contains("\"'") && !page.contains("javascript:"),
            "{page}"
        );
    }
    assert!(pages[0].contains("&lt;script&gt;alert(1)&lt;/script&gt;&quot;&#39;&amp;"));
    assert!(pages[0].contains("href=\"files/0001-a%23b_%26%27%2520.png\""), "{}", pages[0]);
}

#[test]
fn names_of_files_stay_in_their_folder_and_never_collide() {
    let names = ["../../x", "C:\\y", "NUL", "a.txt", "A.TXT", "..", "b. "];
    let mut device = Memory::with((1..).zip(names).map(|(seq, name)| file(seq, name)).collect());
    device.title = "../..\\CON.".to_owned();
    let (_, entries) = device.export();
    let files =
        Vec::from_iter(entries.keys().filter_map(|path| path.strip_prefix("chats/001-_.._.._CON/files/")));
    assert_eq!(files, ["0001-x", "0002-y", "0003-_NUL", "0004-a.txt", "0005-A.TXT", "0006-file", "0007-b"]);
    assert_eq!(entries["chats/001-_.._.._CON/files/0001-x"], "one two");
}

#[test]
fn export_keeps_marks_counts_what_it_lacks_and_has_no_key_and_no_timed_words() {
    let mut timed = file(1, "timed.png");
    timed["timed"] = true.into();
    let mut device = Memory::with(vec![
        timed,
        item(
            2,
            "answer",
            json!({"reply_to": {"from": "bob", "text": "quoted", "file": {"key": SECRET_KEY}}}),
        ),
        item(3, "retained", json!({"expires_at": 1, "doubtful": true, "doubt": "edit", "edited": true})),
        item(4, "", json!({"type": "unreadable", "unreadable": "no_key"})),
        item(5, "", json!({"type": "lost"})),
        file(6, "gone"),
        file(7, "plan.png"),
    ]);
    device.lost = vec![json!({"conversation": "c", "id": "i", "sent_at": 0, "text": "quoted"})];
    let progress = device.run(None, "de-AT").unwrap();
    let counts =
        json!({"messages": 4, "files": 1, "timed": 1, "unreadable": 1, "missing_files": 1, "gaps": 3});
    assert_eq!((json!(progress.counts), progress.done), (counts, 7));
    let entries = unzip(&device.zip);
    for (path, text) in &entries {
        for secret in [SECRET_KEY, "timed.png", "quoted", "preview"] {
            assert!(!text.contains(secret) && !path.contains(secret), "{path} has {secret}");
        }
    }
    let page = &entries["chats/001-Team/messages-0001.html"];
    assert!(page.contains("retained") && page.contains("unbestätigten Gerät bearbeitet"), "{page}");
    assert!(entries["index.html"].contains("deine Nachricht vom 1970-01-01 00:00 UTC verloren"));
    assert!(entries["index.html"].contains("Ruhezeiten: vom Server nicht erhalten"));
    assert!(
        entries["own-data/blocked.json"].contains("xena")
            && entries["own-data/account.json"].contains("standard")
    );
}

#[test]
fn long_chat_leaves_page_by_page_with_each_message_once() {
    let mut device = Memory::with(numbered(1..=4_500));
    let (_, entries) = device.export();
    assert_eq!(exported_seqs(&entries), Vec::from_iter(1..=4_500));
    assert!(device.pages_held <= 5, "{} pages were held", device.pages_held);
    assert!(entries["chats/001-Team/messages-0004.html"].contains("messages-0005.html"));
    assert!(!entries["chats/001-Team/messages-0005.html"].contains("messages-0006.html"));
    assert!(!entries.keys().any(|path| path.starts_with("own-data/")));
}

#[test]
fn export_goes_on_behind_more_expired_messages_than_one_read_passes() {
    let mut device = Memory { expired: 4..9_000, ..Memory::with(numbered([1, 2, 3, 9_000, 9_001])) };
    assert_eq!(exported_seqs(&device.export().1), [1, 2, 3, 9_000, 9_001]);
}

#[test]
fn export_waits_for_history_and_for_marks_and_names_a_refusal() {
    for fetches in [0, 3] {
        let mut device = Memory { fetches, is_checking: true, ..Memory::with(numbered(1..=3)) };
        let (progress, entries) = device.export();
        assert_eq!((device.fetches, progress.counts.messages, progress.counts.gaps), (0, 3, 0));
        assert!(entries["chats/001-Team/messages-0001.json"].contains("\"doubtful\":true"));
    }
    let mut device = Memory { fetches: 1, refuses_history: true, ..Memory::with(numbered(1..=3)) };
    let (progress, entries) = device.export();
    assert_eq!((progress.counts.messages, progress.counts.gaps), (3, 1));
    assert!(entries["index.html"].contains("Messages may be missing"));
}

#[test]
fn export_fails_without_room_after_a_restore_and_for_an_unknown_chat() {
    let mut full = Memory { room: Some(100), ..Memory::with(numbered(1..=3)) };
    assert!(matches!(full.run(None, "en"), Err(Error::Device("full"))));
    let mut restored = Memory { restore_after: Some(1), ..Memory::with(numbered(1..=300)) };
    assert!(matches!(restored.run(None, "en"), Err(Error::Restored)));
    let unknown = Memory::default().run(Some(json!({"with": "nobody"})), "en");
    assert!(matches!(unknown, Err(Error::Refused(name)) if name == "unknown_conversation"));
}

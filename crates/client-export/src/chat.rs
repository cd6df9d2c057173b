//! Exports one chat: its files as they come, and its items in pages of JSON and HTML.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use crate::archive::{Archive, Source, day};
use crate::device::{Device, Error, list, number, only, text};
use crate::html::Html;
use crate::pages::chat_page;
use crate::paths::{chat_folder, file_path, page_path};
use crate::reader::Reader;
use crate::record::{SavedFile, record, users_of};
use crate::words::Words;

/// Items of one page. A browser opens so many at once, and the export holds no more in memory.
const PAGE_ITEMS: usize = 1_000;
/// Length of a page's HTML from which on long texts end the page earlier.
const PAGE_LENGTH: usize = 2 << 20;

/// An export between two chats.
pub(crate) struct Exporter<'a, D> {
    pub(crate) archive: Archive<'a, D>,
    pub(crate) words: Words,
    /// The display name of each user so far, or null.
    pub(crate) names: Map<String, Value>,
}

/// The chat that is being exported.
struct Chat {
    place: Value,
    title: String,
    folder: String,
    /// Number of the pages and of the files that are written.
    pages: u64,
    files: u64,
    page: Page,
}

/// The page that is being filled.
#[derive(Default)]
struct Page {
    items: usize,
    json: String,
    html: String,
    day: String,
}

/// Returns the fields that name the chat of a summary in a command.
pub(crate) fn place_of(summary: &Value) -> Value {
    only(summary, &["with", "group"]).into()
}

impl<D: Device> Exporter<'_, D> {
    /// Exports the chat with this summary as the chat `position`, of which the first is 1. `lost` are the user's messages that
    /// restores of the server have lost. Returns its entry for the index.
    pub(crate) async fn chat(
        &mut self,
        position: usize,
        summary: &Value,
        lost: &Value,
    ) -> Result<Value, Error<D::Error>> {
        let before = self.archive.outlet.progress;
        self.learn_names(summary["with"].as_str().into_iter()).await?;
        let title = self.title_of(summary);
        let folder = chat_folder(position, &title);
        let mut chat =
            Chat { place: place_of(summary), title, folder, pages: 0, files: 0, page: Page::default() };
        let mut reader = Reader::new(chat.place.clone());
        while let Some(items) = reader.next(&mut self.archive.outlet).await? {
            self.learn_names(items.iter().flat_map(users_of)).await?;
            for item in items {
                let seq = item["seq"].as_u64().unwrap_or(reader.seq);
                self.archive.outlet.progress.done = before.done + seq.min(number(&summary["seq"]));
                self.item(&mut chat, item).await?;
            }
            self.archive.outlet.flush().await?;
        }
        self.write_page(&mut chat, false).await?;

        let lost = list(lost).iter().filter(|message| message["conversation"] == summary["conversation"]);
        let lost = Vec::from_iter(lost.map(|message| Value::from(only(message, &["id", "sent_at"]))));
        let is_partial = reader.is_refused || summary["standing"] != "member";
        let progress = &mut self.archive.outlet.progress;
        progress.done = before.done + number(&summary["seq"]);
        progress.counts.gaps += lost.len() as u64 + u64::from(is_partial);
        let mut entry = Value::from(only(
            summary,
            &["with", "group", "standing", "muted", "pinned", "archived", "blocked"],
        ));
        entry["name"] = chat.title.into();
        entry["folder"] = chat.folder.into();
        entry["pages"] = chat.pages.into();
        entry["partial"] = is_partial.into();
        entry["lost"] = lost.into();
        entry["counts"] = serde_json::json!(progress.counts.since(before.counts));
        Ok(entry)
    }

    /// Asks the device for the display names that it has not been asked for yet.
    pub(crate) async fn learn_names(
        &mut self,
        users: impl Iterator<Item = &str>,
    ) -> Result<(), Error<D::Error>> {
        let unknown = BTreeSet::from_iter(users.filter(|user| !self.names.contains_key(*user)));
        let unknown = Vec::from_iter(unknown.into_iter().map(str::to_owned));
        if unknown.is_empty() {
            return Ok(());
        }
        let mut found = self.archive.outlet.device.names(unknown.clone()).await.map_err(Error::Device)?;
        for user in unknown {
            let name = found.remove(&user).unwrap_or_default();
            self.names.insert(user, name);
        }
        Ok(())
    }

    fn title_of(&self, summary: &Value) -> String {
        let of_user =
            summary["with"].as_str().map(|user| self.names.get(user).and_then(Value::as_str).unwrap_or(user));
        of_user.or(summary["name"].as_str()).unwrap_or(text(&summary["group"])).to_owned()
    }

    async fn item(&mut self, chat: &mut Chat, item: Value) -> Result<(), Error<D::Error>> {
        let counts = &mut self.archive.outlet.progress.counts;
        if item["timed"] == true {
            counts.timed += 1;
            return Ok(());
        }
        match text(&item["type"]) {
            "message" | "notice" | "custom" => counts.messages += 1,
            "unreadable" => counts.unreadable += 1,
            "lost" | "removed" => counts.gaps += 1,
            _ => {}
        }
        if chat.page.items >= PAGE_ITEMS || chat.page.html.len() >= PAGE_LENGTH {
            self.write_page(chat, true).await?;
        }
        let saved = match item.get("file") {
            Some(file) => Some(self.save_file(chat, file).await?),
            None => None,
        };
        let page = &mut chat.page;
        let mut html = Html { out: &mut page.html, words: self.words, names: &self.names };
        let day = day(number(&item["sent_at"]));
        // Lost messages have no time.
        if day != page.day && item["type"] != "lost" {
            html.element("h2", "", &day);
            page.day = day;
        }
        html.item(&item, saved.as_ref());
        let separator = if page.items == 0 { "" } else { ",\n" };
        page.json.extend([separator, &record(item, saved.as_ref()).to_string()]);
        page.items += 1;
        Ok(())
    }

    async fn save_file(&mut self, chat: &mut Chat, file: &Value) -> Result<SavedFile, Error<D::Error>> {
        let opened = self.archive.outlet.device.open_file(&chat.place, file).await.map_err(Error::Device)?;
        if let Err(reason) = opened {
            self.archive.outlet.progress.counts.missing_files += 1;
            return Ok(Err(reason));
        }
        chat.files += 1;
        let path = file_path(chat.files, text(&file["name"]));
        self.archive.add(&format!("{}/{path}", chat.folder), Source::OpenFile).await?;
        self.archive.outlet.progress.counts.files += 1;
        Ok(Ok(path))
    }

    async fn write_page(&mut self, chat: &mut Chat, has_next: bool) -> Result<(), Error<D::Error>> {
        let page = std::mem::take(&mut chat.page);
        chat.pages += 1;
        let html = chat_page(self.words, &chat.title, chat.pages, has_next, &page.html);
        for (extension, contents) in [("json", format!("[\n{}\n]\n", page.json)), ("html", html)] {
            let path = format!("{}/{}", chat.folder, page_path(chat.pages, extension));
            self.archive.add(&path, Source::Text(&contents)).await?;
        }
        Ok(())
    }
}

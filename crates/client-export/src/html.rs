//! Items as HTML. All that a user has chosen passes [`Html::text`], or is percent-encoded in a link.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Map, Value};

use crate::archive::minute;
use crate::device::{list, number, text};
use crate::record::SavedFile;
use crate::words::Words;

/// The characters of a path that a link encodes.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'.').remove(b'_');
/// Beginnings of the addresses that become links.
const SCHEMES: [&str; 4] = ["http://", "https://", "mailto:", "tel:"];
/// Types of the files that a page shows. A browser runs no script of what it loads as a picture.
const PICTURES: [&str; 4] = ["image/jpeg", "image/png", "image/webp", "image/gif"];
/// The styles of a piece of text, with their elements.
const STYLES: [(&str, &str); 6] = [
    ("quote", "blockquote"),
    ("block", "pre"),
    ("code", "code"),
    ("bold", "b"),
    ("italic", "i"),
    ("strike", "s"),
];

/// A writer of HTML.
pub(crate) struct Html<'a> {
    pub(crate) out: &'a mut String,
    pub(crate) words: Words,
    pub(crate) names: &'a Map<String, Value>,
}

impl Html<'_> {
    /// Writes markup. It is never a user's text.
    pub(crate) fn markup(&mut self, markup: &'static str) {
        self.out.push_str(markup);
    }

    /// Writes a text so that it stays one, also within an attribute.
    pub(crate) fn text(&mut self, text: &str) {
        for character in text.chars() {
            match character {
                '&' => self.markup("&amp;"),
                '<' => self.markup("&lt;"),
                '>' => self.markup("&gt;"),
                '"' => self.markup("&quot;"),
                '\'' => self.markup("&#39;"),
                other => self.out.push(other),
            }
        }
    }

    /// Writes an element with a text in its own direction. `class` may be empty.
    pub(crate) fn element(&mut self, tag: &'static str, class: &'static str, text: &str) {
        self.out.extend(["<", tag, " dir=\"auto\""]);
        if !class.is_empty() {
            self.out.extend([" class=\"", class, "\""]);
        }
        self.markup(">");
        self.text(text);
        self.out.extend(["</", tag, ">"]);
    }

    /// Writes a link to another entry of the export.
    pub(crate) fn link(&mut self, path: &str, label: &str) {
        self.markup("<a dir=\"auto\" href=\"");
        self.out.extend(utf8_percent_encode(path, ENCODED));
        self.markup("\">");
        self.text(label);
        self.markup("</a>");
    }

    /// Returns a user's display name with the user name, because only that is unique.
    pub(crate) fn name(&self, user: &Value) -> String {
        let user = text(user);
        match self.names.get(user).and_then(Value::as_str).filter(|name| *name != user) {
            Some(name) => format!("{name} ({user})"),
            None => user.to_owned(),
        }
    }

    pub(crate) fn item(&mut self, item: &Value, saved: Option<&SavedFile>) {
        self.markup("<article>");
        if !matches!(text(&item["type"]), "lost" | "removed") {
            self.head(item);
        }
        match text(&item["type"]) {
            "message" => self.message(item, saved),
            "notice" => self.element("div", "text", text(&item["text"])),
            _ => self.element("p", "note", &self.sentence(item)),
        }
        self.markup("</article>\n");
    }

    /// Writes the author, the time and the marks of an item.
    fn head(&mut self, item: &Value) {
        let is_notice = item["type"] == "notice";
        let author = if is_notice { text(&item["webhook"]).to_owned() } else { self.name(&item["from"]) };
        self.markup("<header>");
        self.element("b", "", &author);
        self.element("span", "", &minute(number(&item["sent_at"])));
        let is_unsent = item["sending"].is_string();
        for (applies, mark) in [
            (is_notice, "webhook"),
            (item["type"] == "message" && item["encrypted"] != true && !is_unsent, "plain"),
            (item["forwarded"] == true, "forwarded"),
            (item["edited"] == true, "edited"),
            (is_unsent, "unsent"),
        ] {
            if applies {
                self.element("span", "", self.words.get(mark));
            }
        }
        if item["doubtful"] == true {
            let part = self.words.find(&format!("doubt-{}", text(&item["doubt"])));
            self.element("span", "warning", part.unwrap_or(self.words.get("doubt-message")));
        }
        self.markup("</header>");
    }

    fn message(&mut self, item: &Value, saved: Option<&SavedFile>) {
        if let Some(quote) = item.get("reply_to") {
            self.element("p", "note", &self.words.with("reply", &self.name(&quote["from"])));
        }
        if let Some(saved) = saved {
            self.file(&item["file"], saved);
        }
        match item.get("poll") {
            Some(poll) => self.poll(poll),
            None => self.pieces(list(&item["pieces"])),
        }
        if let Some(earlier) = item["earlier_text"].as_str() {
            self.element("p", "note", self.words.get("earlier-text"));
            self.element("div", "text", earlier);
        }
        let bare = |emoji: &Value| text(emoji).replace('\u{fe0f}', "");
        let votes =
            Vec::from_iter(list(&item["poll"]["options"]).iter().map(|option| bare(&option["emoji"])));
        for reaction in list(&item["reactions"]).iter().filter(|it| !votes.contains(&bare(&it["emoji"]))) {
            self.element(
                "p",
                "note",
                &format!("{} {}", text(&reaction["emoji"]), self.people(&reaction["users"])),
            );
        }
    }

    fn pieces(&mut self, pieces: &[Value]) {
        self.markup("<div dir=\"auto\" class=\"text\">");
        for piece in pieces {
            let tags = STYLES.iter().filter(|(style, _)| piece[*style] == true).map(|(_, tag)| *tag);
            self.out.extend(tags.clone().flat_map(|tag| ["<", tag, ">"]));
            let link = text(&piece["link"]);
            if SCHEMES.iter().any(|scheme| link.starts_with(scheme)) {
                self.markup("<a rel=\"noreferrer\" href=\"");
                self.text(link);
                self.markup("\">");
                self.text(text(&piece["text"]));
                self.markup("</a>");
            } else {
                self.text(text(&piece["text"]));
            }
            self.out.extend(tags.rev().flat_map(|tag| ["</", tag, ">"]));
        }
        self.markup("</div>");
    }

    fn file(&mut self, file: &Value, saved: &SavedFile) {
        let name = text(&file["name"]);
        let Ok(path) = saved else {
            return self.element("p", "warning", &self.words.with("file-missing", name));
        };
        self.markup("<p>");
        if PICTURES.contains(&text(&file["type"])) {
            self.markup("<img alt=\"\" loading=\"lazy\" src=\"");
            self.out.extend(utf8_percent_encode(path, ENCODED));
            self.markup("\">");
        }
        self.link(path, name);
        self.markup("</p>");
    }

    fn poll(&mut self, poll: &Value) {
        self.element("p", "", &self.words.with("poll", text(&poll["question"])));
        self.markup("<ol>");
        for option in list(&poll["options"]) {
            self.markup("<li>");
            self.element("b", "", text(&option["text"]));
            let count = self.words.with("votes", &list(&option["voters"]).len().to_string());
            let voters = self.people(&option["voters"]);
            self.element("p", "note", &if voters.is_empty() { count } else { format!("{count} · {voters}") });
            self.markup("</li>");
        }
        self.markup("</ol>");
    }

    fn people(&self, users: &Value) -> String {
        Vec::from_iter(list(users).iter().map(|user| self.name(user))).join(", ")
    }

    /// Returns the words for an item that is no message.
    fn sentence(&self, item: &Value) -> String {
        let words = self.words;
        match text(&item["type"]) {
            "deleted" => words.with("deleted", &self.name(&item["by"])),
            "timer" if item["seconds"].is_null() => words.get("timer-off").to_owned(),
            "timer" => words.with("timer", &(number(&item["seconds"]) / 3_600).to_string()),
            kind @ ("lost" | "removed" | "unreadable" | "webhook_added" | "webhook_removed") => {
                words.with(kind, text(&item["webhook"]))
            }
            "change" => {
                let change = text(&item["change"]);
                let value = item["name"].as_str().map_or_else(|| self.name(&item["user"]), str::to_owned);
                match words.find(&format!("change-{change}")) {
                    Some(sentence) => sentence.replace("{}", &value),
                    None => words.get("change").to_owned(),
                }
            }
            _ => words.get("other").to_owned(),
        }
    }
}

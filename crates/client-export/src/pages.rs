//! Whole HTML pages: one of a chat, and the index. They have no scripts, and load nothing from the network.

use serde_json::{Map, Value};

use crate::archive::{day, minute};
use crate::device::{list, number, text};
use crate::html::Html;
use crate::paths::page_path;
use crate::words::Words;

/// The policy is a second guard, behind the escaping of all texts.
const HEAD: &str = r#"<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src 'self' file:; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>
:root { color-scheme: light dark; --soft: light-dark(#5c5c68, #a6a6b2); --line: light-dark(#e6e6ec, #2a2a31); }
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 16px/1.45 system-ui, sans-serif; overflow-wrap: anywhere; }
a { color: light-dark(#4a4ac4, #b1a9ff); }
h2 { margin: 2rem 0 0; padding-bottom: .3rem; border-bottom: 1px solid var(--line); font-size: 1rem; }
.links, header { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 .7rem; }
.links { gap: .5rem 1.2rem; margin: 1rem 0; }
article { margin: 1rem 0; overflow: hidden; }
p, ol, pre, blockquote { margin: .2rem 0; }
li { margin: .5rem 0; }
header span, .note { color: var(--soft); font-size: .875rem; }
.warning, header .warning { color: light-dark(#c62a3b, #ff7a86); }
.text, pre { white-space: pre-wrap; }
blockquote { padding-inline-start: .6rem; border-inline-start: 3px solid var(--line); }
img { display: block; max-width: min(100%, 24rem); max-height: 24rem; border-radius: .5rem; }
</style>
"#;

/// The counts that say what an export lacks.
const LACKING: [&str; 4] = ["timed", "unreadable", "missing_files", "gaps"];

/// Returns the page `number` of a chat, around the HTML of its items.
pub(crate) fn chat_page(words: Words, title: &str, number: u64, has_next: bool, items: &str) -> String {
    let mut out = String::new();
    let mut html = Html { out: &mut out, words, names: &Map::new() };
    begin(&mut html, title);
    html.element("p", "note", &words.with("page", &number.to_string()));
    navigation(&mut html, number, has_next);
    html.out.push_str(items);
    navigation(&mut html, number, has_next);
    html.markup("</main></html>\n");
    out
}

/// Returns the first page of an export, from the contents of `export.json`.
pub(crate) fn index_page(words: Words, names: &Map<String, Value>, index: &Value) -> String {
    let mut out = String::new();
    let mut html = Html { out: &mut out, words, names };
    begin(&mut html, words.get("title"));
    html.element("p", "", &words.with("user", &html.name(&index["user"])));
    html.element("p", "", &words.with("exported", &time_of(&index["exported_at"])));
    html.element("h2", "", words.get("chats"));
    html.markup("<ul>");
    for chat in list(&index["chats"]) {
        chat_entry(&mut html, chat);
    }
    html.markup("</ul>");
    if let Some(parts) = index.get("own_data") {
        own_data(&mut html, list(parts));
    }
    html.markup("</main></html>\n");
    out
}

fn begin(html: &mut Html<'_>, title: &str) {
    html.markup("<!doctype html>\n<html lang=\"");
    html.markup(html.words.get("language"));
    html.markup("\">\n");
    html.markup(HEAD);
    html.element("title", "", title);
    html.markup("\n<main>");
    html.element("h1", "", title);
}

fn navigation(html: &mut Html<'_>, number: u64, has_next: bool) {
    let words = html.words;
    html.markup("<p class=\"links\">");
    html.link("../../index.html", words.get("index"));
    if number > 1 {
        html.link(&page_path(number - 1, "html"), words.get("older"));
    }
    if has_next {
        html.link(&page_path(number + 1, "html"), words.get("newer"));
    }
    html.markup("</p>\n");
}

fn chat_entry(html: &mut Html<'_>, chat: &Value) {
    let words = html.words;
    let path = |page| format!("{}/{}", text(&chat["folder"]), page_path(page, "html"));
    let counted =
        |name: &str| words.with(&format!("count-{name}"), &number(&chat["counts"][name]).to_string());
    html.markup("<li>");
    html.link(&path(1), text(&chat["name"]));
    if number(&chat["pages"]) > 1 {
        html.markup(" · ");
        html.link(&path(number(&chat["pages"])), words.get("newest"));
    }
    html.element("p", "note", &format!("{} · {}", counted("messages"), counted("files")));
    for name in LACKING.into_iter().filter(|name| number(&chat["counts"][name]) > 0) {
        html.element("p", "note", &counted(name));
    }
    if chat["partial"] == true {
        html.element("p", "note", words.get("partial"));
    }
    for lost in list(&chat["lost"]) {
        html.element("p", "note", &words.with("lost-by-restore", &time_of(&lost["sent_at"])));
    }
    html.markup("</li>\n");
}

fn own_data(html: &mut Html<'_>, parts: &[Value]) {
    let words = html.words;
    html.element("h2", "", words.get("own-data"));
    html.markup("<ul>");
    for part in parts {
        let label = words.get(&format!("own-{}", text(&part["name"])));
        html.markup("<li>");
        match part["path"].as_str() {
            Some(path) => html.link(path, label),
            None => html.text(&words.with("own-missing", label)),
        }
        html.markup("</li>");
    }
    html.markup("</ul>");
}

fn time_of(ms: &Value) -> String {
    format!("{} {} UTC", day(number(ms)), minute(number(ms)))
}

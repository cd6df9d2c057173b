//! Facts that are read from the text of a checkout, because no short run of the binary shows all of them.
//!
//! If such code moves or changes its form, its facts count as gone until this file follows.

use std::path::Path;

use anyhow::Result;

use crate::listing::{Facts, read_text};

/// Lists the paths of the HTTP API, of the pages for operators, of the WebSocket and of files.
pub(crate) fn routes(source: &Path) -> Result<Facts> {
    let mut facts = Facts::new();
    for (file, prefix) in
        [("crates/http-api/src/routes.rs", "/api/v1/"), ("crates/http-api/src/admin.rs", "/api/v1/admin/")]
    {
        let text = read_if_present(&source.join(file))?;
        let paths = code(&text).filter_map(|line| string_after(line, ".route(\"/"));
        facts.extend(paths.map(|path| format!("POST {prefix}{path}")));
    }
    // Releases up to 0.2 match their paths as strings.
    for (file, prefix) in
        [("crates/iris/src/api.rs", "/api/v1/"), ("crates/iris/src/api/admin.rs", "/api/v1/admin/")]
    {
        let text = read_if_present(&source.join(file))?;
        let paths = code(&text).filter_map(|line| line.strip_prefix('"')?.split_once("\" =>"));
        let paths = paths.flat_map(|(alternatives, _)| alternatives.split("\" | \""));
        facts.extend(paths.map(|path| format!("POST {prefix}{path}")));
    }
    for (file, before) in [
        ("crates/server/src/monitoring/health.rs", ".route(\""),
        ("crates/http/src/lib.rs", "pub const WEBSOCKET_PATH: &str = \""),
        // Their places in releases up to 0.2.
        ("crates/iris/src/health.rs", ".route(\""),
        ("crates/protocol/src/http/mod.rs", "pub const WEBSOCKET_PATH: &str = \""),
    ] {
        let text = read_if_present(&source.join(file))?;
        facts.extend(
            code(&text).filter_map(|line| string_after(line, before)).map(|path| format!("GET {path}")),
        );
    }
    facts.extend(file_routes(source)?);
    facts.extend(described_routes(source)?);
    Ok(facts)
}

/// Lists the requests under `/api/v2/`, from their description. A test keeps that equal to the code.
fn described_routes(source: &Path) -> Result<Facts> {
    let text = read_if_present(&source.join("docs/openapi.json"))?;
    let mut facts = Facts::new();
    if text.is_empty() {
        return Ok(facts); // Releases up to 0.2 have none.
    }
    let description: serde_json::Value = serde_json::from_str(&text)?;
    for (path, operations) in description["paths"].as_object().into_iter().flatten() {
        let methods = operations.as_object().into_iter().flat_map(serde_json::Map::keys);
        facts.extend(methods.map(|method| format!("{} {path}", method.to_uppercase())));
    }
    Ok(facts)
}

/// Lists the requests for files, from the arms that turn a method and the presence of a part into an action.
fn file_routes(source: &Path) -> Result<Facts> {
    let library = read_if_present(&source.join("crates/http/src/lib.rs"))?;
    let prefix = code(&library).find_map(|line| string_after(line, "pub const FILES_PATH: &str = \""));
    let Some(prefix) = prefix else { return Ok(Facts::new()) }; // Releases up to 0.2 have no files.
    let requests = read_text(&source.join("crates/http/src/files.rs"))?;
    let mut facts = Facts::new();
    for arm in code(&requests).filter(|line| line.contains("=> (FileAction::")) {
        let part = if arm.contains(", None)") { "" } else { "/PART" };
        facts.extend(string_after(arm, "(\"").map(|method| format!("{method} {prefix}FILE{part}")));
    }
    Ok(facts)
}

/// Lists the names of all labels of metrics. A new server shows no label of a metric that has no values yet.
pub(crate) fn labels(source: &Path) -> Result<Facts> {
    let mut facts = Facts::new();
    for file in [
        "crates/server/src/monitoring/metrics.rs",
        "crates/server/src/monitoring/metrics/parts.rs",
        // Their places in releases up to 0.2.
        "crates/iris/src/metrics.rs",
        "crates/iris/src/metrics/parts.rs",
    ] {
        let text = read_if_present(&source.join(file))?;
        let names = code(&text).filter_map(|line| string_after(line, "labelled(\""));
        facts.extend(names.map(|name| format!("label {name}")));
    }
    Ok(facts)
}

/// Lists the error codes of the protocol, of the HTTP API, and of the commands about encryption.
pub(crate) fn errors(source: &Path) -> Result<Facts> {
    let mut facts = Facts::new();
    for line in code(&read_text(&source.join("crates/types/src/error.rs"))?) {
        if let [number, _, name, retry] = line.trim_end_matches(',').split(' ').collect::<Vec<_>>()[..]
            && number.parse::<u16>().is_ok()
        {
            facts.insert(format!("protocol {}: {number}, {retry}", name.trim_matches('"')));
        }
    }
    let problems = read_if_present(&source.join("crates/http-api/src/problem.rs"))?;
    // Its place in releases up to 0.2.
    let earlier_problems = read_if_present(&source.join("crates/iris/src/api/problem.rs"))?;
    for line in code(&problems).chain(code(&earlier_problems)) {
        if let Some((status, name)) = line.split_once(" => (").and_then(|(_, pair)| pair.rsplit_once(", \""))
            && line.starts_with("Self::")
        {
            facts.insert(format!("api {}: {status}", name.trim_end_matches(['"', ')', ','])));
        }
    }
    // The second is the place of these names in releases up to 0.3.
    for (file, prefix) in [
        ("crates/client-keys/src/api/event.rs", "Self::"),
        ("crates/client-json/src/encryption/codec.rs", "EncryptionFailure::"),
    ] {
        for line in code(&read_if_present(&source.join(file))?) {
            let name = string_after(line, " => \"").filter(|_| line.starts_with(prefix));
            facts.extend(name.map(|name| format!("chat {name}")));
        }
    }
    Ok(facts)
}

/// Lists all events of `iris chat --json` with the names of their fields, from the tables of their document. A test of
/// `iris-client-json` keeps these tables equal to the code.
pub(crate) fn chat_events(source: &Path) -> Result<Facts> {
    // The second is its place in releases up to 0.3.
    let document = read_first(source, &["docs/reference/chat-json.md", "docs/chat-json.md"])?;
    anyhow::ensure!(!document.is_empty(), "{} has no page chat-json.md", source.display());
    let mut facts = Facts::new();
    for table in document.split("\n| event | fields |").skip(1) {
        for row in table.lines().skip(2).take_while(|line| line.starts_with('|')) {
            let mut cells = row.split('|').skip(1);
            let events = cells.next().unwrap_or_default();
            let fields = cells.next().unwrap_or_default();
            // A row like "`message` with …" describes a further use of an event.
            for event in quoted_names(events).filter(|_| !events.contains(" with ")) {
                facts.insert(format!("documented {event}"));
                facts.extend(quoted_names(fields).map(|field| format!("documented {event} {field}")));
            }
        }
    }
    // Any event can repeat the `ref` of a command, whether or not its row says so.
    facts.retain(|fact| !fact.ends_with(" ref"));
    Ok(facts)
}

/// Reads a file that an early release does not have.
pub(crate) fn read_if_present(path: &Path) -> Result<String> {
    if path.exists() { read_text(path) } else { Ok(String::new()) }
}

/// Reads the first of these files that a checkout has. Returns an empty text if it has none.
pub(crate) fn read_first(source: &Path, files: &[&str]) -> Result<String> {
    let found = files.iter().map(|file| source.join(file)).find(|path| path.exists());
    found.map_or_else(|| Ok(String::new()), |path| read_text(&path))
}

/// Returns the lines of a Rust file up to its tests, without indentation.
fn code(text: &str) -> impl Iterator<Item = &str> {
    text.lines().take_while(|line| *line != "mod tests {").map(str::trim)
}

/// Returns the rest of the string literal whose opening quote ends `before`.
fn string_after<'a>(line: &'a str, before: &str) -> Option<&'a str> {
    Some(line.split_once(before)?.1.split_once('"')?.0)
}

/// Returns the names between backquotes. In `[{a, b or c}]` they are `a`, `b` and `c`.
fn quoted_names(text: &str) -> impl Iterator<Item = &str> {
    (text.split('`').skip(1).step_by(2))
        .flat_map(|quoted| quoted.split(|letter: char| !letter.is_ascii_lowercase() && letter != '_'))
        .filter(|name| !matches!(*name, "" | "or" | "and"))
}

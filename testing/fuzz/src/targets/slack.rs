//! Tests the reader of posts in Slack's format. Its text is never empty or too long, and a form gives the same as its JSON.

use iris_http::slack::text;
use iris_server_limits::NOTICE_TEXT_BYTES_MAX;

pub(crate) fn run(input: &[u8]) {
    let Ok(read) = text(input) else { return };
    assert!(!read.trim().is_empty() && read.len() <= NOTICE_TEXT_BYTES_MAX, "{} bytes", read.len());
    if input.starts_with(b"{") {
        let escaped: Vec<String> = input.iter().map(|byte| format!("%{byte:02x}")).collect();
        assert_eq!(text(format!("payload={}", escaped.concat()).as_bytes()), Ok(read));
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let posts = [
        r#"{"text": "<https://a.example|b> &amp; <!here> <@U1|c> <!date^1^d|e>"}"#,
        r#"{"blocks": [{"type": "section", "text": {"text": "a"}, "fields": [{"text": "b"}]}]}"#,
        r#"{"blocks": [{"type": "context", "elements": [{"text": "a"}]}]}"#,
        r#"{"attachments": [{"title": "a", "title_link": "b", "fields": [{"title": "c", "value": 1}]}]}"#,
        "payload=%7B%22text%22%3A%22a+b%22%7D",
    ];
    let long = format!(r#"{{"text": "{}"}}"#, "é".repeat(NOTICE_TEXT_BYTES_MAX / 2 + 1));
    posts.into_iter().map(Vec::from).chain([long.into_bytes()]).collect()
}

//! Posts in Slack's format, and the texts that they become.

#![allow(clippy::unwrap_used)]

use iris_http::slack::{SlackError, text};
use iris_server_limits::NOTICE_TEXT_BYTES_MAX;
use serde_json::{Value, json};

fn of(post: &Value) -> String {
    text(post.to_string().as_bytes()).unwrap()
}

#[test]
fn json_and_forms_give_the_same_text() {
    for body in [
        r#"{"text": "1 + 1 & ü\nb", "channel": "other", "username": "alice", "blocks": null}"#,
        "\u{feff}{\r\n  \"text\": \"1 + 1 & ü\\r\\nb\\r\\n\"\r\n}\r\n\r\n",
        "token=x&payload=%7B%22text%22%3A+%221+%2B+1+%26+%C3%BC%5Cnb%22%7D\n",
    ] {
        assert_eq!(text(body.as_bytes()).as_deref(), Ok("1 + 1 & ü\nb"), "{body}");
    }
}

#[test]
fn links_mentions_and_entities_are_written_out() {
    for (sent, shown) in [
        ("See <https://ci.example/1?a=1&amp;b=2|build 1>.", "See build 1 (https://ci.example/1?a=1&b=2)."),
        ("<https://a.example> <https://a.example|https://a.example>", "https://a.example https://a.example"),
        ("<mailto:a@example.org|Ann>", "Ann (mailto:a@example.org)"),
        ("<!here> <@U1> <@U1|ann> <#C1|ops> <!subteam^S1|@ops>", "@here @U1 @ann #ops @ops"),
        ("<!date^1^{date} at {time}|1 January>", "1 January"),
        ("&lt;https://a.example|b&gt; &amp;lt; &quot;", "<https://a.example|b> &lt; &quot;"),
        ("Vec<u8>, a < b > c, <>, <!DOCTYPE html> <", "Vec<u8>, a < b > c, <>, <!DOCTYPE html> <"),
        ("<<https://a.example>>", "<https://a.example>"),
    ] {
        assert_eq!(of(&json!({"text": sent})), shown);
    }
}

#[test]
fn blocks_replace_the_text_unless_they_have_none() {
    let markdown = |text: &str| json!({"type": "mrkdwn", "text": text});
    let blocks = json!([
        {"type": "header", "text": {"type": "plain_text", "text": "Deployed"}},
        {"type": "divider"},
        {"type": "section", "text": markdown("*api* is live"), "fields": [markdown("eu"), markdown("us")]},
        {"type": "context", "elements": [{"type": "image", "alt_text": "x"}, markdown("by"), markdown("Ann")]},
    ]);
    assert_eq!(of(&json!({"text": "short", "blocks": blocks})), "Deployed\n*api* is live\neu\nus\nby Ann");
    assert_eq!(of(&json!({"text": "short", "blocks": [{"type": "divider"}, 7]})), "short");
}

#[test]
fn attachments_follow_the_text() {
    let alert = json!({
        "pretext": "Alert",
        "title": "[FIRING:1] DiskFull",
        "title_link": "https://alerts.example/1",
        "text": "",
        "fallback": "unused",
        "fields": [{"title": "used", "value": 97}, {"value": "db1"}],
    });
    let with_blocks = json!({"blocks": [{"type": "section", "text": {"text": "block"}}]});
    assert_eq!(
        of(&json!({"text": "Hi", "attachments": [alert, {"fallback": "only this"}, with_blocks, null]})),
        "Hi\nAlert\n[FIRING:1] DiskFull (https://alerts.example/1)\nused: 97\ndb1\nonly this\nblock"
    );
}

#[test]
fn long_text_is_cut_between_characters_and_marked() {
    let full = "x".repeat(NOTICE_TEXT_BYTES_MAX);
    assert_eq!(of(&json!({"text": full})), full);
    for start in ["a", "ab", "abc", "abcd"] {
        let cut = of(&json!({"text": start.to_owned() + &"🔥".repeat(NOTICE_TEXT_BYTES_MAX / 4)}));
        assert!(cut.ends_with("🔥 […]"), "{cut}");
        assert!((NOTICE_TEXT_BYTES_MAX - 3..=NOTICE_TEXT_BYTES_MAX).contains(&cut.len()));
    }
}

#[test]
fn refusal_names_the_fault() {
    for (body, error) in [
        ("", SlackError::NotAnObject),
        ("hello", SlackError::NotAnObject),
        (r#"["hello"]"#, SlackError::NotAnObject),
        ("payload=7", SlackError::NotAnObject),
        ("{\n\"text\": hello}", SlackError::Syntax { line: 2, column: 9 }),
        (r#"{"text": 7}"#, SlackError::WrongType { field: "text", expected: "a string" }),
        (r#"{"text": "a", "blocks": {}}"#, SlackError::WrongType { field: "blocks", expected: "an array" }),
        (r#"{"content": "hello"}"#, SlackError::NoText),
        (r#"{"text": " \n", "attachments": [{}]}"#, SlackError::NoText),
    ] {
        assert_eq!(text(body.as_bytes()), Err(error), "{body}");
    }
}

//! Tests the two parsers that read what other users write: that of content kind 2, and that of formatting.

use iris_client_core::{Content, FileSealer, Reference, pieces};
use iris_types::limits::{FILE_NAME_BYTES_MAX, TEXT_STYLES_MAX};
use iris_types::{MessageId, Timestamp, UserId};

/// Content is read again as it was written, names no outbox number, and has no file name that leaves a folder.
pub(crate) fn run_content(input: &[u8]) {
    let Some(content) = Content::from_bytes(input) else { return };
    assert!(!matches!(content.target(), Some(Reference::Unsent(_))), "an outbox number has left a device");
    let again = Content::from_bytes(&content.to_bytes());
    if let Content::Message { file: Some(file), .. } = &content {
        assert!((1..=FILE_NAME_BYTES_MAX).contains(&file.name.len()) && !file.name.starts_with('.'));
        assert!(!file.name.contains(|it: char| it.is_control() || "/\\\u{202e}".contains(it)));
        assert!(file.parts() > 0 && again.is_some());
    } else {
        assert_eq!(again, Some(content));
    }
}

pub(crate) fn content_seeds() -> Vec<Vec<u8>> {
    let Ok(from) = UserId::new("alice") else { unreachable!("a plain name") };
    let target = Reference::Sent { from, id: MessageId::from_parts(Timestamp(1), [2; 10]) };
    let file = FileSealer::new(&[3; 48], 1).and_then(|mut sealer| {
        sealer.seal(b"a")?;
        sealer.finish("a.txt", "text/plain")
    });
    let text = "text".to_owned();
    let contents = [
        Content::Message {
            text: text.clone(),
            reply_to: Some(target.clone()),
            file: file.ok(),
            lifetime: Some(3_600),
        },
        Content::Edit { target: target.clone(), version: 1, text },
        Content::Reaction { target: target.clone(), version: 1, emoji: vec!["👍".to_owned()] },
        Content::Deletion { target },
        Content::Timer { version: 1, lifetime: None },
    ];
    contents.iter().map(Content::to_bytes).collect()
}

/// The pieces are the text in its order, and lack nothing but markers and the languages of blocks.
pub(crate) fn run_formatting(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let pieces = pieces(&text);
    assert!(pieces.len() <= 2 * TEXT_STYLES_MAX + 1);
    let mut rest = text.chars();
    for character in pieces.iter().flat_map(|piece| piece.text.chars()) {
        assert!(rest.any(|found| found == character), "a piece has a character that the text lacks");
    }
    let is_content = |character: &char| !character.is_whitespace() && !"*_~`>".contains(*character);
    let shown = pieces.iter().flat_map(|piece| piece.text.chars()).filter(is_content).count();
    let has_fence = text.contains("```");
    assert!(has_fence || shown == text.chars().filter(is_content).count(), "more than markers is left out");
    for piece in &pieces {
        assert!(!piece.text.is_empty());
        assert!(piece.link.as_ref().is_none_or(|link| link.ends_with(&piece.text)));
        assert!(
            piece
                .mention
                .as_ref()
                .is_none_or(|user| piece.text == format!("@{user}") && !piece.code && !piece.block)
        );
    }
}

pub(crate) fn formatting_seeds() -> Vec<Vec<u8>> {
    ["**a** *b* ~~c~~ `d` @bob", "> quote\nanswer", "```rust\nlet a;\n```", "[a](https://b/_c_) <b>"]
        .map(Vec::from)
        .to_vec()
}

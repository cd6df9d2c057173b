//! Slack's notation for links and mentions, such as `<https://example.org|label>`, and its three entities.

/// Returns the text with its links and mentions written out, and its entities decoded. Other angle brackets stay, because
/// few senders escape those of `Vec<u8>`.
pub(super) fn plain(text: &str) -> String {
    let mut pieces = text.split('<');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once('>').and_then(|(inside, rest)| Some((spell(inside)?, rest))) {
            Some((spelled, rest)) => plain.extend([spelled.as_str(), rest]),
            None => plain.extend(["<", piece]),
        }
    }
    // `&amp;` is last, so that `&amp;lt;` is decoded only once.
    plain.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

/// Returns `label (url)`, so that a label cannot hide where a link leads. Either may be empty.
pub(super) fn link(label: &str, url: &str) -> String {
    if label.is_empty() || label == url {
        url.to_owned()
    } else if url.is_empty() {
        label.to_owned()
    } else {
        format!("{label} ({url})")
    }
}

/// Returns the words for the text between two angle brackets, or `None` if it is neither a link nor a mention.
fn spell(inside: &str) -> Option<String> {
    let (target, label) = inside.split_once('|').unwrap_or((inside, ""));
    if let Some(name) = target.strip_prefix('!') {
        return match name {
            "here" | "channel" | "everyone" => Some(format!("@{name}")),
            // A date or a team.
            _ => (name.contains('^') && !label.is_empty()).then(|| label.to_owned()),
        };
    }
    if target.contains(char::is_whitespace) {
        return None;
    }
    match target.chars().next()? {
        '@' | '#' if label.is_empty() => Some(target.to_owned()),
        sign @ ('@' | '#') => Some(format!("{sign}{}", label.trim_start_matches(sign))),
        _ => (target.contains("://") || target.starts_with("mailto:")).then(|| link(label, target)),
    }
}

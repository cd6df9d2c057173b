//! Splits Rust source into the tokens that can be part of a path, without comments, literals and test code.

/// Keywords of items in whose head a comma does not end the item, as in `fn pair<A, B>()`.
const ITEM_KEYWORDS: &[&str] = &["fn", "impl", "struct", "enum", "trait", "type", "const", "static"];
const ONLY_IN_TESTS: &[&str] = &["#", "[", "cfg", "(", "test", ")", "]"];

/// Returns the words and punctuation marks of a text. `::` and `..` are one token each.
pub(super) fn tokens(text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while !rest.is_empty() {
        let ignored = comment_length(rest).or_else(|| literal_length(rest));
        let (token, after) = rest.split_at(ignored.unwrap_or_else(|| token_length(rest)));
        if ignored.is_none() {
            tokens.push(token);
        }
        rest = after.trim_start();
    }
    without_test_code(&tokens)
}

/// Returns `true` if a token is a keyword or an identifier.
pub(super) fn is_word(token: &str) -> bool {
    token.starts_with(|first: char| first.is_alphabetic() || first == '_')
}

fn token_length(text: &str) -> usize {
    if text.starts_with("::") || text.starts_with("..") {
        return 2;
    }
    match text.find(|one: char| !one.is_alphanumeric() && one != '_') {
        Some(0) => text.chars().next().map_or(0, char::len_utf8),
        Some(end) => end,
        None => text.len(),
    }
}

fn comment_length(text: &str) -> Option<usize> {
    let end = match text.get(..2)? {
        "//" => "\n",
        "/*" => "*/",
        _ => return None,
    };
    Some(text.find(end).map_or(text.len(), |at| at + end.len()))
}

/// Returns the length of the string or character with which a text begins. A lifetime is neither.
fn literal_length(text: &str) -> Option<usize> {
    if let Some(raw) = text.strip_prefix("br").or_else(|| text.strip_prefix('r')) {
        let (hashes, body) = raw.split_at(raw.find(|one| one != '#')?);
        let (_, after) = body.strip_prefix('"')?.split_once(&format!("\"{hashes}"))?;
        return Some(text.len() - after.len());
    }
    let is_character = text.starts_with("'\\") || text.starts_with('\'') && text.chars().nth(2) == Some('\'');
    if !is_character && !text.starts_with('"') {
        return None;
    }
    let mut characters = text.char_indices();
    let (_, quote) = characters.next()?;
    loop {
        let (at, one) = characters.next()?;
        if one == quote {
            return Some(at + 1);
        }
        if one == '\\' {
            characters.next();
        }
    }
}

fn without_test_code<'a>(mut tokens: &[&'a str]) -> Vec<&'a str> {
    let mut kept = Vec::new();
    while let [first, rest @ ..] = tokens {
        if let Some(marked) = tokens.strip_prefix(ONLY_IN_TESTS) {
            tokens = &marked[element_length(marked)..];
        } else {
            kept.push(*first);
            tokens = rest;
        }
    }
    kept
}

/// Returns the number of tokens of the item, field or statement with which the tokens begin.
fn element_length(tokens: &[&str]) -> usize {
    let mut depth = 0;
    let mut is_item = false;
    for (at, token) in tokens.iter().enumerate() {
        is_item |= ITEM_KEYWORDS.contains(token);
        match (*token, depth) {
            (";", 0) | ("}", 1) => return at + 1,
            (",", 0) if !is_item => return at + 1,
            (")" | "]" | "}", 0) => return at,
            (")" | "]" | "}", _) => depth -= 1,
            ("(" | "[" | "{", _) => depth += 1,
            _ => {}
        }
    }
    tokens.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_literals_are_left_out() {
        let text = r##"a::b /* c */ "d\"//" '"' '\'' r#"e"f"# &'g rest..h // i"##;
        assert_eq!(tokens(text).join(" "), "a :: b & ' g rest .. h");
    }

    #[test]
    fn test_code_is_left_out_wherever_it_stands() {
        let text =
            "#[cfg(test)] use a::b; #[cfg(test)] fn c<D, E>() { f(); } struct G { #[cfg(test)] h: H, i: I }";
        assert_eq!(tokens(text).join(" "), "struct G { i : I }");
    }
}

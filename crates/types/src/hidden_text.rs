//! Finds the characters with which a name or title could look like another one, or like none.
//!
//! These are the characters that change the direction of text, break its line, or have no shape (the default ignorable
//! code points of Unicode). Some of them belong to the spelling of a script or to an emoji. They are accepted there, much
//! as in section 3.1.1 of Unicode Technical Standard 39, and nowhere else.

const ZERO_WIDTH_SPACE: char = '\u{200b}';
const NON_JOINER: char = '\u{200c}';
const JOINER: char = '\u{200d}';
/// Asks for the coloured form of the emoji before it.
const EMOJI_SELECTOR: char = '\u{fe0f}';
/// First character of the flag of a region, such as Scotland. Tags for the region's code and [`CANCEL_TAG`] follow.
const BLACK_FLAG: char = '\u{1f3f4}';
const CANCEL_TAG: char = '\u{e007f}';
/// Length of the longest code of a region.
const REGION_TAGS_MAX: usize = 7; // layout

/// Returns each character that hides or reverses text, with the position of its first byte.
pub fn find(text: &str) -> impl Iterator<Item = (usize, char)> {
    let has_right_to_left = text.chars().any(is_right_to_left_letter);
    text.char_indices().filter(move |&(at, character)| {
        let before = &text[..at];
        let after = &text[at + character.len_utf8()..];
        is_invisible(character) && !is_spelling(before, character, after, has_right_to_left)
    })
}

/// Returns `text` with `replacement` in place of each character that hides or reverses text.
#[must_use]
pub fn replace(text: &str, replacement: char) -> String {
    let mut hidden = find(text).peekable();
    let shown = |(at, character): (usize, char)| match hidden.next_if(|next| next.0 == at) {
        Some(_) => replacement,
        None => character,
    };
    text.char_indices().map(shown).collect()
}

/// Returns `true` if no character of `text` leaves a mark on the screen.
#[must_use]
pub fn is_blank(text: &str) -> bool {
    const BLANK_BRAILLE: char = '\u{2800}';
    text.chars()
        .all(|character| character.is_whitespace() || is_invisible(character) || character == BLANK_BRAILLE)
}

const fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{115f}'..='\u{1160}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{200b}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{3164}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffc}'
            | '\u{1bca0}'..='\u{1bca3}'
            | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}'
    )
}

/// Returns `true` if an invisible character has a purpose between the texts `before` and `after`.
fn is_spelling(before: &str, character: char, after: &str, has_right_to_left: bool) -> bool {
    let previous = before.chars().next_back().filter(|previous| !is_invisible(*previous));
    let next = after.chars().next().filter(|next| !is_invisible(*next));
    match character {
        NON_JOINER => previous.is_some_and(uses_joiners),
        JOINER => {
            let emoji = before.strip_suffix(EMOJI_SELECTOR).unwrap_or(before).chars().next_back();
            previous.is_some_and(uses_joiners) || emoji.is_some_and(is_emoji) && next.is_some_and(is_emoji)
        }
        ZERO_WIDTH_SPACE => previous.is_some_and(has_no_spaces) && next.is_some_and(has_no_spaces),
        // These marks place punctuation and numbers between letters of both directions. They reverse no letters.
        '\u{61c}' | '\u{200e}' | '\u{200f}' => has_right_to_left && (previous.is_some() || next.is_some()),
        // Mongolian chooses the forms of its letters with these.
        '\u{180b}'..='\u{180f}' => {
            before.chars().rev().take(2).any(|letter| matches!(letter, '\u{1820}'..='\u{18aa}'))
        }
        // Selectors choose the form of an emoji, or that of an ideograph in a Japanese name.
        '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}' => previous.is_some_and(has_variants),
        '\u{e0020}'..=CANCEL_TAG => is_in_flag(before, character, after),
        _ => false,
    }
}

fn is_in_flag(before: &str, tag: char, after: &str) -> bool {
    let is_code = |tag: &char| matches!(tag, '\u{e0030}'..='\u{e0039}' | '\u{e0061}'..='\u{e007a}');
    let rest = || std::iter::once(tag).chain(after.chars());
    let tags_before = before.chars().rev().take(REGION_TAGS_MAX).take_while(is_code).count();
    let tags_after = rest().take(REGION_TAGS_MAX).take_while(is_code).count();
    (1..=REGION_TAGS_MAX).contains(&(tags_before + tags_after))
        && before.chars().nth_back(tags_before) == Some(BLACK_FLAG)
        && rest().nth(tags_after) == Some(CANCEL_TAG)
}

/// Returns `true` for the scripts whose letters join or form ligatures, from Hebrew and Arabic to those of India and
/// South-East Asia.
const fn uses_joiners(character: char) -> bool {
    matches!(
        character,
        '\u{590}'..='\u{109f}'
            | '\u{1700}'..='\u{1c4f}'
            | '\u{2d30}'..='\u{2d7f}'
            | '\u{a800}'..='\u{abff}'
            | '\u{fb1d}'..='\u{fdff}'
            | '\u{fe70}'..='\u{fefc}'
            | '\u{10a00}'..='\u{11fff}'
            | '\u{1e900}'..='\u{1e95f}'
    )
}

/// Returns `true` for Thai, Lao, Burmese and Khmer, whose keyboards put a zero-width space between words.
const fn has_no_spaces(character: char) -> bool {
    matches!(character, '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}')
}

fn is_right_to_left_letter(character: char) -> bool {
    let is_in_block = matches!(
        character,
        '\u{590}'..='\u{8ff}'
            | '\u{fb1d}'..='\u{fdff}'
            | '\u{fe70}'..='\u{fefc}'
            | '\u{10800}'..='\u{10fff}'
            | '\u{1e800}'..='\u{1efff}'
    );
    is_in_block && character.is_alphabetic()
}

/// Returns `true` for the blocks of the emoji that can be joined, so that later emoji are accepted, too.
const fn is_emoji(character: char) -> bool {
    matches!(character, '\u{2190}'..='\u{27bf}' | '\u{2b00}'..='\u{2bff}' | '\u{1f000}'..='\u{1faff}')
}

/// Returns `true` for the characters of keycaps, for symbols, and for the letters of scripts that have standard variants.
fn has_variants(character: char) -> bool {
    matches!(character, '#' | '*' | '0'..='9' | '©' | '®')
        || character >= '\u{1000}' && !character.is_whitespace()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCOTLAND: &str = "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}";

    #[test]
    fn emoji_and_scripts_keep_their_invisible_characters() {
        let spelled = [
            "👨\u{200d}👩\u{200d}👧 👩🏽\u{200d}💻 🏳\u{fe0f}\u{200d}⚧\u{fe0f} ❤\u{fe0f}\u{200d}🔥 🙂\u{200d}↔\u{fe0f}",
            "1\u{fe0f}\u{20e3} ©\u{fe0f} ‼\u{fe0f} ☺\u{fe0e} 🇩🇪",
            SCOTLAND,
            "علی\u{200c}رضا",
            "ශ්\u{200d}රී ලංකා",
            "മോഹന്\u{200d}",
            "र्\u{200d}य क्\u{200c}ष",
            "សុខ\u{200b}សាន្ត",
            "葛\u{e0100}城",
            "ᠮᠣᠩᠭ\u{180b}\u{180e}ᠠ",
            "צוות C++\u{200e}",
        ];
        for text in spelled {
            assert_eq!(find(text).next(), None, "{text:?}");
            assert!(!is_blank(text), "{text:?}");
        }
    }

    #[test]
    fn no_invisible_character_passes_alone_or_in_a_latin_name() {
        for character in ('\0'..=char::MAX).filter(|character| is_invisible(*character)) {
            assert_eq!(replace(&format!("An{character}na{character}"), '?'), "An?na?");
            assert_eq!(replace(&character.to_string(), '?'), "?");
            assert!(is_blank(&format!(" {character}\u{2800}")));
        }
    }

    #[test]
    fn scripts_and_emoji_carry_no_further_invisible_characters() {
        let cases = [
            ("علی\u{202e}رضا", "علی?رضا"),
            ("علی\u{200c}\u{200c}رضا", "علی\u{200c}?رضا"),
            ("李\u{200d}明\u{200b}", "李?明?"),
            ("👩\u{200d}", "👩?"),
            ("👩\u{fe0f}\u{fe01}\u{e0100}", "👩\u{fe0f}??"),
            ("🏴\u{e0067}\u{e0062}", "🏴??"),
            ("👩\u{e0067}\u{e007f}", "👩??"),
            (&format!("{SCOTLAND}\u{e0067}\u{e007f}"), &format!("{SCOTLAND}??")),
            (&format!("🏴{}\u{e007f}", "\u{e0067}".repeat(8)), "🏴?????????"),
        ];
        for (text, shown) in cases {
            assert_eq!(replace(text, '?'), shown, "{text:?}");
        }
    }

    #[test]
    fn one_replacement_leaves_nothing_to_replace() {
        let alphabet: Vec<char> =
            "a1عសᠮ👩🏴\u{180b}\u{200b}\u{200c}\u{200d}\u{200e}\u{202e}\u{fe0f}\u{e0067}\u{e007f}"
                .chars()
                .collect();
        for number in 0..alphabet.len().pow(4) {
            let digits = (0..4).map(|place| number / alphabet.len().pow(place) % alphabet.len());
            let text: String = digits.map(|digit| alphabet[digit]).collect();
            assert_eq!(find(&replace(&text, ' ')).next(), None, "{text:?}");
        }
    }
}

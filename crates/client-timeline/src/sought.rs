//! The words and phrases that a search looks for, and the form in which it compares texts.

use iris_client_base::pieces;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::canonical_combining_class;

/// A function that returns a text in Unicode's normalisation form NFKD.
pub(super) type Decompose = fn(&str) -> String;

/// Returns a text in Unicode's normalisation form NFKD, by the tables that this crate carries.
#[must_use]
pub fn nfkd(text: &str) -> String {
    text.nfkd().collect()
}

/// The texts of a message in which a search looks.
#[derive(Clone, Copy, Default)]
pub(super) struct Searched<'a> {
    pub(super) text: &'a str,
    pub(super) file_name: Option<&'a str>,
    /// The user name of its author.
    pub(super) from: &'a str,
    /// The title of its group, or the name of the other user.
    pub(super) chat: &'a str,
}

pub(super) struct Sought {
    /// The normalised words and phrases. A message has to contain them all, in any order, and also within its words.
    terms: Vec<String>,
    decompose: Decompose,
}

impl Sought {
    /// Reads what a person has typed. Words between quotation marks are a phrase.
    pub(super) fn new(typed: &str, decompose: Decompose) -> Self {
        let typed = normalise(typed, decompose);
        let parts: Vec<&str> = typed.split('"').collect();
        let mut terms: Vec<String> = Vec::new();
        for (index, part) in parts.iter().enumerate() {
            let is_phrase = index % 2 == 1 && index + 1 < parts.len();
            match terms.last_mut() {
                _ if !is_phrase => terms.extend(part.split(' ').map(str::to_owned)),
                // The quotation marks stay in the term, so that a text which has such a filter is found by it.
                Some(filter) if matches!(filter.as_str(), "in:" | "from:") => {
                    filter.extend(["\"", part, "\""]);
                }
                _ => terms.push(part.trim().to_owned()),
            }
        }
        terms.retain(|term| !term.is_empty());
        if terms.is_empty() && typed.contains('"') {
            terms.push(typed.trim().to_owned());
        }
        terms.sort_unstable();
        terms.dedup();
        Self { terms, decompose }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.terms.is_empty()
    }

    /// Returns `true` if each term is in the text as it was typed, in the text as it is shown, or in the name of the file, or if
    /// it is a filter that the message passes.
    pub(super) fn is_in(&self, message: Searched<'_>) -> bool {
        let mut forms = vec![normalise(message.text, self.decompose)];
        forms.extend(message.file_name.map(|name| normalise(name, self.decompose)));
        if message.text.contains(['*', '_', '~', '`', '>']) {
            let shown: String = pieces(message.text).into_iter().map(|piece| piece.text).collect();
            forms.push(normalise(&shown, self.decompose));
        }
        self.terms
            .iter()
            .all(|term| forms.iter().any(|form| form.contains(term.as_str())) || self.passes(term, message))
    }

    /// Returns `true` for `from:` and the name of the author, and for `in:` and a part of the name of the chat.
    fn passes(&self, term: &str, message: Searched<'_>) -> bool {
        match term.split_once(':').map(|(filter, value)| (filter, value.trim_matches(['"', ' ']))) {
            Some(("from", user)) => user.strip_prefix('@').unwrap_or(user).eq_ignore_ascii_case(message.from),
            Some(("in", part)) => !part.is_empty() && normalise(message.chat, self.decompose).contains(part),
            _ => false,
        }
    }
}

/// Returns a text in the form in which it is compared: in lower case, without accents and invisible characters, with one space
/// between words, and with the letters and punctuation that any keyboard has.
fn normalise(text: &str, decompose: Decompose) -> String {
    let mut normalised = String::with_capacity(text.len());
    if text.is_ascii() {
        text.chars().for_each(|character| push_folded(character.to_ascii_lowercase(), &mut normalised));
    } else {
        let decomposed = decompose(text);
        let letters = decomposed.chars().filter(|character| canonical_combining_class(*character) == 0);
        letters.flat_map(char::to_lowercase).for_each(|character| push_folded(character, &mut normalised));
    }
    normalised
}

/// Appends a character in lower case, or what people type in its place. NFKD leaves these characters alone.
fn push_folded(character: char, out: &mut String) {
    let folded = match character {
        '!'..='~' => return out.push(character),
        _ if character.is_whitespace() && out.ends_with(' ') => "",
        _ if character.is_whitespace() => " ",
        'ß' => "ss",
        'æ' => "ae",
        'œ' => "oe",
        'þ' => "th",
        'ð' | 'đ' => "d",
        'ħ' => "h",
        'ı' => "i",
        'ł' => "l",
        'ø' => "o",
        'ŧ' => "t",
        'ς' => "σ",
        // Persian and Arabic keyboards have different characters for these letters.
        'ک' => "ك",
        'ی' => "ي",
        'ʼ' | '′' | '\u{2018}'..='\u{201b}' => "'",
        '«' | '»' | '\u{201c}'..='\u{201f}' => "\"",
        '−' | '\u{2010}'..='\u{2015}' => "-",
        // The soft hyphen, the Arabic stretch, marks without width, and the choice between a sign and its emoji.
        '\u{ad}' | '\u{640}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{fe0e}' | '\u{fe0f}' => "",
        _ => return out.push(character),
    };
    out.push_str(folded);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(typed: &str, text: &str) -> bool {
        Sought::new(typed, nfkd).is_in(Searched { text, ..Searched::default() })
    }

    #[test]
    fn case_accents_widths_and_keyboards_are_ignored() {
        let pairs = [
            ("Crème BRÛLÉE", "creme brulee"),
            ("cre\u{300}me", "crème"),
            ("STRASSE", "Straße"),
            ("ΟΔΟΣ", "οδός"),
            ("ｶﾀｶﾅ ＡＢＣ", "カタカナ abc"),
            ("İstanbul, Diyarbakır", "istanbul, diyarbakir"),
            ("Łódź, Tromsø, cœur", "lodz, tromso, coeur"),
            ("don’t „go“ – now", "don't \"go\" - now"),
            ("❤\u{fe0f}", "❤"),
            ("a\u{a0}b\r\n c", "a b c"),
        ];
        for (one, other) in pairs {
            assert_eq!(normalise(one, nfkd), normalise(other, nfkd));
        }
        assert_ne!(normalise("कि", nfkd), normalise("का", nfkd), "a vowel sign is no accent");
    }

    #[test]
    fn all_words_are_found_in_any_order_and_a_phrase_as_it_is_shown() {
        let text = "The **pass**word for the\nwifi is \"zebra\"";
        for typed in [
            "wifi password",
            "PASS wif",
            "**pass**",
            "\"password for the wifi\"",
            "„for the“ is",
            "\"",
            "\"zebra the",
        ] {
            assert!(finds(typed, text), "{typed}");
        }
        for typed in ["wifi router", "\"wifi password\"", "\"\""] {
            assert!(!finds(typed, text), "{typed}");
        }
        assert!(Sought::new(" \u{200b} ", nfkd).is_empty());
    }

    #[test]
    fn words_are_in_text_or_file_name_and_filters_name_author_and_chat() {
        let message =
            Searched { text: "for March", file_name: Some("Invoice_7.pdf"), from: "bob", chat: "Büro Nord" };
        for typed in ["march invoice", "from:Bob march", "from:@bob", "in:buro pdf from:bob"] {
            assert!(Sought::new(typed, nfkd).is_in(message), "{typed}");
        }
        for typed in ["from:bo", "from:carol march", "in:sales march", "in: march", "from:bob april", "bob"] {
            assert!(!Sought::new(typed, nfkd).is_in(message), "{typed}");
        }
        assert!(Sought::new("march in:\"buro nord\" from:„bob“", nfkd).is_in(message));
        assert!(!Sought::new("march in:\"nord buro\"", nfkd).is_in(message));
        assert!(finds("in:\"a b\"", "Log in:\"a b\""));
        assert!(finds("from:carol", "From:Carol, To:Dave"), "a text that has the filter is found by it");
    }

    #[test]
    fn each_shown_word_and_each_part_of_the_typed_text_is_found() {
        let units = [
            "*", "**", "_", "~~", "`", "> ", "\n", " ", " ", "\"", "’", "a", "Bc", "é", "ß", "東", "@d",
            "www.e.fg",
        ];
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..2_000 {
            let chosen: Vec<&str> =
                (0..random.usize(1..20)).map(|_| units[random.usize(..units.len())]).collect();
            let text = chosen.concat();
            let shown: String = pieces(&text).into_iter().map(|piece| piece.text).collect();
            let start = random.usize(..chosen.len());
            let part = chosen[start..random.usize(start..=chosen.len())].concat();
            for typed in shown.split_whitespace().chain([part.as_str()]) {
                assert!(finds(typed, &text), "{typed:?} in {text:?}");
            }
        }
    }
}

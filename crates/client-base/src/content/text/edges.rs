//! The edges of words, at which alone a marker counts. Brackets, quotation marks and other markers may stand in between.

/// Number of characters beside a marker that are looked at. It keeps the time linear.
const LOOK: usize = 8;

/// Returns `true` if a word can begin behind the text `before`.
pub(super) fn is_start(before: &str) -> bool {
    let is_passed = |it: &char| is_marker(*it) || is_quotation_mark(*it) || "([{¿¡".contains(*it);
    before.chars().rev().take(LOOK).find(|it| !is_passed(it)).is_none_or(is_gap)
}

/// Returns `true` if a word can end before the text `after`. In `_a_.py` it does not end at the second `_`.
pub(super) fn is_end(after: &str) -> bool {
    let is_passed = |it: &char| is_marker(*it) || is_quotation_mark(*it) || ")]}.,:;!?".contains(*it);
    after.chars().take(LOOK).find(|it| !is_passed(it)).is_none_or(is_gap)
}

/// Returns `true` for a letter of a script that is written without spaces, so that a word can begin anywhere.
pub(super) const fn is_unspaced(character: char) -> bool {
    matches!(
        character,
        // Thai and Lao, Tibetan and Myanmar; Khmer; Japanese syllables and Chinese characters; their half-width and rare forms.
        '\u{e00}'..='\u{109f}'
            | '\u{1780}'..='\u{17ff}'
            | '\u{3040}'..='\u{9fff}'
            | '\u{ff66}'..='\u{ff9f}'
            | '\u{20000}'..='\u{3ffff}'
    )
}

/// Returns `true` for a Latin letter, also with an accent. Beside one, a name in ASCII is only a part of a word.
pub(super) fn is_latin(character: char) -> bool {
    character.is_alphabetic() && character < '\u{250}'
}

/// Returns `true` for a character that separates words.
const fn is_gap(character: char) -> bool {
    character.is_whitespace()
        || is_wide_punctuation(character)
        || is_emoji(character)
        || matches!(character, '—' | '–' | '…' | '،' | '؛' | '؟' | '।')
}

/// Returns `true` for the punctuation of Chinese and Japanese, which has no space beside it.
pub(super) const fn is_wide_punctuation(character: char) -> bool {
    matches!(
        character,
        '\u{3000}'..='\u{3003}' | '\u{3008}'..='\u{301f}' | '！' | '（' | '）' | '，' | '．' | '：' | '；' | '？'
    )
}

pub(super) const fn is_emoji(character: char) -> bool {
    matches!(character, '\u{2600}'..='\u{27bf}' | '\u{2b50}' | '\u{fe0f}' | '\u{1f000}'..='\u{1faff}')
}

pub(super) const fn is_quotation_mark(character: char) -> bool {
    matches!(character, '"' | '\'' | '«' | '»' | '‹' | '›' | '\u{2018}'..='\u{201f}')
}

const fn is_marker(character: char) -> bool {
    matches!(character, '*' | '_' | '~' | '`')
}

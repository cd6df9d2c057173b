//! The words that people read, from the Fluent catalogues in `locales/`.
//!
//! The language belongs to the thread. It is English unless the full-screen mode has chosen another, so that lines, JSON
//! and logs stay English.

use std::cell::RefCell;
use std::fmt::Display;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource};
use unic_langid::LanguageIdentifier;

/// Code and catalogue of each language. The first one is the default.
const CATALOGUES: [(&str, &str); 2] =
    [("en", include_str!("../locales/en.ftl")), ("de", include_str!("../locales/de.ftl"))];

thread_local! {
    static BUNDLE: RefCell<FluentBundle<FluentResource>> = RefCell::new(bundle(CATALOGUES[0]));
}

/// Returns the message with an id, like `t!("members", count = 3)`. The argument `count` selects plurals.
macro_rules! t {
    ($id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::words::text($id, &[$((stringify!($name), $value.to_string())),*])
    };
}
pub(crate) use t;

/// Returns the message with this id, or the id if there is none.
pub(crate) fn text(id: &str, arguments: &[(&str, String)]) -> String {
    find(id, arguments).unwrap_or_else(|| id.to_owned())
}

/// Returns the translation of a sentence that exists in English outside the catalogues, or else that sentence. Its id is
/// `name` after `sdk-`.
pub(crate) fn translated(name: &str, arguments: &[(&str, String)], english: impl Display) -> String {
    find(&format!("sdk-{name}"), arguments).unwrap_or_else(|| english.to_string())
}

/// Returns the message with this id, `None` if the catalogue lacks it.
pub(crate) fn find(id: &str, arguments: &[(&str, String)]) -> Option<String> {
    let mut values = FluentArgs::new();
    for (name, value) in arguments {
        match value.parse::<u64>() {
            Ok(count) if *name == "count" => values.set(*name, count),
            _ => values.set(*name, value.as_str()),
        }
    }
    BUNDLE.with_borrow(|bundle| {
        let pattern = bundle.get_message(id)?.value()?;
        Some(bundle.format_pattern(pattern, Some(&values), &mut Vec::new()).into_owned())
    })
}

/// Chooses this thread's language as gettext does. `variable` reads the environment.
#[cfg(any(feature = "tui", test))]
pub(crate) fn choose_language(variable: impl Fn(&str) -> Option<String>) {
    let set = |name: &str| variable(name).filter(|value| !value.is_empty());
    let locale = set("LC_ALL").or_else(|| set("LC_MESSAGES")).or_else(|| set("LANG")).unwrap_or_default();
    let language = |locale: &str| locale.split(['_', '-', '.', '@']).next().unwrap_or_default().to_owned();
    let is_neutral = matches!(language(&locale).as_str(), "" | "C" | "POSIX");
    let wanted = set("LANGUAGE").filter(|_| !is_neutral).unwrap_or(locale);
    let mut languages = wanted.split(':').map(language);
    let known = languages.find_map(|language| CATALOGUES.into_iter().find(|(code, _)| *code == language));
    BUNDLE.set(bundle(known.unwrap_or(CATALOGUES[0])));
}

fn bundle((code, source): (&str, &str)) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new(vec![code.parse::<LanguageIdentifier>().unwrap_or_default()]);
    // Terminals show the characters that would isolate each argument.
    bundle.set_use_isolating(false);
    let resource = FluentResource::try_new(source.to_owned()).unwrap_or_else(|(readable, _)| readable);
    bundle.add_resource_overriding(resource);
    bundle
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeSet;
    use std::path::Path;

    use super::*;

    /// Returns the ids of a catalogue, after checking that it parses and that no id occurs twice.
    fn ids(source: &str) -> BTreeSet<&str> {
        let resource = FluentResource::try_new(source.to_owned()).map_err(|(_, errors)| errors).unwrap();
        FluentBundle::new(Vec::new()).add_resource(resource).unwrap();
        let entries =
            source.lines().filter(|line| line.starts_with(|first: char| first.is_ascii_lowercase()));
        entries.map(|line| line.split(' ').next().unwrap()).collect()
    }

    /// Adds the ids that the files in a folder pass to the macro as literals.
    fn add_used(folder: &Path, used: &mut BTreeSet<String>) {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                add_used(&path, used);
                continue;
            }
            let source = std::fs::read_to_string(path).unwrap();
            for (at, call) in source.match_indices("t!(") {
                let is_macro =
                    !source[..at].ends_with(|before: char| before.is_alphanumeric() || before == '"');
                let literal = source[at + call.len()..].trim_start().strip_prefix('"').filter(|_| is_macro);
                used.extend(literal.and_then(|rest| rest.split('"').next()).map(str::to_owned));
            }
        }
    }

    #[test]
    fn every_language_has_every_id_that_the_code_uses_and_no_other() {
        let mut used = BTreeSet::new();
        add_used(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), &mut used);
        let english = ids(CATALOGUES[0].1);
        let is_computed =
            |id: &&&str| ["part-", "command-", "error-"].iter().any(|start| id.starts_with(start));
        let literal: BTreeSet<String> =
            english.iter().filter(|id| !is_computed(id)).map(ToString::to_string).collect();
        assert_eq!(used.symmetric_difference(&literal).collect::<Vec<_>>(), [] as [&String; 0]);
        for (code, source) in CATALOGUES {
            let mut own = ids(source);
            own.retain(|id| !id.starts_with("sdk-"));
            assert_eq!(own.symmetric_difference(&english).collect::<Vec<_>>(), [] as [&&str; 0], "{code}");
        }
    }

    #[test]
    fn language_follows_the_locale_and_the_list_of_languages() {
        for (environment, expected) in [
            ("", "2 members"),
            ("LANG=de_DE.UTF-8", "2 Mitglieder"),
            ("LANG=de_AT@euro LC_ALL=", "2 Mitglieder"),
            ("LANG=de_DE.UTF-8 LC_ALL=C", "2 members"),
            ("LANG=en_US.UTF-8 LC_MESSAGES=de", "2 Mitglieder"),
            ("LANG=fr_FR.UTF-8", "2 members"),
            ("LANG=fr_FR.UTF-8 LANGUAGE=fr:de:en", "2 Mitglieder"),
            ("LANG=C.UTF-8 LANGUAGE=de", "2 members"),
        ] {
            choose_language(|name| {
                let value =
                    environment.split(' ').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='));
                value.map(str::to_owned)
            });
            assert_eq!(t!("members", count = 2), expected, "{environment}");
        }
        assert_eq!(t!("members", count = 1), "1 member");
    }
}

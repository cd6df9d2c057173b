//! The listings of the releases, and the rules by which a later listing breaks one of them.
//!
//! A fact is a subject, or `SUBJECT: DETAIL`. A later listing has to state every fact of a release. A subject alone is
//! also stated by a fact that gives it a detail. Three forms have rules of their own:
//!
//! - `SUBJECT: requires X` may go, but a released subject may not gain one.
//! - `OLD = NEW` makes two names of Rust the same.
//! - `TYPE: struct {…}` and `TYPE: enum {…}` name all members of a type, unless the braces hold `..`. So a further
//!   member changes the fact.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

use crate::listing::{Facts, Listing, Part, read_text};

const ACCEPTED: &str = "accepted-breaks.txt";
/// Name of the folder for the listing of the working tree, beside those of the releases.
const CURRENT: &str = "current";
/// Name of the folder with the listing, in the folder of a release.
const LISTING: &str = "interface";
/// Word that takes the place of a release for a type that no release has.
const UNRELEASED: &str = "new";
const REQUIRES: &str = ": requires ";
/// Releases that are older than the Python package.
const WITHOUT_PYTHON: [&str; 2] = ["0.1", "0.2"];

/// The contents of the folder `releases/`.
#[derive(Debug)]
pub struct Releases {
    directory: PathBuf,
    listings: BTreeMap<String, Listing>,
    /// Lines of the file of accepted breaks. Each is a [`Break::line`], or the beginning of one followed by `*`.
    accepted: Vec<String>,
}

/// A fact that breaks a rule.
struct Break {
    /// The release, the part and the fact, as the file of accepted breaks would name them.
    line: String,
    reason: &'static str,
}

impl Break {
    fn new(release: &str, part: Part, fact: &str, reason: &'static str) -> Self {
        Self { line: format!("{release} {} {fact}", part.name()), reason }
    }

    fn is_named_by(&self, accepted: &str) -> bool {
        match accepted.strip_suffix('*') {
            Some(beginning) => self.line.starts_with(beginning),
            None => self.line == accepted,
        }
    }
}

impl Releases {
    /// Reads the listing of each release in `directory`, and the accepted breaks.
    ///
    /// # Errors
    /// A file is missing or cannot be read.
    pub fn read(directory: &Path) -> Result<Self> {
        let mut listings = BTreeMap::new();
        for entry in
            fs::read_dir(directory).with_context(|| format!("cannot read {}", directory.display()))?
        {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            if name.starts_with(|letter: char| letter.is_ascii_digit()) {
                let absent: &[Part] =
                    if WITHOUT_PYTHON.contains(&name.as_str()) { &[Part::Python] } else { &[] };
                listings.insert(name, Listing::read(&entry.path().join(LISTING), absent)?);
            }
        }
        let accepted = accepted_breaks(&read_text(&directory.join(ACCEPTED))?)?;
        Ok(Self { directory: directory.to_owned(), listings, accepted })
    }

    /// Reads the listing that was last written for the working tree.
    ///
    /// # Errors
    /// A file is missing or cannot be read.
    pub fn current(&self) -> Result<Listing> {
        Listing::read(&self.directory.join(CURRENT).join(LISTING), &[])
    }

    /// Writes the listing of the working tree.
    ///
    /// # Errors
    /// A file cannot be written.
    pub fn write_current(&self, listing: &Listing) -> Result<()> {
        listing.write(&self.directory.join(CURRENT).join(LISTING))
    }

    /// Checks that the parts in `listing` break no release, and that they equal the written listing.
    ///
    /// # Errors
    /// They do not. The error names each fact, and what to do.
    pub fn check(&self, listing: &Listing) -> Result<()> {
        let faults = self.faults(listing);
        if !faults.is_empty() {
            bail!(
                "the public interface breaks the rules in releases/README.md:\n{}\nKeep the old form beside the new \
                 one. Only if that is impossible, add the line with its reason to releases/{ACCEPTED}.",
                faults.join("\n")
            );
        }
        let changes = changes(&self.current()?, listing);
        if !changes.is_empty() {
            bail!(
                "the public interface has changed, and breaks no release:\n{}\nIf that is intended, run `cargo xtask \
                 interface --update`.",
                changes.join("\n")
            );
        }
        Ok(())
    }

    /// Returns the facts that any release has in this part.
    pub(crate) fn facts(&self, part: Part) -> Facts {
        self.listings.values().flat_map(|listing| listing.facts(part)).cloned().collect()
    }

    /// Returns a line for each break that is not accepted, and for each accepted break that does not exist.
    fn faults(&self, listing: &Listing) -> Vec<String> {
        let breaks: Vec<Break> = listing.parts().flat_map(|(part, facts)| self.breaks(part, facts)).collect();
        let is_listed = |accepted: &&String| {
            listing.parts().any(|(part, _)| accepted.split(' ').nth(1) == Some(part.name()))
        };
        let needless = (self.accepted.iter().filter(is_listed))
            .filter(|accepted| !breaks.iter().any(|one| one.is_named_by(accepted)))
            .map(|accepted| format!("accepted, but no break (remove the line): {accepted}"));
        (breaks.iter())
            .filter(|one| !self.accepted.iter().any(|accepted| one.is_named_by(accepted)))
            .map(|one| format!("{}: {}", one.reason, one.line))
            .chain(needless)
            .collect()
    }

    fn breaks(&self, part: Part, facts: &Facts) -> Vec<Break> {
        let aliases = Aliases::of(facts);
        let stated = aliases.stated_by(facts);
        let mut breaks = Vec::new();
        for (release, listing) in &self.listings {
            let released = listing.facts(part);
            for fact in released {
                if !fact.contains(REQUIRES) && !stated.contains(&aliases.resolve(fact)) {
                    breaks.push(Break::new(release, part, fact, "gone or changed"));
                }
            }
            for fact in facts.difference(released) {
                if fact.split_once(REQUIRES).is_some_and(|(subject, _)| released.contains(subject)) {
                    breaks.push(Break::new(release, part, fact, "newly required"));
                }
            }
        }
        let released =
            aliases.stated_by(&self.facts(part).into_iter().filter(|fact| is_type(fact)).collect());
        for fact in facts.iter().filter(|fact| is_type(fact) && !fact.ends_with("{..}")) {
            if !released.contains(subject(&aliases.resolve(fact))) {
                let reason = "a new type that cannot grow (give it `#[non_exhaustive]` or a private field)";
                breaks.push(Break::new(UNRELEASED, part, fact, reason));
            }
        }
        breaks
    }
}

/// Further names of Rust items, each with the name under which the item is listed.
struct Aliases<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Aliases<'a> {
    fn of(facts: &'a Facts) -> Self {
        Self(
            facts
                .iter()
                .filter(|fact| subject(fact) == *fact)
                .filter_map(|fact| fact.split_once(" = "))
                .collect(),
        )
    }

    /// Replaces every alias in a fact by the name that it stands for.
    fn resolve(&self, fact: &str) -> String {
        self.0.iter().fold(fact.to_owned(), |fact, (alias, name)| replace_name(&fact, alias, name))
    }

    /// Returns the resolved facts and their subjects.
    fn stated_by(&self, facts: &Facts) -> BTreeSet<String> {
        facts
            .iter()
            .map(|fact| self.resolve(fact))
            .flat_map(|fact| [subject(&fact).to_owned(), fact])
            .collect()
    }
}

/// Replaces `old` where it is a whole name, and not the end of a longer path.
fn replace_name(text: &str, old: &str, new: &str) -> String {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let mut replaced = String::new();
    let mut done = 0;
    for (at, _) in text.match_indices(old) {
        let end = at + old.len();
        let is_part = text[..at].ends_with(is_letter) || text[..at].ends_with("::");
        if !is_part && !text[end..].starts_with(is_letter) {
            replaced.extend([&text[done..at], new]);
            done = end;
        }
    }
    replaced + &text[done..]
}

fn subject(fact: &str) -> &str {
    fact.split_once(": ").map_or(fact, |(subject, _)| subject)
}

/// Returns `true` for the fact that declares an exported type.
fn is_type(fact: &str) -> bool {
    fact.contains(": struct ") || fact.contains(": enum ")
}

/// Reads the file of accepted breaks, in which each paragraph has to begin with a reason.
fn accepted_breaks(text: &str) -> Result<Vec<String>> {
    let mut accepted = Vec::new();
    for paragraph in text.split("\n\n").map(str::trim) {
        for line in paragraph.lines().filter(|line| !line.starts_with('#')) {
            if !paragraph.starts_with('#') {
                bail!("{ACCEPTED} gives no reason for: {line}");
            }
            accepted.push(line.to_owned());
        }
    }
    Ok(accepted)
}

/// Returns the lines in which the parts of `new` differ from those of `old`.
fn changes(old: &Listing, new: &Listing) -> Vec<String> {
    let mut lines = Vec::new();
    for (part, facts) in new.parts() {
        lines.extend(old.facts(part).difference(facts).map(|fact| format!("- {} {fact}", part.name())));
        lines.extend(facts.difference(old.facts(part)).map(|fact| format!("+ {} {fact}", part.name())));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listing(facts: &[&str]) -> Listing {
        Listing::from([(Part::Rust, facts.iter().map(|fact| (*fact).to_owned()).collect())])
    }

    fn faults(released: &[&str], now: &[&str], accepted: &[&str]) -> Vec<String> {
        let releases = Releases {
            directory: PathBuf::new(),
            listings: [("0.1".to_owned(), listing(released))].into(),
            accepted: accepted.iter().map(|line| (*line).to_owned()).collect(),
        };
        releases.faults(&listing(now))
    }

    #[test]
    fn facts_may_come_but_not_go_or_change() {
        assert_eq!(faults(&["a", "b: u8"], &["a: null", "b: u8", "c"], &[]), [""; 0]);
        assert_eq!(faults(&["a", "ab"], &["ab"], &[]), ["gone or changed: 0.1 rust a"]);
        assert_eq!(faults(&["b: u8"], &["b: u16"], &[]), ["gone or changed: 0.1 rust b: u8"]);
    }

    #[test]
    fn released_exhaustive_type_gains_no_member() {
        assert_eq!(faults(&["A: enum {B}"], &["A: enum {B, C}"], &[]).len(), 1);
        assert_eq!(faults(&["A: struct {b}"], &["A: struct {..}"], &[]).len(), 1);
        assert_eq!(faults(&["A: enum {..}"], &["A: enum {..}", "A::B: variant"], &[]), [""; 0]);
    }

    #[test]
    fn new_type_has_to_be_able_to_grow() {
        assert_eq!(faults(&[], &["A: struct {..}", "B: enum {..}"], &[]), [""; 0]);
        assert_eq!(faults(&[], &["A: struct {b}", "B: enum {C}"], &[]).len(), 2);
        assert_eq!(faults(&["A: impl Eq"], &["A: impl Eq", "A: struct {b}"], &[]).len(), 1);
        assert_eq!(faults(&[], &["A: struct {b}"], &["new rust A: struct *"]), [""; 0]);
    }

    #[test]
    fn requirements_may_go_but_not_come() {
        assert_eq!(faults(&["a", "a: requires --b"], &["a", "c", "c: requires --d"], &[]), [""; 0]);
        assert_eq!(
            faults(&["a"], &["a", "a: requires --b"], &[]),
            ["newly required: 0.1 rust a: requires --b"]
        );
    }

    #[test]
    fn renamed_type_is_kept_by_an_alias() {
        let released = ["Old: enum {A}", "Older: struct {..}", "f: fn(Old) -> Older"];
        let renamed = ["New: enum {A}", "Older: struct {..}", "f: fn(New) -> Older", "Old = New"];
        assert_eq!(faults(&released, &renamed, &[]), [""; 0]);
        assert_eq!(faults(&released, &renamed[..3], &[]).len(), 3);
        assert_eq!(faults(&["Old = New"], &["Old = Newer", "New = Newer"], &[]), [""; 0]);
        assert_eq!(faults(&["Old = New"], &["Old = Other"], &[]).len(), 1);
    }

    #[test]
    fn accepted_break_has_to_exist_and_to_have_a_reason() -> Result<()> {
        assert_eq!(faults(&["a", "ab"], &[], &["0.1 rust a*", "0.1 routes /b"]), [""; 0]);
        assert_eq!(faults(&["a", "ab"], &[], &["0.1 rust a"]), ["gone or changed: 0.1 rust ab"]);
        assert_eq!(faults(&["a"], &["a"], &["0.1 rust a"]).len(), 1);
        assert_eq!(accepted_breaks("# Title.\n\n# Reason.\n0.1 rust a\n")?, ["0.1 rust a"]);
        assert!(accepted_breaks("# Title.\n\n0.1 rust a\n").is_err());
        Ok(())
    }

    #[test]
    fn changes_against_the_written_listing_are_named() {
        assert_eq!(changes(&listing(&["a", "b"]), &listing(&["b", "c"])), ["- rust a", "+ rust c"]);
    }
}

//! A public interface as lines of text, and its files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

/// Lines that each state one thing on which a program may rely.
pub(crate) type Facts = BTreeSet<String>;

/// A part of the interface, which has a file of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Part {
    Commands,
    Configuration,
    Routes,
    Metrics,
    Json,
    Chat,
    Errors,
    Rust,
    Python,
}

impl Part {
    pub(crate) const ALL: [Self; 9] = [
        Self::Commands,
        Self::Configuration,
        Self::Routes,
        Self::Metrics,
        Self::Json,
        Self::Chat,
        Self::Errors,
        Self::Rust,
        Self::Python,
    ];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Commands => "commands",
            Self::Configuration => "configuration",
            Self::Routes => "routes",
            Self::Metrics => "metrics",
            Self::Json => "json",
            Self::Chat => "chat",
            Self::Errors => "errors",
            Self::Rust => "rust",
            Self::Python => "python",
        }
    }

    fn file_name(self) -> String {
        format!("{}.txt", self.name())
    }
}

/// The facts of some or all parts of an interface.
#[derive(Clone, Debug, Default)]
pub struct Listing(BTreeMap<Part, Facts>);

impl Listing {
    pub(crate) fn from(parts: impl IntoIterator<Item = (Part, Facts)>) -> Self {
        Self(parts.into_iter().collect())
    }

    /// Adds the parts of another listing.
    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    pub(crate) fn parts(&self) -> impl Iterator<Item = (Part, &Facts)> {
        self.0.iter().map(|(part, facts)| (*part, facts))
    }

    pub(crate) fn facts(&self, part: Part) -> &Facts {
        static NONE: Facts = Facts::new();
        self.0.get(&part).unwrap_or(&NONE)
    }

    /// Reads all parts except the `absent` ones. A missing file is an error, because it would make every comparison pass.
    pub(crate) fn read(directory: &Path, absent: &[Part]) -> Result<Self> {
        let mut parts = BTreeMap::new();
        for part in Part::ALL.into_iter().filter(|part| !absent.contains(part)) {
            let text = read_text(&directory.join(part.file_name()))?;
            parts.insert(part, text.lines().map(str::to_owned).collect());
        }
        Ok(Self(parts))
    }

    pub(crate) fn write(&self, directory: &Path) -> Result<()> {
        fs::create_dir_all(directory)?;
        for (part, facts) in self.parts() {
            let text: String = facts.iter().flat_map(|fact| [fact, "\n"]).collect();
            let path = directory.join(part.file_name());
            fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))?;
        }
        Ok(())
    }
}

/// Reads a file, and names it in the error.
pub(crate) fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

//! The documentation of several crates, with references from one into another.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use rustdoc_types::{Crate, Id, Item};

/// The documented crates, by name.
pub(super) struct Crates(BTreeMap<String, Crate>);

/// A reference to an item. Each crate numbers the items that it mentions in its own way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Reference<'a> {
    /// Name of the crate in whose documentation the id stands.
    pub(super) within: &'a str,
    pub(super) id: Id,
}

impl Reference<'_> {
    /// Returns another reference from the same documentation.
    pub(super) const fn to(self, id: Id) -> Self {
        Self { within: self.within, id }
    }
}

impl Crates {
    pub(super) const fn new(crates: BTreeMap<String, Crate>) -> Self {
        Self(crates)
    }

    /// Returns the top module of a crate.
    pub(super) fn root<'a>(&self, name: &'a str) -> Result<Reference<'a>> {
        Ok(Reference { within: name, id: self.documentation(name)?.root })
    }

    /// Returns an item from the documentation of the crate that defines it.
    pub(super) fn item(&self, reference: Reference<'_>) -> Result<&Item> {
        let item = self.documentation(reference.within)?.index.get(&reference.id);
        item.with_context(|| format!("{reference:?} is not documented"))
    }

    /// Returns the path at which an item is defined. It begins with the name of a crate.
    pub(super) fn path(&self, reference: Reference<'_>) -> Result<&[String]> {
        let summary = self.documentation(reference.within)?.paths.get(&reference.id);
        Ok(&summary.with_context(|| format!("{reference:?} has no path"))?.path)
    }

    /// Returns the reference to the same item within the crate that defines it. Returns `None` if that crate is not one
    /// of these.
    pub(super) fn definition<'a>(&'a self, reference: Reference<'a>) -> Result<Option<Reference<'a>>> {
        let Some(summary) = self.documentation(reference.within)?.paths.get(&reference.id) else {
            // A private module has no path, but is documented if `pub use module::*` exports its items.
            return self.item(reference).map(|_| Some(reference));
        };
        let Some((within, home)) = summary.path.first().and_then(|name| self.0.get_key_value(name)) else {
            return Ok(None);
        };
        let found =
            home.paths.iter().find(|(_, other)| other.kind == summary.kind && other.path == summary.path);
        let (id, _) = found.with_context(|| format!("{} is not documented", summary.path.join("::")))?;
        Ok(Some(Reference { within, id: *id }))
    }

    fn documentation(&self, name: &str) -> Result<&Crate> {
        self.0.get(name).with_context(|| format!("{name} is not documented"))
    }
}

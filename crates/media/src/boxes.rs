//! The boxes of the ISO base media file format (ISO/IEC 14496-12), which QuickTime calls atoms.

use crate::budget::push;
use crate::reader::{Reader, Span, write, zero};

/// A box: its size, its kind and its body.
#[derive(Clone)]
pub(crate) struct Atom {
    pub(crate) kind: [u8; 4],
    pub(crate) body: Span,
    start: usize,
}

impl Atom {
    pub(crate) fn children(&self, file: &[u8]) -> Option<Vec<Self>> {
        list(Reader::within(file, &self.body)?)
    }

    pub(crate) fn child(&self, file: &[u8], kind: &[u8; 4]) -> Option<Self> {
        find(&self.children(file)?, kind).cloned()
    }

    /// Returns the version of a full box, and a reader behind its flags.
    pub(crate) fn versioned<'a>(&self, file: &'a [u8]) -> Option<(u8, Reader<'a>)> {
        let mut reader = Reader::within(file, &self.body)?;
        let [version, ..] = reader.code()?;
        Some((version, reader))
    }

    /// Turns the box into empty space of the same size.
    pub(crate) fn erase(&self, file: &mut [u8]) -> Option<()> {
        self.erase_as(file, b"free")
    }

    pub(crate) fn erase_as(&self, file: &mut [u8], kind: &[u8; 4]) -> Option<()> {
        write(file, self.start + 4, kind)?;
        zero(file, &self.body)
    }
}

/// Returns the boxes that fill the rest of a reader.
pub(crate) fn list(mut reader: Reader<'_>) -> Option<Vec<Atom>> {
    let mut atoms = Vec::new();
    // QuickTime may end a list with zeros.
    while reader.rest().iter().any(|byte| *byte != 0) {
        let start = reader.at;
        let size = reader.number(4)?;
        let kind = reader.code()?;
        let length = match size {
            0 => reader.rest().len(),
            1 => reader.number(8)?.checked_sub(16)?,
            _ => size.checked_sub(8)?,
        };
        push(&mut atoms, Atom { kind, body: reader.span(length)?, start })?;
    }
    Some(atoms)
}

pub(crate) fn find<'a>(atoms: &'a [Atom], kind: &[u8; 4]) -> Option<&'a Atom> {
    all(atoms, *kind).next()
}

pub(crate) fn all(atoms: &[Atom], kind: [u8; 4]) -> impl Iterator<Item = &Atom> {
    atoms.iter().filter(move |atom| atom.kind == kind)
}

/// Erases the boxes of all other kinds.
pub(crate) fn keep_only(file: &mut [u8], atoms: &[Atom], kinds: &[&[u8; 4]]) -> Option<()> {
    atoms.iter().filter(|atom| !kinds.contains(&&atom.kind)).try_for_each(|atom| atom.erase(file))
}

/// Returns the kind of content that the box `hdlr` among `atoms` names.
pub(crate) fn handler(file: &[u8], atoms: &[Atom]) -> Option<[u8; 4]> {
    let (_, mut reader) = find(atoms, b"hdlr")?.versioned(file)?;
    reader.take(4)?;
    reader.code()
}

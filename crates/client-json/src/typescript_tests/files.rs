//! The generated files, and the imports between them.

use std::collections::{BTreeMap, BTreeSet};

use super::named::NamedTypes;

/// Types that the SDK declares by hand and generated types refer to, with their files. Those whose names begin with `Old` are in
/// `deprecated`.
const BY_HAND: &[(&str, &str)] = &[
    ("MachineEvent", "machine"),
    ("MessagePointer", "pointer"),
    ("Outcome", "machine"),
    ("SendReference", "machine"),
];

/// A file of `web/sdk/src/`.
pub(super) struct File {
    /// Without the extension.
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    /// The Rust modules whose types the file declares. The first file that names a part of a type's path gets it.
    pub(super) modules: &'static [&'static str],
    pub(super) declarations: Vec<String>,
}

/// Declares each named type that a declaration refers to, until none is missing.
pub(super) fn complete(files: &mut [File]) {
    let named = NamedTypes::find().0;
    loop {
        let mut used = files.iter().flat_map(File::words);
        let missing = used.find(|word| named.contains_key(word) && file_of(word, files).is_none());
        let Some(missing) = missing else { return }; // All are declared.
        let named = &named[&missing];
        let file =
            files.iter_mut().find(|file| file.modules.iter().any(|module| named.path.contains(module)));
        file.unwrap().declarations.push((named.declare)());
    }
}

/// Returns the name of the file that declares a type. `None` for other words.
fn file_of(word: &str, files: &[File]) -> Option<&'static str> {
    if let Some((_, file)) = BY_HAND.iter().find(|(name, _)| *name == word) {
        return Some(file);
    }
    if word.starts_with("Old") {
        return Some("deprecated");
    }
    files.iter().find(|file| file.declares(word)).map(|file| file.name)
}

impl File {
    /// Returns the comment, the imports from the other `files`, and the declarations.
    pub(super) fn text(&self, files: &[Self]) -> String {
        let mut imports: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for word in self.words() {
            if let Some(file) = file_of(&word, files).filter(|file| *file != self.name) {
                imports.entry(file).or_default().push(word);
            }
        }
        let imports = imports
            .iter()
            .map(|(file, names)| format!("import type {{ {} }} from './{file}.js';\n", names.join(", ")));
        [format!("/** {} */\n", self.about), imports.collect(), self.declarations.join("\n")].join("\n")
    }

    fn declares(&self, name: &str) -> bool {
        let lines = self.declarations.iter().flat_map(|declaration| declaration.lines());
        let mut heads = lines
            .filter_map(|line| line.strip_prefix("export type ").or(line.strip_prefix("export interface ")));
        heads.any(|head| head.split([' ', '<']).next() == Some(name))
    }

    /// Returns the words outside of comments that may be names of types.
    fn words(&self) -> BTreeSet<String> {
        let lines = self.declarations.iter().flat_map(|declaration| declaration.lines());
        let code = lines.filter(|line| !line.trim_start().starts_with(['/', '*']));
        let words = code.flat_map(|line| line.split(|letter: char| !letter.is_ascii_alphanumeric()));
        words.filter(|word| word.starts_with(char::is_uppercase)).map(str::to_owned).collect()
    }
}

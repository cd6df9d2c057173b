//! Finds the files that code names. In doubt it finds too many: `"README.md"` stands for every page of that name.

use std::collections::BTreeSet;

use super::{END_TO_END, Files, below};
use crate::tidy::Tree;

/// Endings of the files in which names are looked for.
const CODE: &[&str] = &[".rs", ".mjs", ".py", ".sh"];

/// Returns `files`, those that they name, those that these name, and so on.
pub(super) fn with_named<'a>(tree: &'a Tree, mut files: Files<'a>) -> Files<'a> {
    let mut unread: Vec<&str> = files.iter().copied().collect();
    let mut known = BTreeSet::new();
    while let Some(path) = unread.pop() {
        for name in names_in(tree, path).into_iter().filter(|name| known.insert(*name)) {
            unread.extend(name.files(tree).into_iter().filter(|path| files.insert(path)));
        }
    }
    files
}

/// Returns the files of a module of the end-to-end tests. Each file in `support/` counts as a module of its own.
pub(super) fn test_module<'a>(tree: &'a Tree, name: &str) -> Files<'a> {
    let prefixes = if name == "support" {
        vec!["support/mod.rs".to_owned()]
    } else {
        vec![
            format!("{name}.rs"),
            format!("{name}/"),
            format!("support/{name}.rs"),
            format!("support/{name}/"),
        ]
    };
    prefixes.iter().flat_map(|prefix| below(tree, &format!("{END_TO_END}{prefix}"))).collect()
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Name<'a> {
    /// The end of a file's path, or a folder's whole path.
    Path(&'a str),
    /// A word before `::` in an end-to-end test.
    Module(&'a str),
}

impl Name<'_> {
    fn files(self, tree: &Tree) -> Files<'_> {
        match self {
            Self::Path(end) => {
                let mut files = below(tree, &format!("{}/", end.trim_end_matches('/')));
                let ending = format!("/{end}");
                for path in tree.paths_from("").filter(|path| *path == end || path.ends_with(&ending)) {
                    files.insert(path);
                    // The modules of a file that `#[path]` names are beside it.
                    if let Some((folder, _)) = path.rsplit_once('/').filter(|_| path.ends_with(".rs")) {
                        files.extend(below(tree, folder));
                    }
                }
                files
            }
            // A tool in `testing/` may read pages for the test.
            Self::Module(name) => match name.strip_prefix("iris_") {
                Some(tool) => below(tree, &format!("testing/{tool}/")),
                None => test_module(tree, name),
            },
        }
    }
}

fn names_in<'a>(tree: &'a Tree, path: &str) -> Vec<Name<'a>> {
    let text = tree.text(path).filter(|_| CODE.iter().any(|ending| path.ends_with(ending)));
    let is_comment =
        |line: &str| ["//", "/*", "* ", "# "].iter().any(|mark| line.trim_start().starts_with(mark));
    let mut names = Vec::new();
    for line in text.unwrap_or_default().lines().filter(|line| !is_comment(line)) {
        for word in line.split(|c: char| !c.is_alphanumeric() && !"_-./".contains(c)) {
            match word.rsplit_once("./") {
                Some((_, relative)) => names.push(Name::Path(relative)),
                None if word.ends_with(".md") => names.push(Name::Path(word.trim_start_matches('/'))),
                None => {}
            }
        }
        if path.starts_with(END_TO_END) {
            let paths = line.split(|c: char| !c.is_alphanumeric() && !"_:".contains(c));
            names.extend(paths.flat_map(|path| path.rsplit("::").skip(1)).map(Name::Module));
        }
    }
    names
}

//! The packages of the workspace, and the sources from which each is built.

use std::collections::BTreeSet;

use super::{Files, below};
use crate::tidy::Tree;

const MANIFEST: &str = "Cargo.toml";

pub(crate) struct Package<'a> {
    pub(crate) name: &'a str,
    /// Its path, with a slash at the end.
    pub(crate) folder: &'a str,
    manifest: &'a str,
}

impl<'a> Package<'a> {
    pub(crate) fn all(tree: &'a Tree) -> Vec<Self> {
        let members =
            tree.ending(MANIFEST).filter(|(_, manifest)| manifest.contains("\nversion.workspace = true"));
        members
            .filter_map(|(path, manifest)| {
                let name = manifest.lines().find_map(|line| line.strip_prefix("name = "))?.trim_matches('"');
                Some(Self { name, folder: path.strip_suffix(MANIFEST)?, manifest })
            })
            .collect()
    }

    /// Returns the keys of the manifest, among which are the names of the dependencies. `for_tests` chooses between those
    /// that only tests need, and all others.
    fn keys(&self, for_tests: bool) -> impl Iterator<Item = &'a str> {
        let tables = self.manifest.split("\n[").filter(move |table| table.starts_with("dev-") == for_tests);
        tables.flat_map(str::lines).filter_map(|line| line.split(['.', ' ']).next())
    }
}

/// Returns the sources of the package in `folder` and of its dependencies.
pub(super) fn sources<'a>(tree: &'a Tree, folder: &str) -> Files<'a> {
    collect(tree, folder, |package| vec![package.name])
}

/// Returns the same, with the dependencies of its tests.
pub(super) fn sources_for_tests<'a>(tree: &'a Tree, folder: &str) -> Files<'a> {
    collect(tree, folder, |package| package.keys(true).chain([package.name]).collect())
}

fn collect<'a>(tree: &'a Tree, folder: &str, first_names: fn(&Package<'a>) -> Vec<&'a str>) -> Files<'a> {
    let packages = Package::all(tree);
    let mut names: Vec<&str> =
        packages.iter().filter(|package| package.folder == folder).flat_map(first_names).collect();
    let mut visited = BTreeSet::new();
    let mut files = Files::new();
    while let Some(name) = names.pop() {
        if let Some(package) = packages.iter().find(|package| package.name == name)
            && visited.insert(name)
        {
            names.extend(package.keys(false));
            let tests = format!("{}tests/", package.folder);
            files.extend(below(tree, package.folder).into_iter().filter(|path| !path.starts_with(&tests)));
        }
    }
    files
}

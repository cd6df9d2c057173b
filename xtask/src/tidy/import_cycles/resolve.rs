//! Finds the file that defines what a path names, through any number of re-exports.

use std::collections::{BTreeMap, BTreeSet};

use super::modules::{Modules, Path};

/// For each file of a crate, the other files that it imports.
pub(super) type Imports<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

/// The meaning of a path within the crate.
enum Target<'a> {
    Module(Path<'a>),
    /// An item, with the file that defines it.
    Item(&'a str),
}

/// Returns the imports of all files. Naming a module is not an import, but naming one of its items is.
pub(super) fn imports<'a>(modules: &'a Modules<'a>) -> Imports<'a> {
    let mut resolver = Resolver { modules, open_lookups: Vec::new() };
    let mut imports = Imports::new();
    for (scope, module) in modules {
        let imported = imports.entry(&module.file).or_default();
        for path in &module.needs {
            if let Some(Target::Item(file)) = resolver.resolve(scope, path, false)
                && file != module.file
            {
                imported.insert(file);
            }
        }
    }
    imports
}

struct Resolver<'a> {
    modules: &'a Modules<'a>,
    /// Names that are being looked up, each after the path of its module. Globs can lead back to them.
    open_lookups: Vec<Path<'a>>,
}

impl<'a> Resolver<'a> {
    /// Returns the meaning of a path in the module `scope`, or `None` if it leads out of the crate. `is_prefix` says
    /// that more segments follow.
    fn resolve(&mut self, scope: &[&'a str], path: &[&'a str], is_prefix: bool) -> Option<Target<'a>> {
        let mut module = scope.to_vec();
        for (at, segment) in path.iter().enumerate() {
            match *segment {
                "crate" => module.clear(),
                "self" => {}
                "super" => module.truncate(module.len().checked_sub(1)?),
                "*" => return Some(Target::Item(&self.modules.get(&module)?.file)),
                name => match self.look_up(&module, name, is_prefix || at + 1 < path.len())? {
                    Target::Module(child) => module = child,
                    item @ Target::Item(_) => return Some(item),
                },
            }
        }
        Some(Target::Module(module))
    }

    fn look_up(&mut self, scope: &[&'a str], name: &'a str, is_prefix: bool) -> Option<Target<'a>> {
        let module = self.modules.get(scope)?;
        let full_path = [scope, &[name]].concat();
        let is_child = self.modules.contains_key(&full_path);
        // A function can have the name of a module. Only the module can be followed by more segments.
        if is_child && is_prefix {
            return Some(Target::Module(full_path));
        }
        let is_lower_case = name.starts_with(char::is_lowercase);
        if module.items.contains(name) && !(is_prefix && is_lower_case) {
            return Some(Target::Item(&module.file));
        }
        if self.open_lookups.contains(&full_path) {
            return None;
        }
        let named = module.imports.iter().filter(|(imported, _)| *imported == name);
        let mut paths: Vec<Path<'a>> = named.map(|(_, path)| path.clone()).collect();
        if paths.is_empty() && !is_child {
            paths.extend(module.globs.iter().map(|glob| [glob.as_slice(), &[name]].concat()));
        }
        self.open_lookups.push(full_path.clone());
        let found = paths.iter().find_map(|path| self.resolve(scope, path, is_prefix));
        self.open_lookups.pop();
        found.or(is_child.then_some(Target::Module(full_path)))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::super::modules;
    use super::*;
    use crate::tidy::tree::Tree;

    const CRATE: &[(&str, &str)] = &[
        ("lib.rs", "mod a; mod b; pub use b::{B as Renamed, run::run}; struct Root;"),
        ("a/mod.rs", "mod one; mod two; pub(crate) use two::*; use crate::b::B; struct A;"),
        ("a/one.rs", ""),
        ("a/two.rs", "use super::*; pub struct Two;"),
        ("b.rs", "mod run; pub use run::run; pub struct B; mod inner { pub const fn deep() {} }"),
        ("b/run.rs", "pub fn run() {}"),
    ];

    /// Returns the files that `file` of [`CRATE`] imports after `code` is added to it.
    fn imported(file: &str, code: &str) -> String {
        let mut files = CRATE.to_vec();
        let text = format!("{} {code}", Tree::of(CRATE).text(file).unwrap());
        files.push((file, &text));
        let tree = Tree::of(&files);
        let modules = modules::read(&tree, "", "lib.rs");
        Vec::from_iter(imports(&modules).remove(file).unwrap()).join(" ")
    }

    #[test]
    fn every_beginning_of_a_path_is_followed() {
        assert_eq!(imported("a/one.rs", "use crate::b::B;"), "b.rs");
        assert_eq!(imported("a/one.rs", "use super::A;"), "a/mod.rs");
        assert_eq!(imported("a/one.rs", "fn f() { super::super::Root::new(); }"), "lib.rs");
        assert_eq!(imported("b.rs", "use self::run::run as start;"), "b/run.rs");
        assert_eq!(imported("lib.rs", "fn f(_: a::two::Two) {}"), "a/two.rs");
    }

    #[test]
    fn nested_braces_and_imported_modules_are_followed() {
        assert_eq!(imported("a/one.rs", "use crate::{a::{two::{Two,}, A}, b::B};"), "a/mod.rs a/two.rs b.rs");
        assert_eq!(imported("a/one.rs", "use super::two::{self as other}; type T = other::Two;"), "a/two.rs");
    }

    #[test]
    fn re_exported_name_counts_for_the_file_that_defines_it() {
        assert_eq!(imported("a/one.rs", "use crate::Renamed;"), "b.rs");
        assert_eq!(imported("a/one.rs", "use super::{B, Two};"), "a/two.rs b.rs");
        assert_eq!(imported("a/one.rs", "use crate::b::run;"), "b/run.rs");
    }

    #[test]
    fn glob_counts_for_its_module_and_for_the_names_in_use() {
        assert_eq!(imported("a/one.rs", "use super::*;"), "a/mod.rs");
        assert_eq!(imported("a/one.rs", "use super::*; fn f(_: Two, _: Unknown) {}"), "a/mod.rs a/two.rs");
    }

    #[test]
    fn declaration_or_re_export_counts_only_if_the_code_uses_it() {
        assert_eq!(imported("lib.rs", ""), "");
        assert_eq!(imported("lib.rs", "fn f(run: u8, b: u8) { b.run(); }"), "");
        assert_eq!(imported("lib.rs", "fn f() { run(); }"), "b/run.rs");
    }

    #[test]
    fn inline_module_belongs_to_its_file() {
        assert_eq!(imported("a/one.rs", "use crate::b::inner::deep;"), "b.rs");
        assert_eq!(imported("a/one.rs", "struct A; mod inner { use super::A; }"), "");
        assert_eq!(imported("a/one.rs", "mod inner { use super::super::A; }"), "a/mod.rs");
    }

    #[test]
    fn other_crates_comments_and_tests_do_not_count() {
        let code = "use std::b::B; // crate::b::B\n#[cfg(test)] mod tests { use crate::b::B; }";
        assert_eq!(imported("a/one.rs", code), "");
    }
}

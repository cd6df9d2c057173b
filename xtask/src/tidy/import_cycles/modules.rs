//! Reads the modules of a crate: the names that each one defines and imports, and the paths in its code.

use std::collections::{BTreeMap, BTreeSet};

use super::tokens::{is_word, tokens};
use crate::tidy::tree::Tree;

/// Keywords that are followed by the name of a new item.
const DEFINITIONS: &[&str] = &["struct", "enum", "union", "trait", "type", "fn", "const", "static"];

/// The segments of a path, like `["super", "page", "Page"]`.
pub(super) type Path<'a> = Vec<&'a str>;
/// The modules of a crate by their paths. The path of the root is empty.
pub(super) type Modules<'a> = BTreeMap<Path<'a>, Module<'a>>;

/// A module, without its test code.
#[derive(Default)]
pub(super) struct Module<'a> {
    /// The file that contains the module, relative to `src/`.
    pub(super) file: String,
    /// Names of the items that the module defines.
    pub(super) items: BTreeSet<&'a str>,
    /// Names that `use` and `pub use` bring into the module, with their paths.
    pub(super) imports: Vec<(&'a str, Path<'a>)>,
    /// Paths that are imported with `::*`.
    pub(super) globs: Vec<Path<'a>>,
    /// Paths on which the module depends: those of its code and of its private imports.
    pub(super) needs: BTreeSet<Path<'a>>,
}

/// Reads the crate whose root is the file `root` in `folder`, by following its `mod` lines.
pub(super) fn read<'a>(tree: &'a Tree, folder: &str, root: &str) -> Modules<'a> {
    let mut reader = Reader { tree, folder, modules: Modules::new() };
    reader.read_file(Path::new(), root);
    reader.modules
}

struct Reader<'a, 'b> {
    tree: &'a Tree,
    folder: &'b str,
    modules: Modules<'a>,
}

impl<'a> Reader<'a, '_> {
    fn read_file(&mut self, path: Path<'a>, file: &str) {
        if let Some(text) = self.tree.text(&format!("{}{file}", self.folder)) {
            self.read_module(path, file, &mut tokens(text).as_slice());
        }
    }

    /// Consumes the tokens of a module, up to its closing brace or the end of its file.
    fn read_module(&mut self, path: Path<'a>, file: &str, rest: &mut &[&'a str]) {
        let mut module = Module { file: file.to_owned(), ..Module::default() };
        let mut depth = 0;
        let mut previous = "";
        while let Some(token) = rest.split_off_first().copied() {
            match (token, *rest) {
                ("}", _) if depth == 0 => break,
                ("}", _) => depth -= 1,
                ("{", _) => depth += 1,
                ("mod", [name, end, after @ ..]) => {
                    *rest = after;
                    let child = [path.as_slice(), &[*name]].concat();
                    if *end == "{" {
                        self.read_module(child, file, rest);
                    } else {
                        let stem = child.join("/");
                        self.read_file(child.clone(), &format!("{stem}.rs"));
                        self.read_file(child, &format!("{stem}/mod.rs"));
                    }
                }
                // Only the visibility in `pub(crate) use` puts a parenthesis before `use`.
                ("use", _) => module.read_use(Path::new(), matches!(previous, "pub" | ")"), rest),
                ("macro_rules", ["!", name, ..]) => {
                    module.items.insert(name);
                }
                _ if DEFINITIONS.contains(&previous) && depth == 0 => {
                    module.items.insert(token);
                }
                // A field, a method or an associated item is not a name of the module.
                _ if matches!(previous, "." | "::" | "fn") || rest.first() == Some(&":") => {}
                _ if is_word(token) => {
                    module.needs.insert(read_path(token, rest));
                }
                _ => {}
            }
            previous = token;
        }
        self.modules.insert(path, module);
    }
}

impl<'a> Module<'a> {
    /// Consumes one branch of a `use` declaration, whose earlier segments are `path`.
    fn read_use(&mut self, mut path: Path<'a>, is_public: bool, rest: &mut &[&'a str]) {
        let mut name = None;
        while let [token, after @ ..] = *rest
            && !matches!(*token, "," | "}" | ";")
        {
            *rest = after;
            match *token {
                "{" => return self.read_braces(&path, is_public, rest),
                "as" => name = rest.split_off_first().copied(),
                "::" => {}
                "self" if !path.is_empty() => {}
                segment => path.push(segment),
            }
        }
        if !is_public {
            self.needs.insert(path.clone());
        }
        match path.as_slice() {
            [module @ .., "*"] => self.globs.push(module.to_vec()),
            [.., last] => self.imports.push((name.unwrap_or(last), path)),
            [] => {}
        }
    }

    /// Consumes the branches in a pair of braces, and the closing brace.
    fn read_braces(&mut self, path: &Path<'a>, is_public: bool, rest: &mut &[&'a str]) {
        loop {
            if rest.first() != Some(&"}") {
                self.read_use(path.clone(), is_public, rest);
            }
            if rest.split_off_first() != Some(&",") {
                break;
            }
        }
    }
}

/// Consumes the segments that follow the first one of a path, and returns all of them.
fn read_path<'a>(first: &'a str, rest: &mut &[&'a str]) -> Path<'a> {
    let mut path = vec![first];
    while let ["::", segment, after @ ..] = *rest
        && is_word(segment)
    {
        path.push(segment);
        *rest = after;
    }
    path
}

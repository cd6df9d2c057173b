//! Lists the Python package. Python's own parser reads its source, in `python_facts.py`.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::listing::{Facts, Listing, Part};
use crate::process;

const PACKAGE: &str = "python/iris_chat";
const SCRIPT: &str = include_str!("python_facts.py");

/// Lists the Python package of the checkout `source`. The listing of a checkout without one has no facts.
///
/// # Errors
/// Python does not run, or something public has no type annotation.
pub fn of_python_package(source: &Path) -> Result<Listing> {
    let package = source.join(PACKAGE);
    let facts = if package.exists() { list(&package)? } else { Facts::new() };
    Ok(Listing::from([(Part::Python, facts)]))
}

fn list(package: &Path) -> Result<Facts> {
    let printed = process::output(Command::new("python3").args(["-I", "-c", SCRIPT]).arg(package))?;
    Ok(printed.lines().map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE: &str = r#"
__all__ = ["Pad"]
Text = str | bytes
Unused = int

class Pad:
    size: int

    async def add(self, note: Text, at: int = 0, *, tag: str) -> bool: ...

    def _sort(self) -> None: ...

class Hidden: ...
"#;

    #[test]
    fn exported_names_are_listed_with_their_parameters_and_aliases() -> Result<()> {
        let package = tempfile::tempdir()?;
        std::fs::write(package.path().join("__init__.py"), SAMPLE)?;
        let expected = [
            "Pad: class",
            "Pad.size: int",
            "Pad.add",
            "Pad.add: async def -> bool",
            "Pad.add: requires note",
            "Pad.add: requires tag",
            "Pad.add(note): position 1",
            "Pad.add(note): Text",
            "Pad.add(at): position 2",
            "Pad.add(at): int",
            "Pad.add(at): default 0",
            "Pad.add(tag): str",
            "Text: str | bytes",
        ];
        assert_eq!(list(package.path())?, Facts::from(expected.map(str::to_owned)));
        Ok(())
    }
}

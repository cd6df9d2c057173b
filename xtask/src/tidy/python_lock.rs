//! Checks that the Python package is built from the same versions as the workspace, whose tests cover them.

use serde::Deserialize;

use super::finding::Finding;
use super::tree::Tree;

const LOCK: &str = "python/Cargo.lock";
/// The package's own crate.
const OWN: &str = "iris-python";
const ADVICE: &str = "cp Cargo.lock python/ && cargo update --workspace --manifest-path python/Cargo.toml";

#[derive(Deserialize)]
struct Lock {
    package: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    version: String,
}

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let read = |path| toml::from_str::<Lock>(tree.text(path)?).ok();
    let (Some(workspace), Some(python)) = (read("Cargo.lock"), read(LOCK)) else {
        return vec![Finding::new(LOCK, 0, format!("it or that of the workspace cannot be read: {ADVICE}"))];
    };
    python.package.iter().filter_map(|package| compare(package, &workspace)).collect()
}

/// Compares a package with the workspace. One that only Python needs may have any version.
fn compare(package: &Package, workspace: &Lock) -> Option<Finding> {
    let Package { name, version } = package;
    let counterpart = if name == OWN { "iris-client" } else { name };
    let others = workspace.package.iter().filter(|other| other.name == counterpart);
    let versions: Vec<&str> = others.map(|other| other.version.as_str()).collect();
    if versions.is_empty() || versions.contains(&version.as_str()) {
        return None;
    }
    let advice = if name == OWN { "change it in python/Cargo.toml" } else { ADVICE };
    let message =
        format!("{name} has the version {version}, and the workspace {}: {advice}", versions.join(", "));
    Some(Finding::new(LOCK, 0, message))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    fn lock(packages: &[(&str, &str)]) -> String {
        let entry =
            |(name, version): &(&str, &str)| format!("[[package]]\nname = '{name}'\nversion = '{version}'\n");
        packages.iter().map(entry).collect()
    }

    #[test]
    fn a_version_that_the_workspace_lacks_is_found() {
        let workspace = lock(&[("iris-client", "0.3.0"), ("syn", "2.0.1"), ("syn", "3.0.1")]);
        let found = |packages: &[(&str, &str)]| {
            errors(check, &[("Cargo.lock", &workspace), (LOCK, &lock(packages))]).len()
        };
        assert_eq!(found(&[(OWN, "0.3.0"), ("syn", "3.0.1"), ("pyo3", "0.1.0")]), 0);
        assert_eq!(found(&[("syn", "3.0.2")]), 1);
        assert_eq!(found(&[(OWN, "0.2.0")]), 1);
        assert_eq!(found(&[]), 1);
    }
}

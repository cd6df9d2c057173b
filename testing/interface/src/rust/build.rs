//! A build of the workspace, and runs of rustdoc on its crates.
//!
//! Rustdoc is called directly, with the libraries that the build has compiled. `cargo doc` would compile all of them
//! again, which takes minutes instead of seconds.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use rustdoc_types::{Crate, FORMAT_VERSION};
use serde::Deserialize;

use crate::process;

/// The feature of the SDK that only the programs of this repository use. It is no part of the interface.
const INTERNAL_FEATURE: &str = "internal";

/// The output of `cargo build`, and the graph of the packages.
pub struct Build {
    source: PathBuf,
    artifacts: Vec<Artifact>,
    packages: Vec<Package>,
}

/// A message of `cargo build` about something that it has compiled.
#[derive(Deserialize)]
struct Artifact {
    package_id: String,
    target: Target,
    features: Vec<String>,
    filenames: Vec<PathBuf>,
    executable: Option<PathBuf>,
    profile: Profile,
}

#[derive(Deserialize)]
struct Target {
    name: String,
    kind: Vec<String>,
    src_path: PathBuf,
    edition: String,
}

#[derive(Deserialize)]
struct Profile {
    test: bool,
}

/// The output of `cargo metadata`.
#[derive(Deserialize)]
struct Metadata {
    resolve: Graph,
}

#[derive(Deserialize)]
struct Graph {
    nodes: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    id: String,
    deps: Vec<Dependency>,
}

#[derive(Deserialize)]
struct Dependency {
    name: String,
    pkg: String,
    dep_kinds: Vec<DependencyKind>,
}

#[derive(Deserialize)]
struct DependencyKind {
    /// `None` unless only tests or a build script need the dependency.
    kind: Option<String>,
}

impl Build {
    /// Runs `cargo build` in the checkout `source`, with the arguments in `selection`.
    ///
    /// # Errors
    /// Cargo has failed.
    pub fn run(source: &Path, selection: &[String]) -> Result<Self> {
        let cargo = || {
            let mut command = Command::new("cargo");
            command.current_dir(source);
            command
        };
        let build = ["build", "--message-format", "json-render-diagnostics"];
        let messages = process::output(cargo().args(build).args(selection))?;
        // The other messages do not have these fields.
        let artifacts = messages.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
        let metadata = ["metadata", "--locked", "--format-version", "1", "--filter-platform", "host-tuple"];
        let metadata: Metadata = serde_json::from_str(&process::output(cargo().args(metadata))?)?;
        Ok(Self { source: source.to_owned(), artifacts, packages: metadata.resolve.nodes })
    }

    /// Returns the path of the binary `iris`.
    ///
    /// # Errors
    /// It was not selected.
    pub fn binary(&self) -> Result<&Path> {
        (self.artifacts.iter())
            .filter(|artifact| artifact.target.name == "iris" && !artifact.profile.test)
            .find_map(|artifact| artifact.executable.as_deref())
            .context("the build has no binary `iris`")
    }

    /// Documents the crate `root`, and the crates of the workspace that it needs. Returns them by name.
    pub(super) fn document(&self, root: &str) -> Result<BTreeMap<String, Crate>> {
        let libraries = self.own_libraries(root)?;
        libraries.into_iter().map(|(name, library)| Ok((name.to_owned(), self.rustdoc(library)?))).collect()
    }

    /// Returns the major versions of the library `name` that `root` and its crates in the workspace use. Before 1.0, the
    /// minor version is a part of it.
    pub(super) fn major_versions(&self, root: &str, name: &str) -> Result<BTreeSet<String>> {
        let mut versions = BTreeSet::new();
        for library in self.own_libraries(root)?.into_values() {
            for dependency in self.dependencies(library).filter(|dependency| dependency.name == name) {
                let (_, version) = dependency.pkg.rsplit_once('@').context("a package has no version")?;
                let length = if version.starts_with("0.") { 2 } else { 1 };
                versions.insert(version.split('.').take(length).collect::<Vec<_>>().join("."));
            }
        }
        Ok(versions)
    }

    fn own_libraries(&self, root: &str) -> Result<BTreeMap<&str, &Artifact>> {
        let root =
            self.libraries().find(|library| library.target.name == root).context("the SDK was not built")?;
        let mut found = BTreeMap::new();
        let mut unvisited = vec![root];
        while let Some(library) = unvisited.pop() {
            if found.insert(library.target.name.as_str(), library).is_none() {
                for dependency in self.dependencies(library).filter(|one| one.pkg.starts_with("path+")) {
                    unvisited
                        .push(self.artifact_of(&dependency.pkg).context("a crate of the SDK was not built")?);
                }
            }
        }
        Ok(found)
    }

    fn rustdoc(&self, library: &Artifact) -> Result<Crate> {
        let Target { name, src_path, edition, .. } = &library.target;
        let mut command = Command::new("rustdoc");
        // The JSON is an unstable feature. The variable allows it with the pinned toolchain.
        command.current_dir(&self.source).env("RUSTC_BOOTSTRAP", name);
        command.args(["-Zunstable-options", "--output-format=json", "--document-hidden-items", "--output=-"]);
        command.args(["--crate-type=lib", "--crate-name", name, "--edition", edition]).arg(src_path);
        for feature in library.features.iter().filter(|feature| *feature != INTERNAL_FEATURE) {
            command.arg(format!("--cfg=feature=\"{feature}\""));
        }
        for dependency in self.dependencies(library) {
            // An optional dependency may not have been built.
            let Some(file) = self.artifact_of(&dependency.pkg).and_then(|built| built.filenames.last())
            else {
                continue;
            };
            command.arg(format!("--extern={}={}", dependency.name, file.display()));
        }
        // The dependencies of these libraries have directories of their own.
        let files = self.libraries().flat_map(|built| &built.filenames);
        let directories: BTreeSet<_> = files.filter_map(|file| file.parent()).collect();
        command.args(directories.iter().map(|directory| format!("-Ldependency={}", directory.display())));
        let advice = "the version of `rustdoc-types` has to fit the toolchain";
        let documented: Crate = serde_json::from_str(&process::output(&mut command)?).context(advice)?;
        ensure!(documented.format_version == FORMAT_VERSION, advice);
        Ok(documented)
    }

    fn libraries(&self) -> impl Iterator<Item = &Artifact> {
        let is_library = |kind: &String| matches!(kind.as_str(), "lib" | "rlib" | "proc-macro");
        (self.artifacts.iter())
            .filter(move |artifact| !artifact.profile.test && artifact.target.kind.iter().any(is_library))
    }

    /// Returns the library of a package. If a build script has a copy of its own, that one has fewer features.
    fn artifact_of(&self, package: &str) -> Option<&Artifact> {
        self.libraries()
            .filter(|library| library.package_id == package)
            .max_by_key(|library| library.features.len())
    }

    fn dependencies(&self, library: &Artifact) -> impl Iterator<Item = &Dependency> {
        let package = self.packages.iter().find(|package| package.id == library.package_id);
        (package.into_iter().flat_map(|package| &package.deps))
            .filter(|dependency| dependency.dep_kinds.iter().any(|needed| needed.kind.is_none()))
    }
}

//! The Rust SDK with its types, from the JSON that rustdoc writes.
//!
//! Most types of `iris-client` are defined in other crates. cargo-semver-checks and cargo-public-api see one crate at a
//! time, and miss them. So this module joins the output of rustdoc for all crates of the SDK.

mod build;
mod crates;
mod items;
mod types;

use anyhow::Result;

pub use self::build::Build;
use self::crates::Crates;
use crate::listing::{Listing, Part};

/// Name of the SDK's crate.
const SDK: &str = "iris_client";

/// Lists what the SDK exports, and what a program reaches through that.
///
/// # Errors
/// Rustdoc has failed, or the SDK has a kind of item that cannot be listed yet.
pub fn of_rust_sdk(build: &Build) -> Result<Listing> {
    let crates = Crates::new(build.document(SDK)?);
    let (mut facts, libraries) = items::list(&crates, SDK)?;
    // A program has to use the same major version of a library whose types the SDK takes or returns.
    for library in libraries {
        for version in build.major_versions(SDK, &library)? {
            facts.insert(format!("library {library} {version}"));
        }
    }
    Ok(Listing::from([(Part::Rust, facts)]))
}

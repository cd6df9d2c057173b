//! Lists the public interface of Iris, and compares it with that of each release. `releases/README.md` has the rules.
//!
//! It is not part of the product, and links none of its crates. It looks at a binary and its source from outside, so
//! it can list a release, too.
//!
//! - [`Listing`]: an interface as lines of text, with one fact in each.
//! - [`of_binary`], [`of_rust_sdk`] and [`of_python_package`] make listings.
//! - [`Releases`] judges them.

mod chat;
mod commands;
mod configuration;
mod json;
mod listing;
mod process;
mod python;
mod releases;
mod rust;
mod server;
mod source;

use std::path::Path;

use anyhow::Result;

pub use self::listing::Listing;
use self::listing::Part;
pub use self::python::of_python_package;
pub use self::releases::Releases;
pub use self::rust::{Build, of_rust_sdk};
use self::server::Server;

/// Lists everything but the SDKs. `source` is the checkout from which the binary `iris` was built. Names of the
/// `releases` that the binary does not show any more are listed if it still accepts them.
///
/// # Errors
/// The binary does not run or answer, or a file cannot be read.
pub fn of_binary(iris: &Path, source: &Path, releases: &Releases) -> Result<Listing> {
    let commands = commands::list(iris, &releases.facts(Part::Commands))?;
    let keys = configuration::list(iris, source, &releases.facts(Part::Configuration))?;
    let server = Server::start(iris)?;
    let mut metrics = server.metrics()?;
    metrics.extend(source::labels(source)?);
    let has_plain = commands.contains("iris chat --plain");
    let mut chat = chat::list(iris, server.directory(), has_plain)?;
    chat.extend(source::chat_events(source)?);
    Ok(Listing::from([
        (Part::Commands, commands),
        (Part::Configuration, keys),
        (Part::Routes, source::routes(source)?),
        (Part::Metrics, metrics),
        (Part::Json, server.json()?),
        (Part::Chat, chat),
        (Part::Errors, source::errors(source)?),
    ]))
}

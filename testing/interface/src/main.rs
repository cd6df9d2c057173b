//! The program behind `cargo xtask interface`: lists the whole public interface, and checks or writes the listing.

use std::path::PathBuf;

use anyhow::Result;
use clap::Parser;
use iris_interface::{Build, Releases};

#[derive(Parser)]
#[command(
    about = "Compare the public interface with that of each release. Runs in the root of the repository"
)]
struct Arguments {
    /// Write the listing instead of comparing it with the written one
    #[arg(long)]
    update: bool,
    /// List another checkout
    #[arg(long, default_value = ".")]
    source: PathBuf,
    /// Arguments of `cargo build` that select the binary `iris` and the Rust SDK
    #[arg(last = true)]
    selection: Vec<String>,
}

fn main() -> Result<()> {
    let arguments = Arguments::parse();
    let releases = Releases::read("releases".as_ref())?;
    let build = Build::run(&arguments.source, &arguments.selection)?;
    let mut listing = iris_interface::of_binary(build.binary()?, &arguments.source, &releases)?;
    listing.extend(iris_interface::of_rust_sdk(&build)?);
    listing.extend(iris_interface::of_python_package(&arguments.source)?);
    if arguments.update {
        releases.write_current(&listing)?;
    }
    releases.check(&listing)
}

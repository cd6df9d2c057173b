//! Compresses the web client's files in `web/app/dist`, and writes a list of them, so that they become part of the binary.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use brotli::enc::BrotliEncoderParams;
use flate2::Compression;
use flate2::write::GzEncoder;

/// Endings of the files in `assets/` that get a copy in gzip. Pictures are compressed already.
const GZIP_ENDINGS: &[&str] = &["css", "js", "json", "txt", "wasm"];
/// Endings of those that also get one in Brotli.
const BROTLI_ENDINGS: &[&str] = &["wasm"];

fn main() -> io::Result<()> {
    // Read when the script runs, because the compiled script may come from the target directory of another checkout.
    let folder = path_from_cargo("CARGO_MANIFEST_DIR")?.join("../../web/app/dist").canonicalize()?;
    let out = path_from_cargo("OUT_DIR")?;
    println!("cargo:rerun-if-changed={}", folder.display());
    let mut files = Vec::new();
    collect(&folder, &mut files)?;
    files.sort();
    let mut list = String::new();
    for file in &files {
        let name = file.strip_prefix(&folder).map_err(io::Error::other)?;
        let compressed_copy = |endings: &[&str], ending: &str, compress: fn(&[u8]) -> io::Result<Vec<u8>>| {
            let has_ending = endings.iter().any(|wanted| name.extension() == Some(wanted.as_ref()));
            if !name.starts_with("assets") || !has_ending {
                return io::Result::Ok("None".to_owned());
            }
            let copy = out.join(name).with_added_extension(ending);
            fs::create_dir_all(copy.parent().unwrap_or(&out))?;
            fs::write(&copy, compress(&fs::read(file)?)?)?;
            Ok(format!("Some(include_bytes!({copy:?}))"))
        };
        let gzip = compressed_copy(GZIP_ENDINGS, "gz", gzip)?;
        let brotli = compressed_copy(BROTLI_ENDINGS, "br", brotli)?;
        list += &format!("    ({name:?}, include_bytes!({file:?}), {gzip}, {brotli}),\n");
    }
    fs::write(out.join("web_client.rs"), format!("&[\n{list}]"))
}

fn path_from_cargo(variable: &str) -> io::Result<PathBuf> {
    env::var_os(variable).map(PathBuf::from).ok_or_else(|| io::Error::other(format!("no {variable}")))
}

fn collect(folder: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            collect(&path, files)?;
        } else {
            files.push(path);
        }
    }
    Ok(())
}

/// Returns `true` in the profile `release` and those that inherit from it. The others compress quickly instead of well,
/// because this script is not optimised there.
fn is_release() -> bool {
    env::var_os("PROFILE").is_some_and(|profile| profile == "release")
}

fn gzip(plain: &[u8]) -> io::Result<Vec<u8>> {
    let level = if is_release() { Compression::best() } else { Compression::fast() };
    let mut encoder = GzEncoder::new(Vec::new(), level);
    encoder.write_all(plain)?;
    encoder.finish()
}

fn brotli(mut plain: &[u8]) -> io::Result<Vec<u8>> {
    let quality = if is_release() { 11 } else { 1 };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(
        &mut plain,
        &mut compressed,
        &BrotliEncoderParams { quality, ..Default::default() },
    )?;
    Ok(compressed)
}

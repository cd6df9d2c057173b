//! Writes a list of the web client's files in `web/app/dist`, so that they become part of the binary. The files `x.gz`
//! and `x.br` contain the compressed contents of `x`.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// Endings of the files that are compressed with gzip and with Brotli.
const ENDINGS: [&str; 2] = ["gz", "br"];

fn main() -> io::Result<()> {
    // Read when the script runs, because the compiled script may come from the target directory of another checkout.
    let package =
        env::var_os("CARGO_MANIFEST_DIR").ok_or_else(|| io::Error::other("no CARGO_MANIFEST_DIR"))?;
    let folder = Path::new(&package).join("../../web/app/dist").canonicalize()?;
    println!("cargo:rerun-if-changed={}", folder.display());
    let mut files = Vec::new();
    collect(&folder, &mut files)?;
    files.sort();
    let mut list = String::from("&[\n");
    for file in files.iter().filter(|file| !is_variant(file)) {
        let name = file.strip_prefix(&folder).map_err(io::Error::other)?.to_string_lossy().into_owned();
        let [gzip, brotli] = ENDINGS.map(|ending| file.with_added_extension(ending));
        if gzip.exists() {
            check(file, &gzip)?;
        }
        let [gzip, brotli] = [gzip, brotli].map(|path| {
            if path.exists() { format!("Some(include_bytes!({path:?}))") } else { "None".to_owned() }
        });
        writeln!(list, "    ({name:?}, include_bytes!({file:?}), {gzip}, {brotli}),")
            .map_err(io::Error::other)?;
    }
    list.push(']');
    let out = env::var_os("OUT_DIR").ok_or_else(|| io::Error::other("no OUT_DIR: cargo sets it"))?;
    fs::write(Path::new(&out).join("web_client.rs"), list)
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

fn is_variant(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ENDINGS.iter().any(|known| ending == *known))
        && file.with_extension("").exists()
}

/// Checks that a file and its compressed variant come from the same build, by comparing lengths. A gzip file ends with
/// the length of its uncompressed contents (RFC 1952).
fn check(file: &Path, gzip: &Path) -> io::Result<()> {
    let (plain, packed) = (fs::read(file)?, fs::read(gzip)?);
    let length = packed.last_chunk::<4>().map(|length| u32::from_le_bytes(*length) as usize);
    if packed.starts_with(&[0x1f, 0x8b]) && length == Some(plain.len()) {
        return Ok(());
    }
    Err(io::Error::other(format!("{} is not {} compressed", gzip.display(), file.display())))
}

//! Makes the name of a file harmless, on the screen and on every file system.

use iris_types::hidden_text;
use iris_types::limits::FILE_NAME_BYTES_MAX;

/// Longest ending of a name that is kept when the name is cut.
const EXTENSION_BYTES: usize = 16;

/// Returns a name without path, control characters and characters that hide or reverse text. It is never empty, does not
/// begin with a dot or hyphen, and names no device of Windows. A long name is cut before its extension.
#[must_use]
pub fn clean_file_name(name: &str) -> String {
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let name = name.replace(|character: char| character.is_control() || "<>:\"|?*".contains(character), "_");
    let name = hidden_text::replace(&shorten(&name), '_');
    let name =
        name.trim_start().trim_end_matches(|character: char| character == '.' || character.is_whitespace());
    if hidden_text::is_blank(name) {
        return "file".to_owned();
    }
    if name.starts_with(['.', '-']) || is_device(name) { format!("_{name}") } else { name.to_owned() }
}

/// Cuts a name so that one more byte fits.
fn shorten(name: &str) -> String {
    if name.len() < FILE_NAME_BYTES_MAX {
        return name.to_owned();
    }
    // It may have several parts, as `.tar.gz` has.
    let ending = &name[name.ceil_char_boundary(name.len() - EXTENSION_BYTES)..];
    let extension = ending.find('.').map_or("", |at| &ending[at..]);
    let stem = &name[..name.floor_char_boundary(FILE_NAME_BYTES_MAX - 1 - extension.len())];
    format!("{stem}{extension}")
}

fn is_device(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default().trim_end().to_ascii_uppercase();
    matches!(
        stem.as_bytes(),
        b"CON" | b"PRN" | b"AUX" | b"NUL" | [b'C', b'O', b'M', b'0'..=b'9'] | [b'L', b'P', b'T', b'0'..=b'9']
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_loses_its_path_and_all_that_could_mislead() {
        for (name, cleaned) in [
            ("Bericht März.pdf", "Bericht März.pdf"),
            ("写真.jpg", "写真.jpg"),
            ("../../etc/passwd", "passwd"),
            ("C:\\Users\\a\\b.txt", "b.txt"),
            ("photo\u{202e}gpj.exe", "photo_gpj.exe"),
            ("a\u{1b}[2J\n.txt", "a_[2J_.txt"),
            ("a:b?.txt. ", "a_b_.txt"),
            (".bashrc", "_.bashrc"),
            ("-rf", "_-rf"),
            ("com1.txt", "_com1.txt"),
            ("..", "file"),
            ("folder/", "file"),
        ] {
            assert_eq!(clean_file_name(name), cleaned);
            assert_eq!(clean_file_name(cleaned), cleaned);
        }
    }

    #[test]
    fn long_name_keeps_its_extension() {
        let cleaned = clean_file_name(&format!("{}.jpeg", "ä".repeat(300)));
        assert_eq!(cleaned, format!("{}.jpeg", "ä".repeat(97)));
        assert!(clean_file_name(&format!("{}.tar.gz", "a".repeat(300))).ends_with("a.tar.gz"));
    }
}

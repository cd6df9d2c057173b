//! The file from which a terminal takes the key of its invitation.

use std::path::Path;

use anyhow::{Context, Result};
use iris_client::InvitationSecret;
use iris_server_files::read_private;
use iris_types::pasted;

/// Reads the secret from a file that has an invitation link, or only the text behind its `&key=`.
pub(crate) fn read_secret(file: &Path) -> Result<InvitationSecret> {
    let bytes = read_private(file, "invitation link", "save the whole link in it")?;
    secret_in(&pasted::text(&bytes)?).with_context(|| {
        format!(
            "{} has no invitation key: save the whole link in it, with the 52 characters behind &key=",
            file.display()
        )
    })
}

/// Returns the secret at the end of a link. Mail programs break long links, so white space is ignored.
fn secret_in(link: &str) -> Option<InvitationSecret> {
    InvitationSecret::parse(link.rsplit('=').next()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secret_is_found_in_a_link_that_was_broken_into_lines_but_not_in_one_that_was_cut() {
        let key = InvitationSecret::from_bytes(&[7; 32]).reveal();
        let (head, tail) = key.split_at(20);
        let found = |text: &str| secret_in(text).map(|secret| *secret.bytes());
        assert_eq!(
            found(&format!("https://chat.example/#link=anna:00ff&k\r\ney={head}\n {tail}\n")),
            Some([7; 32])
        );
        assert_eq!(found(&format!("\u{feff}{head}{tail}")), Some([7; 32]));
        assert_eq!(found(&format!("https://chat.example/#link=anna:00ff&key={head}")), None);
        assert_eq!(found("https://chat.example/#link=anna:00ff"), None);
    }
}

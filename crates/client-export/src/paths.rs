//! The names in an export. Each that a user has chosen is cleaned, and begins with a number. So no two are the same, also where
//! capitals do not count, and none is a name that Windows reserves.

use iris_client_base::clean_file_name;

use crate::archive::day;

/// Characters of a chat's name that its folder has. Windows limits the length of a whole path.
const FOLDER_CHARS: usize = 40;

/// Returns the usual name of an export that is made at the time `now`.
#[must_use]
pub fn file_name(now: u64) -> String {
    format!("iris-export-{}.zip", day(now))
}

/// Returns the folder of the chat `number`, of which the first is 1.
pub(crate) fn chat_folder(number: usize, name: &str) -> String {
    let name = String::from_iter(name.chars().take(FOLDER_CHARS)).replace(['/', '\\'], "_");
    format!("chats/{number:03}-{}", clean_file_name(&name))
}

/// Returns the path of a chat's file `number` within the chat's folder.
pub(crate) fn file_path(number: u64, name: &str) -> String {
    format!("files/{number:04}-{}", clean_file_name(name))
}

/// Returns the path of a chat's page `number` within the chat's folder.
pub(crate) fn page_path(number: u64, extension: &str) -> String {
    format!("messages-{number:04}.{extension}")
}

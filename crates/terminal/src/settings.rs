//! The choices that the user has made for one chat.

use std::io::IsTerminal as _;
use std::path::PathBuf;

use iris_types::{DeviceId, UserId};

/// The choices for one chat, beside the options of its client.
#[derive(Clone, Debug)]
pub struct Settings {
    pub user: UserId,
    pub device: DeviceId,
    /// User to write to. On a full screen, the conversation to open.
    pub to: Option<UserId>,
    pub mode: Mode,
    /// `true` if each event of [`Mode::Json`] is repeated at the next start until the script has confirmed it.
    pub confirm: bool,
    /// `true` if [`Mode::Json`] has events for edits, reactions, deletions, timers, and changes of timelines.
    pub changes: bool,
    /// `true` if a refused message or command makes the exit code 1.
    pub fail: bool,
    /// `true` if the device does not encrypt end to end.
    pub plain: bool,
    /// `true` if a device that Iris 0.1 has set up begins to encrypt.
    pub encrypt: bool,
    /// `true` if the device asks from now on before it writes to somebody whose keys have changed.
    pub strict: bool,
    /// `true` if a file has the recovery key, so that the user need not make one.
    pub has_recovery_file: bool,
    /// `true` if the user has given a file with the token.
    pub has_token_file: bool,
    /// File with an invitation link, whose key opens the messages from before the first sign-in.
    pub invitation_file: Option<PathBuf>,
}

/// The way in which a chat uses the terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Draws on the whole terminal. Nothing else may be printed meanwhile.
    #[cfg(feature = "tui")]
    FullScreen,
    /// Reads and writes plain lines.
    Lines,
    /// Sends all of standard input as text, and writes plain lines.
    Literal,
    /// Reads one command and writes one event per line, as JSON.
    Json,
    /// Ends the device for ever instead of chatting.
    SignOut,
}

impl Mode {
    /// Returns the full screen if this build has it and runs in a terminal, and otherwise lines.
    pub fn for_people() -> Self {
        match std::io::stdin().is_terminal() && std::io::stdout().is_terminal() {
            #[cfg(feature = "tui")]
            true => Self::FullScreen,
            _ => Self::Lines,
        }
    }

    pub const fn is_full_screen(self) -> bool {
        !matches!(self, Self::Lines | Self::Literal | Self::Json | Self::SignOut)
    }
}

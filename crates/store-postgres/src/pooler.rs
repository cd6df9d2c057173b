//! Detects a pooler that does not give each connection a database session of its own.
//!
//! In transaction or statement mode, a pooler runs the statements of one connection in any of its sessions, and lends
//! these to other connections in between. Then the setting that makes commits wait for a standby may be missing, and two
//! Iris servers can both hold the lease. A pooler in session mode and a TCP proxy do no harm.
//!
//! So each connection writes a unique tag into its session. Behind such a pooler it later finds no tag, or another one.

use crate::error::Failure;
use crate::session::{Session, get};

/// Statement that writes a new tag into the session, and returns it.
const WRITE_TAG: &str =
    "SELECT set_config('iris.session', pg_backend_pid() || ' ' || clock_timestamp(), false)";

const READ_TAG: &str = "SELECT current_setting('iris.session', true)";

/// Number of rounds of [`shares_sessions`]. A busy pooler may choose the right session by chance, but not so often.
const ROUNDS: usize = 4;

/// A connection, and the tag that it has written into its session.
pub(crate) struct Tagged {
    pub(crate) session: Session,
    pub(crate) tag: String,
}

impl Tagged {
    pub(crate) fn new(session: Session) -> Result<Self, Failure> {
        let tag = get(&session.query(WRITE_TAG, &[], 0)?, 0)?;
        Ok(Self { session, tag })
    }

    fn finds_its_tag(&self) -> Result<bool, Failure> {
        let found: Option<String> = get(&self.session.query(READ_TAG, &[], 0)?, 0)?;
        Ok(found.as_ref() == Some(&self.tag))
    }
}

/// Returns `true` if two connections to the same address do not keep a session each.
///
/// One connection is not enough, because an idle pooler hands back the same session each time. With two, the second
/// overwrites the tag of the first. Each asks twice in a row, because a pooler may also use two sessions in turn.
pub(crate) fn shares_sessions(first: &Tagged, second: &Tagged) -> Result<bool, Failure> {
    for connection in [first, first, second, second].repeat(ROUNDS) {
        if !connection.finds_its_tag()? {
            return Ok(true);
        }
    }
    Ok(false)
}

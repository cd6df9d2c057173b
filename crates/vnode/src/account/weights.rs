//! The weights of the cells of one region, and the search for the users whom they place elsewhere.

use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{DIRECTORY_PAGE_ENTRIES_MAX, USER_SCAN_ROWS_MAX};
use iris_types::placement::name_hash;
use iris_types::{CellId, UserId};

use crate::page::Row;
use crate::{Malformed, rows, seen};

/// The cells of a region, each with its weight. It is empty if the operator has given none of them a weight.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Weights {
    pub cells: Vec<(CellId, u32)>,
}

/// Position in the search through the users of one vnode.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UserCursor {
    pub vnode: u32,
    /// Last name whose rows have been looked at. It need not be that of a user.
    pub after: Option<String>,
}

impl Weights {
    /// Returns the cell in which a user belongs, by weighted rendezvous hashing. So a change of one weight moves users only to
    /// that cell or from it. `None` if no cell has a weight.
    #[must_use]
    pub fn cell_of(&self, user: &UserId) -> Option<CellId> {
        let score = |(cell, weight): &(CellId, u32)| {
            let hash = name_hash(&[user.as_bytes(), &[0], &cell.0.to_be_bytes()].concat());
            let fraction = (f64::from((hash >> 32) as u32) + 0.5) / (f64::from(u32::MAX) + 1.0);
            (*cell, f64::from(*weight) / -fraction.ln())
        };
        let scores = self.cells.iter().filter(|(_, weight)| *weight > 0).map(score);
        scores.max_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(cell, _)| cell)
    }
}

impl UserCursor {
    /// Returns the keys in the table Users that have not been looked at. The rows that belong to no user come before `+`,
    /// except those with [`seen::KEYS`].
    #[must_use]
    pub fn keys(&self) -> Range<Bytes> {
        // Each key has a zero behind its name.
        let start = self.after.as_ref().map_or(b"+".to_vec(), |name| [name.as_bytes(), &[1]].concat());
        Bytes::from(start)..Bytes::from_static(&[u8::MAX])
    }

    /// Returns the users with an account or a device among `found`, the first rows with [`Self::keys`]. Also returns the name
    /// behind which the search goes on, unless these rows are the last ones.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn advance(found: &[Row]) -> Result<(Vec<UserId>, Option<Bytes>), Malformed> {
        let mut users: Vec<UserId> = Vec::new();
        for (count, (key, _)) in (1..).zip(found) {
            // There is such a row for each conversation of another cell, so the next read begins behind them all.
            if key.starts_with(seen::KEYS.start) {
                return Ok((users, Some(key.slice(..seen::KEYS.start.len() - 1))));
            }
            let user = rows::split_user_key(key).and_then(|(name, _)| UserId::from_bytes(name).ok());
            let user = user.ok_or(Malformed("key of a user"))?;
            let name = key.slice(..user.as_bytes().len());
            // These are the first rows of a user, so the others of the last one can be skipped.
            let is_known = *key == rows::account_key(&user) || *key == rows::devices_key(&user);
            if is_known && users.last() != Some(&user) {
                users.push(user);
            }
            if count == USER_SCAN_ROWS_MAX || users.len() == DIRECTORY_PAGE_ENTRIES_MAX {
                return Ok((users, Some(name)));
            }
        }
        Ok((users, None))
    }
}

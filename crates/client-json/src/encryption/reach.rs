//! Events that JSON has as fields of the event behind them: of `sent`, and of `conversation_encryption`.

use std::collections::BTreeMap;

use iris_client_core::{ClientEvent, MessageNumber, QueryNumber};
use iris_types::limits::{OUTBOX_SENDS_MAX, QUERIES_MAX};
use serde::{Deserialize, Serialize};

/// A member who has not signed in yet, and is reached by an invitation key. The person who has invited them, or who runs
/// the server, may be able to read what they get.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FirstKey {
    pub user: String,
    pub held_by_server: bool,
}

/// The members whom a message has not reached by a user key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Reach {
    /// Members who can read the message only on devices that are in use now, or once another member is online.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub without_keys: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub first_keys: Vec<FirstKey>,
}

/// The newest of these events, by the message or query that each is about.
#[derive(Clone, Debug)]
pub(crate) struct Remembered {
    pub(crate) sends: BTreeMap<MessageNumber, Reach>,
    pub(crate) queries: BTreeMap<QueryNumber, Vec<FirstKey>>,
}

impl Remembered {
    pub(crate) const fn new() -> Self {
        Self { sends: BTreeMap::new(), queries: BTreeMap::new() }
    }

    /// Keeps an event whose content JSON has as fields of a later one. Returns `false` for all other events.
    pub(crate) fn keep(&mut self, event: &ClientEvent) -> bool {
        let Self { sends, queries } = self;
        match event {
            ClientEvent::Reach { number, without_keys, first_keys, .. } => {
                if sends.len() >= OUTBOX_SENDS_MAX {
                    sends.pop_first();
                }
                let without_keys = without_keys.iter().map(ToString::to_string).collect();
                sends.insert(*number, Reach { without_keys, first_keys: convert(first_keys) });
            }
            ClientEvent::FirstKeys { query, first_keys, .. } => {
                if queries.len() >= QUERIES_MAX {
                    queries.pop_first();
                }
                queries.insert(*query, convert(first_keys));
            }
            _ => return false,
        }
        true
    }
}

fn convert(keys: &[iris_client_core::FirstKey]) -> Vec<FirstKey> {
    keys.iter()
        .map(|key| FirstKey { user: key.user.to_string(), held_by_server: key.is_held_by_server })
        .collect()
}

//! The creators of the user's newest groups. A key that the server holds serves only the groups of one bot, and only for as long
//! after their creation as an invitation key serves.
//!
//! ```text
//! creator: group 16 · user 1+n · time of the creation 8
//! ```

use std::collections::BTreeMap;

use iris_client_base::StoredKeys;
use iris_e2ee::{CollectTree, Malformed, Reader, Stored, Writer};
use iris_types::limits::INVITATION_KEY_USED_MS;
use iris_types::{ConversationId, Timestamp, UserId};

use crate::context::Context;

const CREATOR: &str = "u/creator/";
const STORED_CREATOR: Stored = Stored::new(151, "stored creator of a group");

/// The groups of the last [`INVITATION_KEY_USED_MS`], each with its creator and its time.
#[derive(Debug, Default)]
pub(crate) struct Creators(BTreeMap<ConversationId, (UserId, Timestamp)>);

fn decode(bytes: &[u8]) -> Result<(ConversationId, (UserId, Timestamp)), Malformed> {
    let mut reader = Reader::stored(bytes, STORED_CREATOR)?;
    Ok((ConversationId(*reader.array()?), (reader.user()?, Timestamp(reader.u64()?))))
}

const fn is_new(created_at: Timestamp, time: Timestamp) -> bool {
    time.millis_since(created_at) < INVITATION_KEY_USED_MS
}

impl Creators {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        Self(stored.take_all(CREATOR).into_iter().filter_map(|(_, bytes)| decode(&bytes).ok()).collect_tree())
    }

    /// Returns the creator of a group that is still new at `time`.
    pub(crate) fn of(&self, group: ConversationId, time: Timestamp) -> Option<&UserId> {
        self.0.get(&group).filter(|(_, created_at)| is_new(*created_at, time)).map(|(creator, _)| creator)
    }

    /// Notes a group that this device has created, because it may write before its inbox shows the creation.
    pub(crate) fn created(&mut self, group: ConversationId, me: &UserId, created_at: Timestamp) {
        self.0.insert(group, (me.clone(), created_at));
    }

    /// Stores a creation that the inbox shows, and forgets the groups that are no longer new.
    pub(crate) fn shown(
        &mut self,
        group: ConversationId,
        creator: &UserId,
        sent_at: Timestamp,
        cx: &mut Context<'_>,
    ) {
        let time = cx.time;
        let (creator, created_at) =
            self.0.entry(group).or_insert_with(|| (creator.clone(), sent_at.min(time)));
        let bytes = Writer::stored(STORED_CREATOR, |writer| {
            writer.bytes(&group.0).name(creator.as_bytes()).u64(created_at.0);
        });
        cx.put(format!("{CREATOR}{group}"), bytes);
        for (old, _) in self.0.extract_if(.., |_, (_, created_at)| !is_new(*created_at, time)) {
            cx.delete(format!("{CREATOR}{old}"));
        }
    }
}

//! Boxes: the root key of a key epoch, encrypted to the user key of a member. They are items among the Welcomes of the
//! key event (`key_event.rs`).
//!
//! ```text
//! box:     X-Wing ciphertext 1,120 · encrypted content · tag 16
//! content: root key 32 · for each earlier root key: its key event 8 · root key 32
//! context: conversation 16 · key event 8 · user 1+n
//! ```
//!
//! Anybody can make a box. A reader keeps a root key only if it gives the proof of its key event.

use iris_types::limits::BOX_EARLIER_ROOT_KEYS_MAX;
use iris_types::{ConversationId, KeyEventNumber, UserId};

use crate::codec::{Malformed, Reader, Writer};
use crate::crypto::{Label, Random, XWingKey};
use crate::sender_key::RootKey;
use crate::user_key::{UserKey, UserKeyPair};

/// Size in bytes of a box without earlier root keys.
pub const BOX_BYTES: usize = 1_168;
/// Size in bytes of an earlier root key in a box.
pub(crate) const EARLIER_BYTES: usize = 40;

/// A user who gets a box.
#[derive(Clone, Copy, Debug)]
pub struct Addressee<'a> {
    pub key: &'a UserKey,
    /// Root keys of earlier key epochs that the user may have, the newest first. Those beyond the room of the box are
    /// left out.
    pub earlier: &'a [RootKey],
}

/// Content of a box. The caller checks each key with [`crate::EpochHeader::is_proven_by`] before it keeps it.
#[derive(Clone, Debug)]
pub struct BoxContent {
    pub root: RootKey,
    pub earlier: Vec<RootKey>,
}

impl UserKeyPair {
    /// Opens this key's box in the key event `number`. Returns `None` if the bytes are anything else.
    #[must_use]
    pub fn open(
        &self,
        conversation: ConversationId,
        number: KeyEventNumber,
        bytes: &[u8],
    ) -> Option<BoxContent> {
        let context = context(conversation, number, self.public().user());
        let content = XWingKey::decrypt(self.secret(), Label::BOX, &context, bytes)?;
        read_content(conversation, number, &content).ok()
    }
}

/// Returns a box with `root` and all of `earlier`.
pub(crate) fn seal(key: &UserKey, root: &RootKey, earlier: &[RootKey], random: &mut Random) -> Vec<u8> {
    let mut content = Writer::default();
    content.bytes(root.secret().bytes());
    for root in earlier {
        content.u64(root.key_event().0).bytes(root.secret().bytes());
    }
    let context = context(root.conversation(), root.key_event(), key.user());
    key.x_wing().encrypt(Label::BOX, &context, content.written(), random)
}

fn read_content(
    conversation: ConversationId,
    number: KeyEventNumber,
    bytes: &[u8],
) -> Result<BoxContent, Malformed> {
    let mut reader = Reader::new(bytes, "box");
    let root = RootKey::new(conversation, number, reader.secret()?);
    let mut earlier = Vec::new();
    while !reader.rest().is_empty() {
        let key_event = reader.key_event()?;
        reader.require(key_event < number && earlier.len() < BOX_EARLIER_ROOT_KEYS_MAX)?;
        earlier.push(RootKey::new(conversation, key_event, reader.secret()?));
    }
    Ok(BoxContent { root, earlier })
}

fn context(conversation: ConversationId, number: KeyEventNumber, user: &UserId) -> Vec<u8> {
    Writer::default().bytes(&conversation.0).u64(number.0).name(user.as_bytes()).finish()
}

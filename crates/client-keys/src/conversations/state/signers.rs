//! The devices of one author whose messages this device has read or written in a conversation.
//!
//! A timeline keeps a text for longer than its root key may last. Without that key, the signature of the message cannot be
//! read again, but its header can. So the header has to tell whether a device that is reported lost later has written the text.

use std::collections::BTreeMap;

use iris_e2ee::{Header, Member};
use iris_types::KeyEventNumber;
use iris_types::limits::SIGNERS_MAX;

#[derive(Debug, Default)]
pub(crate) struct Signers {
    /// For a leaf and a device, the first and the last key event that its messages have named.
    pub(crate) spans: BTreeMap<(u32, Member), (KeyEventNumber, KeyEventNumber)>,
}

impl Signers {
    /// Records that `signer` has signed a message with this header. Returns `true` if that is new.
    pub(crate) fn add(&mut self, header: Header, signer: Member) -> bool {
        let named = header.last_key_event;
        let key = (header.leaf, signer);
        let before = self.spans.get(&key).copied();
        let span = before.map_or((named, named), |(first, last)| (first.min(named), last.max(named)));
        if before.is_none() && self.spans.len() >= SIGNERS_MAX {
            let oldest = self.spans.iter().min_by_key(|(_, (_, last))| *last).map(|(key, _)| key.clone());
            self.spans.retain(|key, _| Some(key) != oldest.as_ref());
        }
        self.spans.insert(key, span);
        before != Some(span)
    }

    /// Returns the known devices that can have signed a message with this header.
    pub(crate) fn of(&self, header: Header) -> impl Iterator<Item = &Member> {
        self.spans.iter().filter_map(move |((leaf, signer), (first, last))| {
            (*leaf == header.leaf && (*first..=*last).contains(&header.last_key_event)).then_some(signer)
        })
    }
}

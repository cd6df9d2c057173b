//! A key epoch whose sender keys a device keeps for its inbox, with its transcript and its stored form.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_e2ee::{KeyEpoch, SecretBytes, Transcript, TranscriptMark};
use iris_types::limits::TRANSCRIPT_MARKS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, MessageId, Seq, Timestamp, UserId};

use crate::context::Context;
use crate::conversations::fields::{decode, encode, put};

#[derive(Debug)]
pub(crate) struct Epoch {
    pub(crate) keys: KeyEpoch,
    /// Number of stored parts of `keys`.
    pub(crate) parts: u32,
    pub(crate) began_at: Timestamp,
    /// The key event that began the next key epoch, with its `seq` and time.
    pub(crate) end: Option<(KeyEventNumber, (Seq, Timestamp))>,
    /// `None` if the device has missed a message.
    pub(crate) transcript: Option<Transcript>,
    /// `true` once the device has raised an alarm. It still sends its marks, so that the others notice, too.
    pub(crate) is_contradicted: bool,
    /// The users who have a leaf that the admissions show as withdrawn. An honest writer leaves none.
    pub(crate) withdrawn: BTreeSet<UserId>,
    /// The newest messages, with the beginning of the transcript hash after each, and its [`id_with_author`].
    pub(crate) marks: VecDeque<(Seq, ([u8; 8], MessageId))>,
    /// The greatest time in the ids of the messages before those.
    pub(crate) forgotten_up_to: Timestamp,
}

/// The stored fields of an [`Epoch`] that every version has.
type StoredEpoch = (
    (((u32, Timestamp), Option<(KeyEventNumber, (Seq, Timestamp))>), Option<Transcript>),
    ((VecDeque<(Seq, ([u8; 8], MessageId))>, Timestamp), bool),
);

impl Epoch {
    /// Returns the transcript, unless inbox entries have expired since the key epoch began. `gap_at` is the time at which
    /// that last happened.
    fn whole_transcript(&self, gap_at: Timestamp) -> Option<&Transcript> {
        self.transcript.as_ref().filter(|_| self.began_at > gap_at)
    }

    /// Returns the mark for a message of this device.
    pub(crate) fn mark(&self, gap_at: Timestamp) -> TranscriptMark {
        self.whole_transcript(gap_at)
            .map_or(TranscriptMark { seq: Seq::ZERO, hash: [0; 8] }, Transcript::mark)
    }

    /// Returns `true` if the author of a mark has seen other messages than this device.
    pub(crate) fn contradicts(&self, mark: TranscriptMark, gap_at: Timestamp) -> bool {
        let is_forgotten = self.marks.len() == TRANSCRIPT_MARKS_MAX
            && self.marks.front().is_some_and(|(seq, _)| mark.seq < *seq);
        let is_own = self.marks.iter().any(|(seq, (hash, _))| (*seq, *hash) == (mark.seq, mark.hash));
        let is_own = is_own || self.is_contradicted || is_planted(Bug::TranscriptIgnored);
        mark.seq != Seq::ZERO && self.whole_transcript(gap_at).is_some() && !is_forgotten && !is_own
    }

    /// Returns `true` if one of the newest messages has this author, this id and a smaller `seq`.
    pub(crate) fn has_had(&self, author: &UserId, id: MessageId, seq: Seq) -> bool {
        // Version 0.2 has stored the ids themselves.
        let wanted = [id_with_author(id, author), id];
        self.marks.iter().any(|(earlier, (_, known))| wanted.contains(known) && *earlier < seq)
    }

    /// Returns `true` if a message with this id can have passed before the newest ones.
    pub(crate) fn may_have_had(&self, id: MessageId) -> bool {
        id.timestamp() <= self.forgotten_up_to
    }

    pub(crate) fn add(&mut self, seq: Seq, id: MessageId, author: &UserId, body_hash: &[u8; 32]) {
        let hash = self.transcript.as_mut().map_or([0; 8], |transcript| {
            transcript.add_hashed(seq, id, author, body_hash);
            transcript.mark().hash
        });
        if self.marks.len() >= TRANSCRIPT_MARKS_MAX
            && let Some((_, (_, oldest))) = self.marks.pop_front()
        {
            self.forgotten_up_to = self.forgotten_up_to.max(oldest.timestamp());
        }
        self.marks.push_back((seq, (hash, id_with_author(id, author))));
    }

    /// Forgets the messages that the inbox has passed.
    pub(crate) fn forget_messages(&mut self) {
        self.transcript = None;
        self.marks.clear();
        self.forgotten_up_to = Timestamp::default();
    }

    /// Returns the names of the stored values of the key epoch `name`.
    pub(crate) fn names(&self, name: String) -> Vec<String> {
        let mut names: Vec<String> = (0..self.parts).map(|part| format!("{name}/{part}")).collect();
        names.push(name);
        names
    }

    pub(crate) fn save(&mut self, name: &str, cx: &mut Context<'_>) {
        let is_skipped = self.parts > 0 && is_planted(Bug::SenderKeyNotStored);
        for (part, bytes) in self.keys.take_changed_parts().into_iter().filter(|_| !is_skipped) {
            self.parts = self.parts.max(part + 1);
            cx.put(format!("{name}/{part}"), bytes);
        }
        let fields = encode(|writer| {
            put(put(put(put(writer, &self.parts), &self.began_at), &self.end), &self.transcript);
            put(put(put(writer, &self.marks), &self.forgotten_up_to), &self.is_contradicted);
            // Version 0.2 has ended with a flag.
            put(put(writer, &false), &self.withdrawn);
        });
        cx.put(name.to_owned(), fields);
    }

    /// Reads a key epoch, and removes its values unless one is damaged.
    pub(crate) fn restore(name: &str, values: &mut BTreeMap<String, SecretBytes>) -> Option<Self> {
        let bytes = values.get(name)?;
        let with_withdrawn: Option<(StoredEpoch, (bool, _))> = decode(bytes);
        let withdrawn = with_withdrawn.map(|(_, (_, users))| users).unwrap_or_default();
        let ((((parts, began_at), end), transcript), ((marks, forgotten_up_to), is_contradicted)): StoredEpoch =
            decode(bytes)?;
        let names = || (0..parts).map(|part| format!("{name}/{part}"));
        let keys =
            KeyEpoch::from_stored(names().map_while(|name| values.get(&name)).map(|part| &**part)).ok()?;
        names().chain([name.to_owned()]).for_each(|name| drop(values.remove(&name)));
        Some(Self {
            keys,
            parts,
            began_at,
            end,
            transcript,
            is_contradicted,
            withdrawn,
            marks,
            forgotten_up_to,
        })
    }
}

/// Returns an id with the time of `id` and a hash of `id` and `author`. It tells apart the messages of authors who use the
/// same id, and is shorter than both.
fn id_with_author(id: MessageId, author: &UserId) -> MessageId {
    let hash = Transcript::body_hash(&[&id.to_bytes(), author.as_bytes()].concat());
    MessageId::from_parts(id.timestamp(), std::array::from_fn(|at| hash[at]))
}

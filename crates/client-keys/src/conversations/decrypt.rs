//! Decrypts one message: with the sender keys if the device has them, otherwise with a root key.

use bytes::Bytes;
use iris_client_base::{is_custom, placeholder};
use iris_e2ee::{ContentKind, DecryptError, Decrypted, DerivedKeys, Header, Incoming, RootKey};
use iris_types::hook::is_hook_change;
use iris_types::limits::DERIVATIONS_PER_TURN_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, BodyKind, KeyEventNumber, Seq, Signer, Target, UserId};

use super::apply::lists_of;
use super::content::content_body;
use super::encrypted::{Decryption, Encrypted, Source};
use super::halt::{Halt, Step};
use super::marks::{Keys, Verified};
use super::state::resets::identity_of;
use super::state::{Conversation, Work};
use crate::Alarm;
use crate::users::{Lookup, Moment};

type Attempt = Result<Verified, DecryptError>;

impl Conversation {
    /// Decrypts a message. The key log has been followed, and other keys count as missing if they were read after `since`.
    pub(super) fn decrypt(
        &mut self,
        w: &mut Work<'_>,
        message: &Encrypted<'_>,
        since: Moment,
        source: Source,
    ) -> Step<Decryption> {
        let Ok(header) = Header::of(message.body.bytes()) else { return Ok(self.reject(w, message)) };
        if matches!(&self.target, Target::User(other) if message.from != other && message.from != w.me) {
            return Ok(self.reject(w, message));
        }
        let named = header.last_key_event;
        if named > self.last() {
            return Ok(Decryption::Withheld);
        }
        // The server accepts only messages that name its last key event. So a removed member cannot write any more.
        if let (Source::Inbox { has_read_log }, true) = (source, named < self.record.named) {
            return Ok(if has_read_log { self.reject(w, message) } else { Decryption::Withheld });
        }
        // A sender key can be used once, so the floors come first. An honest change of a message is quiet.
        if message.body.attributes().quiet && !w.users.former_lists(message.from).is_empty() {
            self.complete_floors(w)?;
        }
        // A contradiction raises an alarm only once the key log is read, however long that takes.
        let may_be_outdated = match source {
            Source::Inbox { has_read_log } => !has_read_log,
            Source::Waiting | Source::History => self.is_following(),
        };
        let number = self.epoch_number(named).filter(|_| source != Source::History);
        if let Some(epoch) = number.and_then(|number| self.epochs.get_mut(&number)) {
            let steps = epoch.keys.steps_to(header);
            let keys = Keys::Sender { has_withdrawn_leaf: epoch.withdrawn.contains(message.from) };
            let attempt = with_lists(w, message, (since, steps), |_, incoming| epoch.keys.decrypt(incoming))?;
            // A message that waits is tried in every turn. It must store nothing, because each store causes a turn.
            self.unsaved.epochs.extend(number.filter(|_| attempt.is_ok()));
            let is_repeated = || {
                epoch.has_had(message.from, message.id, message.seq)
                    || source != Source::Waiting && epoch.may_have_had(message.id)
            };
            match attempt {
                // A restore may have given the number of this key epoch to another.
                Err(DecryptError::WrongKey | DecryptError::KeyDeleted) if may_be_outdated => {
                    return Ok(Decryption::Withheld);
                }
                // Messages that got new ids can overtake each other, so a deleted key alone proves nothing.
                Err(DecryptError::KeyDeleted) if !is_repeated() => {}
                attempt => return self.conclude(w, message, attempt, keys, source),
            }
        }
        let mut tried = None;
        for read_since in [None, Some(Moment::START), Some(since)] {
            let root =
                match read_since.map(|read_since| w.users.root_key(self.id, named, read_since, &mut w.cx)) {
                    None => self.shared_roots.range(..=named).next_back().map(|(_, root)| root.clone()),
                    Some(Lookup::Found(root)) => Some(root),
                    Some(Lookup::Missing) => None,
                    Some(Lookup::Pending) => return Err(Halt::Server),
                };
            let Some(root) = root.filter(|root: &RootKey| tried < Some(root.key_event())) else { continue }; // No newer root key is there.
            tried = Some(root.key_event());
            let steps = w.derived.from_roots.steps_to(&root, header);
            match with_lists(w, message, (since, steps), |keys, incoming| keys.decrypt(&root, incoming))? {
                // The device was in the key epoch that the message names, so no other root key can be the right one.
                Err(DecryptError::WrongKey) if number == tried && self.known_roots.is_from_mls(&root) => {
                    return Ok(if may_be_outdated { Decryption::Withheld } else { self.reject(w, message) });
                }
                Err(DecryptError::WrongKey) => {}
                attempt => {
                    // After the server has lost key events, the device knows only a part of the root keys.
                    let is_whole = self.admissions.is_some()
                        && self.trusted.as_ref().is_none_or(|it| it.last == KeyEventNumber::ZERO);
                    // Without a valid key it cannot read the key log, and so has not noticed such a loss.
                    let is_whole = is_whole && w.users.own().is_some();
                    if attempt.is_ok() && is_whole && self.known_roots.contradicts(&root, named) {
                        if may_be_outdated {
                            return Ok(Decryption::Withheld);
                        }
                        self.report_fork(w, message.seq, message.from);
                    }
                    return self.conclude(w, message, attempt, Keys::Root(&root), source);
                }
            }
        }
        if self.open_box(w, named)? { self.decrypt(w, message, since, source) } else { Ok(Decryption::NoKey) }
    }

    /// Returns the result for the application.
    fn conclude(
        &mut self,
        w: &mut Work<'_>,
        message: &Encrypted<'_>,
        attempt: Attempt,
        keys: Keys<'_>,
        source: Source,
    ) -> Step<Decryption> {
        Ok(match attempt {
            Ok(verified) => {
                let is_former = w.users.is_former(message.from, verified.identity);
                if is_former && matches!(keys, Keys::Root(_)) {
                    self.complete_floors(w)?;
                }
                let is_doubtful = self.is_doubtful(w, message, &verified, keys, source)?;
                if is_former {
                    self.former_text_read(message.from, verified.identity, message.seq);
                }
                let body = match verified.message.content.kind() {
                    ContentKind::CBOR => {
                        let identity = identity_of(verified.identity);
                        let limit_of =
                            |change: &_| self.limit_of(w, message.from, identity, message.named(), change);
                        content_body(&verified.message, message.body.attributes(), is_doubtful, &limit_of)
                    }
                    _ => body_of(&verified.message, is_doubtful),
                };
                let signer = Signer::Known(verified.message.key.prefix());
                Decryption::Final(body.with_signer(signer), Some(verified.message.seen))
            }
            Err(DecryptError::DeviceListBehind { .. }) => Decryption::Withheld,
            Err(DecryptError::DeviceListForked) => {
                w.alarm(Alarm::DeviceListForked { user: message.from.clone() });
                Decryption::Final(placeholder(BodyKind::REJECTED), None)
            }
            Err(_) => self.reject(w, message),
        })
    }

    pub(super) fn reject(&self, w: &mut Work<'_>, message: &Encrypted<'_>) -> Decryption {
        w.alarm(Alarm::ForgedMessage { conversation: self.id, seq: message.seq, from: message.from.clone() });
        Decryption::Final(placeholder(BodyKind::REJECTED), None)
    }

    /// Replaces plain text that comes after the conversation was encrypted. In the inbox, that is all after a decrypted
    /// message, because the server chooses each `seq`.
    pub(super) fn check_plain_text(
        &self,
        w: &mut Work<'_>,
        (seq, from): (Seq, &UserId),
        body: &mut Body,
        is_inbox: bool,
    ) {
        let follows_decrypted = is_inbox && self.record.named > KeyEventNumber::ZERO;
        // Only groups have webhooks.
        let is_misplaced =
            matches!(self.target, Target::User(_)) && is_hook_change(body.kind(), body.bytes());
        let is_plain = is_misplaced
            || !matches!(body.kind(), BodyKind::CHANGE | BodyKind::ENCRYPTED | BodyKind::UNREADABLE);
        let is_trusted = body.kind().is_local() && is_planted(Bug::LocalKindTrusted);
        let is_late = follows_decrypted || self.record.encrypted_after.is_some_and(|after| seq > after);
        if is_plain && !is_trusted && is_late {
            w.alarm(Alarm::PlainText { conversation: self.id, seq, from: from.clone() });
            *body = placeholder(BodyKind::REJECTED);
        } else if is_custom(body) {
            w.cx.plain.add(self.id, w.cx.outputs);
        }
    }
}

/// Decrypts with the author's device lists, the newest identity first. Has them read if none fits. `steps` is the number
/// of sender keys that one try derives.
fn with_lists(
    w: &mut Work<'_>,
    message: &Encrypted<'_>,
    (since, steps): (Moment, u32),
    mut decrypt: impl FnMut(&mut DerivedKeys, Incoming<'_>) -> Result<Decrypted, DecryptError>,
) -> Step<Attempt> {
    if w.derived.count >= DERIVATIONS_PER_TURN_MAX {
        w.derived.is_interrupted = true;
        return Err(w.next_turn());
    }
    let mut failure = None;
    for author in lists_of(w.users, message.from).into_iter().rev() {
        w.derived.count += steps.min(DERIVATIONS_PER_TURN_MAX / 4);
        let incoming = Incoming { id: message.id, author, body: message.body.bytes() };
        match decrypt(&mut w.derived.from_roots, incoming) {
            Ok(message) => return Ok(Ok(Verified { message, identity: author.identity() })),
            Err(
                error @ (DecryptError::DeviceListBehind { .. }
                | DecryptError::DeviceListForked
                | DecryptError::Forged),
            ) => {
                failure.get_or_insert(error);
            }
            Err(error) => return Ok(Err(error)),
        }
    }
    let is_read = w.users.read_since(message.from, since, &mut w.cx);
    is_read
        .then_some(Err(failure.unwrap_or(DecryptError::DeviceListBehind { needed: 1 })))
        .ok_or(Halt::Server)
}

fn body_of(Decrypted { content, .. }: &Decrypted, is_doubtful: bool) -> Body {
    let kind = match (content.kind(), BodyKind(content.kind().0)) {
        (ContentKind::TEXT, _) if is_doubtful => BodyKind::DOUBTFUL_TEXT,
        (ContentKind::TEXT, _) => BodyKind::DECRYPTED_TEXT,
        // No kind marks other content as doubtful.
        _ if is_doubtful => return placeholder(BodyKind::REJECTED),
        (_, kind) if kind.is_local() || kind == BodyKind::CHANGE => {
            return placeholder(BodyKind::UNSUPPORTED);
        }
        (_, kind) => kind,
    };
    Body::new(kind, Bytes::copy_from_slice(content.bytes()))
        .unwrap_or_else(|_| placeholder(BodyKind::UNSUPPORTED))
}

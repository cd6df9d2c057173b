//! Key logs of the simple server. Tests change the fields to lie.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_e2ee::KeyEventHash;
use iris_types::keys::{
    KeyAnswer, KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, KeyNotice, KeyRequest, PutKeyEvent, ReadKeyLog,
};
use iris_types::limits::KEY_EVENT_HEAD_BYTES_MAX;
use iris_types::request::Answer;
use iris_types::{
    Body, BodyKind, Change, ConversationId, ErrorCode, InboxItem, KeyEventNumber, Seq, Target, UserId,
};

use super::{Pushes, Server};

#[derive(Clone, Default)]
pub(crate) struct KeyLog {
    /// The key events, each with all its bytes.
    pub(crate) events: Vec<(KeyEvent, Bytes)>,
    pub(crate) parts: BTreeMap<([u8; 32], u16), Bytes>,
    /// Number of key events that each former member may read.
    ends: BTreeMap<UserId, usize>,
    /// Number of key events that pages have returned.
    pub(crate) read: usize,
    /// `true` if changes of membership write no key event.
    pub(crate) hides_changes: bool,
    /// `true` if reads are refused with `busy`.
    pub(crate) is_stalled: bool,
    /// `true` if each key event is refused as if another had come first.
    pub(crate) is_contended: bool,
    /// Number of key events that a replaced core knows. It answers every read whose page is not empty there.
    pub(crate) stale_end: Option<usize>,
}

impl KeyLog {
    pub(crate) fn kinds(&self) -> Vec<KeyEventKind> {
        self.events.iter().map(|(event, _)| event.kind).collect()
    }

    pub(crate) fn last(&self) -> KeyEventNumber {
        KeyEventNumber(self.events.len() as u64)
    }
}

impl Server {
    pub(crate) fn key_log(&mut self, conversation: ConversationId) -> &mut KeyLog {
        self.key_logs.entry(conversation).or_default()
    }

    pub(crate) fn append_key_event(
        &mut self,
        conversation: ConversationId,
        kind: KeyEventKind,
        author: &UserId,
        bytes: Bytes,
    ) {
        let (seq, at) = (Seq(self.history.get(&conversation).map_or(0, Vec::len) as u64), self.now);
        let log = self.key_log(conversation);
        let (number, author) = (log.last().next().unwrap(), author.clone());
        let (length, hash) = (bytes.len() as u32, KeyEventHash::of(&bytes).0);
        let head = bytes.slice(..bytes.len().min(KEY_EVENT_HEAD_BYTES_MAX));
        log.events.push((KeyEvent { number, kind, author, seq, at, length, hash, head }, bytes));
    }

    /// Writes the key event for a change of a group, if that is one of membership.
    pub(super) fn membership_changed(&mut self, group: ConversationId, author: &UserId, change: &Change) {
        let former = match change {
            _ if self.key_log(group).hides_changes => return,
            Change::Added(_) | Change::Joined | Change::Policy(_) => None,
            Change::Removed(user) => Some(user),
            Change::Left(_) => Some(author),
            _ => return,
        };
        self.append_key_event(
            group,
            KeyEventKind::MEMBERSHIP_CHANGED,
            author,
            change.to_body().bytes().clone(),
        );
        let log = self.key_log(group);
        log.ends.extend(former.map(|user| (user.clone(), log.events.len())));
    }

    /// Returns the reason why a body does not fit the conversation's key log.
    pub(super) fn key_refusal(&self, conversation: ConversationId, body: &Body) -> Option<ErrorCode> {
        let log = self.key_logs.get(&conversation).filter(|log| log.kinds().contains(&KeyEventKind::CREATED));
        if body.kind() == BodyKind::ENCRYPTED {
            (log.map(KeyLog::last) != body.key_event()).then_some(ErrorCode::KeysChanged)
        } else {
            log.map(|_| ErrorCode::EncryptionRequired)
        }
    }

    pub(super) fn key_log_request(
        &mut self,
        user: &UserId,
        request: KeyRequest,
        pushes: &mut Pushes,
    ) -> Answer {
        let answer = match request {
            KeyRequest::PutKeyEvent(put) => self.put_key_event(user, put, pushes),
            KeyRequest::PutKeyEventPart(part) => {
                self.key_log(part.target.conversation(user)).parts.insert((part.hash, part.part), part.bytes);
                Ok(Answer::Done)
            }
            KeyRequest::ReadKeyLog(read) => self.key_log_page(user, &read),
            KeyRequest::ReadKeyEvent(read) => self.visible(user, &read.target).and_then(|events| {
                let (_, bytes) =
                    events.get(read.number.0 as usize - 1).ok_or(ErrorCode::UnknownConversation)?;
                let from = bytes.len().min(read.from as usize);
                let range = from..bytes.len().min(from + usize::from(read.length));
                Ok(Answer::Keys(KeyAnswer::KeyEventBytes(bytes.slice(range))))
            }),
            other => panic!("{other:?}"),
        };
        answer.unwrap_or_else(|code| self.refused(code))
    }

    fn takes_part(&self, user: &UserId, target: &Target) -> bool {
        !matches!(target, Target::Group(group) if !self.is_member(*group, user))
    }

    fn visible(&mut self, user: &UserId, target: &Target) -> Result<&[(KeyEvent, Bytes)], ErrorCode> {
        let (takes_part, log) = (self.takes_part(user, target), self.key_log(target.conversation(user)));
        let end = if takes_part { Some(log.events.len()) } else { log.ends.get(user).copied() };
        if log.is_stalled {
            Err(ErrorCode::Busy)
        } else {
            Ok(&log.events[..end.ok_or(ErrorCode::NotMember)?])
        }
    }

    fn key_log_page(&mut self, user: &UserId, read: &ReadKeyLog) -> Result<Answer, ErrorCode> {
        let limit = self.page_items.min(usize::from(read.limit)).min(5);
        let stale_end = self.key_log(read.target.conversation(user)).stale_end;
        let stale_end =
            stale_end.filter(|end| !matches!(read.from, KeyLogFrom::After(after) if after.0 >= *end as u64));
        let all = self.visible(user, &read.target)?;
        let all = &all[..stale_end.unwrap_or(all.len())];
        let within = |number: KeyEventNumber| number.0.min(all.len() as u64) as usize;
        let range = match read.from {
            KeyLogFrom::After(after) => within(after)..all.len().min(within(after) + limit),
            KeyLogFrom::UpTo(up_to) => within(up_to).saturating_sub(limit)..within(up_to),
        };
        let created = all.iter().rposition(|(event, _)| event.kind == KeyEventKind::CREATED);
        let (last, created) =
            (KeyEventNumber(all.len() as u64), KeyEventNumber(created.map_or(0, |at| at as u64 + 1)));
        let events: Vec<KeyEvent> = all[range].iter().map(|(event, _)| event.clone()).collect();
        self.key_log(read.target.conversation(user)).read += events.len();
        Ok(Answer::Keys(KeyAnswer::KeyLog(KeyLogPage { last, created, events, undelivered: Vec::new() })))
    }

    fn put_key_event(
        &mut self,
        user: &UserId,
        put: PutKeyEvent,
        pushes: &mut Pushes,
    ) -> Result<Answer, ErrorCode> {
        let conversation = put.target.conversation(user);
        if !self.takes_part(user, &put.target) {
            return Err(ErrorCode::NotMember);
        }
        let log = self.key_log(conversation);
        if log.last() != put.after || log.is_contended {
            let is_repeated = log.events.last().is_some_and(|(event, _)| event.hash == put.hash);
            return if is_repeated { Ok(Answer::Done) } else { Err(ErrorCode::KeysChanged) };
        }
        let parts = (0..put.parts).map(|part| log.parts.get(&(put.hash, part)).cloned());
        let parts: Vec<Bytes> =
            parts.chain([Some(put.rest)]).collect::<Option<_>>().ok_or(ErrorCode::PartsMissing)?;
        self.append_key_event(conversation, put.kind, user, parts.concat().into());
        let (event, _) = self.key_log(conversation).events.last().unwrap().clone();
        assert_eq!(event.hash, put.hash);
        for notified in put.notify {
            let target = if notified == *user || matches!(put.target, Target::Group(_)) {
                put.target.clone()
            } else {
                user.into()
            };
            if self.takes_part(&notified, &target) {
                let notice = KeyNotice { key_event: Some((target, event.number)), at: self.now };
                self.append(&notified, InboxItem::Keys(notice), pushes);
            }
        }
        Ok(Answer::Done)
    }
}

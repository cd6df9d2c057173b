//! The requests and answers that release 0.3 has among those about keys. Programs reach these types only as fields, so they
//! can call methods, but name no variant.

use iris_types::files::FileRefusal;
use iris_types::keys::{self, KeySubject as InnerSubject};
use iris_types::placement::VnodeCount;
use iris_types::request as inner;
use iris_types::{ConversationId, Target, UserId, VnodeId};

use super::{Access, AnswerKind, Cost, Properties};

/// A request about keys, files or webhooks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRequest(inner::Request);

/// The conversation or user that a [`KeyRequest`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeySubject<'a> {
    Conversation(&'a Target),
    Group(ConversationId),
    User(&'a UserId),
}

/// The answer to a [`KeyRequest`] that returns data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyAnswer(inner::Answer);

/// Kind of a [`KeyAnswer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyAnswerKind(inner::AnswerKind);

impl KeyRequest {
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.0.name()
    }

    #[must_use]
    pub const fn subject<'a>(&'a self, user: &'a UserId) -> KeySubject<'a> {
        match &self.0 {
            inner::Request::Keys(keys) => match keys.subject(user) {
                InnerSubject::Conversation(target) => KeySubject::Conversation(target),
                InnerSubject::User(user) => KeySubject::User(user),
            },
            inner::Request::CreateFile(create) => KeySubject::Conversation(&create.target),
            inner::Request::OpenFile(open) => KeySubject::Conversation(&open.target),
            inner::Request::ChangeHook(change) => KeySubject::Group(change.group),
            inner::Request::ListHooks { group } => KeySubject::Group(*group),
            _ => KeySubject::User(user),
        }
    }

    #[must_use]
    pub fn home(&self, user: &UserId, vnodes: VnodeCount) -> VnodeId {
        self.0.home(user, vnodes)
    }

    #[must_use]
    pub const fn properties(&self) -> Properties {
        let inner::Properties { answer, access, .. } = self.0.properties();
        let answer = match answer {
            inner::AnswerKind::Done => AnswerKind::Done,
            kind => AnswerKind::Keys(KeyAnswerKind(kind)),
        };
        let access = if matches!(access, inner::Access::Read) { Access::Read } else { Access::Write };
        Properties { answer, cost: Cost::Keys, access }
    }

    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.0.heap_bytes()
    }

    #[must_use]
    pub fn samples() -> Vec<Self> {
        inner::Request::samples().into_iter().filter_map(Self::of).collect()
    }

    pub(super) fn of(request: inner::Request) -> Option<Self> {
        (request.properties().cost == inner::Cost::Keys).then_some(Self(request))
    }

    pub(super) fn into_inner(self) -> inner::Request {
        self.0
    }
}

impl KeyAnswer {
    #[must_use]
    pub const fn kind(&self) -> KeyAnswerKind {
        KeyAnswerKind(match &self.0 {
            inner::Answer::Keys(keys) => inner::AnswerKind::Keys(keys.kind()),
            inner::Answer::FileTicket(_) => inner::AnswerKind::FileTicket,
            _ => inner::AnswerKind::Hooks,
        })
    }

    #[must_use]
    pub fn samples() -> Vec<Self> {
        let others = [inner::Answer::FileTicket(Err(FileRefusal::Off)), inner::Answer::Hooks(Ok(Vec::new()))];
        keys::KeyAnswer::samples().into_iter().map(inner::Answer::Keys).chain(others).map(Self).collect()
    }
}

impl KeyAnswerKind {
    pub(super) const fn includes(self, answer: &KeyAnswer) -> bool {
        self.0.includes(&answer.0)
    }
}

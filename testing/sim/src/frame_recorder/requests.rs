//! Records requests about groups and about the user's own state, with their answers.

use iris_checkers::recorded_flags;
use iris_checkers::{Fact, RequestKind, SendFact};
use iris_types::request::{BlockUser, MarkRead, Request, RequestId, Sent, SetFlags};
use iris_types::{
    Change, ConversationId, CreateGroup, ErrorCode, Flags, GroupChange, Policy, Presence, PresenceState,
    PresenceTarget, Refusal, SettingsChange, Timestamp, UserId,
};

use super::{Connection, FrameRecorder, PendingRequest};
use crate::recorder::Recorder;

impl FrameRecorder {
    pub(super) fn request(
        &mut self,
        id: RequestId,
        request: Request,
        connection: &Connection<'_>,
        recorder: &mut Recorder,
    ) {
        match request {
            Request::CreateGroup(create) => self.create(id, &create, connection, recorder),
            Request::ChangeGroup(change) => {
                let message = recorder.message(connection.user, change.id);
                self.pending.insert(id, PendingRequest::GroupChange(message));
                if recorder.is_new_change(message) {
                    let body =
                        recorder.recording.body(&requested_change(connection.user, &change.change).to_body());
                    let to = iris_checkers::MessageTarget::Group(recorder.conversation(change.group));
                    connection.fact(Fact::Send(SendFact::Invoke { message, to, body }), recorder);
                }
            }
            Request::MarkRead(MarkRead { target, up_to }) => {
                let conversation = recorder.conversation(target.conversation(connection.user));
                let kind = RequestKind::MarkRead { conversation, up_to: up_to.0 };
                self.attempt(id, kind, connection, recorder);
            }
            Request::SetFlags(SetFlags { target, mask, values }) => {
                let conversation = recorder.conversation(target.conversation(connection.user));
                // The end of a mute changes with the mute.
                let mask = if mask.has(Flags::MUTED) { mask.muted_until(Timestamp(1)) } else { mask };
                let kind = RequestKind::Flags {
                    conversation,
                    mask: recorded_flags(mask),
                    values: recorded_flags(values),
                };
                self.attempt(id, kind, connection, recorder);
            }
            Request::BlockUser(BlockUser { user, on }) => {
                let kind = RequestKind::Block { user: recorder.user(&user), on };
                self.attempt(id, kind, connection, recorder);
            }
            Request::ChangeSettings(SettingsChange { read_receipts, last_seen, typing }) => {
                let last_seen = last_seen.map(|audience| audience.number());
                let kind = RequestKind::Settings { read_receipts, last_seen, typing };
                self.attempt(id, kind, connection, recorder);
            }
            Request::Watch(users) => {
                let number = self.attempt(id, RequestKind::Watch, connection, recorder);
                for PresenceTarget { user, group } in users {
                    let group = group.map(|group| recorder.conversation(group));
                    let user = recorder.user(&user);
                    connection.fact(Fact::Watching { number, user, group }, recorder);
                }
            }
            _ => {}
        }
    }

    pub(super) fn change_made(
        &mut self,
        id: RequestId,
        sent: &Sent,
        connection: &Connection<'_>,
        recorder: &mut Recorder,
    ) {
        if let Some(PendingRequest::GroupChange(message)) = self.pending.remove(&id) {
            let conversation = recorder.conversation(sent.conversation);
            let (seq, sent_at) = (sent.seq.0, sent.sent_at.0);
            connection.fact(Fact::Send(SendFact::Ok { message, conversation, seq, sent_at }), recorder);
        }
    }

    pub(super) fn done(&mut self, request: RequestId, connection: &Connection<'_>, recorder: &mut Recorder) {
        let fact = match self.pending.remove(&request) {
            Some(PendingRequest::GroupChange(message)) => Fact::Send(SendFact::Nothing { message }),
            Some(PendingRequest::Attempt(number)) => Fact::Answered { number, code: 0 },
            None => return,
        };
        connection.fact(fact, recorder);
    }

    /// Records a refusal. A refusal that a further attempt may overcome does not count as the outcome of a change.
    pub(super) fn refused(
        &mut self,
        request: RequestId,
        refusal: Refusal,
        connection: &Connection<'_>,
        recorder: &mut Recorder,
    ) {
        let code = refusal.code;
        let fact = match self.pending.remove(&request) {
            Some(PendingRequest::GroupChange(_)) if code.is_retryable() && code != ErrorCode::IdInFuture => {
                return;
            }
            Some(PendingRequest::GroupChange(message)) => {
                Fact::Send(SendFact::Fail { message, code: code as u16 })
            }
            Some(PendingRequest::Attempt(number)) => Fact::Answered { number, code: code as u16 },
            None => return,
        };
        connection.fact(fact, recorder);
    }

    fn create(
        &mut self,
        request: RequestId,
        create: &CreateGroup,
        connection: &Connection<'_>,
        recorder: &mut Recorder,
    ) {
        let message = recorder.message(connection.user, create.id);
        self.pending.insert(request, PendingRequest::GroupChange(message));
        if !recorder.is_new_change(message) {
            return;
        }
        let group = recorder.conversation(ConversationId::group(connection.user, create.id));
        let body = recorder.recording.body(&Change::Created(create.title.clone()).to_body());
        let to = iris_checkers::MessageTarget::Group(group);
        connection.fact(Fact::Send(SendFact::Invoke { message, to, body }), recorder);
        connection.fact(Fact::GroupCreation { message, group, policy: create.policy.bits() }, recorder);
        for member in &create.members {
            let user = recorder.user(member);
            connection.fact(Fact::InitialMember { message, user }, recorder);
        }
    }

    fn attempt(
        &mut self,
        request: RequestId,
        kind: RequestKind,
        connection: &Connection<'_>,
        recorder: &mut Recorder,
    ) -> u32 {
        let number = u32::try_from(recorder.recording.records.len()).unwrap_or(u32::MAX);
        self.pending.insert(request, PendingRequest::Attempt(number));
        connection.fact(Fact::RequestSent { number, kind }, recorder);
        number
    }
}

impl Connection<'_> {
    pub(super) fn presence(&self, presence: &Presence, recorder: &mut Recorder) {
        let (state, last_seen) = match presence.state {
            PresenceState::Hidden => (0, 0),
            PresenceState::Online => (1, 0),
            PresenceState::LastSeen(at) => (2, at.0),
        };
        let user = recorder.user(&presence.user);
        self.fact(Fact::Presence { user, state, last_seen }, recorder);
    }
}

/// Returns the change that a request asks for. The server may add details, such as the new owner of the group.
fn requested_change(author: &UserId, change: &GroupChange) -> Change {
    match change.clone() {
        GroupChange::Invite(user) => Change::Invited(user),
        GroupChange::Add(user) | GroupChange::LetIn { user, .. } => Change::Added(user),
        GroupChange::Remove(user) => Change::Removed(user),
        GroupChange::Accept => Change::Joined,
        GroupChange::Leave => Change::Left(None),
        GroupChange::Rename(title) => Change::Renamed(title),
        GroupChange::Describe(description) => Change::Described(description),
        GroupChange::SetRole(user, role) => Change::Role(role, user),
        GroupChange::SetPolicy(policy) => Change::Policy(policy),
        GroupChange::SetOpen(is_open) => Change::Policy(Policy::OPEN_HISTORY.with_openness(is_open)),
        GroupChange::OpenAfter(_) => Change::Policy(Policy::OPEN_HISTORY.with_openness(true)),
        GroupChange::ShareHistory => Change::Policy(Policy::OPEN_HISTORY),
        GroupChange::Join => Change::Invited(author.clone()),
    }
}

//! Defects that stopped the worker, and the requests and forwards that are refused because of them.

use std::collections::{BTreeSet, VecDeque};

use iris_server_limits::{
    CONVERSATION_STOPPERS_MAX, DEFECT_WINDOW_MS, DEFECTS_MAX, DEFECTS_REMEMBERED_MAX, FORWARD_STOPS_MAX,
    REQUEST_STOPS_MAX, USER_STOPS_MAX,
};
use iris_types::{ConversationId, Monotonic, Position, VnodeId};

use crate::admin::AdminCommand;
use crate::calls::isolation::{ADMIN, Isolation, RequestIdentity};
use crate::commands::{QueuedCommand, UserCommand};

/// Work that the worker was deciding when a defect stopped it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Decision {
    Request(RequestIdentity),
    Forward { source: VnodeId, destination: VnodeId, position: Position },
}

/// Defects that stopped the worker since the process started.
#[derive(Debug, Default)]
pub(crate) struct Defects {
    /// Times of the latest stops caused by defects, oldest first. Each has the request or forward that the worker was
    /// deciding, or `None` if it was doing other work.
    stops: VecDeque<(Monotonic, Option<Decision>)>,
    /// Isolations in the store, as the driver has last read them. Any worker may have caused them.
    stored: BTreeSet<Isolation>,
}

impl RequestIdentity {
    pub(crate) fn of_conversation(conversation: ConversationId, pending: &QueuedCommand) -> Self {
        let name = pending.command.name().into();
        let (user, id) = (pending.caller.user.clone(), pending.command.id());
        Self { user, conversation: Some(conversation), name, id }
    }

    /// Returns the identity by which a user's command is blamed for defects and matched against isolations. Returns
    /// `None` for commands that the server generates itself, about presence, permits and recipients.
    pub(crate) fn of_user(command: &UserCommand) -> Option<Self> {
        let (user, name) = match command {
            UserCommand::Attach { login, .. } => (&login.user, "login"),
            UserCommand::Register { registration, .. } => (&registration.user, "login"),
            UserCommand::Request { caller, request } => (&caller.user, request.name()),
            // An isolated user cannot sign in, because a revocation may be waiting to be repeated.
            UserCommand::Admin { command: AdminCommand::Account { user, call }, .. }
                if !call.is_for_operators() =>
            {
                (user, "account")
            }
            UserCommand::Admin { command, .. } => (command.user(), ADMIN),
            UserCommand::AskPresence(_)
            | UserCommand::ShowPresence(_)
            | UserCommand::Permits { .. }
            | UserCommand::Notify(_)
            | UserCommand::Locate { .. }
            | UserCommand::PassOn { .. }
            | UserCommand::CheckColleague { .. }
            | UserCommand::CheckRecipient { .. } => {
                return None;
            }
        };
        Some(Self { user: user.clone(), conversation: None, name: name.into(), id: None })
    }
}

impl Defects {
    /// Returns `true` if `request` must be refused, because it is covered by a stored isolation or by one that this
    /// worker's own defects have triggered.
    pub(crate) fn refuses(&self, request: &RequestIdentity) -> bool {
        if self.stops.is_empty() && self.stored.is_empty() {
            return false;
        }
        isolations_of(request).any(|isolation| self.stored.contains(&isolation) || self.is_due(&isolation))
    }

    /// Returns `true` if this worker's defects have reached the threshold for `isolation`. For a request or a user, the
    /// threshold is a number of stops that they caused. For a conversation, it is a number of different users whose
    /// requests in it caused a stop.
    fn is_due(&self, isolation: &Isolation) -> bool {
        let stops = self.stops.iter().filter_map(|(_, decision)| match decision {
            Some(Decision::Request(request)) if isolation.covers(request) => Some(request),
            _ => None,
        });
        match isolation {
            Isolation::User(_) => stops.count() >= USER_STOPS_MAX,
            Isolation::Conversation(_) => {
                stops.map(|request| &request.user).collect::<BTreeSet<_>>().len() >= CONVERSATION_STOPPERS_MAX
            }
            Isolation::Request(_) => stops.count() >= REQUEST_STOPS_MAX,
        }
    }

    /// Returns the isolations that have reached their threshold after the latest stop. The candidates are the request
    /// that caused the stop, its user and its conversation. The result is empty if no request caused the stop.
    pub(crate) fn isolations_of_last(&self) -> Vec<Isolation> {
        match self.stops.back() {
            Some((_, Some(Decision::Request(request)))) => {
                isolations_of(request).filter(|isolation| self.is_due(isolation)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Replaces the worker's copy of the stored isolations. If an isolation is missing from `stored`, it was lifted,
    /// and earlier stops no longer count against the requests that it covered.
    pub(crate) fn set_stored(&mut self, stored: Vec<Isolation>) {
        let before = std::mem::replace(&mut self.stored, stored.into_iter().collect());
        for lifted in before.difference(&self.stored) {
            for (_, decision) in &mut self.stops {
                decision.take_if(|decision| matches!(decision, Decision::Request(one) if lifted.covers(one)));
            }
        }
    }

    /// Returns `true` if `forward` has stopped the worker with a defect so often that it must be dropped instead of
    /// applied.
    pub(crate) fn gives_up(&self, forward: &Decision) -> bool {
        !self.stops.is_empty()
            && self.stops.iter().filter(|(_, decision)| decision.as_ref() == Some(forward)).count()
                >= FORWARD_STOPS_MAX
    }

    pub(crate) fn note(&mut self, at: Monotonic, decision: Option<Decision>) {
        if self.stops.len() >= DEFECTS_REMEMBERED_MAX {
            self.stops.pop_front();
        }
        self.stops.push_back((at, decision));
    }

    /// Returns `true` if the request or forward that caused the latest stop is refused from now on.
    pub(crate) fn refuses_last(&self) -> bool {
        match self.stops.back() {
            Some((_, Some(Decision::Request(name)))) => self.refuses(name),
            Some((_, Some(forward))) => self.gives_up(forward),
            _ => false,
        }
    }

    pub(crate) fn are_too_many(&self, now: Monotonic) -> bool {
        let lately = self.stops.iter().filter(|(at, _)| now.millis_since(*at) < DEFECT_WINDOW_MS);
        lately.count() > DEFECTS_MAX
    }
}

/// Returns the possible isolations that would cover `request`, whether they are in force or not: those of the request
/// itself, of its user and of its conversation.
fn isolations_of(request: &RequestIdentity) -> impl Iterator<Item = Isolation> {
    let own = [Isolation::Request(request.clone()), Isolation::User(request.user.clone())];
    let all = own.into_iter().chain(request.conversation.map(Isolation::Conversation));
    all.filter(|isolation| isolation.covers(request))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{MessageId, Timestamp, UserId};

    use super::*;

    /// Returns the identity of a request to send a message.
    fn message(user: &str, conversation: u8, number: u8) -> RequestIdentity {
        let id = Some(MessageId::from_parts(Timestamp(1), [number; 10]));
        let (user, conversation) = (UserId::new(user).unwrap(), Some(ConversationId([conversation; 16])));
        RequestIdentity { user, conversation, name: "send_message".into(), id }
    }

    fn after(stops: &[RequestIdentity]) -> Defects {
        let mut defects = Defects::default();
        stops.iter().for_each(|stop| defects.note(Monotonic(1), Some(Decision::Request(stop.clone()))));
        defects
    }

    #[test]
    fn request_that_stopped_the_worker_twice_is_refused_and_no_other() {
        let bad = message("mallory", 1, 1);
        assert!(!after(&[]).refuses(&bad) && !after(std::slice::from_ref(&bad)).refuses(&bad));
        let defects = after(&[bad.clone(), bad.clone()]);
        assert!(defects.refuses(&bad) && defects.refuses_last());
        for good in [message("alice", 1, 1), message("mallory", 2, 1), message("mallory", 1, 2)] {
            assert!(!defects.refuses(&good), "{good:?}");
        }
    }

    #[test]
    fn conversation_that_stops_the_worker_for_two_users_is_refused_for_all() {
        let defects = after(&[message("alice", 1, 1), message("bob", 1, 2)]);
        assert!(defects.refuses(&message("carol", 1, 3)));
        assert!(!defects.refuses(&message("alice", 2, 4)) && !defects.refuses(&message("bob", 2, 5)));
    }

    #[test]
    fn user_who_stops_the_worker_with_ever_new_requests_is_refused_and_nobody_else() {
        let number = |number: usize| u8::try_from(number).unwrap();
        let stops: Vec<_> = (0..USER_STOPS_MAX).map(|one| message("mallory", 1, number(one))).collect();
        assert!(!after(&stops[1..]).refuses(&message("mallory", 2, 99)));
        let defects = after(&stops);
        assert!(defects.refuses(&message("mallory", 2, 99)) && !defects.refuses(&message("alice", 1, 99)));
    }

    #[test]
    fn stored_isolation_refuses_the_same_requests_in_a_worker_that_never_stopped() {
        let mallory: Vec<_> = (1..=4).map(|number| message("mallory", number, number)).collect();
        let cases = [
            (vec![message("mallory", 1, 1); 2], message("mallory", 1, 1), message("mallory", 1, 2)),
            (
                vec![message("alice", 1, 1), message("bob", 1, 2)],
                message("carol", 1, 3),
                message("bob", 2, 3),
            ),
            (mallory, message("mallory", 9, 9), message("alice", 1, 9)),
        ];
        for (stops, refused, served) in cases {
            let (mut stopped, mut next) = (after(&stops), Defects::default());
            let stored = stopped.isolations_of_last();
            stopped.set_stored(Vec::new());
            assert!(stopped.refuses(&refused), "an isolation that is not stored yet was not lifted");
            for defects in [&mut stopped, &mut next] {
                defects.set_stored(stored.clone());
                assert!(defects.refuses(&refused) && !defects.refuses(&served), "{stored:?}");
                defects.set_stored(Vec::new());
                assert!(!defects.refuses(&refused), "{stored:?} was lifted");
            }
        }
    }

    #[test]
    fn defects_are_too_many_within_the_window_only() {
        let mut defects = Defects::default();
        (0..=DEFECTS_MAX).for_each(|_| defects.note(Monotonic(5), None));
        assert!(defects.are_too_many(Monotonic(5)));
        assert!(!defects.are_too_many(Monotonic(5 + DEFECT_WINDOW_MS)));
        (0..2 * DEFECTS_REMEMBERED_MAX).for_each(|_| defects.note(Monotonic(5), None));
        assert_eq!(defects.stops.len(), DEFECTS_REMEMBERED_MAX);
    }
}

//! Events that wake the thread of a worker.

use iris_link::{Routed, ToCore};
use iris_types::request::Request;
use iris_worker::{AdminCommand, AdminId, CallId, CallQueue, CallResult, WorkerIndex, WorkerMessage};

use crate::mailbox::{Item, Precedence};

/// An event for a worker. It wakes the worker's thread.
pub(crate) enum Event {
    FromEdge(ToCore),
    /// A message from an edge in another process, with the epoch that the edge knows for the message's vnode.
    Routed(Routed),
    Done {
        call: CallId,
        queue: CallQueue,
        result: CallResult,
    },
    /// Messages from another member of the cluster, and the size in bytes of the packet in which they came.
    Packet(Vec<WorkerMessage>, usize),
    FromWorker(WorkerMessage),
    Unreachable(WorkerIndex),
    Admin {
        id: AdminId,
        command: AdminCommand,
    },
    Isolations(Vec<iris_worker::Isolation>),
    /// New rate of messages, and new greatest size of groups.
    Limits(iris_worker::Rate, usize),
    Format(iris_types::Format),
    ReadOnly(bool),
    Drain,
}

impl From<ToCore> for Event {
    fn from(item: ToCore) -> Self {
        Self::FromEdge(item)
    }
}

impl From<Routed> for Event {
    fn from(routed: Routed) -> Self {
        Self::Routed(routed)
    }
}

impl Item for Event {
    fn bytes(&self) -> usize {
        let more = match self {
            Self::FromEdge(ToCore::Request { request, .. })
            | Self::Routed(Routed { message: ToCore::Request { request, .. }, .. }) => request.heap_bytes(),
            Self::FromEdge(ToCore::Account { call, .. })
            | Self::Routed(Routed { message: ToCore::Account { call, .. }, .. }) => call.0.len(),
            _ => 0,
        };
        size_of::<Self>() + more
    }

    /// A page of a history has only committed messages, so it does not depend on the requests that wait before it. Changes
    /// of groups are the exception, because they decide who may read, and so are registrations, which end revoked sessions.
    /// While one of those waits, no page of any user overtakes.
    fn precedence(&self) -> Precedence {
        match self {
            Self::FromEdge(ToCore::Request { request, .. })
            | Self::Routed(Routed { message: ToCore::Request { request, .. }, .. }) => match request {
                Request::ReadHistory(_) => Precedence::Overtakes,
                Request::CreateGroup(_) | Request::ChangeGroup(_) => Precedence::Barrier,
                _ => Precedence::InOrder,
            },
            Self::FromEdge(ToCore::Register { .. })
            | Self::Routed(Routed { message: ToCore::Register { .. }, .. }) => Precedence::Barrier,
            _ => Precedence::InOrder,
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::request::{ConnectionId, HistoryFrom, ReadHistory, Registration, RequestId, TokenInfo};
    use iris_types::{
        ChangeGroup, ConversationId, CreateGroup, DeviceId, Epoch, GroupChange, GroupDescription, GroupTitle,
        MessageId, Offset, Policy, Timestamp, UserId,
    };

    use super::*;

    #[test]
    fn pages_overtake_neither_a_change_of_a_group_nor_a_registration() {
        let session = ConnectionId { edge: 0, event_loop: 0, slot: 0, generation: 0 };
        let (user, device) = (UserId::new("alice").unwrap(), DeviceId::new("phone").unwrap());
        let (id, now) = (RequestId(1), Timestamp(1));
        let request = |request| ToCore::Request {
            session,
            user: user.clone(),
            device: device.clone(),
            id,
            request,
            is_bulk: false,
        };
        let page = || ReadHistory { with: user.clone().into(), from: HistoryFrom::Latest, limit: 1 };
        let create = || CreateGroup {
            id: MessageId::from_parts(now, [0; 10]),
            title: GroupTitle::new("team").unwrap(),
            description: GroupDescription::new("").unwrap(),
            policy: Policy::ADMINS_ADD,
            members: Vec::new(),
        };
        let change = || ChangeGroup {
            id: MessageId::from_parts(now, [0; 10]),
            group: ConversationId([1; 16]),
            change: GroupChange::Remove(user.clone()),
        };
        let registration = || Registration {
            user: user.clone(),
            device: device.clone(),
            token: TokenInfo { id: [1; 16], issued_at: now, expires_at: now, is_bound: true },
            logged_in_at: now,
            acknowledged: Offset::ZERO,
            watched: Vec::new(),
        };
        let from_another_process = |message| Event::Routed(Routed { epoch: Epoch(1), message });
        for event in [Event::FromEdge, from_another_process] {
            let messages = [
                request(Request::ReadHistory(page())),
                request(Request::ReadSettings),
                request(Request::CreateGroup(create())),
                request(Request::ChangeGroup(change())),
                ToCore::Register { session, registration: registration() },
            ];
            let barrier = Precedence::Barrier;
            let expected = [Precedence::Overtakes, Precedence::InOrder, barrier, barrier, barrier];
            assert_eq!(messages.map(|message| event(message).precedence()), expected);
        }
    }
}

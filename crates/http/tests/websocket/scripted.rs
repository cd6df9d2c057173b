//! Stand-ins for both ends of a session: alice's login and message, and a core that has her conversation with bob.

use std::sync::Arc;

use bytes::Bytes;
use iris_protocol::client::ClientConfig;
use iris_protocol::{Capabilities, Versions};
use iris_types::request::{Answer, Attached, InboxPage, Request, SendMessage, Sent};
use iris_types::{
    Body, BodyKind, ConversationId, DeviceId, Durability, InboxEntry, InboxItem, InboxMessage, MessageId,
    Offset, Seq, Timestamp, UserId,
};

/// 2026-01-01 00:00:00 UTC.
const START: Timestamp = Timestamp(1_767_225_600_000);

pub(super) fn login() -> ClientConfig {
    ClientConfig {
        versions: Versions::ALL,
        capabilities: Capabilities::ALL,
        token: Bytes::from_static(b"token"),
        device: DeviceId::new("phone").unwrap(),
        nonce: [0x5a; 16],
        at: START,
    }
}

/// Returns a message to bob.
pub(super) fn message(number: u8, body: &str) -> SendMessage {
    SendMessage {
        id: message_id(number),
        to: user("bob").into(),
        previous: None,
        body: text(body),
        durability: Durability::Quorum,
    }
}

/// A core that keeps alice's inbox, and answers her syncs and messages.
#[derive(Default)]
pub(super) struct Core {
    inbox: Vec<Arc<InboxEntry>>,
}

impl Core {
    pub(super) fn attached(&self) -> Attached {
        Attached { cursor: Offset(0), last: self.last(), server_time: START, fingerprint: None }
    }

    /// Commits a message from bob.
    pub(super) fn receive(&mut self, number: u8, body: &str) {
        self.commit("bob", message_id(number), text(body));
    }

    pub(super) fn answer(&mut self, request: Request) -> Answer {
        match request {
            Request::ReadInbox { after, .. } => {
                let entries = self.inbox.iter().filter(|entry| entry.offset > after).cloned().collect();
                Answer::InboxPage(InboxPage { after, gap: None, entries, last: self.last() })
            }
            Request::SendMessage(send) => {
                let seq = self.commit("alice", send.id, send.body);
                Answer::Sent(Sent {
                    id: send.id,
                    conversation: conversation(),
                    seq,
                    sent_at: START,
                    offset: Some(self.last()),
                    durability: Durability::Quorum,
                })
            }
            other => panic!("unexpected request: {other:?}"),
        }
    }

    fn commit(&mut self, from: &str, id: MessageId, body: Body) -> Seq {
        let offset = Offset(self.last().0 + 1);
        let seq = Seq(offset.0);
        let message = InboxMessage {
            conversation: conversation(),
            seq,
            id,
            from: user(from),
            with: user("bob").into(),
            origin: None,
            sent_at: START,
            body,
        };
        self.inbox.push(Arc::new(InboxEntry { offset, item: InboxItem::Message(message) }));
        seq
    }

    fn last(&self) -> Offset {
        Offset(self.inbox.len() as u64)
    }
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn conversation() -> ConversationId {
    ConversationId::direct(&user("alice"), &user("bob"))
}

fn message_id(number: u8) -> MessageId {
    MessageId::from_parts(START, [number; 10])
}

fn text(text: &str) -> Body {
    Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes())).unwrap()
}

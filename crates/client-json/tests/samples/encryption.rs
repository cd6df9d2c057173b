//! Events about encryption, at least one of each kind, with every field that occurs.

use bytes::Bytes;
use iris_client_core::{
    Alarm, ClientEvent, Contact, ConversationEncryption, DecryptedNumber, DeviceState, EncryptionEvent,
    EncryptionFailure, EncryptionStatus, MessageNumber, OwnDevice, RecoveryKey, Trust, WaitReason,
};
use iris_types::{
    Body, BodyKind, ConversationTitle, DeviceId, DeviceSummary, GroupTitle, InboxMessage, KeyEventNumber,
    Offset, Seq, Target,
};

use crate::samples::{AT, GROUP, QUERY, id, user};

/// Returns one message of each kind that only a client makes, and one that waits for its keys.
pub(crate) fn messages() -> Vec<InboxMessage> {
    let group = ConversationTitle::Group(GroupTitle::new("Team").unwrap());
    let message = |(kind, from, with)| InboxMessage {
        conversation: GROUP,
        seq: Seq(3),
        id: id(),
        from: user(from),
        with,
        origin: None,
        sent_at: AT,
        body: Body::new(kind, Bytes::from_static(b"hi")).unwrap(),
    };
    let all = [
        (BodyKind::DECRYPTED_TEXT, "alice", user("bob").into()),
        (BodyKind::DOUBTFUL_TEXT, "bob", group),
        (BodyKind::REJECTED, "bob", user("bob").into()),
        (BodyKind::UNSUPPORTED, "bob", user("bob").into()),
        (BodyKind::ENCRYPTED, "bob", user("bob").into()),
    ];
    all.map(message).into()
}

fn of_devices() -> Vec<EncryptionEvent> {
    let device = DeviceId::new("phone").unwrap();
    let devices = || vec![device.clone()];
    let waiting = EncryptionStatus::WaitingForApproval {
        code: "1234".to_owned(),
        approvers: devices(),
        has_recovery_key: false,
    };
    let session = DeviceSummary {
        device: device.clone(),
        label: None,
        online: true,
        registered_at: AT,
        last_login: AT,
    };
    let own = |state, session| OwnDevice { device: device.clone(), state, session };
    let items = vec![own(DeviceState::Approved, None), own(DeviceState::AsksForApproval, Some(session))];
    let contact = Contact {
        user: user("bob"),
        safety_number: "12345 67890".to_owned(),
        trust: Trust::Changed { blocks_sending: true },
        devices: devices(),
    };
    let ready = EncryptionStatus::Ready { has_recovery_key: true };
    vec![
        EncryptionEvent::Status(EncryptionStatus::SettingUp),
        EncryptionEvent::Status(waiting),
        EncryptionEvent::Status(EncryptionStatus::Removed { is_identity_reset: true }),
        EncryptionEvent::Summary { query: QUERY, status: ready, undecrypted: 2 },
        EncryptionEvent::ApprovalRequested { device: device.clone() },
        EncryptionEvent::OwnDevicesChanged { added: devices(), removed: Vec::new() },
        EncryptionEvent::PrekeysLow { left: 3 },
        EncryptionEvent::ContactDevicesChanged {
            user: user("bob"),
            added: Vec::new(),
            removed: devices(),
            trust: Trust::Compared,
        },
        EncryptionEvent::IdentityChanged { user: user("bob"), blocks_sending: false },
        EncryptionEvent::Devices { query: QUERY, items },
        EncryptionEvent::RecoveryKey { query: QUERY, key: RecoveryKey::from_bytes(&[0; 32]) },
        EncryptionEvent::Contact { query: QUERY, contact },
        EncryptionEvent::Failed { query: QUERY, failure: EncryptionFailure::WrongCode },
    ]
}

fn of_conversation(with: Target) -> [EncryptionEvent; 5] {
    let state = ConversationEncryption {
        with: with.clone(),
        encrypted_from: Some(Seq(1)),
        allows_plain_text: false,
        without_keys: vec![user("carol")],
        not_admitted: vec![user("eve")],
        unconfirmed: Vec::new(),
        confirmed_by: Some(user("bob")),
        undecrypted: 0,
    };
    let invalid =
        Alarm::InvalidKeyEvent { conversation: GROUP, number: KeyEventNumber(2), author: user("bob") };
    let reason = WaitReason::NoKeys { user: user("bob") };
    [
        EncryptionEvent::Alarm(invalid),
        EncryptionEvent::Alarm(Alarm::ForgedMessage { conversation: GROUP, seq: Seq(3), from: user("bob") }),
        EncryptionEvent::SendWaits { number: MessageNumber(1), to: with.clone(), reason },
        EncryptionEvent::Encrypted { conversation: GROUP, with, from: Seq(1) },
        EncryptionEvent::Conversation { query: QUERY, state },
    ]
}

pub(crate) fn client_events() -> Vec<ClientEvent> {
    let decrypted = |message| EncryptionEvent::Decrypted { number: DecryptedNumber(1), message };
    let mut events = of_devices();
    events.extend([Target::User(user("bob")), Target::Group(GROUP)].into_iter().flat_map(of_conversation));
    events.push(EncryptionEvent::MembersConfirmed { group: GROUP, by: user("bob") });
    events.extend(messages().into_iter().map(decrypted));
    let received = messages().into_iter().map(|message| ClientEvent::Message { offset: Offset(5), message });
    events.into_iter().map(ClientEvent::Encryption).chain(received).collect()
}

//! Tests of what the screen shows about encryption.

use iris_client::{ConversationEncryption, Doubt};
use iris_client_core::{
    Alarm, EncryptionEvent, EncryptionFailure, EncryptionQuery, EncryptionStatus, WaitReason,
};

use super::*;

fn body(kind: BodyKind, text: &str) -> Body {
    Body::new(kind, text.to_owned().into_bytes().into()).unwrap()
}

impl TestScreen {
    fn tell_keys(&mut self, event: EncryptionEvent) {
        self.tell(ClientEvent::Encryption(event));
    }

    fn with_bob(entries: Vec<HistoryEntry>) -> Self {
        let mut screen = Self::with_list(120, 24, list());
        screen.tell_keys(EncryptionEvent::Status(EncryptionStatus::Ready { has_recovery_key: true }));
        screen.line("/to bob");
        screen.history(&user("bob").into(), entries);
        screen
    }
}

#[test]
fn code_stays_on_the_screen_until_the_device_is_approved() {
    let mut screen = TestScreen::new(160, 24);
    let (code, approvers) = ("AB12-CD34".to_owned(), vec![DeviceId::new("phone").unwrap()]);
    screen.tell_keys(EncryptionEvent::Status(EncryptionStatus::WaitingForApproval {
        code,
        approvers,
        has_recovery_key: true,
    }));
    screen.key(KeyCode::Char('x'));
    assert!(screen.shows("On phone, approve it with the code AB12-CD34") && screen.shows("/recover"));
    screen.tell_keys(EncryptionEvent::Status(EncryptionStatus::Ready { has_recovery_key: true }));
    assert!(!screen.shows("AB12") && screen.shows("This device is approved."));
}

#[test]
fn device_that_asks_is_shown_until_it_is_approved() {
    let mut screen = TestScreen::with_bob(Vec::new());
    let device = DeviceId::new("tablet").unwrap();
    screen.tell_keys(EncryptionEvent::ApprovalRequested { device: device.clone() });
    screen.line("/approve AB12 CD34");
    let approval = Query::from(EncryptionQuery::Approve { code: "AB12 CD34".to_owned() });
    let query = screen.asked(|query| *query == approval);
    screen.tell_keys(EncryptionEvent::Failed { query, failure: EncryptionFailure::WrongCode });
    assert!(screen.shows("no new device shows this code") && screen.shows("tablet has signed in"));
    screen.tell_keys(EncryptionEvent::OwnDevicesChanged { added: vec![device], removed: Vec::new() });
    assert!(!screen.shows("tablet has signed in"));
}

#[test]
fn question_about_a_device_ends_when_it_is_refused() {
    let mut screen = TestScreen::with_bob(Vec::new());
    screen.tell_keys(EncryptionEvent::ApprovalRequested { device: DeviceId::new("tablet").unwrap() });
    screen.tell_keys(EncryptionEvent::OwnDevicesChanged { added: Vec::new(), removed: Vec::new() });
    let query = screen.asked(|query| *query == Query::from(EncryptionQuery::Devices));
    assert!(screen.shows("tablet has signed in"));
    screen.tell_keys(EncryptionEvent::Devices { query, items: Vec::new() });
    assert!(!screen.shows("tablet has signed in") && !screen.shows("Devices"));
}

#[test]
fn title_has_a_lock_or_says_that_there_is_none() {
    let mut screen = TestScreen::with_bob(Vec::new());
    let with = Target::from(user("bob"));
    let query =
        screen.asked(|query| matches!(query, Query::Encryption(EncryptionQuery::Conversation { .. })));
    let state = ConversationEncryption {
        with: with.clone(),
        encrypted_from: None,
        allows_plain_text: true,
        without_keys: Vec::new(),
        not_admitted: Vec::new(),
        unconfirmed: Vec::new(),
        confirmed_by: None,
        undecrypted: 0,
    };
    screen.tell_keys(EncryptionEvent::Conversation { query, state });
    assert!(screen.shows("bob  not encrypted") && !screen.shows("🔒"));
    screen.tell_keys(EncryptionEvent::Encrypted { conversation: direct("bob"), with, from: Seq(5) });
    assert!(screen.shows("bob 🔒") && !screen.shows("not encrypted"));
}

#[test]
fn reset_is_one_line_in_the_chat_and_no_warning() {
    let mut screen = TestScreen::with_bob(vec![entry(1, "bob", 0, body(BodyKind::DECRYPTED_TEXT, "hi"))]);
    screen.tell_keys(EncryptionEvent::MembersConfirmed { group: direct("bob"), by: user("mallory") });
    screen.tell_keys(EncryptionEvent::IdentityChanged { user: user("bob"), blocks_sending: false });
    let change = iris_client::KeyChange::new(user("bob"), Timestamp(0), Seq(1));
    screen.app.event(ClientEvent::KeysChanged { with: user("bob").into(), changes: vec![change] });
    assert!(screen.shows("bob's keys have changed"));
    assert!(!screen.shows("mallory") && !screen.shows("/dismiss"));
}

#[test]
fn messages_say_how_far_they_can_be_trusted() {
    let kinds = [BodyKind::TEXT, BodyKind::DOUBTFUL_TEXT, BodyKind::REJECTED, BodyKind::ENCRYPTED];
    let entries = kinds.into_iter().zip(1..).map(|(kind, seq)| entry(seq, "bob", 0, body(kind, "hi")));
    let mut screen = TestScreen::with_bob(entries.collect());
    for shown in ["hi (not encrypted)", "hi (from a lost or", "is forged", "Waiting for this message"] {
        assert!(screen.shows(shown), "{shown}");
    }
    screen.history(&user("bob").into(), vec![entry(4, "bob", 0, body(BodyKind::DECRYPTED_TEXT, "at last"))]);
    assert!(screen.shows("bob: at last") && !screen.shows("Waiting") && !screen.shows("at last ("));
}

#[test]
fn edit_and_deletion_of_a_lost_device_are_marked_and_the_earlier_text_is_shown() {
    let mut edited = MessageItem::default();
    edited.text = "Pay 50".to_owned();
    edited.pieces = pieces("Pay 50");
    edited.doubt = Some(Doubt::Edit);
    edited.earlier_text = Some("Pay 500".to_owned());
    let kinds = [ItemKind::Message(Box::new(edited)), ItemKind::Deleted { by: user("bob") }];
    let items = kinds.into_iter().zip(1..).map(|(kind, seq)| {
        let mut item = item_of(entry(seq, "bob", 0, body(BodyKind::DOUBTFUL_TEXT, "hi")));
        item.kind = kind;
        item
    });
    let mut screen = TestScreen::with_bob(vec![entry(1, "bob", 0, body(BodyKind::DECRYPTED_TEXT, "hi"))]);
    screen.timeline.insert(direct("bob"), items.collect());
    screen.changed(&user("bob").into());
    screen.draw();
    for shown in ["Pay 50 (edited on a lost", "Before that: Pay 500", "(from a lost or"] {
        assert!(screen.shows(shown), "{shown}");
    }
}

#[test]
fn alarm_stays_until_it_is_dismissed_and_a_wait_until_the_message_is_sent() {
    let mut screen = TestScreen::with_bob(Vec::new());
    screen.tell_keys(EncryptionEvent::Alarm(Alarm::DeviceListForked { user: user("bob") }));
    screen.line("hello");
    let (number, to, _) = screen.sends.remove(0);
    let reason = WaitReason::IdentityChanged { user: user("bob") };
    screen.tell_keys(EncryptionEvent::SendWaits { number, to: to.clone(), reason });
    assert!(screen.shows("two different lists"));
    screen.line("/dismiss");
    assert!(!screen.shows("two different") && screen.shows("/accept bob"));
    let (conversation, durability) = (direct("bob"), iris_client::Durability::Quorum);
    screen.tell(settled(
        number,
        to,
        Outcome::Sent { conversation, seq: Seq(5), sent_at: Timestamp(NOW), durability },
    ));
    assert!(!screen.shows("/accept bob"));
}

#[test]
fn old_server_is_named_until_the_next_connection() {
    let mut screen = TestScreen::with_bob(Vec::new());
    screen.tell(ClientEvent::Refused(iris_types::ErrorCode::UnknownOpcode.into()));
    screen.key(KeyCode::Char('x'));
    assert!(screen.shows("server is too old") && screen.shows("/plain on") && screen.shows("● connected"));
    screen.tell(ClientEvent::Ready);
    assert!(!screen.shows("too old"));
}

#[test]
fn old_client_is_named_in_its_conversation_until_that_is_encrypted() {
    let mut screen = TestScreen::with_bob(Vec::new());
    let with = Target::from(user("bob"));
    screen.app.event(ClientEvent::CannotRead {
        with: with.clone(),
        users: vec![user("bob")],
        is_encrypted: false,
    });
    screen.line("/to carol");
    assert!(!screen.shows("cannot read"));
    screen.line("/to bob");
    assert!(screen.shows("bob cannot read encrypted messages") && screen.shows("/plain on"));
    screen.tell_keys(EncryptionEvent::Encrypted { conversation: direct("bob"), with, from: Seq(1) });
    assert!(!screen.shows("cannot read"));
}

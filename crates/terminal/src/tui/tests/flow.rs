//! Tests of the effects that key presses and events have.

use iris_client::{ConversationState, ReceiptPage};
use iris_types::request::{MarkRead, Request};
use iris_types::{ErrorCode, GroupChange};

use super::*;

fn open_bob() -> TestScreen {
    let mut screen = TestScreen::with_list(80, 24, list());
    screen.line("/to bob");
    screen.history(
        &user("bob").into(),
        vec![entry(3, "bob", 31, text("fine")), entry(4, "alice", 30, text("bye"))],
    );
    screen
}

fn marked(screen: &mut TestScreen) -> Vec<u64> {
    screen.draw();
    let mark = |(_, question, _): &(QueryNumber, Query, Purpose)| match question {
        Query::Request(Request::MarkRead(MarkRead { up_to, .. })) => Some(up_to.0),
        _ => None,
    };
    screen.questions.iter().filter_map(mark).collect()
}

#[test]
fn what_is_on_the_screen_is_read_and_nothing_else() {
    let mut screen = open_bob();
    assert_eq!(marked(&mut screen), [] as [u64; 0], "it was read before");
    let say = |screen: &mut TestScreen, seq| {
        screen.tell(message(user("bob").into(), direct("bob"), seq, "bob", text("hello?")));
    };
    say(&mut screen, 5);
    assert_eq!(marked(&mut screen), [5]);
    screen.app.set_terminal_focus(false);
    say(&mut screen, 6);
    assert_eq!(marked(&mut screen), [5], "nobody looks");
    assert!(screen.done.contains(&Effect::Bell));
    assert_eq!(screen.app.threads[&direct("bob")].unread, 1);
    screen.app.set_terminal_focus(true);
    screen.carry_out();
    assert_eq!(marked(&mut screen), [5, 6]);
    screen.history(
        &user("bob").into(),
        (1..=6).map(|seq| entry(seq, "bob", 1, text(&"line\n".repeat(9)))).collect(),
    );
    screen.key(KeyCode::PageUp);
    say(&mut screen, 7);
    assert_eq!(marked(&mut screen), [5, 6], "the end is not on the screen");
    screen.key(KeyCode::Esc);
    assert_eq!(marked(&mut screen), [5, 6, 7]);
    // The bell does not ring for a muted conversation. Only the open conversation is marked as read.
    screen.done.clear();
    screen.tell(message(user("carol").into(), direct("carol"), 6, "carol", text("psst")));
    assert_eq!(screen.app.threads[&direct("carol")].unread, 3);
    assert!(!screen.done.contains(&Effect::Bell));
    screen.control('n');
    assert_eq!(screen.app.open, Some(direct("carol")));
    assert_eq!(screen.app.threads[&direct("carol")].unread_from, Some(Seq(4)));
}

#[test]
fn a_message_that_is_refused_can_be_sent_again() {
    let mut screen = open_bob();
    screen.line("hello");
    let (number, to, body) = screen.sends[0].clone();
    assert_eq!((to.clone(), body.as_text()), (user("bob").into(), Some("hello")));
    let refused = Outcome::Failed(ErrorCode::NotAccepted.into());
    screen.tell(settled(number, to, refused));
    assert!(screen.shows("hello ✗ this person") && screen.shows("/resend"));
    screen.line("/resend");
    assert_eq!(screen.sends.len(), 2);
    assert!(screen.shows("you: hello …"));
    screen.line("//shrug is not a command");
    assert_eq!(screen.sends[2].2.as_text(), Some("/shrug is not a command"));
}

#[test]
fn queued_message_is_shown_as_queued_until_it_expires() {
    let mut screen = open_bob();
    screen.line("hello");
    let (number, to, _) = screen.sends[0].clone();
    screen.timeline.get_mut(&direct("bob")).unwrap().last_mut().unwrap().sending = Some(Sending::Queued);
    screen.changed(&to);
    assert!(screen.shows("you: hello … queued"), "{:?}", screen.rows());
    screen.tell(settled(number, to, Outcome::Failed(ErrorCode::Expired.into())));
    assert!(screen.shows("you: hello ✗ it has waited") && !screen.shows("queued"), "{:?}", screen.rows());
}

#[test]
fn resending_keeps_the_message_if_the_user_has_to_join_first() {
    let mut screen = TestScreen::with_list(80, 24, list());
    let (group, title) = tea();
    screen.app.open_target(Target::Group(group));
    screen.line("hello");
    let (number, to, _) = screen.sends[0].clone();
    screen.tell(settled(number, to, Outcome::Failed(ErrorCode::NotMember.into())));
    screen.tell(message(title, group, 9, "dave", change(&Change::Invited(user("alice")))));
    screen.line("/resend");
    assert!(screen.shows("/accept first"));
    assert_eq!(screen.app.threads[&group].unsent.len(), 1);
}

#[test]
fn commands_do_what_they_say_where_they_can() {
    let mut screen = open_bob();
    screen.line("/invite carol");
    assert!(screen.shows("for groups"));
    screen.line("/block");
    let query =
        screen.asked(|question| matches!(question, Query::Request(Request::BlockUser(block)) if block.on));
    screen.tell(ClientEvent::Done { query });
    assert!(screen.shows("no more messages"));
    screen.line("/pin");
    assert!(screen.has_asked(
        |question| matches!(question, Query::Request(Request::SetFlags(set)) if set.values == Flags::PINNED)
    ));
    screen.line("/group Walk: bob carol");
    let query =
        screen.asked(|question| matches!(question, Query::CreateGroup(group) if group.members.len() == 2));
    let group = ConversationId([9; 16]);
    screen.tell(ClientEvent::GroupCreated { query, group });
    assert_eq!(screen.app.open, Some(group));
    screen.line("/block");
    assert!(screen.shows("for conversations with one person"));
    screen.line("/invite dave");
    let query = screen.asked(|question| {
        matches!(question, Query::ChangeGroup { change: GroupChange::Invite(name), .. } if *name == user("dave"))
    });
    screen.tell(ClientEvent::QueryFailed { query, refusal: ErrorCode::GroupFull.into() });
    assert!(screen.shows("the group is full"));
    screen.line("/sing");
    assert!(screen.shows("There is no /sing"));
    screen.control('u');
    screen.line("/receipts");
    assert!(screen.shows("not written anything"));
    screen.line("/to bob");
    screen.draw();
    screen.line("/receipts");
    let query = screen.asked(|question| matches!(question, Query::Receipts { .. }));
    let page = ReceiptPage { delivered: 1, read: 1, members: 1, recipients: Vec::new(), more: false };
    let target = user("bob").into();
    screen.tell(ClientEvent::Receipts { query, target, seq: Seq(4), receipts: page });
    assert!(screen.shows("1 of 1 have it, 1 read it"));
    screen.control('c');
    assert_eq!(screen.done.last(), Some(&Effect::Quit));
}

#[test]
fn an_invitation_is_accepted_before_anything_is_written() {
    let mut screen = TestScreen::with_list(80, 24, list());
    let (id, title) = (ConversationId([8; 16]), ConversationTitle::Group(GroupTitle::new("Chess").unwrap()));
    screen.tell(message(title.clone(), id, 2, "dave", change(&Change::Invited(user("alice")))));
    assert!(screen.shows("you are invited"));
    screen.line("/open chess");
    assert!(screen.shows("Chess  you are invited: /accept or /leave"));
    screen.line("hello");
    assert!(screen.sends.is_empty() && screen.shows("/accept first"));
    screen.control('u');
    screen.line("/accept");
    let query =
        screen.asked(|question| matches!(question, Query::ChangeGroup { change: GroupChange::Accept, .. }));
    screen.tell(ClientEvent::GroupChanged { query, group: id, seq: Some(Seq(3)) });
    screen.tell(message(title, id, 3, "alice", change(&Change::Joined)));
    screen.line("hello");
    assert_eq!(screen.sends.len(), 1);
}

#[test]
fn drafts_stay_with_their_conversations_and_tab_completes() {
    let mut screen = open_bob();
    screen.app.paste("for bob");
    screen.control('p');
    assert_eq!(screen.app.compose.text(), "");
    screen.app.paste("/invite ca");
    screen.key(KeyCode::Tab);
    assert_eq!(screen.app.compose.text(), "/invite carol ");
    screen.control('u');
    screen.control('n');
    assert_eq!(screen.app.compose.text(), "for bob");
    let typing = Effect::Typing { target: user("bob").into(), on: true };
    assert!(screen.done.contains(&typing));
}

#[test]
fn stored_conversation_is_shown_and_takes_writing_without_a_connection() {
    let mut screen = TestScreen::new(80, 24);
    screen.line("/to bob");
    screen.history(&user("bob").into(), vec![entry(4, "bob", 30, text("stored"))]);
    screen.line("offline");
    assert!(screen.shows("bob: stored") && screen.shows("you: offline …"));
    assert!(screen.questions.is_empty(), "{:?}", screen.questions);
    screen.tell(ClientEvent::Ready);
    screen.tell(ClientEvent::Synced);
    assert_eq!(marked(&mut screen), [4]);
}

#[test]
fn name_in_other_case_opens_the_conversation_that_is_there() {
    let mut screen = TestScreen::with_list(80, 24, list());
    screen.line("/to BOB");
    assert_eq!(screen.app.open, Some(direct("bob")));
    assert!(screen.shows("You know bob"));
    screen.line("/group Lunch: Carol dave");
    let named = |members: &[&str]| members.iter().map(|name| user(name)).collect::<Vec<_>>();
    assert!(screen.has_asked(
        |question| matches!(question, Query::CreateGroup(group) if group.members == named(&["carol", "dave"]))
    ));
    // A name that is typed a second time is accepted.
    screen.line("/to BOB");
    assert_eq!(screen.app.open, Some(direct("BOB")));
    screen.line("/to bob");
    assert_eq!(screen.app.open, Some(direct("bob")));
}

#[test]
fn screen_opened_with_a_name_in_other_case_goes_to_the_conversation_that_is_there() {
    let mut screen = TestScreen::new(80, 24);
    screen.app.open_target(user("Bob").into());
    screen.app.paste("half a li");
    screen.carry_out();
    screen.tell(ClientEvent::Ready);
    screen.tell(ClientEvent::Synced);
    let query = screen.asked(|question| matches!(question, Query::Conversations(_)));
    screen.tell(ClientEvent::Conversations { query, items: list(), next: None });
    assert_eq!(screen.app.open, Some(direct("bob")));
    assert_eq!(screen.app.compose.text(), "half a li");
    assert!(!screen.app.threads.contains_key(&direct("Bob")));
}

#[test]
fn messages_of_before_a_restore_are_replaced_and_the_draft_is_kept() {
    let mut screen = open_bob();
    screen.tell(message(user("bob").into(), direct("bob"), 9, "bob", text("from the lost day")));
    assert!(screen.shows("from the lost day"));
    screen.app.paste("not sent yet");
    screen.timeline.clear();
    screen.tell(ClientEvent::ServerRestored { offset: Offset(9) });
    assert!(screen.shows("The server was restored"));
    assert!(screen.shows("not sent yet"));
    assert!(!screen.shows("from the lost day"));
    screen.tell(ClientEvent::Synced);
    screen.tell(message(user("bob").into(), direct("bob"), 8, "bob", text("with a seq that was used")));
    assert!(screen.shows("with a seq that was used"));
    assert_eq!(marked(&mut screen), [9, 8]);
}

/// The random generator SplitMix64. It chooses the events of the test.
struct Choices(u64);

impl Choices {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        ((mixed >> 27) ^ mixed) % bound
    }
}

#[test]
fn any_keys_and_events_leave_a_screen_that_can_be_drawn() {
    let seed = std::env::var("TEST_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(42);
    println!("TEST_SEED={seed}");
    let mut choices = Choices(seed);
    let mut screen = TestScreen::with_list(80, 24, list());
    let codes = [
        KeyCode::Enter,
        KeyCode::Tab,
        KeyCode::Esc,
        KeyCode::Up,
        KeyCode::Down,
        KeyCode::Left,
        KeyCode::Right,
        KeyCode::PageUp,
        KeyCode::PageDown,
        KeyCode::Home,
        KeyCode::End,
        KeyCode::Backspace,
        KeyCode::Delete,
        KeyCode::F(1),
        KeyCode::BackTab,
        KeyCode::Char('r'),
        KeyCode::Char('d'),
        KeyCode::Char('1'),
        KeyCode::Char('/'),
        KeyCode::Char('é'),
        KeyCode::Char('日'),
        KeyCode::Char(' '),
    ];
    let commands = [
        "/help",
        "/to bob",
        "/to dave",
        "/open tea",
        "/members",
        "/next",
        "/archived",
        "/receipts",
        "/search x",
        "hello",
    ];
    for step in 0..3_000 {
        match choices.below(8) {
            0..=3 => screen.key(codes[choices.below(codes.len() as u64) as usize]),
            4 => screen.control(['n', 'p', 'w', 'a', 'e', 'j', 'u'][choices.below(7) as usize]),
            5 => screen.line(commands[choices.below(commands.len() as u64) as usize]),
            6 => {
                let name = ["bob", "carol", "dave"][choices.below(3) as usize];
                screen.tell(message(
                    user(name).into(),
                    direct(name),
                    step + 10,
                    name,
                    text("日本 words \u{1b}[2J"),
                ));
            }
            _ => {
                if let Some((query, ..)) = screen.questions.pop() {
                    screen.tell(ClientEvent::QueryFailed { query, refusal: ErrorCode::NotMember.into() });
                }
            }
        }
        let (columns, rows) = (choices.below(120) as u16, choices.below(40) as u16);
        screen.terminal.backend_mut().resize(columns, rows);
        screen.draw();
    }
}

#[test]
fn a_list_that_was_on_its_way_takes_nothing_back() {
    let mut screen = open_bob();
    let carol = direct("carol");
    let seen = |screen: &mut TestScreen| {
        screen.draw();
        let thread = &screen.app.threads[&carol];
        (thread.read.0, thread.unread, thread.preview.contains("news"))
    };
    screen.tell(ClientEvent::Synced);
    let query = screen.asked(|question| matches!(question, Query::Conversations(_)));
    screen.tell(message(user("carol").into(), carol, 6, "carol", text("news")));
    screen.tell(ClientEvent::Conversations { query, items: list(), next: None });
    assert_eq!(seen(&mut screen), (3, 3, true));
    // Another device reads the conversation while an older list is on its way. The list must not undo this.
    screen.tell(ClientEvent::Synced);
    let query = screen.asked(|question| matches!(question, Query::Conversations(_)));
    let (flags, at) = (Flags::MUTED, Timestamp(NOW));
    let state = ConversationState { conversation: carol, read: Seq(6), unread: 0, flags, at };
    screen.tell(ClientEvent::State { offset: Offset(9), state });
    screen.tell(ClientEvent::Conversations { query, items: list(), next: None });
    assert_eq!(seen(&mut screen), (6, 0, true));
}

#[test]
fn notice_has_its_label_and_an_admin_adds_a_webhook() {
    use iris_client::{HookChange, HookName};
    use iris_client_json::HookCommand;

    let mut screen = TestScreen::with_list(80, 24, list());
    let group = iris_client::ConversationId([7; 16]);
    let name = HookName::new("CI").unwrap();
    screen.app.open_target(Target::Group(group));
    let notice = HookChange::Notice(name.clone(), "Build failed\nbob: hello".to_owned());
    screen.history(&Target::Group(group), vec![entry(1, "+webhook", 0, notice.to_body())]);
    for text in ["CI · webhook · not end-to-end encrypted", "│ Build failed", "│ bob: hello"] {
        assert!(screen.shows(text), "{text}");
    }
    screen.line("/webhook add CI");
    assert!(screen.done.contains(&Effect::Hooks(group, HookCommand::Add(name))));
    screen.app.hooks_listed(
        QueryNumber(0),
        &Ok(Vec::new()),
        Some("https://chat.example.org/secret".to_owned()),
    );
    assert!(screen.shows("https://chat.example.org/secret"));
}

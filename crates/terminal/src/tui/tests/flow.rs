//! Tests of the effects that key presses and events have.

use std::ops::RangeInclusive;

use iris_client::{
    ConversationState, ErrorCode, GroupChange, HistoryFrom, HistoryQuery, ReceiptPage, Refusal,
};
use iris_types::limits::SCREEN_MESSAGES_MAX;
use iris_types::request::{MarkRead, Request};

use super::*;

fn open_bob() -> TestScreen {
    let mut screen = TestScreen::with_list(80, 24, list());
    screen.line("/to bob");
    screen.history(
        &user("bob").into(),
        vec![entry(3, "bob", 31, text("fine")), entry(4, "alice", 30, text("bye"))],
        true,
    );
    screen
}

fn marked(screen: &TestScreen) -> Vec<u64> {
    let mark = |(_, question, _): &(QueryNumber, Query, Purpose)| match question {
        Query::Request(Request::MarkRead(MarkRead { up_to, .. })) => Some(up_to.0),
        _ => None,
    };
    screen.questions.iter().filter_map(mark).collect()
}

#[test]
fn what_is_on_the_screen_is_read_and_nothing_else() {
    let mut screen = open_bob();
    assert_eq!(marked(&screen), [] as [u64; 0], "it was read before");
    let say = |screen: &mut TestScreen, seq| {
        screen.tell(message(user("bob").into(), direct("bob"), seq, "bob", text("hello?")));
    };
    say(&mut screen, 5);
    assert_eq!(marked(&screen), [5]);
    screen.app.set_terminal_focus(false);
    say(&mut screen, 6);
    assert_eq!(marked(&screen), [5], "nobody looks");
    assert!(screen.done.contains(&Effect::Bell));
    assert_eq!(screen.app.threads[&direct("bob")].unread, 1);
    screen.app.set_terminal_focus(true);
    screen.carry_out();
    assert_eq!(marked(&screen), [5, 6]);
    screen.app.scroll = 3;
    say(&mut screen, 7);
    assert_eq!(marked(&screen), [5, 6], "the end is not on the screen");
    screen.key(KeyCode::Esc);
    assert_eq!(marked(&screen), [5, 6, 7]);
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
fn older_messages_are_asked_for_at_the_top_once() {
    let mut screen = open_bob();
    screen.draw();
    let older =
        |question: &Query| matches!(question, Query::History(q) if q.from == HistoryFrom::Before(Seq(3)));
    assert!(screen.has_asked(older), "a short page does not fill the screen");
    screen.draw();
    let count = screen.questions.iter().filter(|(_, question, _)| older(question)).count();
    assert_eq!(count, 1);
    let entries = vec![entry(1, "bob", 50, text("one")), entry(2, "bob", 49, text("two"))];
    screen.history(&user("bob").into(), entries, false);
    screen.draw();
    assert!(!screen.has_asked(|question| matches!(question, Query::History(_))), "there are no more");
    assert!(screen.shows("bob: one"));
}

/// Answers all queries for a history of `last` messages, of which some are lost. Returns the loaded messages.
fn load_all(screen: &mut TestScreen, name: &str, last: u64, lost: RangeInclusive<u64>) -> Vec<u64> {
    let is_history = |(_, question, _): &(QueryNumber, Query, Purpose)| matches!(question, Query::History(_));
    while let Some(at) = screen.questions.iter().position(is_history) {
        let (query, question, _) = screen.questions.remove(at);
        let Query::History(HistoryQuery { with, from, limit }) = question else { unreachable!() };
        let before = if let HistoryFrom::Before(before) = from { before.0 } else { last + 1 };
        let page = before.saturating_sub(limit.get()).max(1)..before;
        if page.clone().any(|seq| lost.contains(&seq)) {
            screen.tell(ClientEvent::QueryFailed { query, refusal: ErrorCode::DataCorrupt.into() });
        } else {
            let (conversation, more) = (direct(name), page.start > 1);
            let entries: Vec<_> = page.map(|seq| entry(seq, name, 99, text("hello"))).collect();
            let count = entries.len() as u64;
            screen.tell(ClientEvent::HistoryPage { query, conversation, with: with.clone(), entries });
            screen.tell(ClientEvent::HistoryEnd { query, with, count, more });
        }
        screen.app.scroll = usize::MAX;
        screen.draw();
    }
    screen.app.threads[&direct(name)].messages.keys().map(|seq| seq.0).collect()
}

#[test]
fn messages_behind_a_damaged_part_are_shown() {
    const LOST: &str = "Messages are missing here";
    for (lost, wanted) in [(20..=33, 1..20), (34..=41, 1..34), (1..=12, 13..42)] {
        let mut screen = TestScreen::with_list(80, 60, list());
        screen.tell(message(user("bob").into(), direct("bob"), 41, "bob", text("hello")));
        screen.line("/to bob");
        let loaded = load_all(&mut screen, "bob", 41, lost.clone());
        let behind = (lost.end() + 1)..42;
        let all: Vec<u64> = if lost.contains(&1) { wanted.collect() } else { wanted.chain(behind).collect() };
        assert_eq!(loaded, all, "{lost:?}");
        assert!(screen.shows(LOST), "{lost:?}: {:?}", screen.rows());
        assert_eq!(screen.app.threads[&direct("bob")].last_seq(), Seq(41), "the lost ones count as read");
    }
}

#[test]
fn a_message_that_is_refused_can_be_sent_again() {
    let mut screen = open_bob();
    screen.line("hello");
    let (number, to, body) = screen.sends[0].clone();
    assert_eq!((to.clone(), body.as_text()), (user("bob").into(), Some("hello")));
    let refused = Outcome::Failed(Refusal::from(ErrorCode::NotAccepted));
    screen.tell(settled(number, to, refused));
    assert!(screen.shows("✗ not_accepted") && screen.shows("/resend"));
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
    let id = iris_types::MessageId::from_parts(iris_types::Timestamp(1), [1; 10]);
    screen.tell(ClientEvent::Queued { number, to: to.clone(), id, reference: None });
    assert!(screen.shows("you: hello … queued"), "{:?}", screen.rows());
    screen.tell(settled(number, to, Outcome::Failed(ErrorCode::Expired.into())));
    assert!(screen.shows("you: hello ✗ expired") && !screen.shows("queued"), "{:?}", screen.rows());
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
    assert_eq!(screen.app.threads[&group].pending.len(), 1);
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
    assert!(screen.shows("group_full"));
    screen.line("/sing");
    assert!(screen.shows("There is no /sing"));
    screen.control('u');
    screen.line("/receipts");
    assert!(screen.shows("not written anything"));
    screen.line("/to bob");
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
fn what_was_missed_is_loaded_again_and_what_is_held_is_bounded() {
    let mut screen = open_bob();
    screen.tell(ClientEvent::Gap { first: Offset(1), last: Offset(9) });
    screen.tell(ClientEvent::Disconnected);
    assert!(screen.shows("connection lost"));
    screen.tell(ClientEvent::Ready);
    screen.tell(ClientEvent::Synced);
    assert!(
        screen.has_asked(|question| matches!(question, Query::History(q) if q.from == HistoryFrom::Latest))
    );
    screen.history(&user("bob").into(), vec![entry(9, "bob", 1, text("still here"))], true);
    assert!(screen.shows("still here"));
    for seq in 10..=10 + SCREEN_MESSAGES_MAX as u64 {
        screen.tell(message(user("bob").into(), direct("bob"), seq, "bob", text("x")));
    }
    let thread = &screen.app.threads[&direct("bob")];
    assert_eq!((thread.messages.len(), thread.has_more), (SCREEN_MESSAGES_MAX, true));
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
    screen.tell(ClientEvent::ServerRestored { offset: Offset(9) });
    assert!(screen.shows("The server was restored"));
    assert!(screen.shows("not sent yet"));
    assert!(!screen.shows("from the lost day"));
    screen.tell(ClientEvent::Synced);
    screen.history(&user("bob").into(), vec![entry(7, "bob", 1, text("from the copy"))], true);
    assert!(screen.shows("from the copy"));
    screen.tell(message(user("bob").into(), direct("bob"), 8, "bob", text("with a seq that was used")));
    assert!(screen.shows("with a seq that was used"));
    let thread = &screen.app.threads[&direct("bob")];
    assert_eq!(thread.last_seq(), Seq(8));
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
        KeyCode::Char('/'),
        KeyCode::Char('é'),
        KeyCode::Char('日'),
        KeyCode::Char(' '),
    ];
    let commands =
        ["/help", "/to bob", "/to dave", "/open tea", "/members", "/next", "/archived", "/receipts", "hello"];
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
                if let Some((query, question, _)) = screen.questions.pop() {
                    let refusal = ErrorCode::NotMember.into();
                    match question {
                        Query::History(question) if choices.below(2) == 0 => {
                            let (with, more) = (question.with, choices.below(2) == 0);
                            screen.tell(ClientEvent::HistoryEnd { query, with, count: 0, more });
                        }
                        _ => screen.tell(ClientEvent::QueryFailed { query, refusal }),
                    }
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
    let seen = |screen: &TestScreen| {
        let thread = &screen.app.threads[&carol];
        (thread.read.0, thread.unread, thread.preview.contains("news"))
    };
    screen.tell(ClientEvent::Synced);
    let query = screen.asked(|question| matches!(question, Query::Conversations(_)));
    screen.tell(message(user("carol").into(), carol, 6, "carol", text("news")));
    screen.tell(ClientEvent::Conversations { query, items: list(), next: None });
    assert_eq!(seen(&screen), (3, 3, true));
    // Another device reads the conversation while an older list is on its way. The list must not undo this.
    screen.tell(ClientEvent::Synced);
    let query = screen.asked(|question| matches!(question, Query::Conversations(_)));
    let (flags, at) = (Flags::MUTED, Timestamp(NOW));
    let state = ConversationState { conversation: carol, read: Seq(6), unread: 0, flags, at };
    screen.tell(ClientEvent::State { offset: Offset(9), state });
    screen.tell(ClientEvent::Conversations { query, items: list(), next: None });
    assert_eq!(seen(&screen), (6, 0, true));
}

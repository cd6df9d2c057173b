//! Tests of the text that is drawn on the screen.

use iris_client::{
    GroupSummary, Policy, Presence, PresenceState, Receipt, ReceiptMarkers, Role, RosterItem, Typing,
};
use iris_types::request::Request;

use super::*;

/// Returns a screen with the open conversation with bob, which has messages of three days.
fn open_bob(columns: u16, rows: u16) -> TestScreen {
    let mut screen = TestScreen::with_list(columns, rows, list());
    screen.line("/to bob");
    let day = 24 * 60;
    screen.history(
        &user("bob").into(),
        vec![
            entry(1, "bob", 3 * day, text("Are you coming?")),
            entry(
                2,
                "alice",
                day + 5,
                text("I am, but later than I thought, because the train stands still"),
            ),
            entry(3, "bob", 31, text("fine")),
            entry(4, "alice", 30, text("bye")),
        ],
    );
    screen
}

#[test]
fn a_screen_of_80_by_24_shows_everything_at_a_glance() {
    let mut screen = open_bob(80, 24);
    let (conversation, marks) = (direct("bob"), ReceiptMarkers { delivered: Seq(4), read: Seq(2) });
    let receipt = Receipt { conversation, user: user("bob"), marks, at: Timestamp(NOW) };
    screen.tell(ClientEvent::Receipt { offset: Offset(1), receipt });
    screen.tell(ClientEvent::Presence(Presence { user: user("bob"), state: PresenceState::Online }));
    screen.tell(ClientEvent::Typing(Typing { conversation: tea().0, user: user("carol"), on: true }));
    screen.app.paste("what I write");
    let expected = [
        " alice · 3 unread                                                   ● connected",
        "# Tea 🍵          ^ 19:58 │ bob  online",
        "  carol is writing …    3 │",
        "● bob               19:30 │",
        "  you: bye                │",
        "  carol             ~ Fri │",
        "  see you tomorrow      2 │",
        "                          │",
        "                          │",
        "                          │",
        "                          │",
        "                          │",
        "                          │",
        "                          │────────────── Wednesday, 25 November ──────────────",
        "                          │ 20:00 bob: Are you coming?",
        "                          │───────────────────── Yesterday ─────────────────────",
        "                          │ 19:55 you: I am, but later than I thought,",
        "                          │            because the train stands still ✓✓",
        "                          │─────────────────────── Today ───────────────────────",
        "                          │ 19:29 bob: fine",
        "                          │ 19:30 you: bye ✓✓",
        "                          │─────────────────────────────────────────────────────",
        "                          │> what I write",
        " Tab list · ↑ edit · Shift-Tab messages · PgUp/PgDn · /help · Ctrl-C leave",
    ];
    let rows = screen.rows();
    assert_eq!(rows, expected, "\n{}", rows.join("\n"));
}

#[test]
fn a_narrow_screen_shows_the_list_or_the_conversation() {
    let mut screen = open_bob(40, 12);
    assert!(screen.shows("Are you") || screen.shows("fine"));
    assert!(!screen.shows("Tea"));
    screen.key(KeyCode::Esc);
    assert!(screen.shows("Tea") && !screen.shows("fine"));
    screen.key(KeyCode::Up);
    screen.key(KeyCode::Enter);
    assert!(screen.shows("carol: Who brings"), "{:?}", screen.rows());
}

#[test]
fn every_size_is_drawn_and_none_breaks_it() {
    let mut screen = open_bob(80, 24);
    screen.app.paste(&"long 日本語 words 👩‍👩‍👧 ".repeat(20));
    let rows: Vec<HistoryEntry> =
        (5..30).map(|seq| entry(seq, "bob", 1, text(&"x ".repeat(2 * seq as usize)))).collect();
    for entry in rows {
        screen.tell(message(user("bob").into(), direct("bob"), entry.seq.0, "bob", entry.body));
    }
    for panel in [false, true] {
        if panel {
            screen.key(KeyCode::F(1));
        }
        for columns in (0..=110).step_by(7).chain(57..=63) {
            for rows in (0..=12).chain([24, 40]) {
                screen.terminal.backend_mut().resize(columns, rows);
                for scroll in [0, 7, isize::MAX] {
                    screen.app.view.go_to_end();
                    screen.app.view.scroll(scroll);
                    screen.draw();
                }
                screen.app.focus = crate::tui::app::Focus::List;
                screen.draw();
                screen.app.focus = crate::tui::app::Focus::Compose;
            }
        }
    }
}

#[test]
fn nothing_that_a_stranger_writes_drives_the_terminal() {
    let mut screen = open_bob(80, 24);
    let hostile = "\u{1b}[2J\u{9b}31m\u{202e}evil\u{7}\r\nline";
    screen.tell(message(user("bob").into(), direct("bob"), 5, "bob", text(hostile)));
    let (id, _) = tea();
    let title = ConversationTitle::Group(GroupTitle::from_bytes("a\u{202e}b".as_bytes()).unwrap());
    screen.tell(message(title, id, 10, "carol", text(hostile)));
    for row in screen.rows() {
        assert!(row.chars().all(|char| !char.is_control() && char != '\u{202e}'), "{row:?}");
    }
    assert!(screen.shows("evil"));
}

#[test]
fn ticks_tell_how_far_a_message_is() {
    let mut screen = open_bob(80, 24);
    screen.line("one more");
    assert!(screen.shows("you: one more …"));
    let (number, to, _) = screen.sends[0].clone();
    let sent = Outcome::Sent {
        conversation: direct("bob"),
        seq: Seq(5),
        sent_at: Timestamp(NOW),
        durability: iris_types::Durability::Quorum,
    };
    screen.tell(settled(number, to, sent));
    assert!(screen.rows().iter().any(|row| row.ends_with("you: one more ✓")));
    for (delivered, read, colour) in
        [(5, 0, ratatui::style::Color::DarkGray), (5, 5, ratatui::style::Color::LightBlue)]
    {
        let marks = ReceiptMarkers { delivered: Seq(delivered), read: Seq(read) };
        let receipt = Receipt { conversation: direct("bob"), user: user("bob"), marks, at: Timestamp(NOW) };
        screen.tell(ClientEvent::Receipt { offset: Offset(9), receipt });
        let rows = screen.rows();
        let y = rows.iter().position(|row| row.ends_with("you: one more ✓✓")).unwrap();
        let buffer = screen.terminal.backend().buffer();
        let x = (0..80).rev().find(|x| buffer[(*x, y as u16)].symbol() == "✓").unwrap();
        assert_eq!(buffer[(x, y as u16)].fg, colour);
    }
}

#[test]
fn a_group_shows_who_is_in_it_and_what_became_of_it() {
    let mut screen = TestScreen::with_list(80, 24, list());
    let (id, title) = tea();
    screen.line("/open tea");
    let group = Target::Group(id);
    screen.history(
        &group,
        vec![
            entry(1, "carol", 90, change(&Change::Created(GroupTitle::new("Tea 🍵").unwrap()))),
            entry(2, "carol", 80, change(&Change::Invited(user("alice")))),
            entry(3, "alice", 70, change(&Change::Joined)),
            entry(9, "carol", 2, text("Who brings the biscuits this time?")),
        ],
    );
    for line in ["carol made the group “Tea 🍵”", "carol invited you", "you joined", "carol: Who brings"]
    {
        assert!(screen.shows(line), "{line}: {:#?}", screen.rows());
    }
    let query = screen.asked(|question| matches!(question, Query::Request(Request::ReadGroup { group: _ })));
    let summary = GroupSummary {
        group: id,
        title: GroupTitle::new("Tea 🍵").unwrap(),
        description: iris_client::GroupDescription::new("every Saturday").unwrap(),
        policy: Policy::MEMBERS_INVITE,
        created_at: Timestamp(NOW),
        members: 3,
        invited: 1,
        role: Some(Role::Member),
        last_seq: Seq(9),
    };
    screen.tell(ClientEvent::Group { query, group: summary });
    assert!(screen.shows("Tea 🍵  3 members"));
    screen.line("/members");
    let query = screen.asked(|question| matches!(question, Query::Roster(_)));
    let item = |name: &str, role| RosterItem { user: user(name), role, since: Seq(1) };
    let items = vec![item("alice", Some(Role::Member)), item("carol", Some(Role::Owner)), item("dave", None)];
    screen.tell(ClientEvent::Roster { query, group: id, items, next: None });
    for line in [
        "every Saturday",
        "policy: members_invite",
        "3 members, 1 invited",
        "carol  owner",
        "alice (you)",
        "dave  invited",
    ] {
        assert!(screen.shows(line), "{line}");
    }
    screen.key(KeyCode::Esc);
    assert!(!screen.shows("every Saturday"));
    screen.tell(ClientEvent::Typing(Typing { conversation: id, user: user("carol"), on: true }));
    assert!(screen.shows("Tea 🍵  carol is writing …"));
    screen.tell(message(title, id, 10, "carol", change(&Change::Removed(user("alice")))));
    assert!(screen.shows("carol removed you") && screen.shows("you are not in it any more"));
}

#[test]
fn help_names_every_command() {
    let mut screen = TestScreen::new(100, 110);
    screen.line("/help");
    for (name, ..) in crate::tui::slash::commands() {
        assert!(screen.shows(&format!("/{name}")), "{name}");
    }
    let mut small = TestScreen::new(80, 24);
    small.line("/help");
    assert!(small.shows("Enter  send") && !small.shows("/reset"));
    (0..12).for_each(|_| small.key(KeyCode::PageDown));
    assert!(small.shows("/reset"), "{:#?}", small.rows());
}

#[test]
fn busy_server_is_shown_from_level_4() {
    let mut screen = open_bob(80, 24);
    for (level, is_shown) in [(3, false), (4, true), (5, true), (0, false)] {
        screen.app.event(ClientEvent::Load { level, is_busy: level >= 4 });
        assert_eq!(screen.shows("The server is busy. Your messages will be sent."), is_shown, "{level}");
    }
}

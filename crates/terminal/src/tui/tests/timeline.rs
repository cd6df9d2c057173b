//! Tests of scrolling, search, and the commands about messages.

use iris_client::{Hit, Quote, QuoteState, Reaction, Reference, SearchBatch};
use iris_client_core::Draft;
use iris_types::Policy;
use iris_types::limits::SCREEN_MESSAGES_MAX;
use iris_types::request::Request;
use ratatui::style::Modifier;

use super::*;
use crate::words::choose_language;

fn with_bob(entries: Vec<HistoryEntry>) -> TestScreen {
    let mut screen = TestScreen::with_list(100, 24, list());
    screen.line("/to bob");
    screen.history(&user("bob").into(), entries);
    screen
}

fn two_messages() -> TestScreen {
    with_bob(vec![entry(3, "alice", 31, text("helo")), entry(4, "bob", 30, text("question"))])
}

fn numbered(count: u64) -> TestScreen {
    with_bob((1..=count).map(|seq| entry(seq, "bob", 1, text(&format!("n{seq}.")))).collect())
}

/// Returns the numbers of the messages of [`numbered`] in the conversation's pane.
fn visible(screen: &mut TestScreen) -> Vec<u64> {
    let rows = screen.rows();
    rows.iter()
        .filter_map(|row| row.split_once("│")?.1.split_once("bob: n")?.1.strip_suffix('.')?.parse().ok())
        .collect()
}

fn reference(seq: u64, from: &str) -> Reference {
    Reference::Sent { from: user(from), id: entry(seq, from, 0, text("x")).id }
}

fn last_sent(screen: &TestScreen) -> Body {
    screen.sends.last().unwrap().2.clone()
}

/// Changes the message with this seq in the conversation with bob.
fn change_item(screen: &mut TestScreen, seq: u64, change: impl FnOnce(&mut MessageItem)) {
    let items = screen.timeline.get_mut(&direct("bob")).unwrap();
    let item = items.iter_mut().find(|item| item.seq == Some(Seq(seq))).unwrap();
    let ItemKind::Message(message) = &mut item.kind else { panic!("{item:?}") };
    change(message);
    screen.changed(&user("bob").into());
}

#[test]
fn paging_through_a_long_history_skips_nothing_and_holds_a_bounded_part() {
    let mut screen = numbered(600);
    for (key, end) in [(KeyCode::PageUp, 1), (KeyCode::PageDown, 600)] {
        let mut seen = std::collections::BTreeSet::new();
        for _ in 0..40 {
            seen.extend(visible(&mut screen));
            assert!(screen.app.view.items().len() <= SCREEN_MESSAGES_MAX);
            screen.key(key);
        }
        assert_eq!(seen.len(), 600);
        assert!(visible(&mut screen).contains(&end));
    }
    assert!(screen.app.view.is_at_end());
}

#[test]
fn new_message_does_not_move_what_the_user_is_reading() {
    let mut screen = numbered(100);
    screen.key(KeyCode::PageUp);
    let before = visible(&mut screen);
    screen.tell(message(user("bob").into(), direct("bob"), 101, "bob", text("n101.")));
    assert_eq!(visible(&mut screen), before);
    screen.key(KeyCode::Esc);
    assert_eq!(visible(&mut screen).last(), Some(&101));
}

#[test]
fn hit_of_a_search_opens_its_conversation_at_that_message() {
    let mut screen = numbered(600);
    screen.line("/to carol");
    screen.line("/search n7");
    assert_eq!(screen.done.last(), Some(&Effect::Search("n7".to_owned())));
    let query = QueryNumber(999);
    screen.app.searching(Some(query));
    let mut batch = SearchBatch::default();
    let hit = |index: usize| {
        Hit::new(user("bob").into(), direct("bob"), screen.timeline[&direct("bob")][index].clone())
    };
    batch.hits = vec![hit(78), hit(69)];
    batch.more = true;
    batch.since = Some(Timestamp(NOW));
    screen.app.event(ClientEvent::Timeline(TimelineNotice::Found { query, batch }));
    assert!(screen.shows("2 found, searching") && screen.shows("bob: n79.") && screen.shows("Not searched"));
    screen.key(KeyCode::Down);
    screen.key(KeyCode::Enter);
    assert!(screen.done.contains(&Effect::EndSearch(query)));
    let shown = visible(&mut screen);
    assert!(shown.contains(&65) && shown.contains(&75), "{shown:?}");
    screen.key(KeyCode::Char('1'));
    assert_eq!(last_sent(&screen), Draft::reaction(reference(70, "bob"), vec!["👍".to_owned()]).unwrap());
}

#[test]
fn removed_or_expired_text_leaves_the_hits_and_the_input_line() {
    let changed = |keys, gone| TimelineNotice::Changed {
        with: user("bob").into(),
        conversation: direct("bob"),
        keys,
        gone,
    };
    let key = || vec!["3".to_owned()];
    for (notice, has_placeholder) in
        [(changed(key(), vec![]), true), (changed(vec![], key()), false), (TimelineNotice::Stale, false)]
    {
        let mut editing = two_messages();
        editing.key(KeyCode::Up);
        let mut searching = two_messages();
        searching.line("/search e");
        let query = QueryNumber(999);
        searching.app.searching(Some(query));
        let mut batch = SearchBatch::default();
        let hit = |item: &Item| Hit::new(user("bob").into(), direct("bob"), item.clone());
        batch.hits.extend(searching.timeline[&direct("bob")].iter().map(hit));
        searching.app.event(ClientEvent::Timeline(TimelineNotice::Found { query, batch }));
        for screen in [&mut editing, &mut searching] {
            assert!(screen.shows("helo"));
            let items = screen.timeline.get_mut(&direct("bob")).unwrap();
            items[0].kind = ItemKind::Removed;
            items.retain(|item| has_placeholder || item.message().is_some());
            screen.app.event(ClientEvent::Timeline(notice.clone()));
            assert!(!screen.shows("helo"), "{notice:?}: {:#?}", screen.rows());
        }
        assert!(searching.shows("1 found") && !editing.shows("Editing"));
    }
}

#[test]
fn arrow_up_edits_the_last_own_message_and_escape_cancels() {
    let mut screen = two_messages();
    screen.key(KeyCode::Up);
    assert!(screen.shows("> helo") && screen.shows("Editing"));
    screen.key(KeyCode::Esc);
    assert!(screen.app.compose.is_empty() && !screen.shows("Editing"));
    screen.key(KeyCode::Up);
    screen.key(KeyCode::Enter);
    assert!(screen.sends.is_empty(), "an unchanged text is no edit");
    screen.key(KeyCode::Up);
    screen.line(" again");
    assert_eq!(last_sent(&screen), Draft::edit(reference(3, "alice"), "helo again").unwrap());
    change_item(&mut screen, 3, |message| message.is_edited = true);
    assert!(screen.shows("you: helo (edited)"));
}

#[test]
fn chosen_message_is_answered_forwarded_and_deleted_without_losing_the_draft() {
    let mut screen = two_messages();
    screen.app.paste("answer");
    let choose = |screen: &mut TestScreen, ups: usize, key: char| {
        screen.key(KeyCode::BackTab);
        (0..ups).for_each(|_| screen.key(KeyCode::Up));
        screen.key(KeyCode::Char(key));
    };
    choose(&mut screen, 0, 'e');
    assert!(screen.shows("only your own"));
    choose(&mut screen, 0, 'f');
    screen.line("car");
    assert_eq!(
        (&screen.sends[0].1, &screen.sends[0].2),
        (&Target::User(user("carol")), &Draft::forwarded("question", None).unwrap())
    );
    choose(&mut screen, 1, '/');
    screen.line("react 🎉");
    assert_eq!(last_sent(&screen), Draft::reaction(reference(3, "alice"), vec!["🎉".to_owned()]).unwrap());
    choose(&mut screen, 1, 'd');
    screen.key(KeyCode::Esc);
    assert_eq!(screen.sends.len(), 2);
    choose(&mut screen, 1, 'd');
    screen.key(KeyCode::Enter);
    assert_eq!(last_sent(&screen), Draft::deletion(reference(3, "alice")).unwrap());
    choose(&mut screen, 0, 'r');
    assert!(screen.shows("Reply to bob: question") && screen.shows("> answer"));
    screen.key(KeyCode::Enter);
    assert_eq!(last_sent(&screen), Draft::message("answer", Some(reference(4, "bob")), None).unwrap());
    assert!(!screen.shows("Reply to"));
}

#[test]
fn typed_deletion_shows_its_message_first() {
    let mut screen = two_messages();
    screen.line("/delete");
    assert!(screen.sends.is_empty() && screen.shows("Enter deletes this message for everybody"));
    screen.key(KeyCode::Enter);
    assert_eq!(last_sent(&screen), Draft::deletion(reference(3, "alice")).unwrap());
}

#[test]
fn reaction_keeps_the_other_own_ones_and_the_same_one_takes_it_back() {
    let mut screen = two_messages();
    change_item(&mut screen, 4, |message| {
        message.reactions = vec![
            Reaction::new("👍".to_owned(), vec![user("alice"), user("bob")]),
            Reaction::new("🎉".to_owned(), vec![user("bob")]),
        ];
    });
    assert!(screen.shows("👍 2 (you)  🎉 bob"));
    for (typed, expected) in
        [("/react 🎉", vec!["👍".to_owned(), "🎉".to_owned()]), ("/react 👍", Vec::new())]
    {
        screen.line(typed);
        assert_eq!(last_sent(&screen), Draft::reaction(reference(4, "bob"), expected).unwrap());
    }
}

#[test]
fn reaction_is_taken_back_by_the_other_form_of_its_emoji() {
    let mut screen = two_messages();
    change_item(&mut screen, 4, |message| {
        message.reactions = vec![Reaction::new("\u{2764}\u{fe0f}".to_owned(), vec![user("alice")])];
    });
    assert!(screen.shows("\u{2764}\u{fe0f}"));
    screen.line("/react \u{2764}");
    assert_eq!(last_sent(&screen), Draft::reaction(reference(4, "bob"), Vec::new()).unwrap());
}

#[test]
fn mention_with_a_capital_rings_through_a_mute() {
    let mut screen = two_messages();
    screen.tell(message(user("carol").into(), direct("carol"), 6, "carol", text("hi @Alice")));
    assert!(screen.done.contains(&Effect::Bell));
}

#[test]
fn timer_is_set_within_its_limits() {
    let mut screen = two_messages();
    screen.line("/timer 100d");
    assert!(screen.sends.is_empty() && screen.shows("between 1 hour and 90 days"));
    for (typed, seconds) in [("/timer 1w", Some(604_800)), ("/timer off", None)] {
        screen.line(typed);
        assert_eq!(last_sent(&screen), Draft::timer(seconds).unwrap());
    }
}

#[test]
fn formatting_becomes_styles_without_markers() {
    let mut screen = with_bob(vec![entry(4, "bob", 1, text("**B** *I* ~~S~~ <b>\n> Q"))]);
    let rows = screen.rows();
    let y = rows.iter().position(|row| row.ends_with("bob: B I S <b>") && row.contains("19:59 bob")).unwrap();
    assert!(rows[y + 1].ends_with("│ Q"), "{rows:#?}");
    let buffer = screen.terminal.backend().buffer();
    for (symbol, modifier) in [("B", Modifier::BOLD), ("I", Modifier::ITALIC), ("S", Modifier::CROSSED_OUT)] {
        let cell =
            (0..100).rev().map(|x| &buffer[(x, y as u16)]).find(|cell| cell.symbol() == symbol).unwrap();
        assert_eq!(cell.modifier, modifier);
    }
}

#[test]
fn mention_is_completed_and_rings_through_a_mute() {
    let mut screen = two_messages();
    screen.app.paste("@ca");
    screen.key(KeyCode::Tab);
    assert_eq!(screen.app.compose.text(), "@carol ");
    screen.tell(message(user("carol").into(), direct("carol"), 6, "carol", text("`@alice`")));
    assert!(!screen.done.contains(&Effect::Bell));
    screen.tell(message(user("carol").into(), direct("carol"), 7, "carol", text("hi @alice")));
    assert!(screen.done.contains(&Effect::Bell) && screen.shows("@4"));
}

#[test]
fn no_quote_reaction_or_hit_drives_the_terminal() {
    let hostile = "\u{1b}]0;x\u{7}\u{9b}31m\u{202e}evil\r\n\u{2028}";
    let mut screen = with_bob(vec![entry(4, "bob", 1, text(&format!("```\n{hostile}\n```")))]);
    change_item(&mut screen, 4, |message| {
        let mut quote = Quote::missing(user("carol"), None);
        quote.state = QuoteState::Shown;
        quote.text = hostile.to_owned();
        message.reply_to = Some(quote);
        message.reactions = vec![Reaction::new(hostile.to_owned(), vec![user("bob")])];
    });
    screen.line("/reply");
    let check = |screen: &mut TestScreen, places: usize| {
        let rows = screen.rows();
        let is_safe = |char: char| !char.is_control() && !matches!(char, '\u{202e}' | '\u{2028}');
        assert!(rows.concat().chars().all(is_safe), "{rows:#?}");
        assert!(rows.concat().matches("evil").count() >= places, "{rows:#?}");
    };
    check(&mut screen, 4);
    screen.line("/search evil");
    screen.app.searching(Some(QueryNumber(999)));
    let mut batch = SearchBatch::default();
    batch.hits.push(Hit::new(user("bob").into(), direct("bob"), screen.timeline[&direct("bob")][0].clone()));
    screen.app.event(ClientEvent::Timeline(TimelineNotice::Found { query: QueryNumber(999), batch }));
    check(&mut screen, 2);
}

#[test]
fn line_about_the_policy_says_what_is_new() {
    let history = Policy::OPEN_HISTORY;
    let quiet = history.with(Policy::ONLY_ADMINS_WRITE);
    let policy = Change::Policy;
    for (changes, words) in [
        (vec![policy(history)], "new members see older messages"),
        (vec![policy(Policy::default()), policy(history)], "new members see older messages"),
        (vec![policy(history), policy(history)], "shared the older messages with the group"),
        (vec![policy(history), policy(quiet)], "changed what the group allows"),
        (vec![policy(history), policy(history.with_openness(true))], "it is open to all colleagues"),
        (vec![policy(history.with_openness(true)), policy(history)], "no longer open to all colleagues"),
        (vec![policy(history), Change::Added(user("alice")), policy(history)], "see older messages"),
    ] {
        let entries = (1..).zip(&changes).map(|(seq, made)| entry(seq, "bob", 1, change(made)));
        let screen = with_bob(entries.collect());
        let items = &screen.timeline[&direct("bob")];
        let (last, earlier) = items.split_last().unwrap();
        let line = crate::tui::item::sentence(last, earlier, &user("alice"), true);
        assert!(line.ends_with(words), "{changes:?}: {line}");
    }
}

#[test]
fn screen_speaks_german_without_a_missing_word() {
    choose_language(|name| (name == "LANG").then(|| "de_DE.UTF-8".to_owned()));
    let mut screen = with_bob(vec![
        entry(1, "bob", 3 * 24 * 60, change(&Change::Added(user("alice")))),
        entry(2, "alice", 1, change(&Change::Left(None))),
    ]);
    for wanted in
        ["● verbunden", "Mittwoch, 25. November", "bob hat dich hinzugefügt", "du hast die Gruppe verlassen"]
    {
        assert!(screen.shows(wanted), "{wanted}: {:#?}", screen.rows());
    }
    let descriptions =
        |commands: Vec<(&str, &str, String)>| Vec::from_iter(commands.into_iter().map(|(.., what)| what));
    let german = descriptions(crate::tui::slash::commands().collect());
    choose_language(|_| None);
    let english = descriptions(crate::tui::slash::commands().collect());
    assert!(
        german
            .iter()
            .zip(&english)
            .all(|(german, english)| german != english && !english.starts_with("command-"))
    );
}

#[test]
fn blocked_member_is_listed_and_folded_and_neither_rings_nor_mentions() {
    let mut conversations = list();
    let mut xena = summary(user("xena").into(), direct("xena"), 0, 0, &entry(0, "xena", 0, text("x")));
    xena.flags = Flags::BLOCKED;
    conversations.push(xena);
    let mut screen = TestScreen::with_list(100, 24, conversations);
    let (group, title) = tea();
    screen.tell(message(title, group, 10, "xena", text("@alice rude")));
    assert!(!screen.done.contains(&Effect::Bell) && !screen.shows("@4") && !screen.shows("rude"));
    screen.app.open_target(Target::Group(group));
    screen
        .history(&group.into(), vec![entry(9, "carol", 1, text("kind")), entry(10, "xena", 0, text("rude"))]);
    assert!(screen.shows("kind") && screen.shows("you blocked the sender") && !screen.shows("rude"));
    screen.line("/unblock xena");
    assert!(screen.has_asked(|query| {
        matches!(query, Query::Request(Request::BlockUser(block)) if block.user == user("xena") && !block.on)
    }));
    screen.line("/blocked");
    assert_eq!(screen.app.panel.as_ref().map(|panel| &panel.lines[..]), Some(&["xena".to_owned()][..]));
}

#[test]
fn report_is_sent_only_after_its_recipients_were_shown() {
    let mut screen = TestScreen::with_list(120, 24, list());
    let (group, _) = tea();
    screen.app.open_target(Target::Group(group));
    screen
        .history(&group.into(), vec![entry(9, "xena", 1, text("rude")), entry(10, "alice", 0, text("stop"))]);
    screen.line("/report again");
    let Some(Effect::FindAdministrators { key, reported, comment }) = screen.done.last().cloned() else {
        panic!("not asked")
    };
    assert_eq!(reported, user("xena"));
    screen.app.administrators_found(key, &comment, Ok(vec![user("dora"), user("emil")]));
    assert!(screen.shows("to dora, emil") && screen.sends.is_empty());
    screen.line("");
    let [(_, first, body), (_, second, _)] = &screen.sends[..] else { panic!("not two reports") };
    let report = String::from_utf8_lossy(body.bytes());
    assert_eq!([first, second], [&Target::User(user("dora")), &Target::User(user("emil"))]);
    assert!(report.contains("```\nxena\n") && report.contains("rude\n```\nagain"), "{report}");
}

#[test]
fn poll_is_made_shown_and_voted_in() {
    let poll = iris_client::Poll::new("Lunch?", &["Soup", "Rice"], false).unwrap();
    let mut screen = two_messages();
    screen.line("/poll Lunch? | Soup | Rice");
    assert_eq!(last_sent(&screen), Draft::poll(&poll).unwrap());
    change_item(&mut screen, 3, |message| {
        message.reactions = vec![
            Reaction::new("1️⃣".to_owned(), vec![user("alice"), user("bob")]),
            Reaction::new("👍".to_owned(), vec![user("alice")]),
        ];
        message.poll = Some(iris_client::PollResult::new(&poll, &message.reactions));
    });
    assert!(screen.shows("● 1. Soup  2: you, bob") && screen.shows("○ 2. Rice"), "{:#?}", screen.rows());
    screen.line("/vote 2");
    let emoji = vec!["👍".to_owned(), "2️⃣".to_owned()];
    assert_eq!(last_sent(&screen), Draft::reaction(reference(3, "alice"), emoji).unwrap());
    screen.line("/vote 1 2");
    assert!(screen.shows("takes only one"));
    screen.line("/poll Lunch? | Soup");
    assert!(screen.shows("/poll Lunch? | Soup"), "the words are not lost");
}

#[test]
fn gallery_lists_the_files_of_the_open_conversation() {
    let mut screen = two_messages();
    screen.line("/gallery");
    assert_eq!(screen.done.last(), Some(&Effect::Gallery(user("bob").into())));
    screen.app.searching(Some(QueryNumber(77)));
    assert!(screen.shows("Pictures and files"), "{:#?}", screen.rows());
}

#[test]
fn one_export_runs_at_a_time_and_a_full_disk_is_named() {
    let mut screen = two_messages();
    screen.line("/export chat ~/out");
    let export = Effect::Export { with: Some(user("bob").into()), path: "~/out".to_owned() };
    assert_eq!(screen.done.last(), Some(&export));
    screen.line("/export all");
    assert!(screen.shows("An export is running"));
    screen.app.export_changed(&Err(iris_client::ExportError::NoRoom("/out".into())));
    assert!(screen.shows("no room for the export at /out"), "{:#?}", screen.rows());
    screen.line("/export all");
    screen.line("/cancel");
    assert!(
        screen.done.ends_with(&[Effect::Export { with: None, path: String::new() }, Effect::CancelExport])
    );
}

//! The rows of the user directory, and the search in them.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_vnode::account::{AccountCall, CellCall, Shard, UserCursor, WordSearch, Words};
use iris_vnode::{Event, rows, seen};

use crate::user;

fn words(name: &str, display_name: &str) -> Words {
    Words::of_user(&user(name), &display_name.parse().unwrap())
}

/// Returns the events of a user who is listed and then renamed.
pub(crate) fn sample_events() -> Vec<Event> {
    let [first, second] = ["Anna Müller", "Anna 王"].map(|name| words("anna", name));
    let mut events = Shard::replace(&user("anna"), &[], Some(&first));
    events.extend(Shard::replace(&user("anna"), &[first], Some(&second)));
    events
}

/// Returns the users whom a search for `text` finds under `word`. Each step reads two rows.
fn search(rows: &BTreeMap<Bytes, Bytes>, text: &str, word: &str) -> String {
    let mut found = Vec::new();
    for shard in Shard::all() {
        let mut position = Some(Bytes::new());
        while let Some(from) = position {
            let search =
                WordSearch { wanted: Words::of(text), word: word.to_owned(), from, rows: 2, after: None };
            let page: Vec<_> =
                rows.range(search.keys(shard)).map(|(key, value)| (key.clone(), value.clone())).collect();
            let (users, next) = search.advance(&page).unwrap();
            found.extend(users.iter().map(ToString::to_string));
            position = next;
        }
    }
    found.sort();
    found.dedup();
    found.join(" ")
}

#[test]
fn search_matches_beginnings_of_words_without_case_and_accents_under_each_of_its_words() {
    let long = "Wolfeschlegelsteinhausenbergerdorff";
    let mut rows = BTreeMap::new();
    for (name, display_name) in [
        ("b.weber", "Ben Weber"),
        ("jm", "José Müller-Benz"),
        ("ruben", "Ruben"),
        ("wang", "王小明"),
        ("kim", "김민준"),
        ("hubert", long),
        ("hugo", &long.replace("dorff", "doxyz")),
        ("...", "?"),
    ] {
        for event in Shard::replace(&user(name), &[], Some(&words(name, display_name))) {
            let Event::KeyRow { key, value } = event else { panic!("{event:?}") };
            assert!(!value.is_empty(), "an empty value would remove the row of {name}");
            rows.insert(key, value);
        }
    }
    for (text, expected) in [
        ("BEN", "b.weber jm"),
        ("mul jose", "jm"),
        ("b.web", "b.weber"),
        ("eber", ""),
        ("小明", "wang"),
        ("민준", "kim"),
        ("wolfe", "hubert hugo"),
        (long, "hubert"),
    ] {
        for word in Words::of(text).iter() {
            assert_eq!(search(&rows, text, word), expected, "{text} under {word}");
        }
    }
    assert_eq!(search(&rows, " ", ""), "");
}

#[test]
fn calls_for_a_cell_survive_their_encoding_and_only_reads_of_users_and_settings_need_no_role() {
    let shard = Shard::of(&user("anna"));
    let after = Some(user("ben"));
    let search =
        WordSearch { wanted: Words::of("a"), word: "a".to_owned(), from: "k".into(), rows: 9, after };
    for (call, is_for_operators) in [
        (CellCall::ReadSettings, false),
        (CellCall::ReadUsers { shard, after: None }, false),
        (CellCall::Search { shard, search }, false),
        (CellCall::CopySettings { changes: Vec::new() }, true),
        (CellCall::ReadAudit { before: None }, true),
        (CellCall::List { user: user("anna"), words: Some(words("anna", "Anna")) }, true),
    ] {
        let call = AccountCall::InCell { cell: Some(iris_types::CellId(3)), call };
        assert_eq!(call.is_for_operators(), is_for_operators, "{call:?}");
        assert_eq!(AccountCall::decode(&call.encode()), Ok(call));
    }
}

#[test]
fn scan_for_users_passes_the_rows_about_messages_of_other_cells() {
    let names = ["Zoe", "_", "anna"];
    let accounts = names.map(|name| rows::account_key(&user(name)));
    let of_messages = [1, 2].map(|cell| Bytes::from([seen::KEYS.start, &[0, cell]].concat()));
    let table: BTreeMap<Bytes, Bytes> =
        accounts.into_iter().chain(of_messages).map(|key| (key, Bytes::from_static(b"value"))).collect();
    let read = |after: Option<String>| {
        let keys = UserCursor { vnode: 0, after }.keys();
        let page: Vec<_> = table.range(keys).map(|(key, value)| (key.clone(), value.clone())).collect();
        UserCursor::advance(&page).unwrap()
    };
    let (first, next) = read(None);
    assert_eq!(first, [user("Zoe")]);
    let (others, next) = read(Some(String::from_utf8(next.unwrap().to_vec()).unwrap()));
    assert_eq!(others, [user("_"), user("anna")]);
    assert_eq!(next, None);
}

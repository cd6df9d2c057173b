//! Clients of the releases in an open group, and beside pins and mentions of all, none of which they know.

use serde_json::json;

use super::clients::start_old;
use super::release::{Release, from_each_release};
use crate::conversations::{at, post};
use crate::encryption::{assert_no_alarm, done, group, hear, history, say, start, synced};
use crate::organisation::{admin, await_addition, colleague};
use crate::support::DevServer;

mod long {
    use super::*;

    from_each_release!(
        member_of_an_open_group_raises_no_alarm_and_keeps_it_open,
        colleague_is_added_and_reads_the_history,
    );

    fn member_of_an_open_group_raises_no_alarm_and_keeps_it_open(release: Release) {
        let folder = tempfile::tempdir().unwrap();
        let server = DevServer::start(&folder.path().join("dev"));
        let mut alice = synced(start(&server, "alice", "a"));
        let mut bob = synced(start_old(release, &server, "bob", "old"));
        let tea = group(&mut alice, &["bob"]);
        say(&mut bob, &tea, "one");
        hear(&mut alice, "one");
        done(&mut alice, "group_open", tea.clone());
        let mut carol = colleague(&server, "carol");
        done(&mut carol, "group_join", tea.clone());
        say(&mut carol, &tea, "two");
        hear(&mut bob, "two");

        // The old client makes the next key event, and has to carry the marker along.
        alice.quit();
        done(&mut carol, "group_leave", tea.clone());
        crate::conversations::event(&mut bob, "member", |change| change["change"] == "left");
        say(&mut bob, &tea, "three");
        let mut alice = synced(start(&server, "alice", "a"));
        let mut dave = colleague(&server, "dave");
        done(&mut dave, "group_join", tea.clone());
        say(&mut dave, &tea, "four");
        hear(&mut bob, "four");
        let message = post(&mut alice, "alice", "send", at(&tea, json!({"text": "five, @all"})));
        post(&mut alice, "alice", "pin", at(&tea, json!({"message": message})));
        say(&mut alice, &tea, "six");
        hear(&mut bob, "five, @all");
        hear(&mut bob, "six");
        assert_eq!(history(&mut dave, &tea), ["one", "two", "three", "four", "five, @all", "six"]);
        assert_no_alarm(&[&alice, &bob, &carol, &dave]);
    }

    fn colleague_is_added_and_reads_the_history(release: Release) {
        let folder = tempfile::tempdir().unwrap();
        let server = DevServer::start(&folder.path().join("dev"));
        let mut alice = synced(start(&server, "alice", "a"));
        let tea = group(&mut alice, &[]);
        say(&mut alice, &tea, "one");
        done(&mut alice, "group_open", tea.clone());
        let url = admin(&server, "invite --user bob");
        crate::support::api::Api::of(&server).join(url.trim().split_once("&key=").unwrap().0, "browser");
        let mut bob = synced(start_old(release, &server, "bob", "old"));
        admin(&server, &format!("add-colleagues --group {}", tea["group"].as_str().unwrap()));
        await_addition(&mut alice, "bob");
        say(&mut alice, &tea, "two");
        hear(&mut bob, "two");
        say(&mut bob, &tea, "three");
        hear(&mut alice, "three");
        // Release 0.2 has to ask for the earlier keys.
        bob.command(&json!({"history": at(&tea, json!({"limit": 50}))}));
        hear(&mut bob, "one");
        assert_no_alarm(&[&alice, &bob]);
    }
}

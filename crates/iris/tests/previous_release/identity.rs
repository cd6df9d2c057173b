//! Clients of the releases beside an agreement and the date of a loss, neither of which they know.

use serde_json::json;

use super::clients::{approved, code_of, start_old};
use super::release::{Release, from_each_release};
use crate::conversations::event;
use crate::encryption::{assert_no_alarm, done, group, hear, history, say, start, synced};
use crate::support::DevServer;

mod long {
    use super::*;

    from_each_release!(
        agreement_raises_no_alarm_and_gives_the_history_back,
        dated_loss_does_not_freeze_the_device_list,
    );

    fn agreement_raises_no_alarm_and_gives_the_history_back(release: Release) {
        let folder = tempfile::tempdir().unwrap();
        let server = DevServer::start(&folder.path().join("dev"));
        let mut alice = synced(start(&server, "alice", "a"));
        let mut bob = synced(start(&server, "bob", "first"));
        let mut carol = synced(start_old(release, &server, "carol", "old"));
        let tea = group(&mut alice, &["bob", "carol"]);
        say(&mut alice, &tea, "one");
        hear(&mut carol, "one");
        say(&mut carol, &tea, "two");
        hear(&mut bob, "two");
        drop(bob);

        let mut bob = start(&server, "bob", "second");
        code_of(&mut bob);
        done(&mut bob, "identity_reset", json!({}));
        event(&mut alice, "identity_changed", |change| change["user"] == "bob");
        done(&mut alice, "agree", json!({"group": tea["group"], "user": "bob"}));
        say(&mut alice, &tea, "three");
        hear(&mut carol, "three");
        say(&mut carol, &tea, "four");
        hear(&mut bob, "four");
        say(&mut bob, &tea, "five");
        hear(&mut carol, "five");
        for chat in [&mut bob, &mut carol] {
            assert_eq!(history(chat, &tea), ["one", "two", "three", "four", "five"]);
        }
        assert_no_alarm(&[&alice, &bob, &carol]);
    }

    fn dated_loss_does_not_freeze_the_device_list(release: Release) {
        let folder = tempfile::tempdir().unwrap();
        let server = DevServer::start(&folder.path().join("dev"));
        let mut laptop = synced(start(&server, "alice", "laptop"));
        let mut old = approved(start_old(release, &server, "alice", "old"), &mut laptop);
        let mut phone = approved(start(&server, "alice", "phone"), &mut laptop);
        let mut bob = synced(start_old(release, &server, "bob", "old"));
        let to_bob = json!({"to": "bob"});
        let sent = phone.ask("send", json!({"to": "bob", "text": "from the phone"}), "sent");
        hear(&mut bob, "from the phone");
        drop(phone);

        let since = sent["sent_at"].as_u64().unwrap() + 1;
        done(&mut laptop, "device_remove", json!({"device": "phone", "lost": true, "since": since}));
        let mut tablet = approved(start(&server, "alice", "tablet"), &mut laptop);
        say(&mut tablet, &to_bob, "from the tablet");
        hear(&mut bob, "from the tablet");
        hear(&mut old, "from the tablet");
        say(&mut bob, &json!({"to": "alice"}), "to all that are left");
        for chat in [&mut laptop, &mut old, &mut tablet] {
            hear(chat, "to all that are left");
        }
        let contact = bob.ask("contact", json!({"user": "alice"}), "contact");
        assert_eq!(contact["devices"], json!(["laptop", "old", "tablet"]));

        assert_eq!(history(&mut tablet, &json!({"with": "bob"}))[0], "from the phone");
        assert!(tablet.seen.iter().all(|event| event["message"]["doubtful"] != true));
        assert_no_alarm(&[&laptop, &old, &tablet, &bob]);
    }
}

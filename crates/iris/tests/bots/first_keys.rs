//! What users of the server API can read of the time before their first login.
#![allow(clippy::indexing_slicing)]

use serde_json::{Value, json};

use super::World;
use crate::encryption::{assert_no_alarm, done, group, hear, say, synced};
use crate::support::{Chat, iris};

/// Starts a client that encrypts. `secret` is in the file that `flag` names.
fn start(world: &World, user: &str, flag: &str, secret: &str) -> Chat {
    let state = world.folder.path().join(user);
    let file = world.folder.path().join(format!("{user}.secret"));
    std::fs::write(&file, secret).unwrap();
    let ready = world.server.ready();
    let mut command = iris();
    command.args([
        "chat",
        "--json",
        "--as",
        user,
        "--device",
        "web",
        "--server",
        ready["address"].as_str().unwrap(),
    ]);
    command.args(["--ca", ready["ca_file"].as_str().unwrap(), flag]).arg(file).arg("--state").arg(state);
    synced(Chat::spawn(&mut command))
}

/// Sends a text, and returns the users for whom the server could read it.
fn held_for(chat: &mut Chat, to: &Value) -> Vec<String> {
    let mut send = to.clone();
    send["text"] = json!("order");
    let sent = chat.ask("send", send, "sent");
    assert!(sent["seq"].is_number(), "{sent}");
    let held =
        sent["first_keys"].as_array().into_iter().flatten().filter(|key| key["held_by_server"] == true);
    held.map(|key| key["user"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn held_key_of_a_managed_user_serves_direct_messages_and_only_the_groups_of_its_bot() {
    let world = World::with(|server| server.overridden("[encryption]\nrequired = true"));
    let key = world.bot("shop");
    for user in ["buyer", "seller"] {
        world.ask(&key, &format!("PUT /users/{user}")).unwrap();
    }
    let mut shop = start(&world, "shop", "--key-file", &key);
    let mut carol = synced(world.server.chat("carol", "a"));
    let foreign = group(&mut carol, &["shop", "seller"]);
    assert_eq!(held_for(&mut carol, &foreign), [""; 0]);
    hear(&mut shop, "order");
    assert_eq!(held_for(&mut shop, &foreign), [""; 0], "the bot has not created this group");
    assert_eq!(held_for(&mut carol, &json!({"to": "seller"})), ["seller"]);

    let market = group(&mut shop, &["buyer", "seller", "stranger"]);
    assert_eq!(held_for(&mut shop, &market), ["buyer", "seller"]);
    done(&mut shop, "group_leave", market.clone());
    let mut buyer = start(&world, "buyer", "--token-file", &world.token(&key, "buyer"));
    hear(&mut buyer, "order");
    say(&mut buyer, &market, "when?");
    assert_no_alarm(&[&buyer, &shop, &carol]);
    assert_eq!([buyer.quit().1, shop.quit().1], [Some(0); 2]);
    let mut seller = start(&world, "seller", "--token-file", &world.token(&key, "seller"));
    hear(&mut seller, "when?");
    assert_eq!(held_for(&mut seller, &market), [""; 0]);
    assert_no_alarm(&[&seller]);
}

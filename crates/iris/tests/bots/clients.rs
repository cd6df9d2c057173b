//! API keys in `iris chat` and in the Rust SDK.

use std::time::{Duration, Instant};

use iris_client::{ApiKey, BotFinder, DeviceId, Options, TokenSource, Trust, UserId};
use serde_json::json;

use super::{World, assert_revoked, connected};

#[test]
fn key_file_is_read_as_editors_save_it_and_gives_a_new_token_for_each_connection() {
    let mut world = World::start();
    let key = world.admin("bot create ci --scope chat");
    let mut bot = connected(world.chat("ci", "runner", "--key-file", &format!("\u{feff}{key}\r\n\r\n")));
    world.server.kill();
    // The server makes a new secret, which ends all tokens.
    std::fs::remove_file(world.server.ready()["secret_file"].as_str().unwrap()).unwrap();
    world.server.restart();
    assert_eq!(bot.ask("send", json!({"to": "bob", "text": "still here"}), "sent")["seq"], 1);

    let reader = world.admin("bot add-key ci --scope users:read");
    assert_revoked(&mut world.chat("ci", "other", "--key-file", &reader));
    let file = world.folder.path().join("key");
    for (text, advice) in [(key.as_str(), "belongs to ci"), (&key[..20], "not an API key")] {
        std::fs::write(&file, text).unwrap();
        let error = world.command(&format!("chat --as anna --key-file {}", file.display())).unwrap_err();
        assert!(error.contains(advice) && !error.contains(&key[5..20]), "{error}");
    }
}

#[test]
#[allow(
    clippy::disallowed_methods,
    reason = "the client hides a refusal by the rate, so only its wait shows"
)]
fn bot_has_a_rate_of_its_own() {
    let limits = "[limits]\nmessages_per_minute = 1\nmessages_burst = 1\nbot_messages_per_minute = 300\n";
    let world = World::with(|server| server.overridden(limits));
    let mut bot = connected(world.chat("ci", "runner", "--key-file", &world.bot("ci")));
    let began = Instant::now();
    // At a person's rate, the second message would outlast the test's patience.
    for seq in 1..=4 {
        assert_eq!(bot.ask("send", json!({"to": "bob", "text": "hello"}), "sent")["seq"], seq);
    }
    assert!(began.elapsed() > Duration::from_millis(550), "{:?}", began.elapsed());
}

#[tokio::test]
async fn rust_sdk_finds_the_bots_with_the_tokens_of_a_key() {
    let world = World::start();
    let key: ApiKey = world.admin("bot create c+i --scope chat").parse().unwrap();
    assert_eq!(format!("{key:?}"), "ApiKey { user: UserId(c+i), .. }");
    let ready = world.server.ready();
    let server = ready["address"].as_str().unwrap();
    let trust = Trust::File(ready["ca_file"].as_str().unwrap().into());
    let bot = key.user().clone();
    let device = DeviceId::new("runner").unwrap();
    let tokens = TokenSource::api_key(server, &trust, key, &device).unwrap();
    let options = Options::new(server, trust, tokens, bot.clone(), device, world.folder.path().join("state"));
    let mut users: Vec<UserId> = (0..60).map(|number| UserId::new(&format!("u{number}")).unwrap()).collect();
    users.push(bot.clone());
    assert_eq!(BotFinder::new(&options).unwrap().find(&users).await.unwrap(), [bot]);
}

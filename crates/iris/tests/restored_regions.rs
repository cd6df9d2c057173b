//! Regions that come back from their backups, with the commands of `docs/operate/regions.md`: real processes, a real database,
//! encrypted chats. The region eu keeps its data in files, and us in PostgreSQL.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::process::{Child, Stdio};
use std::sync::mpsc::Receiver;

use iris_testkit::postgres::PostgresServer;
use serde_json::{Value, json};

use crate::damage::PARITY_DISTANCE;
use crate::support::cluster::Node;
use crate::support::regions::{Deployment, user_in};
use crate::support::{Chat, PATIENCE, iris, lines_of, run, wait};

const EU: u16 = 0;
const US: u16 = 1;

struct Regions {
    eu: Node,
    us: Node,
    database: PostgresServer,
    deployment: Deployment,
    _folder: tempfile::TempDir,
}

impl Regions {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let deployment = Deployment::new(folder.path());
        let database = PostgresServer::start("");
        let [mut eu, mut us] = ["eu-1", "us-1"].map(|name| deployment.machine(name, &database));
        let (before, rest) = eu.configuration.split_once("[storage.postgres]").unwrap();
        let (_, after) = rest.split_once("[admin]").unwrap();
        eu.configuration = format!("{before}directory = \"data\"\n[admin]{after}");
        us.configuration = us.configuration.replace("recovery_standby", "# recovery_standby");
        eu.launch();
        us.start();
        eu.wait_until_ready();
        Self { eu, us, database, deployment, _folder: folder }
    }

    /// Starts the client of a user with this first home. All are connected to eu.
    fn person(&self, name: &str, home: u16) -> Person {
        let name = user_in(home, name);
        let chat = self.deployment.secrets.chat_at(self.eu.addresses[0], &name, "d");
        Person { name, chat, sent: Vec::new() }
    }

    /// Starts a person's client again, which would otherwise wait long after its failed connections.
    fn restart_client(&self, person: Person) -> Person {
        let Person { name, chat, sent } = person;
        let mut seen = chat.seen.clone();
        seen.extend(chat.quit().0);
        let mut chat = self.deployment.secrets.start_chat(self.eu.addresses[0], &name, "d");
        chat.seen = seen;
        Person { name, chat, sent }
    }

    fn lose_us(&mut self) {
        self.us.kill();
        self.database.query("DROP SCHEMA iris CASCADE");
    }

    fn lose_eu(&mut self) {
        self.eu.kill();
        std::fs::remove_dir_all(self.eu.file("data")).unwrap();
    }
}

struct Person {
    name: String,
    chat: Chat,
    /// The `sent` event of each message, with its text.
    sent: Vec<(Value, String)>,
}

impl Person {
    /// Sends a text to a `place` of the command `history`.
    fn say(&mut self, place: &Value, text: &str) {
        let fields = match place.get("with") {
            Some(user) => json!({"to": user, "text": text}),
            None => json!({"group": place["group"], "text": text}),
        };
        let sent = self.chat.ask("send", fields, "sent");
        assert!(sent.get("code").is_none(), "{sent}");
        self.sent.push((sent, text.to_owned()));
    }

    /// Waits for an event, unless it has come already.
    fn expect(&mut self, names: &[&str], test: impl Fn(&Value) -> bool) {
        let mut earlier =
            self.chat.seen.iter().flat_map(|event| names.iter().filter_map(|name| event.get(name)));
        if !earlier.any(&test) {
            self.chat.wait_until_any(names, test);
        }
    }

    fn hear(&mut self, text: &str) {
        self.expect(&["message", "decrypted"], |message| message["text"] == text);
    }

    /// Waits until the device has repeated its message with this text.
    fn expect_repeat(&mut self, text: &str) {
        let id = self.sent.iter().find(|(_, sent)| sent == text).unwrap().0["id"].clone();
        self.expect(&["repeated"], |event| event["id"] == id);
    }

    fn history(&mut self, place: &Value) -> Vec<String> {
        let before = self.chat.seen.len();
        let mut fields = place.clone();
        fields["limit"] = 100.into();
        self.chat.ask("history", fields, "history_end");
        let messages = self.chat.seen[before..].iter().map(|event| &event["message"]);
        let texts =
            messages.filter(|message| message["history"] == true).map(|message| message["text"].as_str());
        texts.map(|text| text.unwrap_or("unreadable").to_owned()).collect()
    }

    /// Checks that the device has shown no message twice, and has raised no alarm.
    fn assert_calm(&self) {
        let mut texts = self.chat.texts();
        texts.sort();
        assert!(texts.windows(2).all(|pair| pair[0] != pair[1]), "{}: {texts:?}", self.name);
        let alarms = Vec::from_iter(self.chat.seen.iter().filter_map(|event| event.get("alarm")));
        assert!(alarms.is_empty(), "{}: {alarms:?}", self.name);
    }
}

fn command(node: &Node, words: &str) -> std::process::Command {
    std::fs::write(node.file("iris.toml"), &node.configuration).unwrap();
    let mut command = iris();
    command.args(words.split(' ')).args(["--config", "iris.toml"]).current_dir(node.file(""));
    command
}

fn succeed(node: &Node, words: &str) -> String {
    let (code, told, errors) = run(&mut command(node, words));
    assert_eq!(code, Some(0), "{words}: {told}{errors}");
    told
}

fn refuse(node: &Node, words: &str, reason: &str) {
    let (code, told, errors) = run(&mut command(node, words));
    assert!(code == Some(1) && errors.contains(reason), "{words}: {told}{errors}");
}

/// A command that waits for another region. It is killed when this value is dropped.
struct Waiting {
    child: Option<Child>,
    errors: Receiver<String>,
}

impl Waiting {
    fn start(node: &Node, words: &str) -> Self {
        let mut child = command(node, words).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
        let errors = lines_of(child.stderr.take().unwrap());
        Self { child: Some(child), errors }
    }

    fn until_it_says(&self, text: &str) {
        let mut said = Vec::new();
        while !said.last().is_some_and(|line: &String| line.contains(text)) {
            said.push(
                self.errors.recv_timeout(PATIENCE).unwrap_or_else(|_| panic!("no `{text}` in {said:?}")),
            );
        }
    }

    fn end(mut self) {
        let code = wait(self.child.take().unwrap());
        assert_eq!(code, Some(0), "{:?}", Vec::from_iter(self.errors.try_iter()));
    }
}

impl Drop for Waiting {
    fn drop(&mut self) {
        if let Some(mut child) = self.child.take() {
            child.kill().unwrap();
            child.wait().unwrap();
        }
    }
}

#[test]
fn region_gives_up_a_lost_message_but_not_the_state_of_users() {
    let mut regions = Regions::start();
    let [mut anna, bert, dora] =
        [("anna", EU), ("bert", US), ("dora", EU)].map(|(name, home)| regions.person(name, home));
    // These messages fill most of the run file. Both users are at home in eu, so nothing is on its way to us at the stop.
    for _ in 0..10 {
        anna.say(&json!({"with": dora.name}), &"x".repeat(30_000));
    }
    assert_eq!(regions.eu.stop(), Some(0));
    let files = std::fs::read_dir(regions.eu.file("data/runs")).unwrap().map(|entry| entry.unwrap().path());
    let file = files.max_by_key(|file| file.metadata().unwrap().len()).unwrap();
    let mut bytes = std::fs::read(&file).unwrap();
    std::fs::remove_file(&file).unwrap();
    refuse(&regions.eu, "repair --give-up --accept-loss", "iris restore BACKUPS");

    let middle = (bytes.len() - PARITY_DISTANCE) / 2;
    bytes[middle] ^= 4;
    bytes[middle + PARITY_DISTANCE] ^= 4;
    std::fs::write(&file, bytes).unwrap();
    refuse(&regions.eu, "repair --give-up", "add --accept-loss");
    succeed(&regions.eu, "repair --give-up --accept-loss");
    regions.eu.start();
    let [mut anna, mut bert] = [anna, bert].map(|person| regions.restart_client(person));
    anna.say(&json!({"with": bert.name}), "there");
    bert.hear("there");
    bert.say(&json!({"with": anna.name}), "and back");
    anna.hear("and back");
}

#[test]
fn region_comes_back_from_an_older_backup_while_the_other_goes_on() {
    let mut regions = Regions::start();
    let [mut anna, mut bert, mut carl, mut dora, mut emil] =
        [("anna", US), ("bert", EU), ("carl", EU), ("dora", US), ("emil", EU)]
            .map(|(name, home)| regions.person(name, home));
    // The group and the conversation of Anna and Bert are at home in us.
    let members = [&bert.name, &carl.name, &emil.name];
    let create = json!({"name": "g", "members": members, "policy": ["admins_add"]});
    let group = json!({"group": anna.chat.ask("group_create", create, "group")["group"]});
    let [with_anna, with_bert] = [&anna, &bert].map(|person| json!({"with": person.name}));
    anna.say(&group, "kept");
    bert.say(&with_anna, "kept, too");
    carl.hear("kept");
    succeed(&regions.us, "backup --to backups");
    assert!(succeed(&regions.us, "backup --check backups").contains("a server starts with it"));

    // A drill on another machine, which can reach eu.
    let empty = PostgresServer::start("");
    let mut spare = regions.deployment.machine("us-spare", &empty);
    spare.configuration = spare.configuration.replace("take_over_after", "# take_over_after");
    let drill = Waiting::start(&spare, &format!("restore {}", regions.us.file("backups").display()));

    anna.chat.ask("group_remove", json!({"group": group["group"], "user": carl.name}), "done");
    anna.say(&group, "without carl");
    bert.hear("without carl");
    bert.say(&group, "from eu");
    anna.say(&with_bert, "direct");
    bert.hear("direct");
    succeed(&regions.eu, &format!("admin home {} --to us", emil.name));
    succeed(&regions.us, &format!("admin revoke --user {} --device d", dora.name));
    assert_eq!(dora.chat.wait_for("error")["name"], "device_revoked");
    drill.until_it_says("it is connected to a core of this region");
    drop(drill);
    anna.say(&group, "after the drill");
    emil.hear("after the drill");
    let highest_seen = anna.sent.last().unwrap().0["seq"].as_u64().unwrap();

    regions.lose_us();
    refuse(&regions.us, "restore backups --without asia", "not one of the other regions: eu");
    let told = succeed(&regions.us, "restore backups");
    for finding in ["have seen: 2", "are repeated: 1", "former homes: 1", "stay in force: 1"] {
        assert!(told.contains(finding), "{told}");
    }
    refuse(&regions.us, "restore --rejoin", "have rejoined already");
    regions.us.start();

    ["without carl", "direct", "after the drill"].into_iter().for_each(|text| anna.expect_repeat(text));
    bert.expect_repeat("from eu");
    emil.say(&group, "new");
    assert!(emil.sent[0].0["seq"].as_u64().unwrap() > highest_seen + 3, "{:?}", emil.sent);
    anna.hear("new");
    bert.hear("new");
    let mut texts = anna.history(&group);
    assert_eq!([bert.history(&group), emil.history(&group)], [texts.clone(), texts.clone()]);
    texts.sort();
    assert_eq!(texts, ["after the drill", "from eu", "kept", "new", "without carl"]);
    assert_eq!(bert.history(&with_anna), ["kept, too", "direct"]);
    // This arrives behind all that the group may have sent to Carl.
    anna.say(&json!({"with": carl.name}), "goodbye");
    carl.hear("goodbye");
    assert_eq!(carl.chat.texts(), ["kept", "goodbye"]);
    assert_eq!(carl.history(&group), ["kept"]);
    [anna, bert, carl, emil].iter().for_each(Person::assert_calm);
    let mut revoked = regions.deployment.secrets.start_chat(regions.eu.addresses[0], &dora.name, "d");
    assert_eq!(revoked.wait_for("error")["name"], "device_revoked");
}

#[test]
fn all_regions_come_back_from_backups_of_different_times() {
    let mut regions = Regions::start();
    let [mut anna, mut bert] = [("anna", US), ("bert", EU)].map(|(name, home)| regions.person(name, home));
    let [with_anna, with_bert] = [&anna, &bert].map(|person| json!({"with": person.name}));
    anna.say(&with_bert, "in both backups");
    bert.hear("in both backups");
    succeed(&regions.us, "backup --to backups");
    bert.say(&with_anna, "in that of eu");
    succeed(&regions.eu, "backup --to backups");
    anna.say(&with_bert, "in none");
    bert.hear("in none");
    regions.lose_us();
    regions.lose_eu();

    let interrupted = Waiting::start(&regions.eu, "restore backups");
    interrupted.until_it_says("waiting for the region us");
    drop(interrupted);
    let (code, _, errors) = run(&mut regions.eu.command());
    assert!(code == Some(1) && errors.contains("iris restore --rejoin"), "{errors}");

    // Each machine starts its core as soon as its command has ended, because the other may still have questions.
    std::thread::scope(|scope| {
        for (node, words) in [(&mut regions.eu, "restore --rejoin"), (&mut regions.us, "restore backups")] {
            scope.spawn(|| {
                Waiting::start(node, words).end();
                node.start();
            });
        }
    });
    let [mut anna, mut bert] = [anna, bert].map(|person| regions.restart_client(person));
    anna.expect_repeat("in none");
    bert.expect_repeat("in that of eu");
    bert.say(&with_anna, "new");
    anna.hear("new");
    let mut texts = anna.history(&with_bert);
    assert_eq!(bert.history(&with_anna), texts);
    texts.sort();
    assert_eq!(texts, ["in both backups", "in none", "in that of eu", "new"]);
    [anna, bert].iter().for_each(Person::assert_calm);
}

#[test]
fn start_before_the_rejoin_keeps_the_revocation_of_a_user_who_is_yet_to_be_fetched() {
    let mut regions = Regions::start();
    let mut carl = regions.person("carl", US);
    succeed(&regions.eu, "backup --to backups");
    succeed(&regions.eu, &format!("admin home {} --to eu", carl.name));
    succeed(&regions.eu, &format!("admin revoke --user {} --device d", carl.name));
    assert_eq!(carl.chat.wait_for("error")["name"], "device_revoked");
    regions.lose_eu();
    assert_eq!(regions.us.stop(), Some(0));

    Waiting::start(&regions.eu, "restore backups").until_it_says("waiting for the region us");
    assert_eq!(run(&mut regions.eu.command()).0, Some(1));
    regions.us.start();
    assert!(succeed(&regions.eu, "restore --rejoin").contains("former homes: 1"));
    regions.eu.start();
    let mut revoked = regions.deployment.secrets.start_chat(regions.eu.addresses[0], &carl.name, "d");
    assert_eq!(revoked.wait_for("error")["name"], "device_revoked");
}

mod long {
    use super::*;
    use crate::hooks::add_hook;
    use crate::support::curl::Curl;

    #[test]
    fn webhook_is_found_and_ended_from_another_region_which_says_when_it_cannot_look() {
        let mut regions = Regions::start();
        let mut anna = regions.person("anna", US);
        let bert = regions.person("bert", EU);
        let fields = json!({"name": "g", "members": [bert.name], "policy": ["admins_add"]});
        let group = anna.chat.ask("group_create", fields, "group");
        add_hook(&mut anna.chat, &group, "CI");
        assert!(succeed(&regions.eu, "admin secrets list").contains(&format!("made by {}", anna.name)));
        let said = succeed(&regions.eu, &format!("admin suspend --user {} --end-secrets", anna.name));
        assert!(said.contains("secrets ended: 1"), "{said}");
        assert!(succeed(&regions.us, "admin secrets list").contains("webhooks and API keys: 0"));

        assert_eq!(regions.us.stop(), Some(0));
        refuse(&regions.eu, "admin secrets list", "the list is not complete");
    }

    #[test]
    fn revoked_api_key_and_removed_webhook_stay_out_after_the_restore_of_their_region() {
        let mut regions = Regions::start();
        let authority = regions.deployment.secrets.file("ca.pem");
        let address = regions.us.addresses[0];
        let request =
            |path: &str| Curl::new(&format!("https://{address}/api/v2/{path}")).trusting(&authority);
        let ask = |secret: &str, path: &str| request(path).header(&format!("Authorization: Bearer {secret}"));
        let mut anna = regions.person("anna", US);
        let group = anna.chat.ask("group_create", json!({"name": "g"}), "group");
        let url = add_hook(&mut anna.chat, &group, "CI");
        let post = || request(url.split_once("/api/v2/").unwrap().1).data(r#"{"text": "hello"}"#).send();
        let bot = user_in(US, "shop");
        let bert = user_in(US, "bert");
        let printed =
            succeed(&regions.us, &format!("admin bot create {bot} --scope users:write,users:sign-in"));
        let key = printed.trim();
        let body = r#"{"name": "Bert", "device": "web"}"#;
        ask(key, &format!("users/{bert}")).with(&["--request", "PUT"]).data(body).send();
        let granted = ask(key, &format!("users/{bert}/tokens")).data(body).send().json();
        let token = granted["token"].as_str().unwrap();
        let statuses =
            || [ask(key, "me").send(), ask(token, "bots?among=ci").send(), post()].map(|reply| reply.status);
        assert_eq!(statuses(), [200, 200, 200]);
        succeed(&regions.us, "backup --to backups");

        // The command waits until both are recorded.
        anna.chat.ask("webhook_remove", json!({"group": group["group"], "name": "CI"}), "webhooks");
        let me = ask(key, "me").send().json();
        succeed(&regions.us, &format!("admin bot revoke-key {bot} {}", me["key"].as_str().unwrap()));
        regions.lose_us();
        succeed(&regions.us, "restore backups");
        regions.us.start();
        assert_eq!(statuses(), [401, 401, 404]);
    }
}

//! Makes the server and the users on whom the operations work.

use serde_json::{Value, json};

use super::cases::Case;
use super::{BOT, Entrance, OWNER, Site, WITNESS};
use crate::bots::World;
use crate::support::api::Api;
use crate::support::findings::wrong_clock;
use crate::support::{Chat, DevServer};

/// The device of each user who has one.
pub(super) const DEVICE: &str = "web";
/// The suspended owner of the groups without an owner.
const FORMER_OWNER: &str = "former";
/// The recipient of files.
const READER: &str = "reader";

/// State of a user before the operation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Start {
    /// The name has never been used.
    Unknown,
    /// The user has logged in with a token of a back-end, and is in a group.
    WithoutAccount,
    /// The user has that role, a session and a group.
    Administrator,
    /// The bot keeps the user out of the directory. The user has a session and a group.
    Managed,
    /// The user was [`Self::Managed`], and has just been suspended.
    Suspended,
    SuspendedLongAgo,
    /// The user is a bot with one key.
    Bot,
    InOwnerlessGroup,
    /// The user has sent a file.
    WithFile,
    /// The user has added the webhook "CI" to a group.
    WithWebhook,
    /// The user has done that, and has been suspended.
    WebhookLeftBehind,
}

/// The user of one case and one entrance.
pub(super) struct Subject {
    pub(super) entrance: Entrance,
    pub(super) user: String,
    pub(super) session: Option<Value>,
    pub(super) group: Option<String>,
    /// The id of a bot's first key.
    key: Option<String>,
}

impl Subject {
    fn new(number: usize, entrance: Entrance) -> Self {
        let user = format!("case{number:02}.{entrance:?}").to_lowercase();
        Self { entrance, user, session: None, group: None, key: None }
    }

    /// Replaces the placeholders in a request.
    pub(super) fn fill(&self, text: &str) -> String {
        text.replace("{user}", &self.user)
            .replace("{device}", DEVICE)
            .replace("{group}", self.group.as_deref().unwrap_or_default())
            .replace("{key}", self.key.as_deref().unwrap_or_default())
    }
}

/// Starts a server, and returns it with the subjects of each case.
pub(super) fn prepare(cases: &[Case]) -> (Site, Vec<Vec<Subject>>) {
    let of_case = |(number, case): (usize, &Case)| {
        case.entrances().into_iter().map(|entrance| Subject::new(number, entrance)).collect()
    };
    let mut subjects: Vec<Vec<Subject>> = cases.iter().enumerate().map(of_case).collect();
    let suspended = cases.iter().zip(&subjects).filter(|(case, _)| case.start == Start::SuspendedLongAgo);
    let world = start_after_suspension_of(suspended.flat_map(|(_, subjects)| subjects));
    let session =
        Api::of(&world.server).join(&world.admin(&format!("invite --user {OWNER} --role owner")), DEVICE);
    world.server.introduce(READER, DEVICE);
    let mut site =
        Site { key: world.bot(BOT), witness: world.server.plain_chat(WITNESS, "first"), world, session };
    for (case, subjects) in cases.iter().zip(&mut subjects) {
        for subject in subjects {
            bring_to(case.start, &mut site, subject);
        }
    }
    // A restore repeats a suspension, but not the user's departure from groups.
    site.world.back_up();
    site.world.admin(&format!("suspend --user {FORMER_OWNER}"));
    site.witness.kill();
    site.world.restore();
    site.witness = site.world.server.plain_chat(WITNESS, "second");
    (site, subjects)
}

/// Starts a server on which these users were suspended 31 days ago.
fn start_after_suspension_of<'a>(subjects: impl Iterator<Item = &'a Subject>) -> World {
    let variables: Vec<String> =
        wrong_clock("-31d").iter().map(|(name, value)| format!("{name}={value}")).collect();
    let prefix: Vec<&str> = ["env"].into_iter().chain(variables.iter().map(String::as_str)).collect();
    let mut world = World::with(|server| server.under(&prefix));
    for subject in subjects {
        world.admin(&subject.fill("invite --user {user} --name Anna"));
        world.admin(&subject.fill("suspend --user {user}"));
    }
    assert_eq!(world.server.stop(), Some(0));
    world.server = DevServer::start(world.server.directory());
    world
}

fn bring_to(start: Start, site: &mut Site, subject: &mut Subject) {
    let world = &site.world;
    let api = Api::of(&world.server);
    let user = subject.user.clone();
    match start {
        Start::Unknown | Start::SuspendedLongAgo => {}
        Start::WithoutAccount => {
            world.server.plain_chat(&user, DEVICE);
            subject.group = Some(create_group(&mut site.witness, &[&user]));
        }
        Start::Administrator => {
            let link = world.admin(&format!("invite --user {user} --name Anna --role administrator"));
            subject.session = Some(api.join(&link, DEVICE));
            subject.group = Some(create_group(&mut site.witness, &[&user]));
        }
        Start::Managed => {
            world.ask(&site.key, &format!("PUT /users/{user}")).unwrap();
            subject.session = Some(api.join(&world.link(&site.key, &user), DEVICE));
            subject.group = Some(create_group(&mut site.witness, &[&user]));
        }
        Start::Suspended => {
            bring_to(Start::Managed, site, subject);
            site.world.admin(&format!("suspend --user {user}"));
        }
        Start::Bot => {
            let key = world.admin(&format!("bot create {user} --name Robot --scope chat"));
            subject.key = Some(world.id_of(&key));
        }
        Start::InOwnerlessGroup => {
            world.server.plain_chat(&user, DEVICE);
            let mut owner = world.server.plain_chat(FORMER_OWNER, DEVICE);
            subject.group = Some(create_group(&mut owner, &[WITNESS, &user]));
        }
        Start::WithWebhook => {
            let mut admin = world.server.plain_chat(&user, DEVICE);
            let group = create_group(&mut admin, &[WITNESS]);
            crate::hooks::add_hook(&mut admin, &json!({"group": group}), "CI");
            subject.group = Some(group);
        }
        Start::WebhookLeftBehind => {
            bring_to(Start::WithWebhook, site, subject);
            site.world.admin(&format!("suspend --user {user}"));
        }
        Start::WithFile => {
            let path = world.folder.path().join("plan.txt");
            std::fs::write(&path, "the plan").unwrap();
            let send = json!({"to": READER, "file": {"path": path}});
            let sent = world.server.chat(&user, DEVICE).ask("send", send, "sent");
            assert!(sent["seq"].is_u64(), "{sent}");
            assert_eq!(site.console("files", json!({"target": user})).unwrap()["total"]["files"], 1);
        }
    }
}

fn create_group(owner: &mut Chat, members: &[&str]) -> String {
    let fields = json!({"name": "Team", "members": members, "policy": ["admins_add"]});
    owner.ask("group_create", fields, "group")["group"].as_str().unwrap().to_owned()
}

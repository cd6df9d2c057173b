//! The users of a run and their devices, whose clock is always right.
//!
//! Alice and Bob write on laptops that they keep for the whole run. Bob's phone is there to be lost, and the leaver to be erased.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use iris_server_files::write_private;
use serde_json::{Value, json};

use super::clock::{Clock, PATIENCE, poll};
use super::device::Device;
use super::fault::Kind;
use super::plan::{Chat, Person};
use super::server::Server;

/// The names with which a device logs in.
#[derive(Clone, Debug, Default)]
pub(super) struct Login {
    pub(super) user: String,
    pub(super) device: String,
}

/// A connected device of Alice or Bob.
pub(super) struct Member {
    pub(super) device: Device,
    person: Person,
    group: String,
}

pub(super) struct People {
    directory: PathBuf,
    pub(super) program: PathBuf,
    pub(super) clock: Clock,
    group: String,
    laptops: [Option<Member>; 2],
    pub(super) phone: Login,
    pub(super) leaver: Login,
    /// The lost phones, and the devices of erased users.
    pub(super) withdrawn: Vec<Login>,
    /// Number of the names that were made up so far.
    names: usize,
}

impl People {
    pub(super) fn new(site: &Path, program: &Path) -> Result<Self> {
        let directory = site.join("devices");
        fs::create_dir(&directory)?;
        Ok(Self {
            directory,
            program: program.to_owned(),
            clock: Clock::new(site, "devices")?,
            group: String::new(),
            laptops: [None, None],
            phone: Login::default(),
            leaver: Login::default(),
            withdrawn: Vec::new(),
            names: 0,
        })
    }

    /// Sets up all devices and both conversations on a new server.
    pub(super) fn meet(&mut self, server: &Server) -> Result<()> {
        self.laptop(server, Person::Bob)?;
        let group = json!({"name": "Office", "members": ["bob"], "policy": ["admins_add"]});
        let created = self.laptop(server, Person::Alice)?.device.ask("group_create", group)?;
        self.group = created["group"].as_str().context("the group has no id")?.to_owned();
        for member in self.laptops.iter_mut().flatten() {
            member.group.clone_from(&self.group);
            member.ask_in(Chat::Direct, "send", json!({"text": "hello"}))?;
            member.ask_in(Chat::Group, "send", json!({"text": "hello"}))?;
        }
        // Only admins set the timer of a group.
        let role = json!({"group": self.group, "user": "bob", "role": "admin"});
        self.laptop(server, Person::Alice)?.device.ask("group_role", role)?;
        self.add_phone(server)?;
        self.add_leaver(server)
    }

    /// Returns the laptop of a person, and connects it first if it is switched off.
    pub(super) fn laptop(&mut self, server: &Server, person: Person) -> Result<&mut Member> {
        let member = match self.laptops[person as usize].take() {
            Some(member) => member,
            None => self.member(server, person, "laptop")?,
        };
        Ok(self.laptops[person as usize].insert(member))
    }

    pub(super) fn switch_off(&mut self) -> Result<()> {
        self.laptops.iter_mut().filter_map(Option::take).try_for_each(|member| member.device.quit())
    }

    /// Connects a new device of Alice or Bob, by turns, and returns it with its name.
    pub(super) fn new_device(&mut self, server: &Server) -> Result<(Member, String)> {
        let name = self.new_name("new");
        Ok((self.member(server, Person::ALL[self.names % 2], &name)?, name))
    }

    pub(super) fn add_phone(&mut self, server: &Server) -> Result<()> {
        self.phone = Login { user: Person::Bob.name().to_owned(), device: self.new_name("phone") };
        self.connect(server, &self.phone)?.quit()
    }

    pub(super) fn add_leaver(&mut self, server: &Server) -> Result<()> {
        self.leaver = Login { user: self.new_name("leaver"), device: "laptop".to_owned() };
        self.connect(server, &self.leaver)?.quit()
    }

    /// Returns `true` if the server accepts a new token for `login`.
    pub(super) fn gets_in(&self, server: &Server, login: &Login) -> Result<bool> {
        // A state that has seen a refusal would not try again.
        let state = tempfile::tempdir_in(&self.directory)?;
        let mut device = self.start(server, login, Some(&state.path().join("state")))?;
        let answer = device.wait_for("login", |event| event.name == "ready" || event.name == "error")?;
        let is_revoked =
            answer.fields["name"] == "device_revoked" || answer.fields["name"] == "token_revoked";
        ensure!(answer.name == "ready" || is_revoked, "{} gets {}", device.label, answer.fields);
        Ok(!is_revoked)
    }

    /// Returns the path for a file that a device sends or saves.
    pub(super) fn scratch_file(&self) -> PathBuf {
        self.directory.join("file.bin")
    }

    fn new_name(&mut self, stem: &str) -> String {
        self.names += 1;
        format!("{stem}-{}", self.names)
    }

    fn member(&self, server: &Server, person: Person, device: &str) -> Result<Member> {
        let login = Login { user: person.name().to_owned(), device: device.to_owned() };
        Ok(Member { device: self.connect(server, &login)?, person, group: self.group.clone() })
    }

    fn connect(&self, server: &Server, login: &Login) -> Result<Device> {
        let mut device = self.start(server, login, None)?;
        let answer = device.wait_for("sync", |event| {
            event.name == "synced" || (event.name == "error" && event.fields.get("id").is_none())
        })?;
        ensure!(
            answer.name == "synced",
            Kind::AccessLost.because(format!("{} gets {}", device.label, answer.fields["name"]))
        );
        Ok(device)
    }

    /// Starts a device with a new token, and with its own state unless another one is given.
    fn start(&self, server: &Server, login: &Login, state: Option<&Path>) -> Result<Device> {
        let Login { user, device } = login;
        let label = format!("{user}-{device}");
        let own = self.directory.join(&label);
        write_private(&own.with_extension("token"), &server.token(user, device)?)?;
        let mut command = self.clock.command(&self.program);
        command.current_dir(&self.directory).args(["chat", "--json", "--as", user, "--device", device]);
        command.args(["--ca", "../ca.pem", "--server", &format!("localhost:{}", server.port.address.port())]);
        command.args(["--recovery-file", &format!("{user}.recovery-key")]);
        command
            .arg("--token-file")
            .arg(own.with_extension("token"))
            .arg("--state")
            .arg(state.unwrap_or(&own));
        Device::start(
            label,
            command,
            File::options().create(true).append(true).open(own.with_extension("log"))?,
        )
    }
}

impl Member {
    /// Adds a conversation to the `arguments` of the command `name`.
    pub(super) fn in_chat(&self, chat: Chat, name: &str, mut arguments: Value) -> Value {
        let (key, value) = match chat {
            Chat::Group => ("group", self.group.as_str()),
            Chat::Direct if name == "send" => ("to", self.person.partner().name()),
            Chat::Direct => ("with", self.person.partner().name()),
        };
        arguments[key] = value.into();
        arguments
    }

    pub(super) fn ask_in(&mut self, chat: Chat, name: &str, arguments: Value) -> Result<Value> {
        self.device.ask(name, self.in_chat(chat, name, arguments))
    }

    /// Scrolls through both conversations, and returns the texts that the device shows.
    pub(super) fn texts(&mut self) -> Result<Vec<String>> {
        let mut texts = Vec::new();
        for chat in [Chat::Direct, Chat::Group] {
            let mut request = json!({"limit": 256});
            loop {
                let page = self.fetched_page(chat, &request)?;
                let items = page["items"].as_array().context("a timeline has no items")?;
                texts.extend(items.iter().filter_map(|item| item["text"].as_str()).map(str::to_owned));
                match items.first() {
                    Some(oldest) if page["has_older"] == true => request["before"] = oldest["key"].clone(),
                    _ => break,
                }
            }
        }
        Ok(texts)
    }

    fn fetched_page(&mut self, chat: Chat, request: &Value) -> Result<Value> {
        let mut page = Value::Null;
        let is_fetched = poll(PATIENCE, || {
            page = self.ask_in(chat, "timeline", request.clone())?;
            Ok(page["fetching"] == false)
        })?;
        ensure!(is_fetched, "{} does not finish fetching its history", self.device.label);
        Ok(page)
    }
}

//! A program for the Rust SDK of release 0.1. It compiles with that release, and never changes.
//!
//! It gets its `Options` from the caller, because that literal is an accepted break.

use std::error::Error;
use std::num::NonZeroU64;
use std::time::Duration;

use iris_client::{
    Audience, Client, ClientEvent, ConversationId, ConversationsQuestion, Event, Events, GroupChange,
    GroupDescription, GroupTitle, HistoryFrom, HistoryQuestion, Mark, Marks, NewGroup, Options, Outcome,
    Peer, Policy, Question, RosterQuestion, SendNumber, Seq, SettingsChange, Settled, Standing, Target,
    UserId, Watched,
};

type Failure = Box<dyn Error + Send + Sync>;

/// Lets two new users chat. Fails or panics if they see anything unexpected.
pub(crate) async fn run(alice: Options, bob: Options) -> Result<(), Failure> {
    let mut alice = Device::start(alice).await?;
    let mut bob = Device::start(bob).await?;
    chat(&mut alice, &mut bob).await?;
    let group = create_group(&mut alice, &bob.user).await?;
    ask_about_group(&mut alice, group).await?;
    ask_about_users(&mut alice, &bob.user).await?;
    for device in [alice, bob] {
        assert_eq!(device.client.close(Duration::from_secs(10)).await?.unsettled, 0);
    }
    Ok(())
}

async fn chat(alice: &mut Device, bob: &mut Device) -> Result<(), Failure> {
    let SendNumber(sent) = alice.client.send_text(&bob.user, "hello").await?;
    let event = alice.find(|event| matches!(event, ClientEvent::Settled(_))).await?;
    assert_eq!(event.mark(), Some(Mark::Send(SendNumber(sent))));
    assert!(matches!(
        event,
        ClientEvent::Settled(Settled { outcome: Outcome::Sent { seq: Seq(1), .. }, .. })
    ));

    let event = bob.find(|event| matches!(event, ClientEvent::Message { .. })).await?;
    let ClientEvent::Message { message, .. } = event else { unreachable!() };
    assert_eq!(message.body.as_text(), Some("hello"));
    assert_eq!(message.with, Peer::User(alice.user.clone()));
    bob.client.mark_read(message.with.target(message.conversation), message.seq).await?;
    let read = Marks { delivered: Seq(1), read: Seq(1) };
    alice
        .find(|event| matches!(event, ClientEvent::Receipt { receipt, .. } if receipt.marks == read))
        .await?;

    let with = Target::User(bob.user.clone());
    let question = HistoryQuestion { with, from: HistoryFrom::Latest, limit: NonZeroU64::MIN };
    alice.client.ask(Question::History(question)).await?;
    alice.find(|event| matches!(event, ClientEvent::HistoryEnd { count: 1, .. })).await?;

    alice.client.ask(Question::Conversations(ConversationsQuestion::default())).await?;
    let event = alice.find(|event| matches!(event, ClientEvent::Conversations { .. })).await?;
    assert!(
        matches!(event, ClientEvent::Conversations { items, .. } if items[0].standing == Standing::Member)
    );
    Ok(())
}

async fn create_group(owner: &mut Device, member: &UserId) -> Result<ConversationId, Failure> {
    let group = NewGroup {
        title: GroupTitle::new("Tea")?,
        description: GroupDescription::new("")?,
        policy: Policy::ADMINS_ADD,
        members: vec![member.clone()],
    };
    owner.client.ask(Question::CreateGroup(group)).await?;
    let event = owner.find(|event| matches!(event, ClientEvent::GroupCreated { .. })).await?;
    let ClientEvent::GroupCreated { group, .. } = event else { unreachable!() };
    Ok(group)
}

async fn ask_about_group(owner: &mut Device, group: ConversationId) -> Result<(), Failure> {
    let change = GroupChange::Rename(GroupTitle::new("Coffee")?);
    owner.client.ask(Question::ChangeGroup { group, change }).await?;
    owner.find(|event| matches!(event, ClientEvent::GroupChanged { .. })).await?;

    owner.client.ask(Question::Group(group)).await?;
    let event = owner.find(|event| matches!(event, ClientEvent::Group { .. })).await?;
    assert!(matches!(event, ClientEvent::Group { group, .. } if group.title.as_str() == "Coffee"));

    owner.client.ask(Question::Roster(RosterQuestion { group, after: None, limit: None })).await?;
    let event = owner.find(|event| matches!(event, ClientEvent::Roster { .. })).await?;
    assert!(matches!(event, ClientEvent::Roster { items, .. } if items.len() == 2));

    owner.client.ask(Question::Receipts { target: Target::Group(group), seq: Seq(1) }).await?;
    owner.find(|event| matches!(event, ClientEvent::Receipts { .. })).await?;
    Ok(())
}

async fn ask_about_users(device: &mut Device, other: &UserId) -> Result<(), Failure> {
    let watched = vec![Watched { user: other.clone(), group: None }];
    device.client.ask(Question::Presence(watched.clone())).await?;
    device.find(|event| matches!(event, ClientEvent::Presences { .. })).await?;
    device.client.ask(Question::Watch(watched)).await?;
    device.find(|event| matches!(event, ClientEvent::Presence(presence) if presence.user == *other)).await?;

    device.client.ask(Question::Devices).await?;
    let event = device.find(|event| matches!(event, ClientEvent::Devices { .. })).await?;
    assert!(matches!(event, ClientEvent::Devices { items, .. } if items.len() == 1));

    let change = SettingsChange { last_seen: Some(Audience::Nobody), ..SettingsChange::default() };
    let asked = device.client.ask(Question::ChangeSettings(change)).await?;
    device.find(|event| *event == ClientEvent::Done { query: asked }).await?;
    device.client.ask(Question::Settings).await?;
    let event = device.find(|event| matches!(event, ClientEvent::Settings { .. })).await?;
    assert!(
        matches!(event, ClientEvent::Settings { settings, .. } if settings.last_seen == Audience::Nobody)
    );
    Ok(())
}

struct Device {
    user: UserId,
    client: Client,
    events: Events,
}

impl Device {
    async fn start(options: Options) -> Result<Self, Failure> {
        let user = options.user.clone();
        let (client, events) = Client::connect(options).await?;
        let mut device = Self { user, client, events };
        device.find(|event| *event == ClientEvent::Synced).await?;
        Ok(device)
    }

    /// Skips events until one is wanted.
    async fn find(&mut self, is_wanted: impl Fn(&ClientEvent) -> bool) -> Result<ClientEvent, Failure> {
        loop {
            match self.events.next().await.ok_or("the client has stopped")? {
                Event::Machine(ClientEvent::QueryFailed { refusal, .. }) => return Err(refusal.into()),
                Event::Machine(event) if is_wanted(&event) => return Ok(event),
                _ => {}
            }
        }
    }
}

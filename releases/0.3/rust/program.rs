//! A program for the Rust SDK of release 0.3. It uses only what that release has, and never changes.
//!
//! Its literals and patterns are complete wherever the release allows that, so a further field stops it from compiling.

use std::error::Error;
use std::path::Path;
use std::time::Duration;

use iris_client::{
    Anchor, ApiKey, BotFinder, Client, ClientEvent, Content, ConversationId, Event, Events, GroupDescription,
    GroupTitle, HookName, Item, ItemKind, NewFile, NewGroup, Notice, Options, Policy, Reference, Target,
    TimelineNotice, TimelineQuery, TokenSource, TransferState, Update,
};

type Failure = Box<dyn Error + Send + Sync>;

struct Device {
    client: Client,
    events: Events,
}

/// Lets a new user chat with a new bot, whose API key is in `bot.key` in `folder`. Fails or panics if they see anything
/// unexpected.
pub(crate) async fn run(alice: Options, mut bot: Options, folder: &Path) -> Result<(), Failure> {
    let key = ApiKey::read(folder.join("bot.key"))?;
    let members = vec![key.user().clone()];
    bot.token = TokenSource::api_key(&bot.server, &bot.trust, key, &bot.device)?;
    assert_eq!(BotFinder::new(&alice)?.find(&[alice.user.clone(), bot.user.clone()]).await?, members);
    let mut alice = Device::start(alice).await?;
    let mut bot = Device::start(bot).await?;

    let title = GroupTitle::new("Tea")?;
    let description = GroupDescription::new("")?;
    alice.client.create_group(NewGroup { title, description, members, policy: Policy::ADMINS_ADD }).await?;
    let created = alice.find(|update| match update {
        Update::Event(Event::Machine(ClientEvent::GroupCreated { query: _, group })) => Some(group),
        _ => None,
    });
    let group = created.await?;
    let tea = Target::Group(group);
    change_messages(&alice, &mut bot, &tea).await?;
    search(&mut bot).await?;
    transfer(&alice, &mut bot, &tea, folder).await?;
    add_webhook(&mut alice, group).await?;
    alice.client.set_timer(tea.clone(), Some(3_600)).await?;
    bot.item(&tea, |item| matches!(item.kind, ItemKind::Timer { seconds: Some(3_600) })).await?;
    assert_eq!(bot.client.timeline(tea, Anchor::Latest, 1).await?.timer, Some(3_600));

    for device in [alice, bot] {
        assert!(device.client.losses().await?.is_empty());
        assert_eq!(device.client.close(Duration::from_secs(10)).await?.unsettled, 0);
    }
    Ok(())
}

async fn change_messages(alice: &Device, bot: &mut Device, tea: &Target) -> Result<(), Failure> {
    alice.client.send_text(tea.clone(), "at four").await?;
    let first = reference(bot.item(tea, |item| has_text(item, "at four")).await?)?;
    bot.client.react(tea.clone(), first.clone(), vec!["👍".to_owned()]).await?;
    bot.client.reply(tea.clone(), first.clone(), "**later**").await?;
    let item = alice.item(tea, |item| has_text(item, "**later**")).await?;
    let reply = item.message().ok_or("the reply is no message")?;
    assert!(item.is_encrypted && matches!(&reply.pieces[..], [piece] if piece.bold && piece.text == "later"));
    assert_eq!(reply.reply_to.as_ref().map(|quote| quote.text.as_str()), Some("at four"));

    alice.client.edit(tea.clone(), first.clone(), "at five").await?;
    let edit = bot.find(|update| match update {
        Update::Notice(Notice::Changed { content: Content::Edit { target, text, version: _ }, .. }) => {
            Some((target, text))
        }
        _ => None,
    });
    assert_eq!(edit.await?, (first.clone(), "at five".to_owned()));
    let edited = alice.client.find(tea.clone(), first).await?.ok_or("the message is gone")?;
    let edited = edited.message().ok_or("the edited item is no message")?;
    assert!(edited.is_edited && matches!(&edited.reactions[..], [reaction] if reaction.emoji == "👍"));

    alice.client.delete(tea.clone(), reference(item)?).await?;
    bot.item(tea, |item| matches!(item.kind, ItemKind::Deleted { by: _ })).await?;
    Ok(())
}

async fn search(bot: &mut Device) -> Result<(), Failure> {
    bot.client.ask_timeline(TimelineQuery::Search { text: "FIVE".to_owned(), with: None, limit: 10 }).await?;
    let hit = bot.find(|update| match update {
        Update::Notice(Notice::Timeline(TimelineNotice::Found { query: _, mut batch })) => batch.hits.pop(),
        _ => None,
    });
    assert!(has_text(&hit.await?.item, "at five"));
    Ok(())
}

async fn transfer(alice: &Device, bot: &mut Device, tea: &Target, folder: &Path) -> Result<(), Failure> {
    std::fs::write(folder.join("menu.txt"), "Sencha")?;
    let mut file = NewFile::new(tea.clone(), folder.join("menu.txt"));
    file.text = "the menu".to_owned();
    alice.client.send_file(file).await?;
    let item = bot.item(tea, |item| has_text(item, "the menu")).await?;
    let file = item.message().and_then(|message| message.file.clone()).ok_or("the message has no file")?;
    let number = bot.client.download(tea.clone(), file, folder.join("saved.txt")).await?;
    let end = bot.find(|update| match update {
        Update::Transfer(transfer) if transfer.number == number && transfer.is_over() => Some(transfer.state),
        _ => None,
    });
    let TransferState::Saved(path) = end.await? else { return Err("the file is not saved".into()) };
    assert_eq!(std::fs::read_to_string(path)?, "Sencha");
    Ok(())
}

async fn add_webhook(alice: &mut Device, group: ConversationId) -> Result<(), Failure> {
    alice.client.add_webhook(group, HookName::new("CI")?).await?;
    let answer = alice.find(|update| match update {
        Update::Notice(Notice::Hooks { result, secret, .. }) => Some((result, secret)),
        _ => None,
    });
    let (hooks, secret) = answer.await?;
    assert!(matches!(hooks.as_deref(), Ok([hook]) if hook.name.as_str() == "CI"));
    assert!(secret.is_some_and(|secret| secret.path(group).starts_with("/api/v2/hooks/")));
    Ok(())
}

fn has_text(item: &Item, text: &str) -> bool {
    item.message().is_some_and(|message| message.text == text)
}

fn reference(item: Item) -> Result<Reference, Failure> {
    Ok(Reference::Sent { from: item.from, id: item.id.ok_or("the item has no id")? })
}

impl Device {
    async fn start(options: Options) -> Result<Self, Failure> {
        let (client, events) = Client::builder(options).report_changes(true).connect().await?;
        let mut device = Self { client, events };
        let synced =
            |update| matches!(update, Update::Event(Event::Machine(ClientEvent::Synced))).then_some(());
        device.find(synced).await?;
        Ok(device)
    }

    /// Skips updates until `pick` returns a value.
    async fn find<T>(&mut self, pick: impl Fn(Update) -> Option<T>) -> Result<T, Failure> {
        loop {
            if let Some(found) = pick(self.events.next_update().await.ok_or("the client has stopped")?) {
                return Ok(found);
            }
        }
    }

    /// Waits until a timeline has a wanted item.
    async fn item(&self, with: &Target, is_wanted: impl Fn(&Item) -> bool) -> Result<Item, Failure> {
        let mut subscription = self.client.subscribe(with.clone(), Anchor::Latest, 50).await?;
        loop {
            if let Some(item) = subscription.next().await?.items.iter().find(|item| is_wanted(item)) {
                return Ok(item.clone());
            }
        }
    }
}

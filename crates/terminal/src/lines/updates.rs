//! Prints the client's updates.

use anyhow::Result;
use iris_client::{
    Anchor, Body, Change, Client, ClientEvent, ConversationTitle, Details, EncryptionEvent, Event,
    HookChange, InboxMessage, Notice, Reference, Target, TimelineNotice, Update,
};
use iris_client_commands::CLIENT_PANICKED;
use iris_stdio::print_line;
use iris_types::Timestamp;

use super::{Screen, answers, content, indented, printable};
use crate::names::similar_user;
use crate::refusal::{SERVER_BUSY, reason};
use crate::{encryption, losses};

impl Screen {
    /// Reads the messages to which an update refers from the timeline. A reply contains no copy of its original.
    pub(super) async fn look_up_quotes(&mut self, client: &Client, update: &Update) {
        self.quotes.clear();
        for (with, message) in content::references(update) {
            let page = client.timeline(with, Anchor::AroundMessage(message.clone()), 1).await;
            if let Some(item) = page
                .ok()
                .and_then(|page| page.items.into_iter().find(|item| page.anchor.as_ref() == Some(&item.key)))
            {
                self.quotes.insert(message, content::summary(&item));
            }
        }
    }

    fn quote(&self, message: &Reference) -> String {
        self.quotes.get(message).cloned().unwrap_or_else(|| content::unknown(message))
    }

    pub(super) fn update(&mut self, update: Update) -> Result<()> {
        match update {
            Update::Event(event) => return self.event(event),
            Update::Transfer(transfer) => {
                self.tally.observe_transfer(&transfer);
                if let Some(line) = content::transfer(&transfer) {
                    print_line!("{line}");
                }
            }
            Update::Notice(Notice::Changed { with, from, sent_at, content, .. }) => {
                if let Some(words) = content::change(&content, |message| self.quote(message)) {
                    let place = if with == Target::from(&from) {
                        String::new()
                    } else {
                        format!(", in the chat with {with},")
                    };
                    print_line!("{} * {from}{place} {words}", self.local.clock(sent_at));
                }
            }
            Update::Notice(Notice::Timeline(TimelineNotice::Found { query, batch })) => {
                answers::show_hits(&batch, &self.local);
                if !batch.more {
                    self.tally.answered(query);
                }
            }
            Update::Notice(notice @ Notice::Strict { .. }) => print_line!("* {notice}"),
            Update::Notice(Notice::Load { is_busy, .. }) => {
                if is_busy && !self.is_server_busy {
                    print_line!("* {SERVER_BUSY}");
                }
                self.is_server_busy = is_busy;
            }
            Update::Notice(notice) => {
                losses::print(&notice);
                if let Some((with, words)) = encryption::notice(&notice)
                    && self.told.insert(with.clone(), words.clone()).as_ref() != Some(&words)
                {
                    print_line!("! {with}: {words}");
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn event(&mut self, event: Event) -> Result<()> {
        self.tally.observe(&event);
        match event {
            Event::Machine(event) => self.machine(event),
            Event::ConnectFailed(error) => print_line!("! not connected: {error}; trying again"),
            Event::DatabaseFailed(error) => anyhow::bail!("{error}"),
            Event::Panicked => anyhow::bail!(CLIENT_PANICKED),
        }
        Ok(())
    }

    fn machine(&mut self, event: ClientEvent) {
        match event {
            ClientEvent::Conversations { query, items, .. } if self.asked == Some(query) => {
                self.learn(items.into_iter().map(|item| item.with));
            }
            ClientEvent::QueryFailed { query, .. } if self.asked == Some(query) => {}
            ClientEvent::Ready => {
                self.connected = true;
                print_line!("* connected");
            }
            ClientEvent::Disconnected if std::mem::take(&mut self.connected) => {
                print_line!("* connection lost; what you type is kept");
            }
            ClientEvent::Settled(settled) => answers::show_result(&settled),
            ClientEvent::Queued { to, .. } => print_line!("  … {to}: queued for another region"),
            ClientEvent::Message { message, .. } => self.message(message),
            ClientEvent::Encryption(event) => self.encryption(event),
            ClientEvent::Gap { first, last } => {
                print_line!(
                    "* entries {first} to {last} of your inbox have expired; /history may still have them"
                );
            }
            ClientEvent::ServerRestored { .. } => print_line!("* the {}", losses::RESTORED),
            ClientEvent::HistoryPage { entries, .. } => {
                for entry in entries {
                    let peer = if entry.from == self.user { "you" } else { entry.from.as_str() };
                    self.show(peer, entry.sent_at, &entry.body);
                }
            }
            ClientEvent::HistoryEnd { count, more, .. } => {
                print_line!("* {count} messages{}", if more { "; there are more" } else { "" });
            }
            ClientEvent::Conversations { items, .. } => {
                if items.is_empty() {
                    print_line!("* no conversations yet");
                }
                for item in items {
                    let name = match &item.with {
                        ConversationTitle::User(user) => user.to_string(),
                        ConversationTitle::Group(title) => format!("group {}", printable(title.as_str())),
                    };
                    print_line!("* {name} ({} messages, {} unread)", item.last_seq, item.unread);
                }
            }
            ClientEvent::Devices { items, .. } => items.iter().for_each(answers::show_device),
            ClientEvent::Done { .. } => print_line!("* done"),
            ClientEvent::QueryFailed { refusal, .. } => print_line!("! not answered: {}", reason(refusal)),
            event if event.is_old_server() => print_line!("! {}", encryption::old_server()),
            ClientEvent::Refused(refusal) => print_line!("* the server says {refusal}; trying again"),
            ClientEvent::Stopped(refusal) => print_line!("! the server says {refusal}; not trying again"),
            // Only the full-screen mode shows other changes.
            _ => {}
        }
    }

    fn message(&mut self, message: InboxMessage) {
        let peer = match (&message.with, message.from == self.user) {
            (ConversationTitle::User(with), true) => format!("you to {with}"),
            (ConversationTitle::User(_), false) => message.from.to_string(),
            (ConversationTitle::Group(title), _) => {
                format!("{} in {}", message.from, printable(title.as_str()))
            }
        };
        self.show(&peer, message.sent_at, &message.body);
        self.learn([message.with]);
    }

    fn encryption(&mut self, event: EncryptionEvent) {
        if let Some(warning) = encryption::warning(&event, &self.device) {
            print_line!("! {warning}");
        }
        if let Some((_, lines)) = encryption::answer(&event, &self.device) {
            lines.iter().filter(|line| !line.is_empty()).for_each(|line| print_line!("* {line}"));
        }
        match event {
            EncryptionEvent::Status(status) => {
                let words = encryption::status(&status, self.status.as_ref(), self.has_recovery_file);
                words.iter().for_each(|words| print_line!("* {words}"));
                self.status = Some(status);
            }
            EncryptionEvent::ApprovalRequested { device } => print_line!("! {}", encryption::asks(&device)),
            EncryptionEvent::SendWaits { to, reason, .. } => {
                print_line!("  … {to}: {}", encryption::waits(&reason, &self.user))
            }
            EncryptionEvent::Encrypted { with, .. } => print_line!("* 🔒 {with}: encrypted end to end"),
            EncryptionEvent::IdentityChanged { user, blocks_sending: false } => {
                print_line!("* {}", encryption::keys_changed(&user, &self.user))
            }
            EncryptionEvent::Decrypted { message, .. } => self.message(message),
            EncryptionEvent::Contact { contact, .. } => self.contact = Some(contact),
            EncryptionEvent::Failed { failure, .. } => print_line!("! {failure}"),
            _ => {}
        }
    }

    /// Adds the users of direct conversations to `known`. Then corrects the letter case of the current recipient, if it
    /// differs only in case from a known user.
    fn learn(&mut self, peers: impl IntoIterator<Item = ConversationTitle>) {
        for peer in peers {
            if let ConversationTitle::User(user) = peer {
                self.known.insert(user);
            }
        }
        if let Some(to) = self.to.take() {
            if similar_user(&to, &self.known).is_some() { self.write_to(to) } else { self.to = Some(to) }
        }
    }

    fn show(&self, peer: &str, at: Timestamp, body: &Body) {
        let clock = self.local.clock(at);
        if let Ok(change) = Change::from_body(body) {
            return print_line!("{clock} * {peer}: {}", change.name());
        }
        if let Ok(change) = HookChange::from_body(body) {
            let hook = printable(change.hook().as_str());
            return match &change {
                HookChange::Notice(_, text) => {
                    print_line!(
                        "{clock} {peer} ({hook} · webhook · not end-to-end encrypted): {}",
                        indented(text)
                    )
                }
                _ => print_line!("{clock} * {peer}: {} {hook}", change.name()),
            };
        }
        // The remark is before the colon, where no text of a message can imitate it.
        let remark = encryption::remark(body.kind(), self.encrypts);
        let details = Details::of(body, at);
        match body.as_text() {
            Some(text) => {
                print_line!("{clock} {peer}{remark}{}: {}", content::remarks(&details), indented(text))
            }
            None => print_line!("{clock} {}", encryption::without_text(peer, body.kind(), self.encrypts)),
        }
        for line in content::attachments(&details, |message| self.quote(message)) {
            print_line!("{line}");
        }
    }
}

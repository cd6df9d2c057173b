//! Prints the client's reports.

use anyhow::Result;
use iris_client::internal::Report;
use iris_client::{
    Anchor, Body, Client, Content, ConversationTitle, Details, HookChange, InboxMessage, Reference, Target,
    TimelineNotice, UserId,
};
use iris_client_commands::CLIENT_PANICKED;
use iris_client_core::{ClientEvent, EncryptionEvent, sentences};
use iris_stdio::print_line;
use iris_types::{Change, Timestamp};

use super::{Screen, answers, content, indented, printable};
use crate::names::similar_user;
use crate::refusal::{SERVER_BUSY, reason};
use crate::{encryption, losses};

impl Screen {
    /// Reads the messages to which a report refers from the timeline. A reply contains no copy of its original.
    pub(super) async fn look_up_quotes(&mut self, client: &Client, report: &Report) {
        self.quotes.clear();
        for (with, message) in content::references(report) {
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

    pub(super) fn report(&mut self, report: Report) -> Result<()> {
        match report {
            Report::Core(event) => {
                self.tally.observe(&event);
                self.event(event);
            }
            Report::Transfer(transfer) => {
                self.tally.observe_transfer(&transfer);
                if let Some(line) = content::transfer(&transfer) {
                    print_line!("{line}");
                }
            }
            Report::ConnectFailed(error) => print_line!("! not connected: {error}; trying again"),
            Report::DatabaseFailed(error) => anyhow::bail!("{error}"),
            Report::Panicked => anyhow::bail!(CLIENT_PANICKED),
        }
        Ok(())
    }

    fn event(&mut self, event: ClientEvent) {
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
            ClientEvent::KeysChanged { with, changes } => {
                for change in
                    changes.iter().filter(|change| change.is_past_closed || change.agreed_by.is_some())
                {
                    print_line!("* {with}: {}", encryption::key_change(change, &self.user));
                }
            }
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
            ClientEvent::Conversations { items, .. } => answers::show_conversations(&items),
            ClientEvent::Devices { items, .. } => items.iter().for_each(answers::show_device),
            ClientEvent::Done { .. } => print_line!("* done"),
            ClientEvent::QueryFailed { refusal, .. } => print_line!("! not answered: {}", reason(refusal)),
            event if event.is_old_server() => print_line!("! {}", encryption::old_server()),
            ClientEvent::Refused(refusal) => print_line!("* the server says {refusal}; trying again"),
            ClientEvent::Stopped(refusal) => print_line!("! the server says {refusal}; not trying again"),
            ClientEvent::Changed { with, from, sent_at, content, .. } => {
                self.change(&with, &from, sent_at, &content)
            }
            ClientEvent::Timeline(TimelineNotice::Found { batch, .. }) => {
                answers::show_hits(&batch, &self.local)
            }
            ClientEvent::Strict { is_on, .. } => print_line!("* {}", sentences::strict(is_on)),
            ClientEvent::Load { is_busy, .. } => self.load(is_busy),
            ClientEvent::Lost(_) | ClientEvent::BroughtBack { .. } => losses::print(&event),
            ClientEvent::CannotRead { .. } | ClientEvent::Reach { .. } => self.readers(&event),
            // Only the full-screen mode shows other changes.
            _ => {}
        }
    }

    fn change(&self, with: &Target, from: &UserId, sent_at: Timestamp, change: &Content) {
        if let Some(words) = content::change(change, |message| self.quote(message)) {
            let place = if *with == Target::from(from) {
                String::new()
            } else {
                format!(", in the chat with {with},")
            };
            print_line!("{} * {from}{place} {words}", self.local.clock(sent_at));
        }
    }

    fn load(&mut self, is_busy: bool) {
        if is_busy && !self.is_server_busy {
            print_line!("* {SERVER_BUSY}");
        }
        self.is_server_busy = is_busy;
    }

    /// Names the members who may not read a conversation, unless the last such line there has said the same.
    fn readers(&mut self, event: &ClientEvent) {
        if let Some((with, words)) = encryption::readers(event)
            && self.told.insert(with.clone(), words.clone()).as_ref() != Some(&words)
        {
            print_line!("! {with}: {words}");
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

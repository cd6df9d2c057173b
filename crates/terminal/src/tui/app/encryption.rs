//! Handles the commands and events about encryption.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_client::{Contact, ConversationId, DeviceId, DeviceState, MessageNumber, Target};
use iris_client_core::{ClientEvent, EncryptionEvent, EncryptionQuery, EncryptionStatus, WaitReason};
use iris_types::limits::SCREEN_WARNINGS_MAX;

use super::super::effect::{Effect, Purpose};
use super::super::errors::describe_failure;
use super::super::panel::Panel;
use super::super::thread::{Protection, Thread};
use super::App;
use crate::encryption::{self, Action, Command};
use crate::words::t;

/// The screen's knowledge about the encryption of this device.
#[derive(Debug, Default)]
pub(crate) struct EncryptionState {
    /// `true` if the device does not encrypt.
    pub(crate) is_off: bool,
    /// Sentences that are no warning, and stay until the user dismisses them.
    pub(crate) news: Option<String>,
    pub(crate) has_recovery_file: bool,
    /// `true` while the server cannot encrypt.
    pub(crate) is_server_old: bool,
    /// For each conversation, the sentences about its members who cannot read encrypted messages.
    old_clients: BTreeMap<Target, String>,
    /// The last such sentences of each conversation. Further messages do not bring dismissed ones back.
    told: BTreeMap<Target, String>,
    status: Option<EncryptionStatus>,
    /// Devices that ask for approval.
    asking: BTreeSet<DeviceId>,
    pub(super) warnings: VecDeque<String>,
    /// Messages of the outbox that cannot be encrypted yet.
    pub(super) waits: BTreeMap<MessageNumber, (Target, WaitReason)>,
    /// The contact whose safety number was shown last.
    contact: Option<Contact>,
}

impl EncryptionState {
    /// Returns `true` once the client has reported that it encrypts, which is its first event.
    pub(crate) const fn is_on(&self) -> bool {
        self.status.is_some()
    }
}

impl App {
    /// Returns the sentences above the conversations. Unlike a notice or a panel, they outlast a key press.
    pub(crate) fn banner(&self) -> Vec<String> {
        let state = &self.encryption;
        let blocked = state.status.as_ref().filter(|status| encryption::obstacle(status).is_some());
        let mut sentences = Vec::from_iter(
            blocked.and_then(|status| encryption::status(status, None, state.has_recovery_file)),
        );
        sentences.extend(state.asking.iter().map(encryption::asks));
        if blocked.is_none() {
            sentences.extend(self.obstacles_to_writing());
        }
        sentences.extend(self.loss_sentences());
        if let Some(first) = state.warnings.front() {
            sentences.push(match state.warnings.len() {
                1 => t!("dismiss-hides", sentence = first),
                _ => t!("dismiss-shows-next", sentence = first),
            });
        }
        sentences
    }

    /// Returns the sentences about what holds up the open conversation's messages, or keeps members from reading them.
    fn obstacles_to_writing(&self) -> Vec<String> {
        let state = &self.encryption;
        let thread = self.thread();
        if thread.is_some_and(|thread| matches!(thread.protection, Some(Protection::Plain))) {
            return Vec::new();
        }
        if state.is_server_old {
            return vec![encryption::old_server()];
        }
        let open = thread.map(|thread| &thread.target);
        let old_clients = open.and_then(|open| state.old_clients.get(open));
        let is_news = |reason: &&WaitReason| match reason {
            WaitReason::NoKeys { .. } => old_clients.is_none() && !reason.is_old_server(&self.me),
            _ => true,
        };
        let waiting = state.waits.values().find(|(to, _)| Some(to) == open).map(|(_, reason)| reason);
        let mut sentences = Vec::from_iter(old_clients.map(|words| t!("dismiss-hides", sentence = words)));
        sentences.extend(waiting.filter(is_news).map(|reason| encryption::waits(reason, &self.me)));
        sentences
    }

    /// Hides the oldest warning, or else the sentences about the open conversation, or else the news.
    pub(super) fn dismiss(&mut self) {
        let open = self.thread().map(|thread| thread.target.clone());
        let state = &mut self.encryption;
        if state.warnings.pop_front().is_none()
            && open.and_then(|open| state.old_clients.remove(&open)).is_none()
        {
            state.news = None;
        }
    }

    /// Puts the members who may not read a conversation into its banner, unless the user has seen the same sentences.
    pub(super) fn show_readers(&mut self, event: &ClientEvent) {
        if let Some((with, words)) = encryption::readers(event)
            && self.encryption.told.insert(with.clone(), words.clone()).as_ref() != Some(&words)
        {
            self.encryption.old_clients.insert(with.clone(), words);
        }
    }

    pub(super) fn encryption_command(&mut self, command: Command) {
        let open = self.thread().map(|thread| thread.target.clone());
        match command.action(!self.encryption.is_off, open, self.encryption.contact.as_ref()) {
            Ok(Action::SetStrict(is_on)) => self.effects.push(Effect::SetStrict(is_on)),
            Ok(Action::Ask(query)) => {
                let changes_protection = matches!(query, EncryptionQuery::AllowPlainText { .. });
                self.ask(query, Purpose::Change(t!("done")));
                if let Some(id) = self.open.filter(|_| changes_protection) {
                    self.ask_encryption(id);
                }
            }
            Err(why) => self.show_error(why),
        }
    }

    /// Requests the protection of a conversation, for its title.
    pub(super) fn ask_encryption(&mut self, id: ConversationId) {
        let is_ready = matches!(self.encryption.status, Some(EncryptionStatus::Ready { .. }));
        if let Some(thread) = self.threads.get(&id).filter(|_| is_ready || self.encryption.is_server_old) {
            self.ask(EncryptionQuery::Conversation { with: thread.target.clone() }, Purpose::Quiet);
        }
    }

    pub(super) fn encryption_event(&mut self, event: EncryptionEvent) {
        if let Some(warning) = encryption::warning(&event, &self.device) {
            let warnings = &mut self.encryption.warnings;
            if !warnings.contains(&warning) && warnings.len() < SCREEN_WARNINGS_MAX {
                warnings.push_back(warning);
            }
        }
        match event {
            EncryptionEvent::Status(status) => {
                if encryption::obstacle(&status).is_some() {
                    self.encryption.asking.clear();
                } else if let Some(news) = encryption::status(
                    &status,
                    self.encryption.status.as_ref(),
                    self.encryption.has_recovery_file,
                ) {
                    self.show_notice(news);
                }
                self.encryption.is_server_old &= !matches!(status, EncryptionStatus::Ready { .. });
                self.encryption.status = Some(status);
            }
            EncryptionEvent::ApprovalRequested { device } => {
                self.encryption.asking.insert(device);
                self.effects.push(Effect::Bell);
            }
            // A device was refused, or has stopped asking. The event does not name it.
            EncryptionEvent::OwnDevicesChanged { added, removed }
                if added.is_empty() && removed.is_empty() =>
            {
                self.ask(EncryptionQuery::Devices, Purpose::Quiet);
            }
            EncryptionEvent::OwnDevicesChanged { added, removed } => {
                self.encryption.asking.retain(|device| !added.contains(device) && !removed.contains(device));
            }
            EncryptionEvent::SendWaits { number, to, reason } => {
                let is_open = self.thread().is_some_and(|thread| thread.target == to);
                if is_open && matches!(reason, WaitReason::Unconfirmed { .. }) {
                    // The answer shows the members whom the user has to confirm.
                    self.encryption_command(Command::Conversation);
                }
                self.encryption.waits.insert(number, (to, reason));
            }
            EncryptionEvent::Encrypted { conversation, with, from } => {
                self.encryption.old_clients.remove(&with);
                let thread = self.threads.entry(conversation).or_insert_with(|| Thread::new(with));
                thread.protection = Some(Protection::EncryptedFrom(from));
            }
            _ => {}
        }
    }

    pub(super) fn encryption_answer(&mut self, event: EncryptionEvent, purpose: &Purpose) {
        let is_wanted = *purpose != Purpose::Quiet;
        if let Some((title, lines)) = encryption::answer(&event, &self.device).filter(|_| is_wanted) {
            self.panel = Some(Panel::new(title, lines));
        }
        match event {
            EncryptionEvent::Conversation { state, .. } => {
                if let Some(thread) = self.threads.get_mut(&state.with.conversation(&self.me)) {
                    thread.protection = Some(match state.encrypted_from {
                        Some(from) => Protection::EncryptedFrom(from),
                        None if state.allows_plain_text => Protection::Plain,
                        None => Protection::NotYet,
                    });
                }
            }
            EncryptionEvent::Devices { items, .. } => self.encryption.asking.retain(|device| {
                items.iter().any(|item| item.device == *device && item.state == DeviceState::AsksForApproval)
            }),
            EncryptionEvent::Contact { contact, .. } => self.encryption.contact = Some(contact),
            EncryptionEvent::Failed { failure, .. } if is_wanted => {
                self.show_error(describe_failure(failure))
            }
            _ => {}
        }
    }
}

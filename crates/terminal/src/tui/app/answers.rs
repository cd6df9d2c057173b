//! Handles the answers to queries.

use iris_client::{ConversationId, ConversationSummary, ReceiptPage, Seq, Target};
use iris_client_core::ClientEvent;
use iris_types::Refusal;

use super::super::effect::Purpose;
use super::super::errors::describe_refusal;
use super::super::panel::Panel;
use super::super::thread::Thread;
use super::App;
use crate::words::t;

impl App {
    pub(super) fn answer(&mut self, event: ClientEvent) {
        let purpose = event.answers().and_then(|number| self.purposes.remove(&number));
        let Some(purpose) = purpose else { return }; // The client has asked by itself.
        match event {
            ClientEvent::Encryption(event) => self.encryption_answer(event, &purpose),
            ClientEvent::QueryFailed { refusal, .. } => self.refused(&purpose, refusal),
            ClientEvent::Conversations { items, .. } => self.list(&items),
            ClientEvent::Devices { items, .. } => {
                let calendar = self.calendar.clone();
                let at = |item: &iris_client::DeviceSummary| {
                    t!("device-last-here", when = calendar.ago(item.last_login))
                };
                self.panel = Some(Panel::devices(&items, self.device.as_str(), at));
            }
            ClientEvent::Group { group, .. } => {
                if let Some(thread) = self.threads.get_mut(&group.group) {
                    thread.title = super::super::wrap::one_line(group.title.as_str());
                    thread.standing = match group.role {
                        Some(_) => iris_client::MembershipStatus::Member,
                        None => iris_client::MembershipStatus::Invited,
                    };
                    thread.group = Some(group);
                }
                self.mark_read();
            }
            ClientEvent::Roster { group, items, .. } if purpose == Purpose::Members => {
                if let Some(thread) = self.threads.get_mut(&group) {
                    thread.members = items.into_iter().map(|item| item.user).collect();
                }
            }
            ClientEvent::Roster { group, items, .. } => {
                let summary = self.threads.get(&group).and_then(|thread| thread.group.as_ref());
                self.panel = Some(Panel::roster(summary, &items, &self.me));
            }
            ClientEvent::Receipts { seq, receipts, .. } => self.receipts(&purpose, seq, &receipts),
            ClientEvent::Settings { settings, .. } => {
                self.settings = settings;
                if purpose == Purpose::Settings {
                    self.panel = Some(Panel::settings(settings));
                }
            }
            ClientEvent::Pins { with, items, .. } => {
                self.effects.push(crate::tui::effect::Effect::Pins(with, items))
            }
            ClientEvent::QuietHours { hours, at, .. } => self.take_quiet_hours(*hours, at, &purpose),
            ClientEvent::GroupCreated { group, .. } => self.open_target(Target::Group(group)),
            ClientEvent::GroupChanged { seq: None, .. } => self.show_notice(t!("unchanged")),
            ClientEvent::GroupChanged { .. } | ClientEvent::Done { .. } => match purpose {
                Purpose::Change(done) => self.show_notice(done),
                // Unlike the change, this text is signed, and clients from before open groups show it.
                Purpose::Opening(group) => {
                    let text = t!("opening-announcement");
                    self.send_to(
                        Target::Group(group),
                        iris_client_core::Draft::message(&text, None, None),
                        Some(&text),
                    );
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn refused(&mut self, purpose: &Purpose, refusal: Refusal) {
        if !matches!(
            purpose,
            Purpose::Quiet | Purpose::Group(_) | Purpose::Members | Purpose::Receipts { shown: false, .. }
        ) {
            self.show_error(t!("refused", reason = describe_refusal(refusal)));
        }
    }

    fn list(&mut self, items: &[ConversationSummary]) {
        for item in items {
            let target = item.with.target(item.conversation);
            let thread = self.threads.entry(item.conversation).or_insert_with(|| Thread::new(target));
            thread.summarise(item);
            if thread.preview.is_empty() {
                self.stale_previews.insert(item.conversation);
            }
        }
        self.correct_opened();
        let unread_of = |thread: &Thread| (thread.unread > 0).then_some(Seq(thread.read.0 + 1));
        match self.open {
            None => {
                self.selected = self.order().first().copied();
            }
            Some(open) => {
                if let Some(thread) = self.threads.get_mut(&open) {
                    thread.unread_from = thread.unread_from.or(unread_of(thread));
                }
            }
        }
        self.watch();
        self.mark_read();
    }

    fn receipts(&mut self, purpose: &Purpose, seq: Seq, page: &ReceiptPage) {
        let Purpose::Receipts { conversation, shown } = purpose else { return }; // No other query has this answer.
        self.take_receipts(*conversation, seq, page);
        if *shown {
            self.panel = Some(Panel::receipts(seq, page));
        }
    }

    /// Updates the displayed delivery state of the message `seq` from the list of its receipts. In a group, a message
    /// counts as delivered only when all members have received it.
    fn take_receipts(&mut self, id: ConversationId, seq: Seq, page: &ReceiptPage) {
        let Some(thread) = self.threads.get_mut(&id) else { return }; // Replaced, see `correct_opened`.
        let is_group = thread.is_group();
        let is_whole = page.members > 0 && page.recipients.len() as u64 >= u64::from(page.members);
        if is_group && !is_whole {
            let counted = thread.counted.filter(|counted| counted.seq == seq);
            if counted.is_none() && page.delivered > 0 {
                thread.counted = Some(iris_client::GroupReceipt {
                    group: id,
                    seq,
                    delivered: page.delivered,
                    read: page.read,
                    members: page.members,
                    all_members: thread.marks,
                    at: self.calendar.now,
                });
            }
            return;
        }
        let least = page.recipients.iter().map(|(_, marks)| *marks).reduce(|one, other| {
            iris_client::ReceiptMarkers {
                delivered: one.delivered.min(other.delivered),
                read: one.read.min(other.read),
            }
        });
        if let Some(least) = least {
            thread.marks = thread.marks.merged(least);
        }
    }
}

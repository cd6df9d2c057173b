//! Handles the answers to queries.

use iris_client::{
    ClientEvent, ConversationId, ConversationSummary, ErrorCode, ReceiptPage, Refusal, Seq, Target,
};

use super::super::damage::DamageSearch;
use super::super::effect::Purpose;
use super::super::panel::Panel;
use super::super::thread::Thread;
use super::{App, Notice, page};

impl App {
    pub(super) fn answer(&mut self, event: ClientEvent) {
        let purpose = event.answers().and_then(|number| self.purposes.remove(&number));
        let Some(purpose) = purpose else { return }; // One page of a history. The end has the same number.
        if matches!(purpose, Purpose::Preview(_)) {
            return self.load_preview();
        }
        match event {
            ClientEvent::Encryption(event) => self.encryption_answer(event, &purpose),
            ClientEvent::QueryFailed { refusal, .. } => self.refused(&purpose, refusal),
            ClientEvent::HistoryEnd { with, more, .. } => self.loaded(&with, more, &purpose),
            ClientEvent::Conversations { items, .. } => self.list(&items),
            ClientEvent::Devices { items, .. } => {
                let calendar = self.calendar.clone();
                let at = |item: &iris_client::DeviceSummary| {
                    format!("last here {}", calendar.ago(item.last_login))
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
            ClientEvent::GroupCreated { group, .. } => self.open_target(Target::Group(group)),
            ClientEvent::GroupChanged { seq: None, .. } => self.show_notice("It was so already."),
            ClientEvent::GroupChanged { .. } | ClientEvent::Done { .. } => {
                if let Purpose::Change(done) = purpose {
                    self.show_notice(done);
                }
            }
            _ => {}
        }
    }

    fn refused(&mut self, purpose: &Purpose, refusal: Refusal) {
        match purpose {
            Purpose::Newest(id) | Purpose::Older(id) | Purpose::PastDamage(id, _) => {
                if refusal.code == ErrorCode::DataCorrupt
                    && let Some(search) = self.next_search(*id, purpose)
                {
                    return self.search(*id, search);
                }
                if let Some(thread) = self.threads.get_mut(id) {
                    // The server refuses to return the history. The conversation counts as loaded, so that the query is
                    // not repeated.
                    (thread.is_loading, thread.is_loaded) = (false, true);
                    // The newest messages are also requested after each reconnect. Older ones can still be loaded then.
                    thread.has_more &= matches!(purpose, Purpose::Newest(_)) && !thread.messages.is_empty();
                    if let Purpose::PastDamage(_, search) = purpose {
                        thread.lost.extend(search.last_lost());
                    }
                }
            }
            Purpose::Quiet | Purpose::Group(_) | Purpose::Receipts { shown: false, .. } => {}
            _ => {
                self.notice = Some(Notice {
                    text: format!("Refused: {}", crate::refusal::reason(refusal)),
                    is_error: true,
                })
            }
        }
    }

    /// Returns the next step of the search for readable messages, after the server has refused a history page with
    /// `data_corrupt`. Starts a new search if none is running. Returns `None` if there is nothing left to search.
    fn next_search(&self, id: ConversationId, purpose: &Purpose) -> Option<DamageSearch> {
        let thread = self.threads.get(&id)?;
        match purpose {
            Purpose::PastDamage(_, search) => search.refused(),
            Purpose::Older(_) => {
                thread.messages.first_key_value().map(|(first, _)| DamageSearch::new(*first))
            }
            _ => thread.messages.is_empty().then(|| DamageSearch::new(Seq(thread.newest.0 + 1))),
        }
    }

    fn search(&mut self, id: ConversationId, search: DamageSearch) {
        let Some(thread) = self.threads.get_mut(&id) else { return }; // Replaced, see `correct_opened`.
        // The conversation counts as loaded, so that messages that arrive during the search are added.
        (thread.is_loading, thread.is_loaded) = (true, true);
        let (with, (from, limit)) = (thread.target.clone(), search.query());
        self.ask(page(with, from, limit), Purpose::PastDamage(id, search));
    }

    fn loaded(&mut self, with: &Target, more: bool, purpose: &Purpose) {
        let id = with.conversation(&self.me);
        if let Purpose::PastDamage(_, search) = purpose
            && search.is_probe()
        {
            return self.search(id, search.found());
        }
        let Some(thread) = self.threads.get_mut(&id) else { return }; // Replaced, see `correct_opened`.
        let was_loaded = std::mem::replace(&mut thread.is_loaded, true);
        thread.is_loading = false;
        if matches!(purpose, Purpose::Older(_) | Purpose::PastDamage(..)) || !was_loaded {
            thread.has_more = more;
        }
        if let Purpose::PastDamage(_, search) = purpose {
            thread.lost.extend(search.last_lost());
        }
        if matches!(purpose, Purpose::Newest(_)) {
            self.ask_receipts(id, false);
        }
        self.mark_read();
    }

    fn list(&mut self, items: &[ConversationSummary]) {
        for item in items {
            let target = item.with.target(item.conversation);
            let thread = self.threads.entry(item.conversation).or_insert_with(|| Thread::new(target));
            thread.summarise(item, &self.me);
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
        if !self.purposes.values().any(|purpose| matches!(purpose, Purpose::Preview(_))) {
            self.load_preview();
        }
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

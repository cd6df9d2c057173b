//! Decides when a vnode is purged, and which of its runs the purge rewrites.
//!
//! No index says which run has a body. The [`PurgeRow`]s name the days on which removed messages were sent instead, and
//! the purge rewrites all runs of those days.

use std::collections::BTreeSet;
use std::sync::Arc;

use iris_server_limits::{PURGE_DELAY_DAYS, REMOVAL_ROWS_MAX};
use iris_tables::{RunMeta, Table, Window};
use iris_types::{Attributes, ConversationId, RemovedMessage, Timestamp, VnodeId};

use crate::removal::{Redaction, Removals};
use crate::restored::{RestoredHorizon, RestoredRemovals, days_of};
use crate::rows::PurgeRow;
use crate::settled::SettledTime;

/// The committed [`PurgeRow`]s of one vnode. They stay in memory, so that no read has to look for them.
#[derive(Debug, Default)]
pub struct PurgeRows {
    removals: Arc<Removals>,
    /// Day and period of each [`PurgeRow::Expiry`].
    expiries: BTreeSet<(Window, Window)>,
    retention: Option<Window>,
    /// The set that all vnodes share. It is no row.
    restored: Arc<RestoredRemovals>,
    /// This vnode's horizons in that set. They end with their purge, because they would otherwise take the messages that are
    /// sent later, while the clock is behind.
    horizons: Vec<RestoredHorizon>,
    /// Greatest number in a [`PurgeRow::Restored`].
    purged_batches: u32,
}

/// The time by which messages count as expired, and the retention that applies then.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cutoff {
    pub now: Timestamp,
    pub retention_days: Option<u32>,
}

/// A [`Cutoff`] by which messages may be destroyed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FinalCutoff {
    pub now: SettledTime,
    pub retention_days: Option<u32>,
}

/// The work of one purge.
#[derive(Debug)]
pub struct PurgePlan {
    pub redaction: Redaction,
    /// First and last day of each span in which removed messages were sent.
    spans: BTreeSet<(Window, Window)>,
    /// `true` if only the table Pending is rewritten.
    is_sweep: bool,
    /// Rows to drop at the end.
    pub done: Vec<PurgeRow>,
    /// Row to add after that. `None` without a retention.
    pub retention: Option<PurgeRow>,
    /// Another row to add. `None` unless this is the first purge after a restore.
    pub restored: Option<PurgeRow>,
}

impl From<FinalCutoff> for Cutoff {
    fn from(cutoff: FinalCutoff) -> Self {
        Self { now: cutoff.now.get(), retention_days: cutoff.retention_days }
    }
}

impl Cutoff {
    /// Returns the time before which messages are older than the retention, if there is one.
    fn retained_from(self) -> Option<Timestamp> {
        let length = Window(self.retention_days?).start();
        Some(Timestamp(self.now.millis_since(length)))
    }
}

impl PurgeRows {
    /// Adds a committed row, or drops it if it `is_done`.
    pub fn set(&mut self, row: PurgeRow, is_done: bool) {
        match (row, is_done) {
            (PurgeRow::Removal { message, id, at }, false) => {
                Arc::make_mut(&mut self.removals).insert((message, at), id);
            }
            (PurgeRow::Removal { message, at, .. }, true) => {
                Arc::make_mut(&mut self.removals).remove(&(message, at));
            }
            (PurgeRow::Expiry { day, period }, false) => {
                self.expiries.insert((day, period));
            }
            (PurgeRow::Expiry { day, period }, true) => {
                self.expiries.remove(&(day, period));
            }
            (PurgeRow::Retention { before }, false) => self.retention = Some(before),
            (PurgeRow::Retention { .. }, true) => self.retention = None,
            (PurgeRow::Restored { batches }, _) => {
                self.purged_batches = self.purged_batches.max(batches);
                self.horizons.retain(|one| one.batch >= batches);
            }
        }
    }

    /// Gives the rows of `vnode` the removals that restores have stored.
    pub fn set_restored(&mut self, vnode: VnodeId, restored: &Arc<RestoredRemovals>) {
        self.restored = Arc::clone(restored);
        self.horizons = restored.horizons(vnode).to_vec();
        self.horizons.retain(|one| one.batch >= self.purged_batches);
    }

    /// Returns the latest horizon of the purges up to `now` that a restore has undone.
    #[must_use]
    pub fn horizon(&self, now: Timestamp) -> Option<Timestamp> {
        self.horizons.iter().filter(|one| one.at <= now).map(|one| one.horizon.before).max()
    }

    /// Returns `true` if a restore has brought bodies back that no purge has looked for yet.
    #[must_use]
    pub fn has_restored_bodies(&self) -> bool {
        self.purged_batches < self.restored.batches
    }

    /// Returns the number of removal rows.
    #[must_use]
    pub fn removal_count(&self) -> usize {
        self.removals.len()
    }

    /// Returns `true` if a removal row names this message of a conversation.
    #[must_use]
    pub fn has_removal(&self, conversation: ConversationId, name: RemovedMessage) -> bool {
        self.redaction(Cutoff::default()).removed_ids((conversation, name.seq)).any(|id| id == name.id)
    }

    /// Returns `true` if there are so many removal rows that the purge must not wait.
    #[must_use]
    pub fn is_crowded(&self) -> bool {
        self.removals.len() >= REMOVAL_ROWS_MAX / 2
    }

    #[must_use]
    pub fn redaction(&self, cutoff: Cutoff) -> Redaction {
        let retained_from = cutoff.retained_from().max(self.horizon(cutoff.now)).unwrap_or_default();
        let restored = (self.restored.batches > 0).then(|| Arc::clone(&self.restored));
        Redaction { removals: Arc::clone(&self.removals), restored, now: cutoff.now, retained_from }
    }

    /// Returns the rows that the vnode needs when it stores or delivers a message with `attributes` at the time `now`.
    #[must_use]
    pub fn rows_for(
        &self,
        conversation: ConversationId,
        sent_at: Timestamp,
        attributes: &Attributes,
        now: Timestamp,
        settled: SettledTime,
    ) -> Vec<PurgeRow> {
        let mut rows = Vec::new();
        for removed in &attributes.removes {
            rows.push(PurgeRow::Removal { message: (conversation, removed.seq), id: removed.id, at: now });
        }
        if let Some(expires_at) = attributes.expires_at {
            // A purge under way may drop the rows of past days, so a message that arrives late gets that of today.
            let day = Window::of(expires_at.max(settled.get()));
            let period = Table::Messages.window(Window::of(sent_at));
            if !self.expiries.contains(&(day, period)) {
                rows.push(PurgeRow::Expiry { day, period });
            }
        }
        rows
    }

    /// Returns for how many days the body that was removed first has waited for the purge, or 0 if none waits.
    /// `today` is the day of the wall clock.
    #[must_use]
    pub fn days_waited(&self, today: Window, cutoff: Cutoff) -> u32 {
        // A row that is dated ahead stems from a wrong clock, and must not wait for its date.
        let removals = self.removals.keys().map(|(_, at)| today.0.abs_diff(Window::of(*at).0));
        let expiry = self.expiries.first().map(|(day, _)| Window::of(cutoff.now).0.saturating_sub(day.0));
        let retention = cutoff.retained_from().map(|from| match self.retention {
            Some(before) if before <= Window::of(from) => Window::of(from).0 - before.0,
            // The retention is new or longer than before.
            _ => PURGE_DELAY_DAYS,
        });
        removals.chain(expiry).chain(retention).max().unwrap_or(0)
    }

    /// Returns the plan of a purge of all bodies that are removed by `cutoff`.
    #[must_use]
    pub fn plan(&self, cutoff: FinalCutoff) -> PurgePlan {
        let cutoff = Cutoff::from(cutoff);
        let mut spans = BTreeSet::new();
        let mut done = Vec::new();
        for (&(message, at), &id) in self.removals.iter() {
            spans.insert(days_of(id));
            done.push(PurgeRow::Removal { message, id, at });
        }
        for &(day, period) in self.expiries.iter().take_while(|(day, _)| *day < Window::of(cutoff.now)) {
            spans.insert((period, Table::Messages.last_day(period)));
            done.push(PurgeRow::Expiry { day, period });
        }
        let retained_from = cutoff.retained_from().map(Window::of);
        if let Some(last) = retained_from {
            spans.insert((self.retention.unwrap_or_default().min(last), last));
            done.extend(self.retention.map(|before| PurgeRow::Retention { before }));
        }
        let retention = retained_from.map(|before| PurgeRow::Retention { before });
        let restored =
            self.has_restored_bodies().then(|| PurgeRow::Restored { batches: self.restored.batches });
        spans.extend(self.restored.spans(self.purged_batches));
        if let Some(last) = self.horizon(cutoff.now).map(Window::of) {
            spans.insert((self.retention.unwrap_or_default().min(last), last));
        }
        PurgePlan { redaction: self.redaction(cutoff), spans, is_sweep: false, done, retention, restored }
    }

    /// Returns the plan of a sweep: a purge that only rewrites the table Pending, which drops the confirmed forwards.
    #[must_use]
    pub fn sweep(&self) -> PurgePlan {
        let redaction = self.redaction(Cutoff::default());
        PurgePlan {
            redaction,
            spans: BTreeSet::new(),
            is_sweep: true,
            done: Vec::new(),
            retention: None,
            restored: None,
        }
    }
}

impl PurgePlan {
    /// Returns `true` if the run may contain a removed body, or a preview of one.
    #[must_use]
    pub fn concerns(&self, run: &RunMeta) -> bool {
        match run.table {
            Table::Messages | Table::Inbox => {
                let last_day = run.table.last_day(run.window);
                self.spans.iter().any(|(first, last)| *first <= last_day && run.window <= *last)
            }
            Table::ConversationLists => !self.is_sweep,
            Table::Pending => true,
            Table::MessageIds
            | Table::Users
            | Table::Conversations
            | Table::KeyEvents
            | Table::UserKeys
            | Table::Files => false,
        }
    }
}

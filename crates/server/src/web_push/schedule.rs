//! Decides when a user is notified of which message. Time is an argument.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::{
    ARRIVALS_MAX, ARRIVALS_OF_USER_MAX, NOTIFICATION_DELAY_MS, NOTIFICATION_INTERVAL_MS,
};
use iris_types::{Monotonic, UserId};
use iris_worker::Arrival;

/// Messages that wait for their notification. Each user gets one notification at a time, with a pause after it.
#[derive(Default)]
pub(super) struct Schedule {
    users: BTreeMap<UserId, Waiting>,
    /// The `timer` of each user who has one.
    timers: BTreeSet<(Monotonic, UserId)>,
    /// Number of the messages of all users.
    arrivals: usize,
}

/// The waiting messages of one user.
#[derive(Default)]
struct Waiting {
    /// Messages in the order of their arrival, each with the time at which it is due. Of one conversation only the first
    /// and the newest are kept. The first keeps a lively conversation from putting its notification off for ever.
    arrivals: Vec<(Monotonic, Box<Arrival>)>,
    /// End of the pause after the last notification.
    paused_until: Monotonic,
    /// Time at which a message is due, or at which the user is forgotten. `None` while a notification is prepared.
    timer: Option<Monotonic>,
}

impl Schedule {
    /// Adds a message. Returns `false` if this or an older message is dropped, because too many wait.
    pub(super) fn add(&mut self, mut arrival: Box<Arrival>, now: Monotonic) -> bool {
        let (user, is_new) = (arrival.user.clone(), !self.users.contains_key(&arrival.user));
        if self.arrivals >= ARRIVALS_MAX || is_new && self.users.len() >= ARRIVALS_MAX {
            return false;
        }
        let waiting = self.users.entry(user.clone()).or_default();
        let own = &mut waiting.arrivals;
        // The notification of this message may take the place of those before it, so it keeps their mention.
        let earlier = own.iter().filter(|(_, one)| one.shares_notification(&arrival));
        arrival.mention = earlier.fold(arrival.mention, |mention, (_, one)| mention.max(one.mention));
        let replaced = (0..own.len()).filter(|at| own[*at].1.shares_notification(&arrival)).nth(1);
        let is_full = replaced.is_none() && own.len() >= ARRIVALS_OF_USER_MAX;
        match replaced.or(is_full.then_some(0)) {
            Some(at) => drop(own.remove(at)),
            None => self.arrivals += 1,
        }
        own.push((
            now.plus_millis(if arrival.is_user_connected { NOTIFICATION_DELAY_MS } else { 0 }),
            arrival,
        ));
        if is_new || waiting.timer.is_some() {
            self.set_timer(&user);
        }
        !is_full
    }

    /// Returns the time at which [`Self::take_due`] has to be called.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.timers.first().map(|(at, _)| *at)
    }

    /// Returns the newest due message of the conversation that has waited longest, for any user. No further message of that
    /// user is returned before [`Self::finish`].
    pub(super) fn take_due(&mut self, now: Monotonic) -> Option<Box<Arrival>> {
        while self.deadline()? <= now {
            let (_, user) = self.timers.pop_first()?;
            let waiting = self.users.get_mut(&user)?;
            let mut due = waiting.arrivals.iter().filter(|(at, _)| *at <= now).map(|(_, arrival)| arrival);
            let Some(first) = due.next() else {
                self.users.remove(&user);
                continue;
            };
            let newest = due.rfind(|one| one.shares_notification(first)).unwrap_or(first).clone();
            let before = waiting.arrivals.len();
            waiting.arrivals.retain(|(_, one)| !one.shares_notification(&newest) || one.seq > newest.seq);
            (self.arrivals, waiting.timer) = (self.arrivals - (before - waiting.arrivals.len()), None);
            return Some(newest);
        }
        None
    }

    /// Ends the work on the user's last message. A pause begins only if a device is notified.
    pub(super) fn finish(&mut self, user: &UserId, is_notified: bool, now: Monotonic) {
        if let Some(waiting) = self.users.get_mut(user).filter(|_| is_notified) {
            waiting.paused_until = now.plus_millis(NOTIFICATION_INTERVAL_MS);
        }
        self.set_timer(user);
    }

    fn set_timer(&mut self, user: &UserId) {
        if let Some(waiting) = self.users.get_mut(user) {
            let due = waiting.arrivals.iter().map(|(at, _)| *at).min();
            let at = due.unwrap_or_default().max(waiting.paused_until);
            if let Some(former) = waiting.timer.replace(at) {
                self.timers.remove(&(former, user.clone()));
            }
            self.timers.insert((at, user.clone()));
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{ConversationId, Offset, Seq};

    use super::*;

    fn arrival(user: &str, chat: u8, seq: u64, is_user_connected: bool) -> Box<Arrival> {
        let (user, from) = (UserId::new(user).unwrap(), UserId::new("ben").unwrap());
        let (conversation, with) = (ConversationId([chat; 16]), from.clone().into());
        Box::new(Arrival {
            user,
            conversation,
            seq: Seq(seq),
            is_deletion: false,
            offset: Offset(seq),
            mention: Seq::ZERO,
            from,
            with,
            is_user_connected,
        })
    }

    #[test]
    fn message_that_takes_the_place_of_a_mention_keeps_it() {
        let mut schedule = Schedule::default();
        schedule.add(Box::new(Arrival { mention: Seq(1), ..*arrival("anna", 0, 1, false) }), Monotonic(0));
        schedule.add(arrival("anna", 0, 2, false), Monotonic(0));
        assert_eq!(schedule.take_due(Monotonic(0)).map(|due| (due.seq, due.mention)), Some((Seq(2), Seq(1))));
    }

    #[test]
    fn deletion_and_message_do_not_take_the_place_of_each_other() {
        let (mut schedule, now) = (Schedule::default(), Monotonic(0));
        let expected = [(Seq(2), false), (Seq(1), true)];
        for (seq, is_deletion) in expected {
            schedule.add(Box::new(Arrival { is_deletion, ..*arrival("anna", 0, seq.0, false) }), now);
        }
        for one in expected {
            let due = schedule.take_due(now).unwrap();
            assert_eq!((due.seq, due.is_deletion), one);
            schedule.finish(&due.user, false, now);
        }
    }

    /// Gives anna messages, each as second, chat and seq. Returns the notifications in the same form. Chat 0 is muted.
    fn notified(messages: &[(u64, u8, u64)], is_connected: bool) -> Vec<(u64, u8, u64)> {
        let (mut schedule, mut sent) = (Schedule::default(), Vec::new());
        for second in 0..400 {
            let now = Monotonic(second * 1_000);
            for (_, chat, seq) in messages.iter().filter(|(at, ..)| *at == second) {
                schedule.add(arrival("anna", *chat, *seq, is_connected), now);
            }
            while let Some(due) = schedule.take_due(now) {
                let chat = due.conversation.0[0];
                sent.extend((chat != 0).then_some((second, chat, due.seq.0)));
                schedule.finish(&due.user, chat != 0, now);
            }
        }
        assert!(schedule.users.is_empty() && schedule.timers.is_empty() && schedule.arrivals == 0);
        sent
    }

    #[test]
    fn notifications_are_five_seconds_apart_and_tell_the_newest_message_of_each_chat() {
        let messages = [(0, 1, 1), (1, 1, 2), (2, 0, 1), (2, 2, 1), (3, 1, 3), (4, 1, 4), (30, 1, 5)];
        assert_eq!(notified(&messages, false), [(0, 1, 1), (5, 1, 4), (10, 2, 1), (30, 1, 5)]);
    }

    #[test]
    fn connected_user_has_ten_seconds_for_each_message_also_in_a_lively_chat() {
        let messages: Vec<_> = (0..16).map(|second| (second, 1, second + 1)).collect();
        assert_eq!(notified(&messages, true), [(10, 1, 1), (20, 1, 11), (25, 1, 16)]);
    }

    #[test]
    fn user_whose_notification_is_prepared_holds_up_only_the_own_messages() {
        let (mut schedule, now) = (Schedule::default(), Monotonic(1));
        schedule.add(arrival("anna", 1, 1, false), now);
        let anna = schedule.take_due(now).unwrap().user;
        schedule.add(arrival("anna", 1, 2, false), now);
        schedule.add(arrival("carl", 1, 2, false), now);
        assert_eq!(schedule.take_due(now).unwrap().user.as_str(), "carl");
        assert_eq!(schedule.take_due(now), None);
        schedule.finish(&anna, false, now);
        assert_eq!(schedule.take_due(now).unwrap().user, anna);
    }

    #[test]
    fn waiting_messages_are_bounded_and_a_user_keeps_the_newest() {
        let messages: Vec<_> = (1..=40).map(|chat| (0, chat, 1)).collect();
        let chats: Vec<u8> = notified(&messages, false).into_iter().map(|(_, chat, _)| chat).collect();
        assert_eq!(chats, (9..=40).collect::<Vec<_>>());
        let mut schedule = Schedule::default();
        let add = |number: &usize| schedule.add(arrival(&format!("u{number}"), 1, 1, false), Monotonic(1));
        assert_eq!((0..=ARRIVALS_MAX).filter(add).count(), ARRIVALS_MAX);
    }
}

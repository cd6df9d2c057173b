//! Subscriptions to notifications by Web Push, and the choice of the devices that get one.
//!
//! A subscription is a part of a session, so everything that ends the session ends it, too.

use iris_server_limits::SESSION_IDLE_MS_MAX;
use iris_types::{ConversationId, DeviceId, Flags, Offset, Seq, Timestamp, UserId};

use super::state::{Account, SecretHash, Subscription};
use crate::{UserConversation, UserState};

/// A call about the notifications of one user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotificationCall {
    /// Gives the session with this secret a subscription, which replaces an earlier one.
    Subscribe { secret: SecretHash, subscription: Subscription },
    /// Removes the subscription of the session with this secret.
    Unsubscribe { secret: SecretHash },
    /// Tells the session with this secret if the user has a subscription with this endpoint.
    Find { secret: SecretHash, endpoint: String },
    /// Reads the subscriptions of all sessions, for the session with this secret. The core sends each a test, and the
    /// edge gets only the results.
    Test { secret: SecretHash },
    /// Reads the subscriptions of the devices that have to be told of the message `seq`, which the inbox has at `offset`.
    Select { conversation: ConversationId, seq: Seq, offset: Offset, mention: Mention },
    /// Removes a subscription that its push service does not know any more.
    Forget { subscription: Subscription },
}

/// Seq of the last message that mentions the user, up to the one that is told, or 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mention(pub Seq);

/// Devices of a user that get a notification or a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Audience {
    pub user: UserId,
    /// Number of unread messages in the conversation, up to the one that is told. 0 for a test.
    pub unread: u32,
    pub subscribed: Vec<Subscriber>,
    /// Devices that have a session but no subscription. Only a test lists them.
    pub others: Vec<DeviceId>,
}

/// A device with its subscription.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subscriber {
    pub device: DeviceId,
    pub subscription: Subscription,
}

/// Result of a test for one device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TestResult {
    pub device: DeviceId,
    /// `None` if the device has no subscription.
    pub outcome: Option<NotificationOutcome>,
}

/// End of an attempt to send a notification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotificationOutcome {
    /// The push service has accepted the notification.
    Sent,
    /// The push service does not know the subscription any more, so it is removed.
    Gone,
    /// The push service has answered with an error or a redirect.
    Refused,
    /// The push service was not found, has no valid certificate, or has not answered in time.
    Unreachable,
    /// The server's configuration forbids the request.
    NotAllowed,
    /// Too many notifications were waiting, or the subscriptions could not be read.
    Dropped,
}

impl NotificationCall {
    /// Returns `true` if only a core may make this call.
    #[must_use]
    pub const fn is_for_cores(&self) -> bool {
        matches!(self, Self::Select { .. } | Self::Forget { .. })
    }
}

impl NotificationOutcome {
    pub const ALL: [Self; 6] =
        [Self::Sent, Self::Gone, Self::Refused, Self::Unreachable, Self::NotAllowed, Self::Dropped];

    /// Returns the stable name that the API and the metrics use.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Gone => "gone",
            Self::Refused => "refused",
            Self::Unreachable => "unreachable",
            Self::NotAllowed => "not_allowed",
            Self::Dropped => "dropped",
        }
    }
}

impl Account {
    /// Returns `true` if a session has a subscription.
    #[must_use]
    pub fn has_subscriptions(&self) -> bool {
        self.sessions.iter().any(|session| session.subscription.is_some())
    }

    /// Sets or removes the subscription of the session with this secret. Returns `true` if that changes something.
    pub(super) fn subscribe(&mut self, secret: SecretHash, new: Option<&Subscription>) -> bool {
        let mut has_changed = false;
        for session in &mut self.sessions {
            let old = session.subscription.as_deref();
            // A browser that signs in as a new device keeps its endpoint, and must not be notified twice.
            let is_moved = old.zip(new).is_some_and(|(old, new)| old.endpoint == new.endpoint);
            let wanted = if session.secret == secret { new } else { old.filter(|_| !is_moved) };
            if wanted != old {
                (session.subscription, has_changed) = (wanted.cloned().map(Box::new), true);
            }
        }
        has_changed
    }

    /// Removes a subscription unless it was replaced meanwhile. Returns `true` if it was there.
    pub(super) fn forget(&mut self, gone: &Subscription) -> bool {
        let mut subscriptions = self.sessions.iter_mut().map(|session| &mut session.subscription);
        subscriptions.any(|own| own.take_if(|own| own.endpoint == gone.endpoint).is_some())
    }
}

impl Audience {
    /// Returns all devices of the user whose sessions are valid at `now`.
    pub(super) fn all(state: &UserState, user: &UserId, now: Timestamp) -> Self {
        let mut audience = Self { user: user.clone(), unread: 0, subscribed: Vec::new(), others: Vec::new() };
        let sessions = state.account.iter().filter(|one| !one.is_suspended).flat_map(|one| &one.sessions);
        for session in sessions.filter(|session| now.millis_since(session.used_at) <= SESSION_IDLE_MS_MAX) {
            let device = session.device.clone();
            match session.subscription.as_deref().cloned() {
                Some(subscription) => audience.subscribed.push(Subscriber { device, subscription }),
                None => audience.others.push(device),
            }
        }
        audience
    }

    /// Returns the devices that have to be told of the message `seq`, which the inbox has at `offset`: those that have
    /// not acknowledged it. Later messages are not counted as unread, because the notification names the sender of this one
    /// as the last. In the user's quiet hours there are none.
    ///
    /// A connection proves nothing, because a phone that is put away keeps it open until it times out.
    #[must_use]
    pub fn of_message(
        (state, user): (&UserState, &UserId),
        conversation: &UserConversation,
        (seq, offset): (Seq, Offset),
        Mention(mention): Mention,
        now: Timestamp,
    ) -> Self {
        let is_quiet = state.quiet_hours.as_ref().is_some_and(|hours| hours.is_quiet(now));
        let is_wanted = conversation.read < seq
            && !is_quiet
            && !is_silenced(conversation, conversation.read < mention, now);
        let has_it = |device: &DeviceId| {
            let device = state.devices.as_ref().and_then(|devices| devices.device(device));
            device.is_some_and(|device| device.acknowledged >= offset)
        };
        let mut audience = Self::all(state, user, now);
        audience.subscribed.retain(|one| is_wanted && !has_it(&one.device));
        let unread = u32::try_from(conversation.unread(seq)).unwrap_or(u32::MAX);
        Self { unread, others: Vec::new(), ..audience }
    }
}

/// Returns `true` if the user has blocked the other member of the conversation, or has muted it. A mention gets through a
/// mute unless the user has muted mentions, too.
#[must_use]
pub const fn is_silenced(conversation: &UserConversation, is_mentioned: bool, now: Timestamp) -> bool {
    let flags = conversation.flags.at(now);
    let gets_through = is_mentioned && !flags.has(Flags::MENTIONS_MUTED);
    flags.has(Flags::BLOCKED) || flags.has(Flags::MUTED) && !gets_through
}

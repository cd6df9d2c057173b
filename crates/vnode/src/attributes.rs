//! Rules for the attributes of a message: the right to set the timer, the time of expiry, the mention of all members, and the
//! comparison of retries.

use iris_server_limits::RETENTION_DAYS_MAX;
use iris_tables::Window;
use iris_types::limits::MENTION_OF_ALL_MEMBERS_MAX;
use iris_types::{Body, BodyKind, ErrorCode, MENTION_OF_ALL, Role, Stub, Timer, Timestamp, UserId};

use crate::conversation::{Author, Conversation, Members};
use crate::{ChunkNumber, Event, rows};

/// Checks that `author`, who may write in the conversation, has the rights that the attributes of `body` need.
pub(crate) fn check_attributes(
    conversation: &Conversation,
    author: &Author,
    body: &Body,
) -> Result<(), ErrorCode> {
    if body.attributes().timer.is_some()
        && let (Some(group), Author::Member(user)) = (conversation.group(), author)
        && group.role(user) == Some(Role::Member)
    {
        return Err(ErrorCode::NotAllowed);
    }
    Ok(())
}

/// Returns `body` as the conversation stores it: with the earliest of the ends that its sender, the timer and the
/// retention give it. A change of the timer never expires. A quiet message has the end of its target, which its sender
/// knows. Plain text gets no end from the retention, which the server applies to it all the same.
pub(crate) fn stamp(
    conversation: &Conversation,
    body: Body,
    retention_days: Option<u32>,
    now: Timestamp,
) -> Body {
    let sent = body.attributes();
    let is_ordinary = !sent.quiet && sent.timer.is_none();
    let ends_on_devices = body.kind() == BodyKind::ENCRYPTED || body.is_notice();
    let is_retained = retention_days.is_some() && is_ordinary && ends_on_devices;
    let by_timer = conversation.timer().end(now).filter(|_| is_ordinary);
    if sent.expires_at.is_none() && by_timer.is_none() && !is_retained {
        return body;
    }
    let latest = now.plus_millis(Window(retention_days.unwrap_or(RETENTION_DAYS_MAX)).start().0);
    let mut stamped = sent.clone();
    stamped.expires_at = Some(sent.expires_at.into_iter().chain(by_timer).fold(latest, Timestamp::min));
    body.with_attributes(stamped)
}

/// Returns `body` with the attribute `mentions_all` if it mentions `all` in a group where that means everybody: nobody there has
/// this name, and the group is small or the author is an admin. Other messages are not refused, because a text may contain any word.
pub(crate) fn with_mention_of_all(conversation: &Conversation, author: &Author, body: Body) -> Body {
    let is_all = |name: &UserId| name.as_str().eq_ignore_ascii_case(MENTION_OF_ALL);
    let sent = body.attributes();
    if sent.mentions.iter().any(is_all)
        && !sent.quiet
        && let Some(group) = conversation.group()
        && let Author::Member(user) = author
        && (group.joined <= MENTION_OF_ALL_MEMBERS_MAX || group.role(user) != Some(Role::Member))
        && !group.members().any(|(member, _)| is_all(member))
    {
        let mut stamped = sent.clone();
        stamped.mentions_all = true;
        return body.with_attributes(stamped);
    }
    body
}

/// Returns `true` if `retry` is the body with which the message `stored` was sent.
///
/// The server may have set or lowered `expires_at`, may have left pairs out of `removes`, and may have replaced
/// the body by a stub. Mentions are not compared, because a client leaves them out for a server that has not finished its
/// upgrade.
pub(crate) fn is_retry_of(stored: &Body, retry: &Body) -> bool {
    let first = stored.attributes();
    let again = retry.attributes();
    let has_same_content = match stored.as_stub() {
        Some(stub) => stub == Stub::of(retry),
        None => stored.kind() == retry.kind() && stored.bytes() == retry.bytes() && first.file == again.file,
    };
    let has_same_end =
        again.expires_at.is_none_or(|end| first.expires_at.is_some_and(|stored| stored <= end));
    has_same_content
        && has_same_end
        && (first.quiet, first.timer) == (again.quiet, again.timer)
        && (first.pin == again.pin || stored.as_stub().is_some())
        && first.removes.iter().all(|removed| again.removes.contains(removed))
}

impl Conversation {
    #[must_use]
    pub fn timer(&self) -> Timer {
        match &self.members {
            Members::Direct(direct) => direct.timer,
            Members::Group(group) => group.info.timer,
            Members::NotCreated => Timer::OFF,
        }
    }

    /// Returns the chunk that commits the current timer. Answers that tell the timer wait for it.
    #[must_use]
    pub fn timer_chunk(&self) -> ChunkNumber {
        let change =
            self.uncommitted.iter().rfind(|send| send.accepted.message.body.attributes().timer.is_some());
        change.map_or_else(ChunkNumber::default, |change| change.chunk)
    }

    /// Sets the timer, and returns the event that stores it. The caller commits it together with the message that has
    /// the attribute `timer`. `None` for a group that does not exist.
    pub fn set_timer(&mut self, timer: Timer) -> Option<Event> {
        match &mut self.members {
            Members::Direct(direct) => {
                direct.timer = timer;
                Some(Event::DirectMembers {
                    conversation: self.id,
                    members: rows::direct_members_value(direct),
                })
            }
            Members::Group(group) => {
                group.info.timer = timer;
                Some(Event::Group { group: self.id, info: group.info.encode() })
            }
            Members::NotCreated => None,
        }
    }
}

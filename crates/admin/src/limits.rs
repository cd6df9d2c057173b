//! The limits that an operator configures in `[limits]`, and that the organisation's settings can override.

use iris_server_limits as limits;
use iris_vnode::files::FileQuota;
use iris_vnode::token_bucket::Rate;
use serde::Deserialize;

/// Rate limits, the maximum size of groups, and the quotas for files.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Limits {
    /// Maximum number of connections per minute that one IP address may open without logging in. An IPv6 /64 network
    /// counts as one address.
    pub connections_per_minute: u32,
    /// Maximum number of logins per minute of one device.
    pub logins_per_minute: u32,
    /// Maximum number of failed logins per hour of one account.
    pub failed_logins_per_hour: u32,
    /// Maximum number of messages and group changes per minute that one user can send, from all devices together.
    pub messages_per_minute: u32,
    /// The same for one bot.
    pub bot_messages_per_minute: u32,
    /// Maximum number of messages that a user can send at once after a pause.
    pub messages_burst: u32,
    /// Maximum number of members and invited users of one group.
    pub group_members: u32,
    /// MiB of files that one user may upload in a day.
    pub file_mib_per_user_day: u32,
    /// MiB of files that one conversation may hold.
    pub file_mib_per_conversation: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            connections_per_minute: limits::CONNECTIONS_PER_MINUTE,
            logins_per_minute: limits::LOGINS_PER_MINUTE,
            failed_logins_per_hour: limits::FAILED_LOGINS_PER_HOUR,
            messages_per_minute: limits::MESSAGES_PER_MINUTE,
            bot_messages_per_minute: limits::BOT_MESSAGES_PER_MINUTE,
            messages_burst: limits::MESSAGES_BURST,
            group_members: limits::GROUP_MEMBERS_MAX as u32,
            file_mib_per_user_day: limits::FILE_MIB_PER_USER_DAY,
            file_mib_per_conversation: limits::FILE_MIB_PER_CONVERSATION,
        }
    }
}

impl Limits {
    /// Very high limits for development and benchmarks, where all clients connect from the same IP address.
    pub const HIGH: Self = Self {
        connections_per_minute: limits::RATE_MAX,
        logins_per_minute: limits::RATE_MAX,
        failed_logins_per_hour: limits::RATE_MAX,
        messages_per_minute: Rate::GENEROUS.per_minute,
        bot_messages_per_minute: Rate::GENEROUS.per_minute,
        messages_burst: Rate::GENEROUS.burst,
        group_members: limits::GROUP_MEMBERS_MAX as u32,
        file_mib_per_user_day: limits::FILE_MIB_PER_USER_DAY,
        file_mib_per_conversation: limits::FILE_MIB_PER_CONVERSATION,
    };

    pub const fn messages(self) -> Rate {
        Rate { per_minute: self.messages_per_minute, burst: self.messages_burst }
    }

    pub const fn bot_messages(self) -> Rate {
        Rate { per_minute: self.bot_messages_per_minute, burst: self.messages_burst }
    }

    pub const fn file_quota(self) -> FileQuota {
        FileQuota::of_mib(self.file_mib_per_user_day, self.file_mib_per_conversation)
    }

    pub const fn admission(self) -> iris_edge::AdmissionLimits {
        let Self { connections_per_minute, logins_per_minute, failed_logins_per_hour, .. } = self;
        iris_edge::AdmissionLimits { connections_per_minute, logins_per_minute, failed_logins_per_hour }
    }
}

impl std::fmt::Display for Limits {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{} connections a minute per address, {} failed logins an hour per account, {} messages a minute per user",
            self.connections_per_minute, self.failed_logins_per_hour, self.messages_per_minute
        )
    }
}

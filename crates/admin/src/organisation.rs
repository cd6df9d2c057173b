//! The organisation's settings: its name, and the limits about people. `iris admin` and the console share this.
//!
//! A limit that is set here takes precedence over `[limits]` in the configuration file.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use iris_server_limits::{
    DEFAULT_GROUPS_MAX, FILE_QUOTA_MIB_MAX, RATE_MAX, RETENTION_DAYS_MAX, RETENTION_DAYS_MIN,
};
use iris_types::ConversationId;
use iris_types::limits::GROUP_MEMBERS_HARD_MAX;
use iris_vnode::account::{AccountCall, AccountRefusal, DisplayName, HandleKey, InvalidDisplayName, Setting};
use serde::{Deserialize, Deserializer, Serialize};

use crate::addresses::Addresses;
use crate::audit::Action;
use crate::entrance::{Entrance, Failure};
use crate::limits::Limits;
use crate::operator::Operator;
use crate::settings_copy;
use crate::settings_reader::SettingsReader;

/// Key of the organisation's name.
pub const NAME: &str = "name";
/// Key of the setting that lets passwords bring the history back. Its values are [`ON`] and [`OFF`].
pub const PASSWORD_RECOVERY: &str = "password_recovery";
/// Key of the number of days after which the server removes messages. Without it, they are kept.
pub const RETENTION_DAYS: &str = Setting::RETENTION_DAYS;
pub const RETENTION_RANGE: RangeInclusive<u32> = RETENTION_DAYS_MIN..=RETENTION_DAYS_MAX;
pub const ON: &str = "on";
pub const OFF: &str = "off";

/// Beginning of the key of each default group. Its id follows.
pub(crate) const DEFAULT_GROUP: &str = "default_group.";
/// Key of the server's addresses. Only the server itself changes it.
const ADDRESSES: &str = "addresses";

/// A limit that administrators can change. `key` is also its key in the configuration file.
struct Limit {
    key: &'static str,
    title: &'static str,
    reason: &'static str,
    range: RangeInclusive<u32>,
    field: fn(&mut Limits) -> &mut u32,
}

static LIMITS: [Limit; 8] = [
    Limit {
        key: "messages_per_minute",
        title: "Messages a minute",
        reason: "Messages and changes of groups of one user, from all devices. It keeps a faulty program from flooding others.",
        range: 1..=RATE_MAX,
        field: |limits| &mut limits.messages_per_minute,
    },
    Limit {
        key: "messages_burst",
        title: "Messages at once",
        reason: "Messages that a user may send at once after a pause, such as those written while offline.",
        range: 1..=RATE_MAX,
        field: |limits| &mut limits.messages_burst,
    },
    Limit {
        key: "group_members",
        title: "Members of a group",
        reason: "Each message is stored for every member. A group that is larger already keeps its members, but gets no new ones.",
        range: 2..=GROUP_MEMBERS_HARD_MAX as u32,
        field: |limits| &mut limits.group_members,
    },
    Limit {
        key: "logins_per_minute",
        title: "Connections of a device a minute",
        reason: "It slows down a device that reconnects again and again. Each reload of the page counts as one.",
        range: 1..=RATE_MAX,
        field: |limits| &mut limits.logins_per_minute,
    },
    Limit {
        key: "failed_logins_per_hour",
        title: "Wrong passwords an hour",
        reason: "Attempts for one account from one address. It slows down guessing. Passkeys and signed-in devices are not affected.",
        range: 1..=RATE_MAX,
        field: |limits| &mut limits.failed_logins_per_hour,
    },
    Limit {
        key: "file_mib_per_user_day",
        title: "Uploads a day, in MiB",
        reason: "Files and pictures that one user may send in a day. With 0, nobody can send any.",
        range: 0..=FILE_QUOTA_MIB_MAX,
        field: |limits| &mut limits.file_mib_per_user_day,
    },
    Limit {
        key: "file_mib_per_conversation",
        title: "Files of a conversation, in MiB",
        reason: "All files and pictures in one chat. Deleted ones stop counting after a while, usually within an hour.",
        range: 0..=FILE_QUOTA_MIB_MAX,
        field: |limits| &mut limits.file_mib_per_conversation,
    },
    Limit {
        key: "bot_messages_per_minute",
        title: "Messages of a bot a minute",
        reason: "Messages and changes of groups of one bot. Bots have their own limit, because one bot writes to many people.",
        range: 1..=RATE_MAX,
        field: |limits| &mut limits.bot_messages_per_minute,
    },
];

/// The settings that are stored.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    texts: BTreeMap<String, String>,
    /// Keys for the user handles of passkeys. All nodes read them in the same order.
    pub handle_keys: Vec<HandleKey>,
}

/// The settings as administrators see them.
#[derive(Serialize, Deserialize)]
pub struct Report {
    pub name: Option<String>,
    pub limits: Vec<LimitReport>,
    /// `None` from a server of release 0.2.
    pub password_recovery: Option<bool>,
    /// `None` if messages are kept for ever.
    pub retention_days: Option<u32>,
}

#[derive(Serialize, Deserialize)]
pub struct LimitReport {
    pub key: String,
    title: String,
    pub reason: String,
    pub value: u32,
    /// Value of the configuration file, or the built-in one. It applies unless the limit `is_set`.
    pub default: u32,
    pub min: u32,
    pub max: u32,
    pub is_set: bool,
}

/// A change of some settings. An inner `None` removes one, so that its default applies.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Change {
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    pub name: Option<Option<String>>,
    #[serde(default)]
    pub limits: BTreeMap<String, Option<u32>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password_recovery: Option<bool>,
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<Option<u32>>,
}

/// Reason why a [`Change`] is refused.
#[derive(Debug)]
pub struct InvalidChange {
    /// Path of the wrong field, like `limits.group_members`.
    pub field: String,
    /// The rule that it breaks, as a sentence for people.
    pub rule: &'static str,
}

impl Settings {
    /// Reads the settings in the caller's cell, which may be a second behind the original.
    pub async fn read(operator: &impl Operator) -> Result<Self, AccountRefusal> {
        Ok(Self::of(&settings_copy::read(operator).await?))
    }

    /// Reads the original, for a caller that goes on to change it.
    pub async fn read_original(operator: &impl Operator) -> Result<Self, AccountRefusal> {
        Ok(Self::of(&operator.settings().await?))
    }

    fn of(list: &[Setting]) -> Self {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let mut settings = Self::default();
        for setting in list {
            if let Some(key) = HandleKey::of_setting(setting) {
                settings.handle_keys.push(key);
            } else {
                settings.texts.insert(text(&setting.name), text(&setting.value));
            }
        }
        settings
    }

    pub fn name(&self) -> Option<&str> {
        self.texts.get(NAME).map(String::as_str)
    }

    /// Returns the value of any setting that is text.
    pub(crate) fn text(&self, key: &str) -> Option<&str> {
        self.texts.get(key).map(String::as_str)
    }

    /// Returns the groups that the server asks to join for each new colleague.
    pub fn default_groups(&self) -> Vec<ConversationId> {
        let ids =
            self.texts.keys().filter_map(|key| ConversationId::parse(key.strip_prefix(DEFAULT_GROUP)?).ok());
        ids.take(DEFAULT_GROUPS_MAX).collect()
    }

    pub fn addresses(&self) -> Addresses {
        Addresses::parse(self.texts.get(ADDRESSES).map_or("", String::as_str))
    }

    /// Returns `true` if the recovery key may be wrapped under a password.
    pub fn allows_password_recovery(&self) -> bool {
        self.texts.get(PASSWORD_RECOVERY).is_none_or(|value| value != OFF)
    }

    /// Returns the number of days after which the server removes messages, `None` if it keeps them.
    pub fn retention_days(&self) -> Option<u32> {
        self.texts.get(RETENTION_DAYS)?.parse().ok().filter(|days| RETENTION_RANGE.contains(days))
    }

    /// Returns the limits that are in effect in a process with the limits `configured`.
    pub fn limits(&self, mut configured: Limits) -> Limits {
        for limit in &LIMITS {
            let field = (limit.field)(&mut configured);
            *field = self.value(limit).unwrap_or(*field);
        }
        configured
    }

    pub fn report(&self, mut configured: Limits) -> Report {
        let limits = LIMITS.iter().map(|limit| {
            let (default, value) = (*(limit.field)(&mut configured), self.value(limit));
            LimitReport {
                key: limit.key.to_owned(),
                title: limit.title.to_owned(),
                reason: limit.reason.to_owned(),
                value: value.unwrap_or(default),
                default,
                min: *limit.range.start(),
                max: *limit.range.end(),
                is_set: value.is_some(),
            }
        });
        Report {
            name: self.name().map(str::to_owned),
            limits: limits.collect(),
            password_recovery: Some(self.allows_password_recovery()),
            retention_days: self.retention_days(),
        }
    }

    /// Returns the stored value of a limit. Ignores one that only another version allows.
    fn value(&self, limit: &Limit) -> Option<u32> {
        self.texts.get(limit.key)?.parse().ok().filter(|value| limit.range.contains(value))
    }
}

impl Change {
    /// Stores the change, and waits until it is in effect on the node of `reader`.
    pub async fn make<E: Entrance>(&self, entrance: &E, reader: &SettingsReader) -> Result<(), E::Error> {
        let call = self.call().map_err(Failure::InvalidSettings)?;
        let change = async { Ok(entrance.ask_directory(call).await.map_err(Failure::Refused)?) };
        entrance.audited(self.action(), change).await?;
        settings_copy::follow_change(entrance).await;
        reader.refresh().await;
        Ok(())
    }

    /// Returns the call that makes the whole change.
    pub fn call(&self) -> Result<AccountCall, InvalidChange> {
        let invalid = |field: &str, rule: &'static str| InvalidChange { field: field.to_owned(), rule };
        if let Some(Some(name)) = &self.name {
            name.parse::<DisplayName>().map_err(|error| invalid(NAME, about_name(error)))?;
        }
        for (key, value) in &self.limits {
            let limit = LIMITS.iter().find(|limit| limit.key == key);
            let limit = limit.ok_or_else(|| invalid("limits", "There is no such limit."))?;
            if value.is_some_and(|value| !limit.range.contains(&value)) {
                return Err(invalid(&format!("limits.{key}"), "A limit is outside of its range."));
            }
        }
        if self.retention_days.flatten().is_some_and(|days| !RETENTION_RANGE.contains(&days)) {
            return Err(invalid(RETENTION_DAYS, "Messages can be kept for 30 to 3,650 days, or for ever."));
        }
        let setting = |(name, value): (&str, Option<String>)| Setting {
            name: name.to_owned().into(),
            value: value.unwrap_or_default().into(),
        };
        Ok(AccountCall::ChangeSettings { changes: self.values().map(setting).collect() })
    }

    /// Returns the description for the audit log. The name comes last, because long descriptions are cut.
    /// Returns the entry of the audit log for this change.
    pub fn action(&self) -> Action {
        let text =
            |(key, value): (&str, Option<String>)| format!("{key}={}", value.as_deref().unwrap_or("default"));
        Action::new("settings").detail(self.values().map(text).collect::<Vec<_>>().join(", "))
    }

    fn values(&self) -> impl Iterator<Item = (&str, Option<String>)> {
        let limits =
            self.limits.iter().map(|(key, value)| (key.as_str(), value.map(|value| value.to_string())));
        let recovery =
            self.password_recovery.map(|is_on| (PASSWORD_RECOVERY, (!is_on).then(|| OFF.to_owned())));
        let retention = self.retention_days.map(|days| (RETENTION_DAYS, days.map(|days| days.to_string())));
        limits.chain(recovery).chain(retention).chain(self.name.clone().map(|name| (NAME, name)))
    }
}

/// Returns the sentence that tells people why the name of a person or of the organisation is refused.
pub const fn about_name(error: InvalidDisplayName) -> &'static str {
    match error {
        InvalidDisplayName::Form => {
            "A name has 1 to 100 bytes, no control characters, and no spaces around it. A letter outside A to Z takes 2 to 4 bytes."
        }
        InvalidDisplayName::Hidden => {
            "This name has an invisible character that hides or reverses text. Type the name instead of pasting it."
        }
    }
}

/// Returns the call that stores the server's addresses.
pub fn store_addresses(addresses: &Addresses) -> AccountCall {
    let setting = Setting { name: ADDRESSES.into(), value: addresses.to_string().into() };
    AccountCall::ChangeSettings { changes: vec![setting] }
}

/// Tells a field that is `null` from one that is missing.
fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Option<Option<T>>, D::Error> {
    Option::deserialize(deserializer).map(Some)
}

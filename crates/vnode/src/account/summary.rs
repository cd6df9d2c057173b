//! The facts about a user that administrators see. They contain no hash and no key.

use iris_server_limits::PROVIDER_ABSENCE_MS;
use iris_types::{DeviceId, DeviceLabel, Timestamp, UserId};

use super::Situation;
use super::bot::{KeyDetails, KeyMaker};
use super::role::Role;
use super::sign_on::SignOn;
use super::state::{Account, Credential, DisplayName, LinkMaker};
use crate::UserState;

/// A user as administrators see it. The fields that [`Account`] has, too, mean the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub name: DisplayName,
    /// `false` for a user who has only tokens from a back-end.
    pub has_account: bool,
    pub role: Role,
    pub is_suspended: bool,
    pub changed_at: Timestamp,
    pub has_password: bool,
    pub passkeys: u32,
    /// Expiry of the link, if one can still be used.
    pub link_expires_at: Option<Timestamp>,
    pub link_maker: Option<LinkMaker>,
    pub last_seen: Option<Timestamp>,
    pub devices: Vec<DeviceDetails>,
    /// The API keys of a bot, `None` for a person.
    pub api_keys: Option<Vec<KeyDetails>>,
    pub managed_by: Option<UserId>,
    /// `true` if a bot keeps the user out of the directory.
    pub is_unlisted: bool,
    pub is_opened_by_bot: bool,
    /// The issuer of the provider to which the account is connected.
    pub issuer: Option<String>,
    pub key_makers: Vec<KeyMaker>,
}

/// The relation of a user who is not erased to the organisation. It decides if the user's webhooks and API keys are left behind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Active,
    Suspended,
    /// The user's provider has refused the user, or has not vouched for the user for a long time. Iris asks it only when the user
    /// comes, and a leaver may never come again.
    Left,
}

impl Standing {
    pub(super) fn of(state: &UserState, now: Timestamp) -> Self {
        let has_left = |sign_on: &SignOn| {
            sign_on.has_left || now.millis_since(sign_on.confirmed_at) > PROVIDER_ABSENCE_MS
        };
        match state.account.as_deref() {
            Some(account) if account.is_suspended => Self::Suspended,
            Some(account) if account.sign_on.as_deref().is_some_and(has_left) => Self::Left,
            _ => Self::Active,
        }
    }
}

/// A registered device in a [`Summary`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeviceDetails {
    pub device: DeviceId,
    pub label: Option<DeviceLabel>,
    pub is_online: bool,
    pub last_login: Timestamp,
    pub session: Option<SessionDates>,
}

/// The dates of a [`super::Session`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SessionDates {
    pub created_at: Timestamp,
    pub used_at: Timestamp,
}

impl Summary {
    /// Returns `true` if the user signs in with a password, a passkey or a provider, and needs no link.
    #[must_use]
    pub const fn can_sign_in(&self) -> bool {
        self.has_password || self.passkeys > 0 || self.issuer.is_some()
    }

    /// Returns the summary of a user, or `None` if the user has neither an account nor has ever logged in.
    pub(super) fn of(state: &UserState, situation: &Situation<'_>) -> Option<Self> {
        let last_seen = state.devices.as_ref().map(|devices| devices.last_seen).filter(|at| at.0 > 0);
        let empty = Account::new(situation.user);
        let account = state.account.as_deref().or(last_seen.map(|_| &empty))?;
        let passkeys = account.credentials.iter().filter(|one| matches!(one, Credential::Passkey(_))).count();
        let devices = state.devices.iter().flat_map(|devices| &devices.list).map(|device| {
            let session = account.sessions.iter().find(|session| session.device == device.name);
            DeviceDetails {
                device: device.name.clone(),
                label: device.label.clone(),
                is_online: (situation.is_connected)(&device.name),
                last_login: device.last_login,
                session: session.map(|one| SessionDates { created_at: one.created_at, used_at: one.used_at }),
            }
        });
        let link = account.link.as_ref().filter(|link| situation.times.now < link.expires_at);
        Some(Self {
            name: account.name.clone(),
            has_account: state.account.is_some() && !account.is_implicit(),
            role: account.role,
            is_suspended: account.is_suspended,
            changed_at: account.changed_at,
            has_password: account.credentials.len() > passkeys && !account.is_unlock_only,
            passkeys: passkeys as u32,
            link_expires_at: link.map(|link| link.expires_at),
            link_maker: link.and_then(|link| link.maker.clone()),
            last_seen,
            devices: devices.collect(),
            api_keys: account.bot.as_ref().map(|bot| bot.keys.iter().map(|key| key.details).collect()),
            managed_by: account.manager.as_ref().map(|manager| manager.bot.clone()),
            is_unlisted: !account.is_listed(),
            is_opened_by_bot: account.is_opened_by_bot,
            issuer: account.sign_on.as_ref().map(|sign_on| sign_on.id.issuer.clone()),
            key_makers: account.key_makers.clone(),
        })
    }
}

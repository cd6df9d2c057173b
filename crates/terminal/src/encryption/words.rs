//! Sentences about encryption.

use iris_client::{
    BodyKind, Contact, ContactTrust, ConversationEncryption, DeviceId, DeviceState, EncryptionMode,
    KeyChange, OLD_SERVER, OwnDevice, Target, UserId,
};
use iris_client_core::{Alarm, ClientEvent, EncryptionEvent, EncryptionStatus, WaitReason, sentences};

use crate::words::{find, t, translated};

/// Groups of digits in one line of a safety number.
const GROUPS_IN_A_LINE: usize = 4; // layout

/// Returns the sentences for the first start of a device that is older than encryption. `None` at all other starts.
pub(crate) fn kept_plain(mode: EncryptionMode) -> Option<String> {
    matches!(mode, EncryptionMode::KeptPlain { is_first_start: true, .. }).then(|| t!("kept-plain"))
}

/// Returns the reason why the device neither sends nor receives until the user acts. `None` if there is none. It leaves out
/// the approval code, which is a secret, so it may end in a log.
pub(crate) fn obstacle(status: &EncryptionStatus) -> Option<String> {
    describe_obstacle(status, false)
}

fn describe_obstacle(status: &EncryptionStatus, shows_code: bool) -> Option<String> {
    match status {
        EncryptionStatus::SettingUp | EncryptionStatus::Ready { .. } => None,
        EncryptionStatus::WaitingForApproval { code, approvers, .. } if !approvers.is_empty() => {
            let devices = names(approvers, &format!(" {} ", t!("or")));
            let code = if shows_code { code } else { "in the event `encryption`" };
            Some(t!("approve-on", devices = devices, code = code))
        }
        EncryptionStatus::WaitingForApproval { .. } => Some(t!("no-approver")),
        EncryptionStatus::Removed { is_identity_reset: false } => Some(t!("device-removed")),
        EncryptionStatus::Removed { is_identity_reset: true } => Some(t!("identity-reset")),
    }
}

/// Returns the sentence for a status that follows `former`, with the commands that help. `None` if there is no news.
pub(crate) fn status(
    status: &EncryptionStatus,
    former: Option<&EncryptionStatus>,
    has_recovery_file: bool,
) -> Option<String> {
    let ways = match status {
        EncryptionStatus::WaitingForApproval { has_recovery_key: true, .. } => t!("ways-recover"),
        EncryptionStatus::WaitingForApproval { .. } => t!("ways-reset"),
        EncryptionStatus::Removed { .. } => t!("ways-removed"),
        EncryptionStatus::SettingUp => return None,
        EncryptionStatus::Ready { has_recovery_key } => {
            return match former {
                Some(EncryptionStatus::Ready { .. }) => None,
                Some(former) if obstacle(former).is_some() => Some(t!("approved")),
                _ if *has_recovery_key || has_recovery_file => None,
                _ => Some(t!("no-recovery-key")),
            };
        }
    };
    Some(format!("{}. {ways}.", describe_obstacle(status, true)?))
}

/// Returns the question to the user about a device that asks for approval.
pub(crate) fn asks(device: &DeviceId) -> String {
    t!("device-asks", device = device)
}

/// Returns the sentences about a server that cannot encrypt, with the ways to go on.
pub(crate) fn old_server() -> String {
    t!("old-server", reason = translated("old-server", &[], OLD_SERVER))
}

/// Returns the same for the standard error of a script.
pub(crate) fn old_server_for_scripts() -> String {
    format!("{OLD_SERVER}. With --plain they are sent without encryption")
}

/// Returns the conversation and the sentences for an event about members who may not read it, with the ways to go on.
/// `None` for other events.
pub(crate) fn readers(event: &ClientEvent) -> Option<(&Target, String)> {
    match event {
        ClientEvent::CannotRead { with, users, is_encrypted, .. } => {
            let ways = match with {
                _ if *is_encrypted => t!("ways-upgrade"),
                Target::User(_) => t!("ways-plain"),
                Target::Group(_) => t!("ways-plain-or-not"),
            };
            let arguments = [("users", names(users, ", ")), ("count", users.len().to_string())];
            Some((
                with,
                format!("{}. {ways}", translated("cannot-read", &arguments, sentences::cannot_read(users))),
            ))
        }
        ClientEvent::Reach { with, without_keys, first_keys, .. } => {
            let invited: Vec<UserId> = first_keys.iter().map(|key| key.user.clone()).collect();
            let parts = [("sdk-first-keys", &invited), ("sdk-without-keys", without_keys)];
            let parts = parts.into_iter().filter(|(_, users)| !users.is_empty());
            let parts: Option<Vec<String>> =
                parts.map(|(id, users)| find(id, &[("users", names(users, ", "))])).collect();
            let reason =
                parts.map_or_else(|| sentences::reach(without_keys, first_keys), |parts| parts.join("; "));
            Some((with, t!("sent-but", reason = reason)))
        }
        _ => None,
    }
}

/// Returns the reason why a message of the user `me` waits, with the command that helps.
pub(crate) fn waits(reason: &WaitReason, me: &UserId) -> String {
    let about = |name: &str, user: &UserId| translated(name, &[("user", user.to_string())], reason);
    match reason {
        _ if reason.is_old_server(me) => translated("old-server", &[], OLD_SERVER),
        WaitReason::IdentityChanged { user } => {
            t!("waits-accept", reason = about("wait-identity", user), user = user)
        }
        WaitReason::Unconfirmed { user } => {
            t!("waits-admit", reason = about("wait-unconfirmed", user), user = user)
        }
        WaitReason::NoKeys { user } => about("wait-no-keys", user),
        WaitReason::NotApproved => about("wait-not-approved", me),
        WaitReason::NotAdmitted => about("wait-not-admitted", me),
    }
}

/// Returns the sentence for an event that can be a sign of an attack. `None` for other events.
pub(crate) fn warning(event: &EncryptionEvent, this: &DeviceId) -> Option<String> {
    Some(match event {
        EncryptionEvent::Alarm(alarm @ Alarm::NotAdmitted { user, .. }) => {
            t!("warning-not-admitted", alarm = describe_alarm(alarm), user = user)
        }
        EncryptionEvent::Alarm(alarm) => t!("warning", alarm = describe_alarm(alarm)),
        EncryptionEvent::IdentityChanged { user, blocks_sending: true } => {
            t!("identity-changed", user = user)
        }
        EncryptionEvent::ContactDevicesChanged { user, added, removed, trust: ContactTrust::Compared } => {
            let new = added.iter().find(|device| !removed.contains(device))?;
            t!("contact-device-added", user = user, device = new)
        }
        EncryptionEvent::OwnDevicesChanged { added, removed } if !added.contains(this) => {
            let new: Vec<_> = added.iter().filter(|device| !removed.contains(device)).collect();
            new.first()?;
            t!("own-device-added", devices = names(&new, ", "))
        }
        _ => return None,
    })
}

fn describe_alarm(alarm: &Alarm) -> String {
    let (name, user) = match alarm {
        Alarm::DeviceListForked { user } => ("alarm-forked", user),
        Alarm::DeviceListCut { user } => ("alarm-cut", user),
        Alarm::InvalidKeyEvent { author, .. } => ("alarm-key-event", author),
        Alarm::ForgedMessage { from, .. } => ("alarm-forged", from),
        Alarm::PlainText { from, .. } => ("alarm-plain", from),
        Alarm::TranscriptMismatch { from, .. } => ("alarm-transcript", from),
        Alarm::NotAdmitted { user, .. } => ("alarm-not-admitted", user),
    };
    translated(name, &[("user", user.to_string())], alarm)
}

/// Returns the title and the lines that show the answer to a query. `None` for other events.
pub(crate) fn answer(event: &EncryptionEvent, this: &DeviceId) -> Option<(String, Vec<String>)> {
    Some(match event {
        EncryptionEvent::Devices { items, .. } => {
            (t!("devices"), items.iter().map(|item| device(item, this)).collect())
        }
        EncryptionEvent::RecoveryKey { key, .. } => {
            let lines =
                [key.reveal().to_string(), String::new(), t!("recovery-key-write"), t!("recovery-key-use")];
            (t!("recovery-key"), lines.into())
        }
        EncryptionEvent::Contact { contact, .. } => (t!("safety-number"), safety_number(contact)),
        EncryptionEvent::Conversation { state, .. } => (t!("encryption"), conversation(state)),
        _ => return None,
    })
}

fn device(item: &OwnDevice, this: &DeviceId) -> String {
    let label = item.session.as_ref().and_then(|session| session.label.as_ref());
    let label = label.map_or(String::new(), |label| format!(" “{}”", label.as_str()));
    let state = match item.state {
        DeviceState::Approved => t!("device-approved"),
        DeviceState::AsksForApproval => t!("device-asking"),
        DeviceState::WithoutKeys => t!("device-plain"),
    };
    let session = match &item.session {
        _ if item.device == *this => t!("device-this"),
        Some(session) if session.online => t!("online"),
        Some(_) => t!("offline"),
        None => t!("device-signed-out"),
    };
    format!("{}{label}  {state}, {session}", item.device)
}

fn safety_number(Contact { user, safety_number, trust, devices }: &Contact) -> Vec<String> {
    let groups: Vec<&str> = safety_number.split(' ').collect();
    let mut lines: Vec<String> = groups.chunks(GROUPS_IN_A_LINE).map(|line| line.join(" ")).collect();
    lines.push(String::new());
    lines.push(t!("devices-of", user = user, devices = names(devices, ", ")));
    if matches!(trust, ContactTrust::Changed { .. }) {
        lines.push(t!("number-changed", user = user));
    }
    lines.push(match trust {
        ContactTrust::Compared => t!("number-compared"),
        _ => t!("number-compare", user = user),
    });
    lines
}

fn conversation(state: &ConversationEncryption) -> Vec<String> {
    let mut lines = vec![match state.encrypted_from {
        Some(_) => t!("is-encrypted"),
        None if state.allows_plain_text => t!("is-plain"),
        None => t!("will-be-encrypted"),
    }];
    if !state.without_keys.is_empty() {
        lines.push(t!("without-keys", users = names(&state.without_keys, ", ")));
    }
    if !state.not_admitted.is_empty() {
        lines.push(t!("not-admitted", users = names(&state.not_admitted, ", ")));
    }
    if let Some(user) = &state.confirmed_by {
        lines.push(t!("confirmed-by", user = user));
    }
    if let Some(first) = state.unconfirmed.first() {
        lines.push(t!("unconfirmed", users = names(&state.unconfirmed, ", ")));
        lines.push(t!("unconfirmed-admit", user = first));
    }
    if state.undecrypted > 0 {
        lines.push(t!("undecrypted", count = state.undecrypted));
    }
    lines
}

/// Returns the line for a user who has started over. It is no warning, and asks for nothing.
pub(crate) fn keys_changed(user: &UserId, me: &UserId) -> String {
    if user == me { t!("own-keys-changed") } else { t!("keys-changed", user = user) }
}

/// Returns the same line, and says what has become of the earlier messages.
pub(crate) fn key_change(change: &KeyChange, me: &UserId) -> String {
    let user = &change.user;
    let mut sentences = vec![keys_changed(user, me)];
    sentences.extend(change.agreed_by.as_ref().map(|by| t!("past-given", by = by, user = user)));
    sentences.extend((user == me && change.is_past_closed).then(|| t!("past-closed")));
    if change.can_agree {
        let added = Vec::from_iter(change.added.iter().map(UserId::as_str)).join(", ");
        sentences.extend((!added.is_empty()).then(|| t!("past-added", user = user, added = added)));
        sentences.push(t!("past-offer", user = user));
    }
    sentences.join(" ")
}

/// Returns the remark beside a text that deserves less trust than the user expects, or an empty text.
pub(crate) fn remark(kind: BodyKind, encrypts: bool) -> String {
    match kind {
        BodyKind::TEXT if encrypts => format!(" ({})", t!("not-encrypted")),
        BodyKind::DOUBTFUL_TEXT => format!(" ({})", t!("doubtful")),
        _ => String::new(),
    }
}

/// Returns the sentence in place of a message that has no text.
pub(crate) fn without_text(author: &str, kind: BodyKind, encrypts: bool) -> String {
    match kind {
        BodyKind::ENCRYPTED if encrypts => t!("body-waiting", author = author),
        BodyKind::ENCRYPTED => t!("body-encrypted", author = author),
        BodyKind::NO_KEY => t!("body-no-key", author = author),
        BodyKind::REJECTED => t!("body-rejected", author = author),
        BodyKind::UNSUPPORTED => t!("body-unsupported", author = author),
        _ => t!("body-other", author = author),
    }
}

fn names(items: &[impl ToString], separator: &str) -> String {
    items.iter().map(ToString::to_string).collect::<Vec<_>>().join(separator)
}

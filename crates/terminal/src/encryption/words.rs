//! Sentences about encryption.

use iris_client::{
    Alarm, BodyKind, Contact, ContactTrust, ConversationEncryption, DeviceId, DeviceState, EncryptionEvent,
    EncryptionMode, EncryptionStatus, Notice, OLD_SERVER, OwnDevice, Target, UserId, WaitReason,
};

/// Groups of digits in one line of a safety number.
const GROUPS_IN_A_LINE: usize = 4; // layout

/// Returns the sentences for the first start of a device that is older than encryption. `None` at all other starts.
pub(crate) fn kept_plain(mode: EncryptionMode) -> Option<&'static str> {
    matches!(mode, EncryptionMode::KeptPlain { is_first_start: true, .. }).then_some(
        "Iris can now encrypt end to end. This device goes on without that, as before. To turn it on for good, start \
         once with --encrypt, and do the same on your other devices.",
    )
}

/// Returns the reason why the device neither sends nor receives until the user acts. `None` if there is none. It leaves out
/// the approval code, which is a secret, so it may end in a log.
pub(crate) fn obstacle(status: &EncryptionStatus) -> Option<String> {
    describe_obstacle(status, false)
}

fn describe_obstacle(status: &EncryptionStatus, shows_code: bool) -> Option<String> {
    match status {
        EncryptionStatus::SettingUp | EncryptionStatus::Ready { .. } => None,
        EncryptionStatus::WaitingForApproval { code, approvers, .. } if !approvers.is_empty() => Some(format!(
            "This device sends and receives when it is approved. On {}, approve it with the code {}",
            names(approvers, " or "),
            if shows_code { code } else { "in the event `encryption`" }
        )),
        EncryptionStatus::WaitingForApproval { .. } => {
            Some("This device sends and receives when it is approved, but no other device is left to do so".to_owned())
        }
        EncryptionStatus::Removed { is_identity_reset: false } => {
            Some("This device was removed from your devices, and neither sends nor receives".to_owned())
        }
        EncryptionStatus::Removed { is_identity_reset: true } => Some(
            "Somebody has started over with your account on another device. If that was not you, a stranger has your \
             account, and only /reset takes it back"
                .to_owned(),
        ),
    }
}

/// Returns the sentence for a status that follows `former`, with the commands that help. `None` if there is no news.
pub(crate) fn status(
    status: &EncryptionStatus,
    former: Option<&EncryptionStatus>,
    has_recovery_file: bool,
) -> Option<String> {
    let ways = match status {
        EncryptionStatus::WaitingForApproval { has_recovery_key: true, .. } => {
            "Or here: /recover KEY, or /reset"
        }
        EncryptionStatus::WaitingForApproval { .. } => "Or here: /reset",
        EncryptionStatus::Removed { .. } => "To go on: /approval, /recover KEY, or /reset",
        EncryptionStatus::SettingUp => return None,
        EncryptionStatus::Ready { has_recovery_key } => {
            return match former {
                Some(EncryptionStatus::Ready { .. }) => None,
                Some(former) if obstacle(former).is_some() => Some("This device is approved.".to_owned()),
                _ if *has_recovery_key || has_recovery_file => None,
                _ => Some(
                    "If you lose all devices, you lose your history. /recovery prevents that.".to_owned(),
                ),
            };
        }
    };
    Some(format!("{}. {ways}.", describe_obstacle(status, true)?))
}

/// Returns the question to the user about a device that asks for approval.
pub(crate) fn asks(device: &DeviceId) -> String {
    format!(
        "The device {device} has signed in as you. If it is yours, type /approve and the code on its screen. If not: \
         /refuse {device}"
    )
}

/// Returns the sentences about a server that cannot encrypt, with the ways to go on.
pub(crate) fn old_server() -> String {
    format!(
        "Note: {OLD_SERVER}. To write without encryption, type /plain on in a conversation, or start with --plain."
    )
}

/// Returns the same for the standard error of a script.
pub(crate) fn old_server_for_scripts() -> String {
    format!("{OLD_SERVER}. With --plain they are sent without encryption")
}

/// Returns the conversation that a notice is about and its sentences, with the ways to go on.
pub(crate) fn notice(notice: &Notice) -> Option<(&Target, String)> {
    match notice {
        Notice::CannotRead { with, is_encrypted, .. } => {
            let ways = match with {
                _ if *is_encrypted => "They can take part after an upgrade and a start with --encrypt.",
                Target::User(_) => "/plain on writes here without encryption.",
                Target::Group(_) => {
                    "/plain on writes here without encryption; /plain off encrypts without them."
                }
            };
            Some((with, format!("{notice}. {ways}")))
        }
        Notice::Reach { with, .. } => Some((with, format!("Sent, but {notice}."))),
        _ => None,
    }
}

/// Returns the reason why a message of the user `me` waits, with the command that helps.
pub(crate) fn waits(reason: &WaitReason, me: &UserId) -> String {
    match reason {
        _ if reason.is_old_server(me) => OLD_SERVER.to_owned(),
        WaitReason::IdentityChanged { user } => format!("{reason} with /accept {user}"),
        WaitReason::Unconfirmed { user } => {
            format!("{reason}: /encryption lists them, /admit {user} confirms them")
        }
        WaitReason::NoKeys { .. } | WaitReason::NotApproved | WaitReason::NotAdmitted => reason.to_string(),
    }
}

/// Returns the sentence for an event that can be a sign of an attack. `None` for other events.
pub(crate) fn warning(event: &EncryptionEvent, this: &DeviceId) -> Option<String> {
    Some(match event {
        EncryptionEvent::Alarm(alarm @ Alarm::NotAdmitted { user, .. }) => {
            format!("Warning: {alarm}. If they belong in it, open the group and type /admit {user}")
        }
        EncryptionEvent::Alarm(alarm) => format!("Warning: {alarm}."),
        EncryptionEvent::IdentityChanged { user, blocks_sending: true } => {
            format!(
                "{user} has started over on a new device, or somebody poses as them. Ask them, then: /accept {user}"
            )
        }
        EncryptionEvent::ContactDevicesChanged { user, added, removed, trust: ContactTrust::Compared } => {
            let new = added.iter().find(|device| !removed.contains(device))?;
            format!("{user} has added a device, {new}. You need do nothing.")
        }
        EncryptionEvent::OwnDevicesChanged { added, removed } if !added.contains(this) => {
            let new: Vec<_> = added.iter().filter(|device| !removed.contains(device)).collect();
            new.first()?;
            format!("New among your devices: {}. If one is not yours: /lost DEVICE", names(&new, ", "))
        }
        _ => return None,
    })
}

/// Returns the title and the lines that show the answer to a query. `None` for other events.
pub(crate) fn answer(event: &EncryptionEvent, this: &DeviceId) -> Option<(&'static str, Vec<String>)> {
    Some(match event {
        EncryptionEvent::Devices { items, .. } => {
            ("Devices", items.iter().map(|item| device(item, this)).collect())
        }
        EncryptionEvent::RecoveryKey { key, .. } => {
            let lines = [
                key.reveal().to_string(),
                String::new(),
                "Write this recovery key down now: it is not shown again.".to_owned(),
                "With it, a new device of yours reads all your messages.".to_owned(),
            ];
            ("Recovery key", lines.into())
        }
        EncryptionEvent::Contact { contact, .. } => ("Safety number", safety_number(contact)),
        EncryptionEvent::Conversation { state, .. } => ("Encryption", conversation(state)),
        _ => return None,
    })
}

fn device(item: &OwnDevice, this: &DeviceId) -> String {
    let label = item.session.as_ref().and_then(|session| session.label.as_ref());
    let label = label.map_or(String::new(), |label| format!(" “{}”", label.as_str()));
    let state = match item.state {
        DeviceState::Approved => "approved",
        DeviceState::AsksForApproval => "asks for approval",
        DeviceState::WithoutKeys => "does not encrypt",
    };
    let session = match &item.session {
        _ if item.device == *this => "this one",
        Some(session) if session.online => "online",
        Some(_) => "offline",
        None => "signed out",
    };
    format!("{}{label}  {state}, {session}", item.device)
}

fn safety_number(Contact { user, safety_number, trust, devices }: &Contact) -> Vec<String> {
    let groups: Vec<&str> = safety_number.split(' ').collect();
    let mut lines: Vec<String> = groups.chunks(GROUPS_IN_A_LINE).map(|line| line.join(" ")).collect();
    lines.push(String::new());
    lines.push(format!("Devices of {user}: {}", names(devices, ", ")));
    if matches!(trust, ContactTrust::Changed { .. }) {
        lines.push(format!("The number has changed. /accept {user} accepts that without comparing."));
    }
    lines.push(match trust {
        ContactTrust::Compared => "You have compared this number.".to_owned(),
        _ => format!("Ask {user} in person or on a call. If theirs is the same: /compared yes"),
    });
    lines
}

fn conversation(state: &ConversationEncryption) -> Vec<String> {
    let mut lines = vec![match state.encrypted_from {
        Some(_) => "Messages are encrypted end to end: the server cannot read them.".to_owned(),
        None if state.allows_plain_text => "Messages are not encrypted. /plain off ends that.".to_owned(),
        None => "Messages are encrypted end to end from your next one on.".to_owned(),
    }];
    if !state.without_keys.is_empty() {
        lines.push(format!("No device of theirs can read it yet: {}", names(&state.without_keys, ", ")));
    }
    if !state.not_admitted.is_empty() {
        lines.push(format!(
            "Cannot read it until a member types /admit and their name: {}",
            names(&state.not_admitted, ", ")
        ));
    }
    if let Some(user) = &state.confirmed_by {
        lines.push(format!("Members first seen from {user}."));
    }
    if let Some(first) = state.unconfirmed.first() {
        lines.push(format!(
            "Your messages wait until you confirm these members: {}",
            names(&state.unconfirmed, ", ")
        ));
        lines.push(format!("If all of them belong here: /admit {first}"));
    }
    if state.undecrypted > 0 {
        lines.push(format!(
            "{} messages appear by themselves when their authors have been online.",
            state.undecrypted
        ));
    }
    lines
}

/// Returns the line for a user who has started over. It is no warning, and asks for nothing.
pub(crate) fn keys_changed(user: &UserId, me: &UserId) -> String {
    if user == me {
        "Your keys have changed, because you have started over on a device.".to_owned()
    } else {
        format!("{user}'s keys have changed, as they do when somebody starts over on a new device.")
    }
}

/// Returns the remark beside a text that deserves less trust than the user expects, or an empty text.
pub(crate) const fn remark(kind: BodyKind, encrypts: bool) -> &'static str {
    match kind {
        BodyKind::TEXT if encrypts => " (not encrypted)",
        BodyKind::DOUBTFUL_TEXT => " (from a lost or unknown device, so perhaps by somebody else)",
        _ => "",
    }
}

/// Returns the sentence in place of a message that has no text.
pub(crate) fn without_text(author: &str, kind: BodyKind, encrypts: bool) -> String {
    match kind {
        BodyKind::ENCRYPTED if encrypts => format!("Waiting for this message from {author}"),
        BodyKind::ENCRYPTED => {
            format!("{author} sent an encrypted message, which this device cannot read without --encrypt")
        }
        BodyKind::NO_KEY => {
            format!("This message from {author} was not written for this device, which cannot open it")
        }
        BodyKind::REJECTED => {
            format!("A message in the name of {author} is forged or came without encryption, and is hidden")
        }
        BodyKind::UNSUPPORTED => format!("{author} sent something that needs a later version of Iris"),
        _ => format!("{author} sent something that is not text"),
    }
}

fn names(items: &[impl ToString], separator: &str) -> String {
    items.iter().map(ToString::to_string).collect::<Vec<_>>().join(separator)
}

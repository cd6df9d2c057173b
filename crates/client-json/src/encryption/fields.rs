//! Fields of the commands about encryption, and their conversion into queries.

use iris_client_core::{EncryptionQuery, RecoveryKey};
use iris_types::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use crate::command::{About, BadCommand, Command};
use crate::fields::{GroupUser, Nothing, OneDevice, Switch, User, read};
use crate::values::{bad, device, id, place, user};

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Approve {
    code: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Remove {
    device: String,
    #[serde(default)]
    #[cfg_attr(test, ts(as = "Option<bool>"))]
    lost: bool,
    /// The time until which the user had a lost device for sure. Only what it has sent since is marked.
    since: Option<u64>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct RecoveryCreate {
    current: Option<String>,
    key: Option<String>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Recover {
    key: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Compared {
    user: String,
    safety_number: String,
    on: bool,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Conversation {
    conversation: Option<String>,
    with: Option<String>,
    group: Option<String>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Strict {
    on: Option<bool>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Agree {
    conversation: Option<String>,
    with: Option<String>,
    group: Option<String>,
    user: String,
}

/// Parses the JSON fields of the command `name` about encryption. Fails for other names.
pub(crate) fn command(name: &str, fields: Value) -> Result<Command, BadCommand> {
    match name {
        "conversation_encryption" => {
            let Conversation { conversation, with, group } = read(fields)?;
            Ok(Command::About(place(conversation, with, group)?, About::Encryption))
        }
        "strict" => Ok(Command::Strict(read::<Strict>(fields)?.on)),
        "allow_plain" => {
            let Switch { conversation, with, group, on } = read(fields)?;
            Ok(Command::About(place(conversation, with, group)?, About::AllowPlain(on)))
        }
        "agree" => {
            let Agree { conversation, with, group, user: name } = read(fields)?;
            Ok(Command::About(place(conversation, with, group)?, About::Agree(user("user", &name)?)))
        }
        "recovery_create" => {
            let RecoveryCreate { current, key } = read(fields)?;
            let current = current.map(|text| recovery_key("current", &text)).transpose()?;
            Ok(match key {
                Some(key) => Command::InstallRecoveryKey { key: recovery_key("key", &key)?, current },
                None => Command::Ask(EncryptionQuery::CreateRecoveryKey { current }.into()),
            })
        }
        name => Ok(Command::Ask(query(name, fields)?.into())),
    }
}

fn query(name: &str, fields: Value) -> Result<EncryptionQuery, BadCommand> {
    let without_fields = |fields, query| read(fields).map(|Nothing {}| query);
    Ok(match name {
        "encryption" => without_fields(fields, EncryptionQuery::Summary)?,
        "device_keys" => without_fields(fields, EncryptionQuery::Devices)?,
        "device_approve" => EncryptionQuery::Approve { code: read::<Approve>(fields)?.code },
        "device_refuse" => EncryptionQuery::Refuse { device: device(&read::<OneDevice>(fields)?.device)? },
        "device_remove" => {
            let Remove { device: name, lost, since } = read(fields)?;
            match since.map(Timestamp) {
                None => EncryptionQuery::RemoveDevice { device: device(&name)?, is_lost: lost },
                Some(since) if lost => EncryptionQuery::RemoveLostDevice { device: device(&name)?, since },
                Some(_) => return Err(bad("since", "only a lost device has a date: add \"lost\": true")),
            }
        }
        "recover" => EncryptionQuery::Recover { key: recovery_key("key", &read::<Recover>(fields)?.key)? },
        "approval_request" => without_fields(fields, EncryptionQuery::RequestApproval)?,
        "identity_reset" => without_fields(fields, EncryptionQuery::ResetIdentity)?,
        "contact" => EncryptionQuery::Contact { user: user("user", &read::<User>(fields)?.user)? },
        "contact_compared" => {
            let Compared { user: name, safety_number, on } = read(fields)?;
            EncryptionQuery::SetCompared { user: user("user", &name)?, safety_number, is_compared: on }
        }
        "contact_accept" => {
            EncryptionQuery::AcceptIdentity { user: user("user", &read::<User>(fields)?.user)? }
        }
        "group_admit" => {
            let GroupUser { group, user: name } = read(fields)?;
            EncryptionQuery::Admit { group: id("group", &group)?, user: user("user", &name)? }
        }
        _ => return Err(BadCommand::NotOneCommand),
    })
}

fn recovery_key(field: &str, text: &str) -> Result<RecoveryKey, BadCommand> {
    RecoveryKey::parse(text).map_err(|error| bad(field, error))
}

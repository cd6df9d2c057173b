//! Reads and writes recordings as JSON lines. Names and ids come first, one per line, then the records.
//!
//! ```text
//! {"name":"user","id":"alice"}
//! {"name":"device","user":0,"id":"phone","fresh":false}
//! {"name":"conversation","id":"9fa7..."}
//! {"name":"message","id":"0198...","author":"alice"}
//! {"name":"change","body":99,"step":"added","user":1}
//! {"t":12,"process":0,"incarnation":0,"f":"send","phase":"invoke","message":0,"to":{"user":1},"body":77}
//! ```
//!
//! A line with `change` describes a message that changes a group, and names it by the hash of its body. Records refer
//! to users, devices, conversations and messages by numbers: the first line of each kind has the number 0.

use std::io::{self, BufRead, Write};

use iris_types::{ConversationId, DeviceId, UserId};
use serde::{Deserialize, Serialize};

use crate::group_change::GroupChange;
use crate::record::{Conversation, Device, Message, Record, User};
use crate::recording::Recording;

/// Reason for which a recording cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error("line {line}: {reason}")]
    Line { line: usize, reason: String },
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "name", rename_all = "snake_case")]
enum Name {
    User {
        id: String,
    },
    Device {
        user: User,
        id: String,
        fresh: bool,
    },
    Conversation {
        id: String,
    },
    Message {
        id: String,
        author: Option<String>,
    },
    Change {
        body: u64,
        #[serde(flatten)]
        change: GroupChange,
    },
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Line {
    Name(Name),
    Record(Record),
}

/// Writes a recording.
///
/// # Errors
/// Any error of the writer.
pub fn write(recording: &Recording, to: &mut dyn Write) -> io::Result<()> {
    for name in names(recording) {
        serde_json::to_writer(&mut *to, &name)?;
        to.write_all(b"\n")?;
    }
    for record in &recording.records {
        serde_json::to_writer(&mut *to, record)?;
        to.write_all(b"\n")?;
    }
    Ok(())
}

/// Reads a recording.
///
/// # Errors
/// [`ReadError`]. Lines are counted from 1.
pub fn read(from: &mut dyn BufRead) -> Result<Recording, ReadError> {
    let mut recording = Recording::default();
    for (number, text) in from.lines().enumerate() {
        let text = text?;
        let refuse = |reason: String| ReadError::Line { line: number + 1, reason };
        match serde_json::from_str(&text).map_err(|error| refuse(error.to_string()))? {
            Line::Name(name) => take_name(&mut recording, &name).map_err(refuse)?,
            Line::Record(record) => recording.records.push(record),
        }
    }
    Ok(recording)
}

fn names(recording: &Recording) -> impl Iterator<Item = Name> + '_ {
    let numbers = |count: usize| 0..u32::try_from(count).unwrap_or(u32::MAX);
    let users = numbers(recording.users())
        .filter_map(|number| recording.user_name(User(number)))
        .map(|id| Name::User { id: id.to_string() });
    let devices = numbers(recording.devices())
        .filter_map(|number| recording.device_info(Device(number)))
        .map(|info| Name::Device { user: info.user, id: info.name.to_string(), fresh: info.fresh });
    let conversations = numbers(recording.conversations())
        .filter_map(|number| recording.conversation_bytes(Conversation(number)))
        .map(|id| Name::Conversation { id: hex(id) });
    let messages = numbers(recording.messages()).map(Message).filter_map(|message| {
        let author = recording.message_author(message).map(|author| author.as_str().to_owned());
        Some(Name::Message { id: hex(recording.message_id(message)?), author })
    });
    let changes = recording.group_changes().map(|(body, change)| Name::Change { body, change });
    users.chain(devices).chain(conversations).chain(messages).chain(changes)
}

fn take_name(recording: &mut Recording, name: &Name) -> Result<(), String> {
    match name {
        Name::User { id } => {
            recording.user(&UserId::new(id).map_err(|error| error.to_string())?);
        }
        Name::Device { user, id, fresh } => {
            let user = recording.user_name(*user).cloned().ok_or("a device of an unknown user")?;
            let id = DeviceId::new(id).map_err(|error| error.to_string())?;
            if *fresh {
                recording.fresh_device(&user, &id)
            } else {
                recording.device(&user, &id)
            };
        }
        Name::Conversation { id } => {
            recording.conversation(ConversationId(unhex(id)?));
        }
        Name::Message { id, author } => {
            let author = author.as_deref().map(UserId::new).transpose().map_err(|error| error.to_string())?;
            recording.message_bytes(unhex(id)?, author);
        }
        Name::Change { body, change } => recording.add_group_change(*body, *change),
    }
    Ok(())
}

fn hex(id: [u8; 16]) -> String {
    id.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn unhex(text: &str) -> Result<[u8; 16], String> {
    match u128::from_str_radix(text, 16) {
        Ok(number) if text.len() == 32 => Ok(number.to_be_bytes()),
        _ => Err("an id has 32 hexadecimal digits".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::Observation;
    use crate::test_recording::TestRecording;

    #[test]
    fn written_recording_is_read_back() -> Result<(), ReadError> {
        let recording = TestRecording::new()
            .login("bob/b", 7, 0, 0)
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .fail("alice/a", "m2", 300)
            .delivered("bob/b", "m1", 1, 1)
            .shown("bob/b", "m1", 1)
            .gap("bob/b", 3, 4)
            .acknowledge("bob/b", 1)
            .read("bob/fresh", "alice", &[("m1", 1)])
            .repeat_ok("alice/a", "m1", true, 1)
            .revoke("alice", 5)
            .revoke_device("alice/a", "alice/b")
            .inbox_complete("bob/b")
            .observed(Observation::Healed { bound_ms: 3 })
            .durable("m1", (0, 1), 1, 1);
        let mut text = Vec::new();
        write(&recording.recording, &mut text)?;
        let back = read(&mut text.as_slice())?;
        assert_eq!(back.records, recording.recording.records);
        let mut again = Vec::new();
        write(&back, &mut again)?;
        assert_eq!(text, again);
        Ok(())
    }

    /// Existing recordings must remain readable, so these words do not change when a name in the code does.
    #[test]
    fn words_of_recordings_are_unchanged() -> Result<(), ReadError> {
        let text = concat!(
            r#"{"name":"change","body":9,"step":"left","heir":2}"#,
            "\n",
            r#"{"t":1,"process":0,"incarnation":0,"f":"asked","number":1,"wish":{"wish":"block","user":1,"on":true}}"#,
            "\n",
            r#"{"t":2,"process":0,"incarnation":0,"f":"noticed","offset":1,"notice":{"notice":"settings","read_receipts":true,"last_seen":1,"typing":true}}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"settled"}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"standing","conversation":0,"last":3,"read":2,"unread":1,"flags":0,"standing":0}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"founding","message":0,"group":0,"policy":1}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"founder","message":0,"user":1}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"enrolled","group":0,"user":1,"role":1,"since":1}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"has","conversation":0,"user":1,"delivered":2,"read":1}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"observed","observation":"told"}"#,
            "\n",
            r#"{"t":3,"process":0,"incarnation":0,"f":"observed","observation":"canary","place":1}"#,
            "\n",
        );
        let mut again = Vec::new();
        write(&read(&mut text.as_bytes())?, &mut again)?;
        assert_eq!(String::from_utf8_lossy(&again), text);
        Ok(())
    }

    #[test]
    fn malformed_line_is_named_in_the_error() {
        let refused = read(&mut &b"{\"name\":\"user\",\"id\":\"alice\"}\n{\"t\":1}\n"[..]);
        assert!(matches!(refused, Err(ReadError::Line { line: 2, .. })), "{refused:?}");
    }
}

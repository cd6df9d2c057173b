//! The frames about keys as JSON, and back.

use bytes::Bytes;
use iris_types::keys::{
    AppendDeviceList, ClaimPrekeys, ClaimedPrekey, DeviceListPage, KeyAnswer, KeyBackupRecord, KeyEvent,
    KeyEventKind, KeyLogFrom, KeyLogPage, KeyNotice, KeyRequest, PrekeyCount, PutKeyEvent, PutKeyEventPart,
    PutPrekeys, ReadDeviceList, ReadKeyBackup, ReadKeyEvent, ReadKeyLog, RevocationCause, SharedValue,
    SharedValuePage,
};
use iris_types::{ConversationId, DeviceId, KeyEventNumber, Seq, Timestamp, UserId};
use serde_json::{Value, json};

use super::items::{Fields, hex, target_to_json, unhex};

pub(crate) fn request_to_json(request: &KeyRequest) -> (&'static str, Value) {
    match request {
        KeyRequest::PutKeyEvent(put) => (
            "PutKeyEvent",
            json!({
                "target": target_to_json(&put.target), "after": put.after.0, "kind": put.kind.0,
                "hash": hex(&put.hash), "parts": put.parts, "rest": hex(&put.rest),
                "notify": put.notify.iter().map(UserId::as_str).collect::<Value>(),
            }),
        ),
        KeyRequest::PutKeyEventPart(put) => (
            "PutKeyEventPart",
            json!({
                "target": target_to_json(&put.target), "after": put.after.0, "hash": hex(&put.hash),
                "part": put.part, "bytes": hex(&put.bytes),
            }),
        ),
        KeyRequest::ReadKeyLog(ReadKeyLog { target, from, limit }) => {
            let (KeyLogFrom::After(number) | KeyLogFrom::UpTo(number)) = from;
            let (target, up_to) = (target_to_json(target), matches!(from, KeyLogFrom::UpTo(_)));
            ("ReadKeyLog", json!({"target": target, "up_to": up_to, "key_event": number.0, "limit": limit}))
        }
        KeyRequest::ReadKeyEvent(ReadKeyEvent { target, number, from, length }) => {
            let target = target_to_json(target);
            ("ReadKeyEvent", json!({"target": target, "key_event": number.0, "from": from, "length": length}))
        }
        KeyRequest::AppendDeviceList(AppendDeviceList { after, begins_identity, entry }) => {
            let fields = json!({"after": after, "begins_identity": begins_identity, "entry": hex(entry)});
            ("AppendDeviceList", fields)
        }
        KeyRequest::ReadDeviceList(read) => {
            let mut fields = json!({"user": read.user.as_str(), "after": read.after});
            if read.wants_first_key {
                fields["wants_first_key"] = true.into();
            }
            ("ReadDeviceList", fields)
        }
        KeyRequest::PutPrekeys(put) => (
            "PutPrekeys",
            json!({
                "first": put.first, "drops_earlier": put.drops_earlier, "signed": hex(&put.signed),
                "one_time": all_hex(&put.one_time),
            }),
        ),
        KeyRequest::ClaimPrekeys(ClaimPrekeys { user, devices, wants_one_time }) => {
            let (user, devices) = (user.as_str(), names(devices));
            ("ClaimPrekeys", json!({"user": user, "wants_one_time": wants_one_time, "devices": devices}))
        }
        KeyRequest::PutKeyBackup(records) => ("PutKeyBackup", records_to_json(records)),
        KeyRequest::ReadKeyBackup(ReadKeyBackup { conversation, up_to, limit }) => {
            ("ReadKeyBackup", json!({"conversation": hex(&conversation.0), "up_to": up_to.0, "limit": limit}))
        }
        KeyRequest::PutSharedValue(value) => ("PutSharedValue", value_to_json(value)),
        KeyRequest::ReadSharedValues { after } => ("ReadSharedValues", json!({"after": hex(after)})),
    }
}

pub(crate) fn request_from_json(name: &str, fields: &Fields<'_>) -> KeyRequest {
    match name {
        "PutKeyEvent" => KeyRequest::PutKeyEvent(PutKeyEvent {
            target: fields.target("target"),
            after: fields.key_event("after"),
            kind: KeyEventKind(fields.u8("kind")),
            hash: fields.hash(),
            parts: fields.u16("parts"),
            rest: fields.bytes("rest"),
            notify: fields.texts("notify", |name| UserId::new(name).unwrap()),
        }),
        "PutKeyEventPart" => KeyRequest::PutKeyEventPart(PutKeyEventPart {
            target: fields.target("target"),
            after: fields.key_event("after"),
            hash: fields.hash(),
            part: fields.u16("part"),
            bytes: fields.bytes("bytes"),
        }),
        "ReadKeyLog" => {
            let from = if fields.flag("up_to") { KeyLogFrom::UpTo } else { KeyLogFrom::After };
            let (from, limit) = (from(fields.key_event("key_event")), fields.u16("limit"));
            KeyRequest::ReadKeyLog(ReadKeyLog { target: fields.target("target"), from, limit })
        }
        "ReadKeyEvent" => KeyRequest::ReadKeyEvent(ReadKeyEvent {
            target: fields.target("target"),
            number: fields.key_event("key_event"),
            from: fields.u32("from"),
            length: fields.u16("length"),
        }),
        "AppendDeviceList" => KeyRequest::AppendDeviceList(AppendDeviceList {
            after: fields.u32("after"),
            begins_identity: fields.flag("begins_identity"),
            entry: fields.bytes("entry"),
        }),
        "ReadDeviceList" => {
            let after = (!fields.0["after"].is_null()).then(|| fields.u32("after"));
            KeyRequest::ReadDeviceList(ReadDeviceList {
                user: fields.user("user"),
                after,
                wants_first_key: fields.0["wants_first_key"] == true,
            })
        }
        "PutPrekeys" => KeyRequest::PutPrekeys(PutPrekeys {
            signed: fields.bytes("signed"),
            first: fields.u32("first"),
            drops_earlier: fields.flag("drops_earlier"),
            one_time: fields.texts("one_time", |text| unhex(text).into()),
        }),
        "ClaimPrekeys" => KeyRequest::ClaimPrekeys(ClaimPrekeys {
            user: fields.user("user"),
            devices: fields.devices("devices"),
            wants_one_time: fields.flag("wants_one_time"),
        }),
        "PutKeyBackup" => KeyRequest::PutKeyBackup(records_from_json(fields)),
        "ReadKeyBackup" => KeyRequest::ReadKeyBackup(ReadKeyBackup {
            conversation: ConversationId(fields.array("conversation")),
            up_to: fields.key_event("up_to"),
            limit: fields.u16("limit"),
        }),
        "PutSharedValue" => KeyRequest::PutSharedValue(value_from_json(fields)),
        "ReadSharedValues" => KeyRequest::ReadSharedValues { after: fields.bytes("after") },
        other => panic!("frame {other}"),
    }
}

pub(crate) fn answer_to_json(answer: &KeyAnswer) -> (&'static str, Value) {
    match answer {
        KeyAnswer::KeyLog(KeyLogPage { last, created, events, undelivered }) => {
            let item = |event: &KeyEvent| {
                json!({
                    "key_event": event.number.0, "kind": event.kind.0, "author": event.author.as_str(),
                    "seq": event.seq.0, "at": event.at.0, "length": event.length, "hash": hex(&event.hash),
                    "head": hex(&event.head),
                })
            };
            let items: Value = events.iter().map(item).collect();
            let mut fields = json!({"last": last.0, "created": created.0, "items": items});
            if !undelivered.is_empty() {
                let item = |(user, seq): &(UserId, Seq)| json!({"user": user.as_str(), "seq": seq.0});
                fields["undelivered"] = undelivered.iter().map(item).collect();
            }
            ("KeyLog", fields)
        }
        KeyAnswer::KeyEventBytes(bytes) => ("KeyEventBytes", json!({"bytes": hex(bytes)})),
        KeyAnswer::DeviceList(page) => ("DeviceList", device_list_to_json(page)),
        KeyAnswer::PrekeyCount(PrekeyCount { next, left, signed }) => {
            ("PrekeyCount", json!({"next": next, "left": left, "signed": signed.map(|hash| hex(&hash))}))
        }
        KeyAnswer::Prekeys(items) => {
            let item = |item: &ClaimedPrekey| {
                let one_time = hex(item.one_time.as_deref().unwrap_or_default());
                json!({"device": item.device.as_str(), "signed": hex(&item.signed), "one_time": one_time})
            };
            ("Prekeys", json!({"items": items.iter().map(item).collect::<Value>()}))
        }
        KeyAnswer::KeyBackup(records) => ("KeyBackup", records_to_json(records)),
        KeyAnswer::SharedValues(page) => {
            let items: Value = page.values.iter().map(value_to_json).collect();
            ("SharedValues", json!({"more": page.more, "items": items}))
        }
    }
}

pub(crate) fn answer_from_json(name: &str, fields: &Fields<'_>) -> KeyAnswer {
    match name {
        "KeyLog" => {
            let item = |item: Fields<'_>| KeyEvent {
                number: item.key_event("key_event"),
                kind: KeyEventKind(item.u8("kind")),
                author: item.user("author"),
                seq: Seq(item.u64("seq")),
                at: Timestamp(item.u64("at")),
                length: item.u32("length"),
                hash: item.hash(),
                head: item.bytes("head"),
            };
            let (last, created) = (fields.key_event("last"), fields.key_event("created"));
            let members = fields.0["undelivered"].as_array().into_iter().flatten().map(Fields);
            let undelivered = members.map(|member| (member.user("user"), Seq(member.u64("seq")))).collect();
            KeyAnswer::KeyLog(KeyLogPage {
                last,
                created,
                events: fields.list("items").map(item).collect(),
                undelivered,
            })
        }
        "KeyEventBytes" => KeyAnswer::KeyEventBytes(fields.bytes("bytes")),
        "DeviceList" => KeyAnswer::DeviceList(device_list_from_json(fields)),
        "PrekeyCount" => {
            let signed = fields.0["signed"].as_str().map(|text| unhex(text).try_into().unwrap());
            KeyAnswer::PrekeyCount(PrekeyCount { next: fields.u32("next"), left: fields.u16("left"), signed })
        }
        "Prekeys" => {
            let item = |item: Fields<'_>| {
                let one_time = Some(item.bytes("one_time")).filter(|prekey| !prekey.is_empty());
                ClaimedPrekey { device: item.device(), signed: item.bytes("signed"), one_time }
            };
            KeyAnswer::Prekeys(fields.list("items").map(item).collect())
        }
        "KeyBackup" => KeyAnswer::KeyBackup(records_from_json(fields)),
        "SharedValues" => {
            let values = fields.list("items").map(|item| value_from_json(&item)).collect();
            KeyAnswer::SharedValues(SharedValuePage { values, more: fields.flag("more") })
        }
        other => panic!("answer {other}"),
    }
}

pub(crate) fn notice_to_json(notice: &KeyNotice) -> Value {
    let (target, number) =
        notice.key_event.as_ref().map(|(target, number)| (target_to_json(target), number.0)).unzip();
    json!({"at": notice.at.0, "key_event": number.unwrap_or(0), "target": target})
}

pub(crate) fn notice_from_json(fields: &Fields<'_>) -> KeyNotice {
    let number = fields.key_event("key_event");
    let key_event = (number.0 > 0).then(|| (fields.target("target"), number));
    KeyNotice { key_event, at: Timestamp(fields.u64("at")) }
}

/// Returns the fields of a DeviceList frame. Tagged fields that the frame lacks are left out.
fn device_list_to_json(page: &DeviceListPage) -> Value {
    let mut fields = json!({
        "identity": page.identity, "last": page.last, "after": page.after, "known": page.is_known,
        "entries": all_hex(&page.entries), "active": names(&page.active),
    });
    if page.lacks_encryption {
        fields["lacks_encryption"] = true.into();
    }
    for (name, field) in [("user_key", &page.user_key), ("invitation", &page.invitation)] {
        if let Some(bytes) = field {
            fields[name] = hex(bytes).into();
        }
    }
    if page.generation > 0 {
        fields["generation"] = page.generation.into();
    }
    if let Some(bot) = &page.serves_groups_of {
        fields["serves_groups_of"] = bot.to_string().into();
    }
    if !page.revoked.is_empty() {
        let revoked = page.revoked.iter();
        fields["revoked"] = revoked
            .map(|(device, cause)| json!({"device": device.as_str(), "cause": *cause as u8}))
            .collect();
    }
    fields
}

fn device_list_from_json(fields: &Fields<'_>) -> DeviceListPage {
    let tagged = |name| fields.0.get(name).map(|_| fields.bytes(name));
    let revoked = fields.0.get("revoked").into_iter().flat_map(|_| fields.list("revoked"));
    DeviceListPage {
        identity: fields.u32("identity"),
        last: fields.u32("last"),
        after: fields.u32("after"),
        entries: fields.texts("entries", |text| unhex(text).into()),
        active: fields.devices("active"),
        is_known: fields.flag("known"),
        lacks_encryption: fields.0["lacks_encryption"] == true,
        user_key: tagged("user_key"),
        invitation: tagged("invitation"),
        serves_groups_of: fields.0["serves_groups_of"].as_str().map(|bot| UserId::new(bot).unwrap()),
        generation: fields.0["generation"].as_u64().unwrap_or_default() as u16,
        revoked: revoked
            .map(|item| (item.device(), RevocationCause::from_byte(item.u8("cause")).unwrap()))
            .collect(),
    }
}

fn records_to_json(records: &[KeyBackupRecord]) -> Value {
    let item = |KeyBackupRecord { conversation, key_event, bytes }: &KeyBackupRecord| {
        let conversation = hex(&conversation.0);
        json!({"conversation": conversation, "key_event": key_event.0, "record": hex(bytes)})
    };
    json!({"items": records.iter().map(item).collect::<Value>()})
}

fn records_from_json(fields: &Fields<'_>) -> Vec<KeyBackupRecord> {
    let item = |item: Fields<'_>| KeyBackupRecord {
        conversation: ConversationId(item.array("conversation")),
        key_event: item.key_event("key_event"),
        bytes: item.bytes("record"),
    };
    fields.list("items").map(item).collect()
}

fn value_to_json(value: &SharedValue) -> Value {
    json!({"name": hex(&value.name), "value": hex(&value.bytes)})
}

fn value_from_json(fields: &Fields<'_>) -> SharedValue {
    SharedValue { name: fields.bytes("name"), bytes: fields.bytes("value") }
}

fn all_hex(items: &[Bytes]) -> Value {
    items.iter().map(|bytes| hex(bytes)).collect()
}

fn names(devices: &[DeviceId]) -> Value {
    devices.iter().map(DeviceId::as_str).collect()
}

impl Fields<'_> {
    fn key_event(&self, name: &str) -> KeyEventNumber {
        KeyEventNumber(self.u64(name))
    }

    fn bytes(&self, name: &str) -> Bytes {
        unhex(self.text(name)).into()
    }

    fn hash(&self) -> [u8; 32] {
        unhex(self.text("hash")).try_into().unwrap()
    }

    fn texts<T>(&self, name: &str, read: impl Fn(&str) -> T) -> Vec<T> {
        self.list(name).map(|item| read(item.0.as_str().unwrap())).collect()
    }

    fn devices(&self, name: &str) -> Vec<DeviceId> {
        self.texts(name, |text| DeviceId::new(text).unwrap())
    }
}

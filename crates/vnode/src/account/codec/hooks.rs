//! The post to a webhook as bytes: group 16 · hash of the secret 32 · id 16 · optional earlier id 16 · text. Also the calls of
//! operators about webhooks.

use bytes::{BufMut, Bytes};
use iris_server_limits::NOTICE_TEXT_BYTES_MAX;
use iris_types::HookName;
use iris_types::hook::HookHash;

use super::Field;
use crate::codec::{Malformed, Reader, put_sized};
use crate::hooks::{HookAction, HookCall, HookDetails, Post};
use crate::stored_hook::Tenure;

value!(HookHash, |value, into| into.put_slice(&value.0), |reader| reader.array().map(Self));
value!(
    Post,
    |post, into| {
        post.group.put(into);
        post.hash.put(into);
        post.id.put(into);
        post.earlier_id.put(into);
        put_sized(into, post.text.as_bytes());
    },
    |reader| Ok(Self {
        group: Field::read(reader)?,
        hash: Field::read(reader)?,
        id: Field::read(reader)?,
        earlier_id: Field::read(reader)?,
        text: read_text(reader)?,
    })
);
whole!(Post, "post to a webhook");

value!(HookName, |name, into| put_sized(into, name.as_bytes()), |reader| {
    Self::from_bytes(&reader.sized()?).map_err(|_| reader.malformed())
});
value!(Tenure, |tenure, into| into.put_u8(*tenure as u8), |reader| Self::read_number(reader));
record!(HookCall: group, action);
record!(HookDetails: name, added_by, added_at, tenure);
variants!(HookAction: 1 Read, 2 Remove { name, id }, 3 TakeOver { name });
whole!(HookCall, "call about webhooks");

fn read_text(reader: &mut Reader) -> Result<String, Malformed> {
    let text = String::from_utf8(reader.sized()?.to_vec()).ok();
    text.filter(|text| text.len() <= NOTICE_TEXT_BYTES_MAX).ok_or(reader.malformed())
}

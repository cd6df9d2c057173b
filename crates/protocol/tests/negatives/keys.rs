//! Bounds of the frames about keys.

use bytes::Bytes;
use iris_protocol::server::ServerEvent;
use iris_protocol::{ServerFrame, Versions};
use iris_types::files::CreateFile;
use iris_types::keys::{KeyAnswer, KeyEventKind, KeyLogPage, KeyRequest};
use iris_types::limits as l;
use iris_types::request::{Answer, ListConversations, Request, RequestId};
use iris_types::{ConversationId, FileId};
use iris_types::{ErrorCode, KeyEventNumber};

use super::{NOW, State, bytes, check, refuses, request, server_in, told};

fn sized(length: usize) -> Bytes {
    vec![7; length].into()
}

/// Returns the sample of a request with the field `field` at its bound plus `over`. `None` if it has no such field.
fn at_bound(mut request: KeyRequest, field: usize, over: usize) -> Option<KeyRequest> {
    let over_16 = u16::try_from(over).unwrap();
    match (&mut request, field) {
        (KeyRequest::PutKeyEvent(put), 0) => put.rest = sized(l::KEY_EVENT_PART_BYTES + over),
        (KeyRequest::PutKeyEvent(put), 1) => put.rest = sized(1 - over),
        (KeyRequest::PutKeyEvent(put), 2) => {
            put.parts = l::KEY_EVENT_PARTS_MAX as u16;
            put.rest = sized(l::KEY_EVENT_BYTES_MAX % l::KEY_EVENT_PART_BYTES + over);
        }
        (KeyRequest::PutKeyEvent(put), 3) => {
            put.notify = vec![put.notify[0].clone(); l::KEY_EVENT_NOTIFIED_MAX + over]
        }
        (KeyRequest::PutKeyEvent(put), 4) => put.kind = KeyEventKind(1 - over as u8),
        (KeyRequest::PutKeyEventPart(put), 0) => put.bytes = sized(l::KEY_EVENT_PART_BYTES + over),
        (KeyRequest::PutKeyEventPart(put), 1) => put.part = l::KEY_EVENT_PARTS_MAX as u16 - 1 + over_16,
        (KeyRequest::ReadKeyEvent(read), 0) => read.length = l::KEY_EVENT_PART_BYTES as u16 + over_16,
        (KeyRequest::AppendDeviceList(append), 0) => {
            append.entry = sized(l::DEVICE_LIST_ENTRY_BYTES_MAX + over)
        }
        (KeyRequest::AppendDeviceList(append), 1) => append.entry = sized(1 - over),
        (KeyRequest::PutPrekeys(put), 0) => put.signed = sized(l::SIGNED_PREKEY_BYTES_MAX + over),
        (KeyRequest::PutPrekeys(put), 1) => put.one_time = vec![sized(l::MLS_LEAF_BYTES_MAX + over)],
        (KeyRequest::PutPrekeys(put), 2) => put.one_time = vec![sized(1); l::PREKEY_REFILL_MAX + over],
        (KeyRequest::PutPrekeys(put), 3) => put.first = u32::MAX - 1 + u32::from(over_16),
        (KeyRequest::ClaimPrekeys(claim), 0) => {
            claim.devices = vec![claim.devices[0].clone(); l::DEVICES_PER_USER_MAX + over]
        }
        (KeyRequest::PutKeyBackup(all), 0) => all[0].bytes = sized(l::KEY_BACKUP_RECORD_BYTES_MAX + over),
        (KeyRequest::PutKeyBackup(all), 1) => *all = vec![all[0].clone(); l::KEY_BACKUP_PAGE_MAX + over],
        (KeyRequest::ReadKeyBackup(read), 0) => read.limit = l::KEY_BACKUP_PAGE_MAX as u16 + over_16,
        (KeyRequest::PutSharedValue(value), 0) => value.name = sized(l::SHARED_VALUE_NAME_BYTES_MAX + over),
        (KeyRequest::PutSharedValue(value), 1) => value.name = sized(1 - over),
        (KeyRequest::PutSharedValue(value), 2) => value.bytes = sized(l::SHARED_VALUE_BYTES_MAX + over),
        (KeyRequest::ReadSharedValues { after }, 0) => *after = sized(l::SHARED_VALUE_NAME_BYTES_MAX + over),
        _ => return None,
    }
    Some(request)
}

#[test]
fn request_at_a_bound_passes_and_one_beyond_it_is_refused_alone() {
    for sample in KeyRequest::samples() {
        let frame =
            |field, over| at_bound(sample.clone(), field, over).map(|keys| bytes(&request(1, keys.into())));
        for (within, beyond) in (0..).map_while(|field| frame(field, 0).zip(frame(field, 1))) {
            assert!(
                matches!(check(State::Ready, &within, None)[..], [ServerEvent::Request { .. }]),
                "{sample:?}"
            );
            refuses(&beyond, ErrorCode::BadFrame);
        }
    }
}

#[test]
fn file_has_at_least_one_byte() {
    let frame = |size| {
        let target = ConversationId([7; 16]).into();
        bytes(&request(
            1,
            Request::CreateFile(CreateFile { target, file: FileId::from_bytes([4; 16]), size }),
        ))
    };
    assert!(matches!(check(State::Ready, &frame(1), None)[..], [ServerEvent::Request { .. }]));
    refuses(&frame(0), ErrorCode::BadFrame);
}

#[test]
fn requests_about_keys_have_their_own_limit_in_flight() {
    let (mut server, mut events) = (server_in(State::Ready, Versions::ALL), Vec::new());
    let keys =
        KeyRequest::samples().into_iter().map(Request::Keys).cycle().take(l::KEY_REQUESTS_IN_FLIGHT_MAX + 1);
    let page = Request::ListConversations(ListConversations { after: None, limit: 1 });
    for (id, asked) in (1..).zip(keys.chain([page])) {
        server.receive(&bytes(&request(id, asked)), NOW, &mut events);
    }
    assert_eq!(events.len(), l::KEY_REQUESTS_IN_FLIGHT_MAX + 1, "the page has passed");
    assert!(matches!(&told(&mut server)[..], [ServerFrame::Refused(refused)]
        if refused.refusal.code == ErrorCode::Busy && refused.request.0 as usize == l::KEY_REQUESTS_IN_FLIGHT_MAX + 1));
}

#[test]
fn page_of_a_key_log_that_contradicts_itself_is_not_decoded() {
    let faults: [fn(&mut KeyLogPage); 4] = [
        |page| page.created = KeyEventNumber(9),
        |page| page.last = KeyEventNumber(2),
        |page| page.events[0].length += 1,
        |page| page.events.push(page.events[0].clone()),
    ];
    for fault in faults {
        let KeyAnswer::KeyLog(mut page) = KeyAnswer::samples().remove(0) else { panic!("no key log") };
        fault(&mut page);
        let mut frame = Vec::new();
        ServerFrame::Answer(RequestId(1), Answer::Keys(KeyAnswer::KeyLog(page))).encode(&mut frame).unwrap();
        assert!(ServerFrame::decode(frame[0], &frame[3..]).is_err());
    }
}

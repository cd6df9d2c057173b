//! The frames about keys in the vectors.

use bytes::Bytes;
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_protocol::{ClientFrame, ServerFrame};
use iris_types::HookName;
use iris_types::files::FileRefusal;
use iris_types::files::FileTicket;
use iris_types::hook::{Hook, HookRefusal};
use iris_types::keys::{
    ClaimedPrekey, DeviceListPage, KeyAnswer, KeyLogFrom, KeyLogPage, KeyNotice, KeyRequest, PrekeyCount,
    ReadDeviceList, ReadKeyLog, RevocationCause,
};
use iris_types::request::AnswerKind;
use iris_types::request::{Answer, Request};
use iris_types::{DeviceId, InboxEntry, InboxItem, KeyEventNumber, Offset, QuietHours, Timestamp};

use super::frames::{START, answer, group, request, user};

pub(crate) fn client() -> impl Iterator<Item = ClientFrame> {
    let from = KeyLogFrom::UpTo(KeyEventNumber(7));
    let others = [
        KeyRequest::ReadKeyLog(ReadKeyLog { target: group().into(), from, limit: 0 }),
        KeyRequest::ReadDeviceList(ReadDeviceList { user: user("bob"), after: None, wants_first_key: false }),
        KeyRequest::ReadDeviceList(ReadDeviceList {
            user: user("bob"),
            after: Some(0),
            wants_first_key: true,
        }),
    ];
    // The requests for tickets and about webhooks come last, so that the released vectors keep their ids.
    let keys = KeyRequest::samples().into_iter().chain(others).map(Request::Keys);
    let is_last =
        |sample: &Request| matches!(sample.properties().answer, AnswerKind::FileTicket | AnswerKind::Hooks);
    let last = Request::samples().into_iter().filter(is_last);
    let blocked = iris_types::request::ListConversations { after: None, limit: 100 };
    let last = last.chain([Request::ListBlocked(blocked)]);
    let is_about_quiet_hours = |sample: &Request| sample.properties().answer == AnswerKind::QuietHours;
    let last = last.chain(Request::samples().into_iter().filter(is_about_quiet_hours));
    (70..).zip(keys.chain(last)).map(|(id, asked)| request(id, asked))
}

pub(crate) fn server() -> impl Iterator<Item = ServerFrame> {
    let (device, signed) = (DeviceId::new("phone").unwrap(), Bytes::from_static(&[1]));
    let others = [
        KeyAnswer::PrekeyCount(PrekeyCount { next: 0, left: 0, signed: None }),
        KeyAnswer::Prekeys(vec![ClaimedPrekey { device, signed, one_time: None }]),
    ];
    let keys = KeyAnswer::samples()
        .into_iter()
        .chain(others)
        .chain(tagged_device_lists().map(KeyAnswer::DeviceList));
    let hook = Hook::new(HookName::new("CI").unwrap(), user("bob"), Timestamp(1_767_225_600_000));
    let answers = (70..).zip(keys.map(Answer::Keys).chain([
        Answer::FileTicket(Ok(FileTicket { size: 1_500_000, ticket: "a.ticket".to_owned() })),
        Answer::Hooks(Ok(vec![hook])),
        Answer::FileTicket(Err(FileRefusal::UserQuota)),
        Answer::Hooks(Err(HookRefusal::TooMany)),
        Answer::Keys(KeyAnswer::KeyLog(KeyLogPage {
            last: KeyEventNumber(9),
            created: KeyEventNumber(1),
            events: Vec::new(),
            undelivered: vec![(user("bob"), iris_types::Seq(4))],
        })),
        Answer::Keys(KeyAnswer::DeviceList(DeviceListPage {
            generation: 2,
            ..tagged_device_lists()[0].clone()
        })),
        Answer::QuietHours(Box::new(quiet_hours()), Timestamp(START)),
        Answer::Pins(iris_types::Pins {
            conversation: super::frames::group(),
            items: vec![iris_types::Pin::new(iris_types::Seq(44), super::frames::id(2))],
        }),
    ]));
    let notices =
        [(50, None), (51, Some(user("bob").into())), (52, Some(group().into()))].map(|(offset, target)| {
            let key_event = target.map(|target| (target, KeyEventNumber(3)));
            let item = InboxItem::Keys(KeyNotice { key_event, at: Timestamp(START) });
            Entry::Whole(InboxEntry { offset: Offset(offset), item })
        });
    let batch = ServerFrame::Batch(notices.clone().map(BatchItem::Entry).to_vec());
    answers.map(|(id, given)| answer(id, given)).chain(notices.map(ServerFrame::Entry)).chain([batch])
}

fn quiet_hours() -> QuietHours {
    let change = Request::samples().into_iter().find_map(|sample| match sample {
        Request::ChangeQuietHours(change) => Some(*change),
        _ => None,
    });
    QuietHours::default().changed(change.unwrap())
}

/// Returns pages of device lists that have each tagged field.
fn tagged_device_lists() -> [DeviceListPage; 4] {
    let empty = DeviceListPage {
        identity: 0,
        last: 0,
        after: 0,
        entries: Vec::new(),
        active: Vec::new(),
        is_known: true,
        lacks_encryption: false,
        user_key: None,
        invitation: None,
        serves_groups_of: None,
        generation: 0,
        revoked: Vec::new(),
    };
    let causes = [
        ("phone", RevocationCause::Lost),
        ("old", RevocationCause::Retired),
        ("tablet", RevocationCause::Unknown),
    ];
    let revoked = causes.map(|(name, cause)| (DeviceId::new(name).unwrap(), cause)).to_vec();
    let key = Some(Bytes::from_static(&[1, 2, 3]));
    [
        DeviceListPage { lacks_encryption: true, ..empty.clone() },
        DeviceListPage { invitation: key.clone(), ..empty.clone() },
        DeviceListPage {
            invitation: key.clone(),
            serves_groups_of: iris_types::UserId::new("shop").ok(),
            ..empty.clone()
        },
        DeviceListPage { identity: 1, last: 3, after: 3, user_key: key, revoked, ..empty },
    ]
}

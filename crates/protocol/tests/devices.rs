//! Client and server connection together: the user's devices are listed, renamed and revoked.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::sync::Arc;

use iris_protocol::Versions;
use iris_protocol::client::ClientEvent;
use iris_protocol::server::ServerConfig;
use iris_types::request::{Answer, RenameDevice, Request, RequestId, RevokeDevice};
use iris_types::{DeviceId, DeviceLabel, ErrorCode};

use crate::scripted::{Pair, answered};

fn ready(versions: Versions) -> Pair {
    let mut pair = Pair::new(versions, &Arc::new(ServerConfig::default()));
    pair.settle();
    pair.events.clear();
    pair
}

fn closed(pair: &Pair) -> Option<(ErrorCode, bool)> {
    match pair.events.last() {
        Some(ClientEvent::Closed { refusal, by_server }) => Some((refusal.code, *by_server)),
        _ => None,
    }
}

#[test]
fn devices_are_listed_renamed_and_revoked_in_both_versions() {
    for versions in [Versions::ONLY_1, Versions::ONLY_2] {
        let mut pair = ready(versions);
        let (phone, laptop) = (device("phone"), device("laptop"));
        let label = DeviceLabel::new("Büro").unwrap();
        let rename = |device: &DeviceId| {
            Request::RenameDevice(RenameDevice { device: device.clone(), label: label.clone() })
        };
        pair.ask(1, rename(&laptop));
        pair.ask(2, Request::ListDevices);
        pair.ask(3, revoke(&laptop));
        pair.ask(4, rename(&laptop));
        pair.ask(5, Request::ListDevices);
        pair.settle();
        let [
            ClientEvent::Answered { request: RequestId(1), answer: Answer::Done },
            ClientEvent::Answered { request: RequestId(2), answer: Answer::Devices(items) },
            ClientEvent::Answered { request: RequestId(3), answer: Answer::Done },
            ClientEvent::Refused { request: RequestId(4), refusal, .. },
            ClientEvent::Answered { request: RequestId(5), answer: Answer::Devices(rest) },
        ] = pair.events.as_slice()
        else {
            panic!("{:?}", pair.events)
        };
        assert_eq!(items.iter().map(|one| &one.device).collect::<Vec<_>>(), [&phone, &laptop]);
        assert_eq!(items.iter().map(|one| one.label.as_ref()).collect::<Vec<_>>(), [None, Some(&label)]);
        assert_eq!(items.iter().map(|one| one.online).collect::<Vec<_>>(), [true, false]);
        assert_eq!((rest.len(), refusal.code), (1, ErrorCode::UnknownDevice));
        // While an answer is missing, the client pings earlier.
        let before = pair.client.deadline();
        pair.ask(6, Request::ListDevices);
        assert!(pair.client.deadline() < before);
    }
}

#[test]
fn unexpected_answer_about_devices_closes_the_connection() {
    for (asked, told) in [(false, Answer::Done), (true, Answer::Devices(Vec::new()))] {
        let mut pair = ready(Versions::ALL);
        if asked {
            pair.ask(1, revoke(&device("phone")));
            pair.client.transmit(&mut Vec::new());
        }
        pair.server.answer(RequestId(1), told);
        pair.settle();
        assert_eq!(closed(&pair), Some((ErrorCode::WrongState, false)));
    }
}

#[test]
fn device_that_revokes_itself_is_answered_before_the_close() {
    let mut pair = ready(Versions::ALL);
    pair.ask(1, revoke(&device("phone")));
    pair.client_flight();
    pair.server.close(ErrorCode::DeviceRevoked);
    pair.settle();
    assert_eq!(pair.events.first(), Some(&answered(1, Answer::Done)));
    assert_eq!(closed(&pair), Some((ErrorCode::DeviceRevoked, true)));
}

fn device(name: &str) -> DeviceId {
    DeviceId::new(name).unwrap()
}

fn revoke(device: &DeviceId) -> Request {
    Request::RevokeDevice(RevokeDevice { device: device.clone() })
}

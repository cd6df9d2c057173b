//! The load and room that cores report.

use iris_link::{ToCore, ToEdge};
use iris_server_limits::{LINK_BACKLOG_MIN, REPORTED_ROOM_MS_MAX};
use iris_types::load::{Level, Load, LoadReport};
use iris_types::request::{Request, RequestId};

use super::{A, B, Edge, START, device, request, session, user};

#[test]
fn load_of_a_core_applies_to_its_vnodes_until_its_link_is_lost() {
    let mut edge = Edge::new();
    edge.serving(B, &[(2, 5)], START);
    let load = Load::forced(Level::ShedsReads);
    edge.0.receive(B, ToEdge::Load(LoadReport { load, room: 0 }), START);
    let load_at = |slot| edge.0.load_for(&request(session(slot), 1, Request::ListDevices));
    assert_eq!([0, 2, 3].map(load_at), [Load::default(), load, Load::default()]);
    assert_eq!(edge.0.highest_load(), load);
    assert_eq!(edge.0.room(START), usize::MAX, "the other core has room");
    edge.0.link_lost(B, START);
    assert_eq!(edge.0.highest_load(), Load::default());
}

#[test]
fn bulk_requests_use_up_the_reported_room_until_the_report_is_old() {
    let mut edge = Edge::new();
    edge.0.receive(A, ToEdge::Load(LoadReport { load: Load::default(), room: 3 }), START);
    for (id, is_bulk) in [(1, true), (2, false), (3, true)] {
        let session = session(0);
        let request = Request::ListDevices;
        let id = RequestId(id);
        assert!(edge.submit(ToCore::Request {
            session,
            user: user(session),
            device: device(),
            id,
            request,
            is_bulk
        }));
    }
    assert_eq!(edge.0.room(START.plus_millis(REPORTED_ROOM_MS_MAX - 1)), 1);
    assert_eq!(edge.0.room(START.plus_millis(REPORTED_ROOM_MS_MAX)), usize::MAX);
}

#[test]
fn bulk_requests_leave_room_for_interactive_ones() {
    for core_takes_them in [false, true] {
        let mut edge = Edge::new();
        let session = session(0);
        let bulk = ToCore::Request {
            session,
            user: user(session),
            device: device(),
            id: RequestId(1),
            request: Request::ListDevices,
            is_bulk: true,
        };
        while edge.submit(bulk.clone()) {
            if core_takes_them {
                edge.0.next(A);
            }
        }
        for id in 1..=1_000 {
            assert!(edge.submit(request(super::session(1), id, Request::ListDevices)));
        }
    }
}

#[test]
fn core_without_room_gets_a_bounded_number_of_bulk_sends_and_all_other_requests() {
    let mut edge = Edge::new();
    edge.0.receive(A, ToEdge::Load(LoadReport { load: Load::default(), room: 0 }), START);
    let mut send = Request::samples().into_iter().find(|it| matches!(it, Request::SendMessage(_))).unwrap();
    let session = session(0);
    if let Request::SendMessage(send) = &mut send {
        send.to = user(session).into();
    }
    let mut submit = |request: &Request, is_bulk| {
        let request = request.clone();
        let message = ToCore::Request {
            session,
            user: user(session),
            device: device(),
            id: RequestId(1),
            request,
            is_bulk,
        };
        let is_taken = edge.submit(message);
        edge.0.next(A);
        is_taken
    };
    let taken = (0..2 * LINK_BACKLOG_MIN).take_while(|_| submit(&send, true)).count();
    assert_eq!(taken, LINK_BACKLOG_MIN);
    assert!(submit(&send, false) && submit(&Request::ListDevices, true));
}

//! The load and room that cores report.

use iris_link::{ToCore, ToEdge};
use iris_server_limits::REPORTED_ROOM_MS_MAX;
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

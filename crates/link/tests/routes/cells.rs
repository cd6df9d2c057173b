//! The choice of a cell for each message of an edge.

use iris_link::submit_to_cells;
use iris_types::CellId;
use iris_types::placement::Cells;

use super::*;

/// The routes of an edge in the first of three cells. Core A serves all vnodes of those that are up.
fn cells(up: [bool; 3]) -> Vec<Edge> {
    let start = |(number, is_up)| {
        let mut edge = Edge(Routes::new(vnodes(), 1).of_cell(seen_from(number)));
        if is_up {
            edge.serving(A, &[(0, 5), (1, 5), (2, 5), (3, 5)], START);
            edge.0.register(0, Vec::new());
            edge.heard();
        }
        edge
    };
    (0..).zip(up).map(start).collect()
}

fn seen_from(own: u16) -> Cells {
    Cells::new(CellId(own), 3, vnodes()).unwrap()
}

/// Submits messages, and returns what each cell gets.
fn submit(edges: &mut [Edge], mut batch: Vec<ToCore>) -> Vec<Vec<String>> {
    submit_to_cells(seen_from(0), &mut batch, |cell, work| work(&mut edges[usize::from(cell.0)].0, START));
    assert!(batch.is_empty());
    edges.iter_mut().map(|edge| edge.sent(A)).collect()
}

#[test]
fn login_goes_to_the_own_cell_or_else_to_the_first_home_or_else_to_any_and_its_end_follows_it() {
    let first_home = |slot| usize::from(seen_from(0).of_user(&user(session(slot))).0);
    let slot = (0..VNODES).find(|slot| first_home(*slot) > 0).unwrap();
    let (first, third) = (first_home(slot), 3 - first_home(slot));
    for (up, expected) in
        [([true; 3], 0), ([false, true, true], first), ([0, 1, 2].map(|cell| cell == third), third)]
    {
        let end = ToCore::Detach { session: session(slot), user: user(session(slot)) };
        let mut sent = submit(&mut cells(up), vec![login(session(slot)), end]);
        assert_eq!(sent.remove(expected), [format!("attach {slot}"), format!("detach {slot}")]);
        assert!(sent.concat().is_empty());
    }
}

#[test]
fn redirected_connection_belongs_to_the_other_cell_alone() {
    let mut edges = cells([true; 3]);
    submit(&mut edges, vec![login(session(0))]);
    for _ in 0..2 {
        edges[0].0.receive(A, ToEdge::Redirect { session: session(0), cell: CellId(1) }, START);
    }
    assert_eq!(edges[0].heard().len(), 1, "only an awaited answer is passed on");
    assert!(edges[0].0.is_empty());
    edges[1].submit(login(session(0)));
    edges[1].sent(A);
    edges[1].answer(A, 0, 0, ATTACHED);
    assert_eq!(
        submit(&mut edges, vec![request(session(0), 7, Request::ListDevices)]),
        [vec![], vec!["request 7 in 5"], vec![]]
    );
    let registers = |edge: &mut Edge| {
        let mut messages = Vec::new();
        edge.serving(B, &[(0, 6)], START);
        edge.0.take_messages(&mut messages);
        matches!(messages.last(), Some(ToEdge::RegisterSessions(vnodes)) if vnodes.include_home_of(&user(session(0)), session(0)))
    };
    assert_eq!(edges.iter_mut().map(registers).collect::<Vec<_>>(), [false, true, false]);
}

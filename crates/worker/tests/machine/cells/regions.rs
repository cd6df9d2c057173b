//! Several worlds as the cells of one deployment, with links that take time and can be cut.

use std::collections::{BTreeMap, VecDeque};

use iris_types::placement::Cells;
use iris_types::request::{Answer, Request, SendMessage};
use iris_types::{CellId, MessageId};
use iris_worker::{AdminAnswer, AdminCommand, HomeStatus, MoveOrder, WorkerLimits, WorkerMessage};

use crate::world::{World, message, user};

/// Milliseconds that a message takes from one cell to another.
pub(crate) const DELAY_MS: u64 = 150;

pub(crate) struct Regions {
    pub(crate) cells: Vec<World>,
    /// Directions in which messages are lost, each as the numbers of two cells.
    pub(crate) cut: Vec<(usize, usize)>,
    /// Homes of the users who have moved.
    moved: BTreeMap<String, usize>,
    /// Messages between cells, each with the time of its arrival and its destination.
    under_way: VecDeque<(u64, usize, WorkerMessage)>,
}

impl Regions {
    /// Starts `count` cells with two workers each.
    pub(crate) fn new(count: u16, limits: WorkerLimits) -> Self {
        let start = |cell| {
            let mut world = World::unstarted(limits);
            world.cells = Cells::new(CellId(cell), count, world.count()).unwrap();
            world.start(2);
            world
        };
        Self {
            cells: (0..count).map(start).collect(),
            cut: Vec::new(),
            moved: BTreeMap::new(),
            under_way: VecDeque::new(),
        }
    }

    /// Returns a name that begins with `prefix`, of a user who is at home in `cell`.
    pub(crate) fn user_in(&self, cell: u16, prefix: &str) -> String {
        let mut names = (0..).map(|number| format!("{prefix}{number}"));
        names.find(|name| self.cells[0].cells.of_user(&user(name)) == CellId(cell)).unwrap()
    }

    pub(crate) fn home(&mut self, name: &str) -> &mut World {
        let cell = self.cells[0].cells.of_user(&user(name));
        &mut self.cells[self.moved.get(name).copied().unwrap_or(cell.0.into())]
    }

    /// Gives an order about a user's home, or asks for it, and lets time pass until it is answered.
    pub(crate) fn status(&mut self, name: &str, order: Option<MoveOrder>) -> HomeStatus {
        self.home(name).revoke(AdminCommand::Home { user: user(name), order });
        for _ in 0..2_000 {
            match self.home(name).admin.pop() {
                Some(AdminAnswer::Home(status)) => return status,
                Some(other) => panic!("{other:?}"),
                None => self.step(10),
            }
        }
        panic!("no answer in 20 s");
    }

    pub(crate) fn order_move(&mut self, name: &str, to: usize) -> HomeStatus {
        let version = self.status(name, None).home.version;
        self.status(name, Some(MoveOrder { to: CellId(to as u16), version }))
    }

    /// Lets enough time pass for a move and all that follows from it, and checks that it has ended in the cell `to`.
    pub(crate) fn await_move(&mut self, name: &str, to: usize) {
        self.pass(4_000);
        self.moved.insert(name.to_owned(), to);
        let status = self.status(name, None);
        assert_eq!((usize::from(status.home.cell.0), status.moving_to), (to, None));
    }

    pub(crate) fn move_home(&mut self, name: &str, to: usize) {
        self.order_move(name, to);
        self.await_move(name, to);
    }

    /// Returns a message id that is new in all cells.
    pub(crate) fn id(&mut self) -> MessageId {
        self.cells[0].id()
    }

    pub(crate) fn cut_both_ways(&mut self, one: usize, other: usize) {
        self.cut.extend([(one, other), (other, one)]);
    }

    /// Ends all cuts, and waits until small backlogs are gone.
    pub(crate) fn heal(&mut self) {
        self.cut.clear();
        self.pass(6_000);
    }

    /// Lets time pass in steps of 10 ms.
    pub(crate) fn pass(&mut self, ms: u64) {
        (0..ms / 10).for_each(|_| self.step(10));
    }

    /// Lets time pass in one step, and delivers what has arrived by then.
    pub(crate) fn step(&mut self, ms: u64) {
        for (from, world) in self.cells.iter_mut().enumerate() {
            let sent = world
                .to_cells
                .drain(..)
                .map(|(to, message)| (world.mono + DELAY_MS, usize::from(to.0), message));
            self.under_way.extend(sent.filter(|(_, to, _)| !self.cut.contains(&(from, *to))));
            (world.now, world.mono) = (world.now + ms, world.mono + ms);
        }
        let now = self.cells[0].mono;
        while let Some((_, to, message)) = self.under_way.pop_front_if(|(at, ..)| *at <= now) {
            self.cells[to].pass_on(0, message);
        }
        for world in &mut self.cells {
            world.pass(0);
            assert_eq!(world.stops, []);
        }
    }

    /// Makes a request in the user's cell, and lets time pass until it is answered.
    pub(crate) fn ask(&mut self, from: &str, request: Request) -> Answer {
        let id = self.home(from).begin_any(from, request);
        self.home(from).run();
        for _ in 0..2_000 {
            if let Some(answer) = self.home(from).answer(id) {
                return answer;
            }
            self.step(10);
        }
        panic!("no answer in 20 s");
    }

    /// Sends a message that has to be queued at once.
    pub(crate) fn queue(&mut self, from: &str, send: SendMessage) {
        let id = send.id;
        assert_eq!(self.home(from).ask(from, Request::SendMessage(send)), Answer::Queued(id));
    }

    pub(crate) fn send(&mut self, from: &str, to: &str, text: &str) -> Answer {
        let send = message(self.id(), to, text);
        self.ask(from, Request::SendMessage(send))
    }

    pub(crate) fn texts(&mut self, name: &str) -> Vec<String> {
        self.home(name).texts(name)
    }
}

//! The course of a seed: a start, some faults under traffic, and after each of them a return to the planned links.

use iris_link::gateways::LinkKind;
use iris_server_limits::{LINK_HEARTBEAT_MS, LINK_SILENCE_MS_MAX, MEMBER_GONE_MS, MEMBER_RECORDS_KEPT};
use iris_types::{CellId, Timestamp};
use iris_worker::{AdminCommand, AdminId, Input, member_index};

use super::network::Socket;
use super::process::{START, SocketId};
use super::world::World;

/// Milliseconds within which a world has to recover once a fault has ended.
pub(super) const RECOVERY_MS_MAX: u64 = 45_000;
/// Milliseconds within which everything has to work again while a single gateway stays away.
const FAIL_OVER_MS_MAX: u64 = 12_000;
/// Longest stall that does not end a link. The last heartbeat may have come some time before it.
const STALL_MS_MAX: u64 = LINK_SILENCE_MS_MAX - LINK_HEARTBEAT_MS - 200;
/// Milliseconds between two messages of all people together.
const WRITING_PAUSE_MS: u64 = 250;
const WRITERS_OF_CELL: usize = 4;

#[derive(Clone, Copy, Debug)]
enum Fault {
    GatewayKilled,
    /// A gateway reaches its own region, but no other.
    GatewayCut,
    RegionCut,
    EdgeKilled,
    /// A core hands its vnodes over while its links to the gateways stall, so that its answers come late.
    SlowHandOver,
    /// The links from a revoked person's edge to the owner fall silent one after the other.
    SilenceSpreads,
    /// Owners are offered again and again, but nothing reaches them, and the news of that is slow.
    RoutesKeepBreaking,
}

const FAULTS: [Fault; 7] = [
    Fault::GatewayKilled,
    Fault::GatewayCut,
    Fault::RegionCut,
    Fault::EdgeKilled,
    Fault::SlowHandOver,
    Fault::SilenceSpreads,
    Fault::RoutesKeepBreaking,
];

impl World {
    /// Runs the course of `seed`. Consecutive seeds begin with different faults, and the second fault is random.
    pub(super) fn run_with_faults(&mut self, seed: u64) -> Result<(), String> {
        if self.random.u8(..4) == 0 {
            self.start_after_long_pause()?;
        }
        for index in 0..self.nodes.len() {
            if self.nodes[index].process.is_none() {
                self.start(index);
            }
        }
        self.run_until(RECOVERY_MS_MAX, |world| world.check_cells().and_then(|()| world.check_links()))?;
        self.add_people(WRITERS_OF_CELL, false);
        for choice in [seed, self.random.u64(..)] {
            self.add_people(3, true);
            self.recover()?;
            let fault = FAULTS[(choice % FAULTS.len() as u64) as usize];
            self.faults.push(format!("{fault:?} at {} ms", self.now));
            self.inflict(fault)?;
            self.network.cuts.clear();
            self.network.brittle_cell = None;
            self.recover()?;
        }
        self.run_until(RECOVERY_MS_MAX, Self::check_sessions)
    }

    fn recover(&mut self) -> Result<(), String> {
        self.run_until(RECOVERY_MS_MAX, |world| {
            world.check_cells().and_then(|()| world.check_links()).and_then(|()| world.check_people())
        })
    }

    /// Lets a core get its register, and then pause so long before its first heartbeat that another name takes the register.
    fn start_after_long_pause(&mut self) -> Result<(), String> {
        let long_ago = Timestamp(START.0 - 2 * MEMBER_GONE_MS);
        let register =
            |name: &str, at| member_index(&self.engines[0], name, at).map_err(|error| error.to_string());
        let member = register(&self.nodes[0].name, long_ago)?;
        for number in 1..MEMBER_RECORDS_KEPT {
            register(&format!("gone-{number}"), long_ago.plus_millis(1))?;
        }
        self.faults.push("a long pause before a first heartbeat".to_owned());
        self.start(1);
        self.run_for(2_000)?;
        self.nodes[0].may_stop = true;
        self.start_core_as(0, member);
        Ok(())
    }

    fn inflict(&mut self, fault: Fault) -> Result<(), String> {
        let gateways = self.cores().filter(|index| self.nodes[*index].is_gateway()).collect::<Vec<_>>();
        let gateway = gateways[self.random.usize(..gateways.len())];
        self.chat_for(1_000, |_| ())?;
        match fault {
            Fault::GatewayKilled => {
                self.kill(gateway, FAIL_OVER_MS_MAX + 5_000);
                self.outlast_gateway()
            }
            Fault::GatewayCut => {
                self.cut_from_other_regions(&[gateway]);
                self.outlast_gateway()
            }
            Fault::RegionCut => {
                let region = self.nodes[gateway].region;
                self.cut_from_other_regions(
                    &self.cores().filter(|core| self.nodes[*core].region == region).collect::<Vec<_>>(),
                );
                let millis = self.random.u64(1_000..25_000);
                self.chat_for(millis, |_| ())
            }
            Fault::EdgeKilled => {
                let edge = self.random.usize(self.edges());
                self.kill(edge, 2_000);
                self.chat_for(3_000, |_| ())
            }
            Fault::SlowHandOver => self.hand_over_slowly(),
            Fault::SilenceSpreads => self.spread_silence(),
            Fault::RoutesKeepBreaking => self.keep_breaking_routes(),
        }
    }

    /// Runs with traffic, and calls `harm` before each message.
    fn chat_for(&mut self, millis: u64, mut harm: impl FnMut(&mut Self)) -> Result<(), String> {
        for _ in 0..millis.div_ceil(WRITING_PAUSE_MS) {
            harm(self);
            let writer = self.random.usize(..WRITERS_OF_CELL * usize::from(self.shape.cells()));
            self.write(writer);
            self.run_for(WRITING_PAUSE_MS)?;
        }
        Ok(())
    }

    /// Checks that the others replace a gateway that stays away, and that nobody loses a connection.
    fn outlast_gateway(&mut self) -> Result<(), String> {
        let disconnects = self.people.disconnects;
        self.chat_for(4_000, |_| ())?;
        self.run_until(FAIL_OVER_MS_MAX, |world| {
            world.check_people().map_err(|reason| format!("while one gateway fails, {reason}"))
        })?;
        if self.people.disconnects > disconnects {
            self.fail("while one gateway fails, somebody is disconnected");
        }
        self.run_for(0)
    }

    fn cut_from_other_regions(&mut self, cores: &[usize]) {
        for core in cores {
            let others = self.cores().filter(|other| self.nodes[*other].region != self.nodes[*core].region);
            self.network.cut(others.map(|other| (*core, other)).collect::<Vec<_>>());
        }
    }

    fn stall(&mut self, sockets: Vec<SocketId>, millis: u64) {
        for socket in sockets {
            let arrivals_from = &mut self.network.sockets[socket].arrivals_from;
            *arrivals_from = (self.now + millis).max(*arrivals_from);
        }
    }

    fn hand_over_slowly(&mut self) -> Result<(), String> {
        (0..WRITERS_OF_CELL * usize::from(self.shape.cells())).for_each(|writer| self.write(writer));
        // No such message is under way.
        let Some(core) = self.owner_of_distant_message() else { return Ok(()) };
        let name = self.nodes[core].name.clone();
        let cell = self.nodes[core].topology.own();
        let is_to_owner =
            |socket: &Socket| socket.link.0 == LinkKind::GatewayToOwner && socket.link.1.cell == cell;
        // The next owners get the repeated requests even later than the gateways get the former owner's answers.
        let answers = self
            .network
            .select(|socket, is_caller| is_to_owner(socket) && is_caller && socket.link.1.address == name);
        let repeats =
            self.network.select(|socket, is_caller| is_to_owner(socket) && !is_caller && socket.node != core);
        self.stall(answers, STALL_MS_MAX - 300);
        self.stall(repeats, STALL_MS_MAX);
        self.run_for(700)?;
        let now = self.clock();
        self.nodes[core].may_stop = true;
        self.nodes[core].core().into_iter().for_each(|core| core.handle(Input::Drain, now));
        self.settle(core);
        self.chat_for(4_000, |_| ())
    }

    /// Returns a core that is no gateway, and to which a message from another region is under way.
    fn owner_of_distant_message(&mut self) -> Option<usize> {
        let vnodes = self.shape.vnode_count();
        self.people.all.iter().find_map(|person| {
            let vnode = person.sending_to(vnodes)?;
            let edge = &mut self.nodes[person.connection.as_ref()?.edge];
            let is_far = edge.topology.far_cells().contains(person.home);
            let epoch = edge.edge()?.epoch_of(person.home, vnode).filter(|_| is_far)?;
            self.nodes.iter_mut().position(|node| {
                let is_candidate = node.topology.own() == person.home && !node.is_gateway();
                is_candidate && node.core().is_some_and(|core| core.worker.serves(vnode, epoch))
            })
        })
    }

    /// Returns a visitor whose edge is in another region than the home, with that edge and the home.
    fn distant_visitor(&self) -> Option<(usize, usize, CellId)> {
        self.people.all.iter().enumerate().filter(|(_, person)| person.is_visitor).find_map(
            |(index, person)| {
                let edge = person.connection.as_ref()?.edge;
                self.nodes[edge].topology.far_cells().contains(person.home).then_some((
                    index,
                    edge,
                    person.home,
                ))
            },
        )
    }

    fn revoke(&mut self, person: usize, home: CellId) {
        let core = usize::from(home.0 * self.shape.cores_of_cell);
        let command = AdminCommand::RevokeUser { user: self.people.all[person].user.clone() };
        let now = self.clock();
        let input = Input::Admin { id: AdminId(person as u64), command };
        if let Some(core) = self.nodes[core].core() {
            core.handle(input, now);
        }
        self.settle(core);
    }

    /// Runs until a revoked person has lost the connection, and calls `harm` meanwhile. The people check how long that takes.
    fn await_disconnect(&mut self, person: usize, mut harm: impl FnMut(&mut Self)) -> Result<(), String> {
        self.chat_for(1_000, &mut harm)?;
        if self.people.all[person].revoked_at.is_none() {
            self.fail("a revocation is not committed");
        }
        while self.people.all[person].is_logged_in() {
            self.chat_for(1_000, &mut harm)?;
        }
        self.run_for(0)
    }

    /// Lets each link fall silent just before it would report the loss of the one behind it.
    fn spread_silence(&mut self) -> Result<(), String> {
        // All visitors are in their home regions.
        let Some((person, edge, home)) = self.distant_visitor() else { return Ok(()) };
        let began = self.now;
        let step_ms = self.random.u64(LINK_SILENCE_MS_MAX - LINK_HEARTBEAT_MS..LINK_SILENCE_MS_MAX);
        let harm = |world: &mut Self| {
            let hops = (world.now - began) / step_ms + 1;
            let silent =
                world.network.select(|Socket { link: (kind, peer), node, .. }, is_caller| match kind {
                    LinkKind::GatewayToOwner => is_caller && peer.cell == home,
                    LinkKind::BetweenGateways => is_caller && peer.cell == home && hops >= 2,
                    LinkKind::EdgeToGateway => *node == edge && hops >= 3,
                    _ => false,
                });
            silent.into_iter().for_each(|socket| world.network.sockets[socket].is_deaf = true);
        };
        harm(self);
        self.revoke(person, home);
        // New links would open between two calls of `harm`.
        self.network.brittle_cell = Some(home);
        self.await_disconnect(person, harm)
    }

    fn keep_breaking_routes(&mut self) -> Result<(), String> {
        // All visitors are in their home regions.
        let Some((person, _, home)) = self.distant_visitor() else { return Ok(()) };
        self.network.brittle_cell = Some(home);
        let harm = |world: &mut Self| {
            let is_relaying = |socket: &Socket| {
                matches!(socket.link.0, LinkKind::BetweenGateways | LinkKind::EdgeToGateway)
            };
            let mut sockets = world
                .network
                .select(|socket, _| is_relaying(socket) && socket.arrivals_from + 300 < world.now);
            sockets.retain(|_| world.random.bool());
            world.stall(sockets, STALL_MS_MAX);
        };
        // The present links break first, so that the revocation cannot reach the edge.
        let present = self.network.select(|Socket { link: (kind, peer), .. }, _| {
            *kind == LinkKind::GatewayToOwner && peer.cell == home
        });
        present.into_iter().for_each(|socket| self.network.sockets[socket].is_deaf = true);
        self.revoke(person, home);
        self.await_disconnect(person, harm)
    }
}

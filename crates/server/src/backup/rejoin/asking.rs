//! Puts the questions of a rejoin to the cores that `[[regions]]` lists, and waits until one of a region answers.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use bytes::Bytes;
use iris_link_tls::Node;
use iris_server_limits::{REJOIN_POLL_MS, REJOIN_QUIET_WAIT_MS, REJOIN_REMINDER_MS};
use iris_types::{CellId, Format, Monotonic};
use iris_worker::Generation;
use iris_worker::rejoin::Link;
use tokio::runtime::Runtime;

use super::question::{self, Answer, PREFIX, Question, Standing};
use crate::config::Config;

/// The other regions, as a restored one asks them.
pub(super) struct Regions<'a> {
    config: &'a Config,
    node: Node,
    runtime: Runtime,
    generation: Option<Generation>,
    /// For each region, the place in its list of the core that has answered last.
    answering: BTreeMap<CellId, usize>,
    /// Time at which the operator is told of the present wait. `None` after progress.
    report_at: Option<Monotonic>,
    /// `true` if the next answer is no progress, because it may only repeat that workers are restarting.
    awaits_restart: bool,
    on_wait: &'a dyn Fn(&str),
}

impl<'a> Regions<'a> {
    pub(super) fn new(config: &'a Config, node: Node, on_wait: &'a dyn Fn(&str)) -> Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        Ok(Self {
            config,
            node,
            runtime,
            generation: None,
            answering: BTreeMap::new(),
            report_at: None,
            awaits_restart: false,
            on_wait,
        })
    }

    /// Waits until a region answers, and has no link to a core of this one. So a drill cannot end a region that still runs.
    pub(super) fn greet(&mut self, cell: CellId) -> Result<Standing> {
        loop {
            let (standing, _) = self.exchange(cell, &[]);
            ensure!(
                Format(standing.format) >= Format::REJOINS,
                "the region {} has not finished its upgrade: run `iris upgrade --finish` there",
                self.name(cell)
            );
            if !standing.is_linked {
                self.report_at = None;
                return Ok(standing);
            }
            self.wait(
                cell,
                "it is connected to a core of this region; stop all of them, or end this command",
            );
        }
    }

    /// Makes all further questions shut out the earlier generations of this region.
    pub(super) const fn replace_generation(&mut self, generation: Generation) {
        self.generation = Some(generation);
    }

    /// Asks the cores of a region in turn, until one answers.
    fn exchange(&mut self, cell: CellId, bytes: &[u8]) -> (Standing, Bytes) {
        let header = Question {
            cluster: self.config.id_of_cell(cell).0,
            from: self.config.cells().own().0,
            generation: self.generation.map(|generation| generation.0),
        };
        let question = [PREFIX, &question::wrap(&header, bytes)].concat();
        let cores = self.config.regions.get(usize::from(cell.0)).map_or(&[][..], |region| &region.cores);
        loop {
            let first = self.answering.get(&cell).copied().unwrap_or_default();
            let mut reasons = Vec::new();
            for (place, address) in cores.iter().enumerate().cycle().skip(first).take(cores.len()) {
                match self.runtime.block_on(ask(&self.node, address, &question)) {
                    Ok(answer) => {
                        self.answering.insert(cell, place);
                        return answer;
                    }
                    Err(error) => reasons.push(format!("{address}: {error:#}")),
                }
            }
            let advice = "start its cores, or restore it, too; only if it is lost for ever, give --without";
            self.wait(cell, &format!("{}\n  {advice} {}", reasons.join("; "), self.name(cell)));
        }
    }

    /// Pauses, and tells the operator of the `reason` if the wait lasts.
    fn wait(&mut self, cell: CellId, reason: &str) {
        let (_, now) = (self.node.clock)();
        if now >= *self.report_at.get_or_insert(now.plus_millis(REJOIN_QUIET_WAIT_MS)) {
            self.report_at = Some(now.plus_millis(REJOIN_REMINDER_MS));
            (self.on_wait)(&format!("waiting for the region {}: {reason}", self.name(cell)));
        }
        self.runtime.block_on(async { tokio::time::sleep(Duration::from_millis(REJOIN_POLL_MS)).await });
    }

    fn name(&self, cell: CellId) -> &'a str {
        self.config.regions.get(usize::from(cell.0)).map_or("", |region| &region.name)
    }
}

impl Link for Regions<'_> {
    fn ask(&mut self, cell: CellId, question: Bytes) -> Result<Bytes, String> {
        let (_, answer) = self.exchange(cell, &question);
        if !std::mem::take(&mut self.awaits_restart) {
            self.report_at = None;
        }
        Ok(answer)
    }

    fn wait_for(&mut self, cell: CellId) -> Result<(), String> {
        self.awaits_restart = true;
        self.wait(cell, "its workers are restarting; if this lasts, run `iris admin status` there");
        Ok(())
    }
}

async fn ask(node: &Node, address: &str, question: &[u8]) -> Result<(Standing, Bytes)> {
    let reply = iris_link_tls::ask(node, address, question).await?;
    let envelope = reply.answer.context("its version of Iris is too old")?;
    let (answer, bytes): (Answer, _) = question::unwrap(&envelope).context("its answer makes no sense")?;
    Ok((answer.map_err(|reason| anyhow!(reason))?, Bytes::copy_from_slice(bytes)))
}

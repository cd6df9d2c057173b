//! The side of a region in the rejoin of another one.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use iris_core_runtime::Core;
use iris_link::Generations;
use iris_link_tls::QuestionHandler;
use iris_server_files::wall;
use iris_server_limits::{REJOIN_CACHE_BYTES, REJOIN_LOOK_MS};
use iris_store::Engine;
use iris_types::{CellId, Format};
use iris_worker::rejoin::{Answerer, RestoreMark};
use iris_worker::{Cell, CellError, SharedCache};

use super::question::{self, Answer, PREFIX, Question, Standing};
use crate::config::Config;

/// Function that returns `true` if this core has a link to a core of a region.
type IsLinked = Box<dyn Fn(CellId) -> bool + Send + Sync>;

/// All that is needed to answer a region that rejoins.
pub(crate) struct Answers {
    answerer: Answerer,
    cluster: [u8; 8],
    generations: Arc<Generations>,
    is_linked: IsLinked,
}

impl Answers {
    /// Returns the answers for the data `cell` in `engine`.
    pub(crate) fn new(
        config: &Config,
        engine: Engine,
        cell: &Cell,
        generations: Arc<Generations>,
        is_linked: IsLinked,
    ) -> Arc<Self> {
        let cells = config.cells();
        let answerer =
            Answerer { engine, cache: SharedCache::new(REJOIN_CACHE_BYTES), cells, vnodes: cell.vnodes };
        Arc::new(Self { answerer, cluster: config.id_of_cell(cells.own()).0, generations, is_linked })
    }

    /// Returns a function that answers the questions of a rejoin, and gives all others to `other_questions`.
    pub(crate) fn handler(self: Arc<Self>, other_questions: QuestionHandler) -> QuestionHandler {
        Arc::new(move |question| match question.strip_prefix(PREFIX).map(|question| self.answer(question)) {
            Some(Ok((standing, bytes))) => question::wrap(&Answer::Ok(standing), &bytes),
            Some(Err(error)) => question::refusal(&format!("{error:#}")),
            None => other_questions(question),
        })
    }

    fn answer(&self, envelope: &[u8]) -> Result<(Standing, Bytes)> {
        let (question, bytes): (Question, _) = question::unwrap(envelope).context("that is no question")?;
        let asker = CellId(question.from);
        ensure!(question.cluster == self.cluster, "it belongs to another cluster or region");
        ensure!(self.answerer.cells.is_other(asker), "it does not know the asking region");
        let cell = Cell::read(&self.answerer.engine)?.ok_or(CellError::Missing)?;
        if let Some(generation) = question.generation {
            self.generations.learn(asker, generation);
        }
        let standing = Standing {
            format: cell.format.0,
            generation: cell.generation.0,
            asker_generation: self.generations.newest(asker),
            is_linked: (self.is_linked)(asker),
        };
        if bytes.is_empty() {
            return Ok((standing, Bytes::new()));
        }
        ensure!(cell.format >= Format::REJOINS, "its upgrade is not finished");
        Ok((standing, self.answerer.answer(asker, Bytes::copy_from_slice(bytes), wall())?))
    }
}

/// Tells the `parts` of a core the mark of restores in `engine`, until `stop` is set.
pub(crate) fn follow_mark(engine: &Engine, parts: &[Arc<Core>], stop: &AtomicBool) {
    while !stop.load(Ordering::SeqCst) {
        // Errors of the engine are logged by its own watch.
        if let Ok(Some(mark)) = RestoreMark::peek(engine) {
            parts.iter().for_each(|part| part.follow_restores(mark));
        }
        std::thread::park_timeout(Duration::from_millis(REJOIN_LOOK_MS));
    }
}

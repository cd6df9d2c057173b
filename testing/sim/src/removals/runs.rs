//! Runs that note which texts they have, before they are encrypted. So runs that no manifest names can be searched, too.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use iris_checkers::Message;
use iris_store::{Engine, NewRun, RunInfo, Runs, StoreError};
use iris_types::{BlockRef, RunName};

use crate::canary::messages_in;

/// For each run that was ever written, the messages whose texts it has.
#[derive(Clone, Default)]
pub(crate) struct TextsInRuns(Arc<Mutex<BTreeMap<RunName, Vec<Message>>>>);

struct ObservedRuns {
    runs: Arc<dyn Runs>,
    texts: TextsInRuns,
}

impl TextsInRuns {
    /// Returns an engine that notes here what it writes.
    pub(crate) fn observe(&self, engine: Engine) -> Engine {
        Engine { runs: Arc::new(ObservedRuns { runs: engine.runs, texts: self.clone() }), ..engine }
    }

    /// Returns the messages of which the engine still stores the text in a run, each with that run.
    pub(super) fn stored(&self, engine: &Engine) -> Result<Vec<(Message, RunInfo)>, StoreError> {
        let stored = engine.runs.list()?;
        let texts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let mut found = Vec::new();
        for run in stored {
            found.extend(texts.get(&run.name).into_iter().flatten().map(|message| (*message, run)));
        }
        Ok(found)
    }
}

impl Runs for ObservedRuns {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        for run in &runs {
            let mut messages = Vec::new();
            for block in &run.blocks {
                let Ok(plain) = iris_tables::unpack(block) else { unreachable!("a worker wrote the block") };
                messages.extend(messages_in(&plain));
            }
            self.texts.0.lock().unwrap_or_else(PoisonError::into_inner).insert(run.name, messages);
        }
        self.runs.put(runs)
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        self.runs.get(blocks)
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        self.runs.list()
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        self.runs.drop_runs(names)
    }

    fn has_unreadable_files(&self) -> Result<bool, StoreError> {
        self.runs.has_unreadable_files()
    }

    fn compact(&self) -> Result<(), StoreError> {
        self.runs.compact()
    }
}

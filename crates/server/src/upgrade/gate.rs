//! The format that a running core may write. It follows the register `cell`.

use std::sync::atomic::{AtomicBool, AtomicU16, Ordering};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use iris_core_runtime::Core;
use iris_link_tls::{Node, QuestionHandler};
use iris_server_limits::FORMAT_READ_MS;
use iris_store::Engine;
use iris_store::encryption::StoreKeys;
use iris_store_postgres::{Migration, PostgresEngine};
use iris_types::Format;
use iris_worker::{Cell, CellError, MemberState, MemberStatus};

use super::question::{Answer, Description, Member, Process, Question};
use super::{advice_about_migrations, log_format};
use crate::storage::{Maintenance, Storage};
use crate::version::THIS_BUILD;

/// The parts of a running core that depend on the format of its data.
pub(crate) struct Gate {
    engine: Engine,
    keys: Arc<StoreKeys>,
    database: Option<PostgresEngine>,
    /// The parts of the core. They stop when the server does, whoever still has the gate.
    parts: Mutex<Vec<Weak<Core>>>,
    /// This process as a node. `None` outside a cluster.
    pub(super) node: Option<Node>,
    /// The format that the workers were told last.
    applied: AtomicU16,
}

impl Gate {
    /// Returns the gate of a core that starts with `format`.
    pub(crate) fn new(storage: &Storage, node: Option<Node>, format: Format) -> Arc<Self> {
        Arc::new(Self {
            engine: storage.engine(),
            keys: Arc::clone(storage.encrypted().keys()),
            database: storage.database().cloned(),
            parts: Mutex::default(),
            node,
            applied: AtomicU16::new(format.0),
        })
    }

    /// Adds a part of the core. All parts have to be added before [`Self::start`].
    pub(crate) fn add(&self, part: &Arc<Core>) {
        self.parts.lock().unwrap_or_else(PoisonError::into_inner).push(Arc::downgrade(part));
    }

    /// Applies the stored format. Unless it is the newest, starts a thread that watches for it to rise.
    pub(crate) fn start(self: &Arc<Self>) -> Result<Maintenance> {
        let mut thread = Maintenance::default();
        if self.follow()?.format < Format::NEWEST {
            let gate = Arc::clone(self);
            thread.start("format", move |stop| gate.watch(stop))?;
        }
        Ok(thread)
    }

    /// Returns the function that answers the questions of other cores.
    pub(crate) fn handler(self: &Arc<Self>) -> QuestionHandler {
        let gate = Arc::clone(self);
        Arc::new(move |question| {
            let question =
                serde_json::from_slice(question).map_err(|error| format!("not a question: {error}"));
            // Strings and numbers can always be encoded.
            serde_json::to_vec(&question.and_then(|question| gate.answer(&question))).unwrap_or_default()
        })
    }

    /// Carries out a question. May wait for the database.
    pub(super) fn answer(&self, question: &Question) -> Answer {
        let work = || {
            ensure!(question.cluster == self.cluster(), "it belongs to another cluster or region");
            if let Some(format) = question.finish {
                self.finish(Format(format))?;
            }
            self.describe()
        };
        work().map_err(|error| format!("{error:#}"))
    }

    /// Returns the id with which the nodes of this core's region greet.
    pub(super) fn cluster(&self) -> Option<[u8; 8]> {
        self.node.as_ref()?.cluster.get().copied()
    }

    fn parts(&self) -> Vec<Arc<Core>> {
        self.parts.lock().unwrap_or_else(PoisonError::into_inner).iter().filter_map(Weak::upgrade).collect()
    }

    fn watch(&self, stop: &AtomicBool) {
        // Errors of the engine are logged by its own watch.
        while !stop.load(Ordering::SeqCst) && !self.follow().is_ok_and(|cell| cell.format == Format::NEWEST) {
            std::thread::park_timeout(Duration::from_millis(FORMAT_READ_MS));
        }
    }

    /// Reads the register `cell`, applies its format, and returns it. This also completes an upgrade whose core was
    /// killed after it had changed the register.
    fn follow(&self) -> Result<Cell> {
        let cell = Cell::read(&self.engine)?.ok_or(CellError::Missing)?;
        // Earlier versions are shut out before any worker writes what they do not understand.
        if let Some(node) = &self.node {
            node.versions.require(cell.format);
        }
        if let Some(database) = &self.database {
            database.record_format(cell.format)?;
        }
        if self.applied.fetch_max(cell.format.0, Ordering::SeqCst) < cell.format.0 {
            self.parts().iter().for_each(|part| part.raise_format(cell.format));
            log_format(cell.format);
        }
        Ok(cell)
    }

    fn finish(&self, format: Format) -> Result<()> {
        ensure!(format == Format::NEWEST, "its newest format is {}, not {format}", Format::NEWEST);
        if let Some(script) = self.missing_migrations()? {
            bail!(advice_about_migrations(&script));
        }
        Ok(Cell::raise_format(&self.engine)?)
    }

    fn describe(&self) -> Result<Description> {
        let cell = self.follow()?;
        let core = Process {
            name: self.node.as_ref().map_or_else(|| "this".to_owned(), |node| node.identity.names().node),
            role: if self.node.is_some() { "core" } else { "server" }.to_owned(),
            version: THIS_BUILD.to_string(),
            newest: Format::NEWEST.0,
            address: String::new(),
        };
        Ok(Description {
            core,
            format: cell.format.0,
            regions: cell.cells,
            migrations: self.missing_migrations()?,
            members: self.members()?,
            master_key: self.keys.master_keys().ok().map(|keys| keys.current.fingerprint()),
            linked: self.node.iter().flat_map(|node| node.versions.linked()).map(Process::from).collect(),
        })
    }

    /// Returns one member for each core that shares the data. The further workers of a core are left out.
    fn members(&self) -> Result<Vec<Member>> {
        let core = self.parts().into_iter().next().context("it is stopping")?;
        let Some(cluster) = core.cluster() else { return Ok(Vec::new()) }; // No other core can share the data.
        ensure!(!cluster.owners.is_empty(), "it has not joined its cluster yet");
        ensure!(!cluster.is_in_doubt, "it cannot write its heartbeats");
        let member = |MemberStatus { record, is_suspect, .. }: &MemberStatus| Member {
            name: record.name.clone(),
            address: record.address.clone(),
            is_alive: record.state != MemberState::Left && !is_suspect,
        };
        Ok(cluster.members.iter().filter(|one| !one.record.name.contains('/')).map(member).collect())
    }

    fn missing_migrations(&self) -> Result<Option<String>> {
        let missing = self.database.as_ref().map(PostgresEngine::missing_migrations).transpose()?;
        Ok(missing.filter(|missing| !missing.is_empty()).as_deref().map(Migration::script))
    }
}

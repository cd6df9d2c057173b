//! The rejoin of a region that was restored from a backup. `iris restore` asks the cores of the other regions (`asking.rs`,
//! `answers.rs`), and [`iris_worker::rejoin`] corrects the restored data.

mod answers;
mod asking;
mod question;

use std::net::TcpListener;
use std::sync::Arc;

use anyhow::{Context, Result, anyhow, bail, ensure};
use iris_admin::cells::settings_home;
use iris_link::Generations;
use iris_link_tls::{Node, QuestionListener, Versions};
use iris_server_files::{random, wall};
use iris_server_limits::{BLOCK_CACHE_BYTES, ERAS_MAX};
use iris_store_postgres::Lease;
use iris_types::{CellId, Format};
use iris_worker::rejoin::{Rejoin, RejoinError, Report, RestoredCell};
use iris_worker::{Cell, Generation, SharedCache};

pub(crate) use self::answers::{Answers, follow_mark};
use self::asking::Regions;
use super::revocations::has_revocations_to_repeat;
use super::source::listed;
use crate::config::{self, Config};
use crate::line::Line;
use crate::node::process::clock_of_the_core;
use crate::node::{offline_core, region_recovery};
use crate::storage::Storage;
use crate::tls::credentials::Credentials;
use crate::version::THIS_BUILD;

/// The choices of the operator.
#[derive(Clone, Copy, Debug, Default)]
pub struct Choices<'a> {
    /// Names of the regions that are lost for ever, and are not asked.
    pub without: &'a [String],
    /// `true` if the rejoin goes on although the accounts of some users are lost.
    pub accepts_loss: bool,
}

impl Choices<'_> {
    /// Returns the regions that have to answer.
    ///
    /// # Errors
    /// A name in `without` is not that of another region.
    pub fn regions_to_ask(&self, config: &Config) -> Result<Vec<CellId>> {
        let others = || config.all_cells().filter(|(cells, _)| *cells != config.cells());
        if let Some(name) = self.without.iter().find(|name| others().all(|(_, region)| region.name != **name))
        {
            let names = Vec::from_iter(others().map(|(_, region)| region.name.as_str()));
            bail!("--without names {name}, which is not one of the other regions: {}", names.join(", "));
        }
        let asked = others().filter(|(_, region)| !self.without.contains(&region.name));
        Ok(asked.map(|(cells, _)| cells.own()).collect())
    }
}

/// Returns `true` if the restore of this region puts the settings of all regions back.
#[must_use]
pub fn has_original_of_settings(config: &Config) -> bool {
    settings_home(config.cells()) == config.cells().own()
}

/// Lets the restored data of a region rejoin the others. Waits for as long as one of those is not ready, and calls `on_wait`
/// with the reason. After an error or an interruption it can be called again.
pub fn rejoin(config: &Config, choices: Choices<'_>, on_wait: &dyn Fn(&str)) -> Result<Report> {
    ensure!(!config.storage.is_absent(), config::OF_AN_EDGE);
    ensure!(!config.regions.is_empty(), "this server has no [[regions]], so it starts without a rejoin");
    let asked = choices.regions_to_ask(config)?;
    let mut config = config.clone();
    // No core of the region may run meanwhile.
    config.storage.postgres.iter_mut().for_each(|postgres| postgres.lease = Lease::Exclusive);
    ensure!(Storage::exists(&config.storage)?, "there are no data yet: run `iris restore BACKUPS`");
    let storage = Storage::open(&config.storage)?;
    let result = rejoin_in(&config, &storage, asked, choices.accepts_loss, on_wait);
    storage.close();
    result
}

fn rejoin_in(
    config: &Config,
    storage: &Storage,
    asked: Vec<CellId>,
    accepts_loss: bool,
    on_wait: &dyn Fn(&str),
) -> Result<Report> {
    let engine = storage.engine();
    let cell = storage.cell(config)?;
    ensure!(
        !Line::read(&engine)?.is_rehearsal(),
        "a rehearsal does not rejoin: restore again without --rehearsal"
    );
    check(storage, &cell)?;
    let restored = RestoredCell {
        engine: &engine,
        cache: &SharedCache::new(BLOCK_CACHE_BYTES),
        cells: config.cells(),
        vnodes: cell.vnodes,
        seed: *random::<32>()?,
        now: wall(),
    };
    restored.prepare()?;
    let node = node_of(config)?;
    let listener = listen(config, &node, storage, &cell)?;
    let mut regions = Regions::new(config, node, on_wait)?;
    let (generation, least_era) = greet(storage, &cell, &mut regions, &asked)?;

    let explain = |error| explain(config, error);
    let rejoin = Rejoin::survey(&restored, asked, &mut regions).map_err(explain)?;
    let lost = Vec::from_iter(rejoin.report.lost_users.iter().map(ToString::to_string));
    ensure!(
        lost.is_empty() || accepts_loss,
        "these users have moved here after the backup, and their former homes no longer have their accounts and keys:{}\n  \
         the data of the other regions are unchanged; restore a later backup, or run `iris restore --rejoin --accept-loss`",
        listed(&lost)
    );
    regions.replace_generation(generation);
    let report = rejoin.finish(least_era, &mut regions).map_err(explain)?;
    drop(listener);
    // A core on files does this at its start. Users whose data are damaged are refused until a repair does it.
    if storage.database().is_some() && has_revocations_to_repeat(&engine)? {
        offline_core::finish_rejoin(config, storage).context("cannot repeat the revocations")?;
    }
    region_recovery::note_rejoin(&engine, generation)?;
    Ok(report)
}

fn check(storage: &Storage, cell: &Cell) -> Result<()> {
    ensure!(
        region_recovery::awaits_rejoin(&storage.engine())?,
        "these data are not restored, or have rejoined already: start the cores, or run `iris restore BACKUPS`"
    );
    check_format(cell)
}

/// Refuses the data `cell` of a region if they are too old for a rejoin.
pub(super) fn check_format(cell: &Cell) -> Result<()> {
    ensure!(
        cell.format >= Format::REJOINS,
        "a region cannot be restored from this backup, because the other regions record what it needs only after `iris \
         upgrade --finish` has ended the upgrade from 0.2: use a backup from after that"
    );
    Ok(())
}

/// Waits until all `asked` regions are ready, and gives the data a generation that none of them knows. Returns that, and the
/// least new era: the sum of all generations, which grows with each restore even if all regions forget it.
fn greet(
    storage: &Storage,
    cell: &Cell,
    regions: &mut Regions<'_>,
    asked: &[CellId],
) -> Result<(Generation, u16)> {
    let mut generation = cell.generation;
    let mut others: u16 = 0;
    for other in asked {
        let standing = regions.greet(*other)?;
        if Generation(standing.asker_generation) >= generation {
            generation =
                Cell::take_next_generation(&storage.engine(), Generation(standing.asker_generation))?;
        }
        others = others.saturating_add(standing.generation);
    }
    // An operator may have given a very high generation, which must not use up the eras.
    Ok((generation, others.saturating_add(generation.0).min(ERAS_MAX / 2)))
}

fn node_of(config: &Config) -> Result<Node> {
    let identity = Credentials::read(config)?.identity().context("a region needs the section [cluster]")?;
    Ok(Node {
        identity,
        process: *random::<16>()?,
        cluster: Arc::new(config.id_of_cell(config.cells().own()).0.into()),
        versions: Arc::new(Versions::new(*THIS_BUILD)),
        clock: clock_of_the_core(),
        on_failure: Arc::new(|reason| {
            tracing::error!("a question of another region is not answered: {reason}")
        }),
    })
}

/// Begins to answer the other regions at the address of this core, because they may be restored, too.
fn listen(config: &Config, node: &Node, storage: &Storage, cell: &Cell) -> Result<QuestionListener> {
    let address = config.cluster.as_ref().and_then(|cluster| cluster.listen);
    let address = address.context("a core needs `listen` in [cluster]")?;
    let socket = TcpListener::bind(address).with_context(|| {
        format!("cannot listen on {address} (cluster.listen): stop the core on this machine")
    })?;
    let generations = Arc::new(Generations::new(config.cells().own(), cell.generation.0));
    let answers = Answers::new(config, storage.engine(), cell, generations, Box::new(|_| false));
    let other_questions =
        Arc::new(|_: &[u8]| question::refusal("its region is restored, and has yet to rejoin"));
    Ok(QuestionListener::start(socket, node, answers.handler(other_questions))?)
}

fn explain(config: &Config, error: RejoinError) -> anyhow::Error {
    let name =
        |cell: CellId| config.regions.get(usize::from(cell.0)).map_or("", |region| region.name.as_str());
    match error {
        RejoinError::Nonsense(cell) => {
            anyhow!(
                "an answer of the region {} makes no sense: give all regions the same version",
                name(cell)
            )
        }
        RejoinError::FormerCoreRuns(cell) => {
            anyhow!(
                "a core with the former data of this region has reached the region {}: stop it",
                name(cell)
            )
        }
        RejoinError::Store(_) | RejoinError::Link(_) | RejoinError::NoEraLeft => error.into(),
    }
}

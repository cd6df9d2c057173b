//! `iris admin cells`: shows the cells, gives them weights, and rebalances a region.

use std::path::Path;
use std::time::Duration;

use anyhow::{Result, bail};
use clap::{Args, Subcommand};
use iris_admin::client::ask;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::cells::{CellReport, CellsRequest, RebalancingState};
use iris_admin::table::table;
use iris_server_files::wall;
use iris_server_limits::{HOME_PATIENCE_MS, REBALANCE_USERS_PER_SECOND, SETTINGS_READ_MS};
use iris_stdio::print_line;

use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct Cells {
    #[command(subcommand)]
    change: Option<Change>,
    #[command(flatten)]
    server: ServerSelection,
}

#[derive(Debug, Subcommand)]
enum Change {
    /// Set the share of its region's new users that a cell gets. Present users stay where they are
    Weight {
        /// Name of the cell in [[regions]]
        cell: String,
        /// 0 to 1000, in relation to the other cells of the region. Unless set, it is 0 for a cell that was added to a region,
        /// and otherwise 1
        weight: u32,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Move a region's users to the cells that the weights choose, and show the progress. They go on chatting, and the
    /// rebalancing goes on if this command ends
    Rebalance {
        /// Name of the region
        region: String,
        /// Greatest number of users who leave each cell in a second. Each of their devices connects again once
        #[arg(long, default_value_t = REBALANCE_USERS_PER_SECOND)]
        users_per_second: u32,
        /// End the rebalancing, and its moves that are still copying
        #[arg(long, conflicts_with = "users_per_second")]
        cancel: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
}

pub(super) fn run(arguments: &Cells) -> Result<()> {
    match &arguments.change {
        None => {
            print_line!("{}", describe(&reports(&arguments.server.socket()?)?));
            Ok(())
        }
        Some(Change::Weight { cell, weight, server }) => run_request(
            server,
            &AdminRequest::Cells(CellsRequest::SetWeight { cell: cell.clone(), weight: *weight }),
        ),
        Some(Change::Rebalance { region, users_per_second, cancel, server }) => {
            let request = if *cancel {
                CellsRequest::Cancel { region: region.clone() }
            } else {
                CellsRequest::Rebalance { region: region.clone(), users_per_second: *users_per_second }
            };
            run_request(server, &AdminRequest::Cells(request))?;
            let ended = watch(&server.socket()?, region, *cancel)?;
            let is_whole =
                |one: &CellReport| matches!(one.rebalancing, RebalancingState::Finished { refused: 0, .. });
            if !cancel && !ended.iter().all(is_whole) {
                bail!("not all users of {region} are in the cells in which they belong");
            }
            Ok(())
        }
    }
}

fn reports(socket: &Path) -> Result<Vec<CellReport>> {
    Ok(serde_json::from_str(&ask(socket, &AdminRequest::Cells(CellsRequest::Show))?)?)
}

/// Prints each change in the rebalancing of `region` until it has ended in all cells. Returns their last reports. A
/// cancellation does not wait for a cell that does not answer.
fn watch(socket: &Path, region: &str, is_cancelled: bool) -> Result<Vec<CellReport>> {
    let mut shown = Vec::new();
    let mut changed_at = wall();
    loop {
        let mut cells = reports(socket)?;
        cells.retain(|cell| cell.region == region);
        for cell in
            cells.iter().filter(|cell| cell.rebalancing != RebalancingState::None && !shown.contains(*cell))
        {
            print_line!("{}: {}", cell.cell, cell.rebalancing);
            changed_at = wall();
        }
        let goes_on = |one: &CellReport| match one.rebalancing {
            RebalancingState::Running { .. } => true,
            RebalancingState::Unknown => !is_cancelled,
            _ => false,
        };
        if !cells.iter().any(goes_on) {
            return Ok(cells);
        }
        if wall().millis_since(changed_at) > HOME_PATIENCE_MS {
            bail!(
                "this gets no further. It goes on by itself when the cells reach each other; `iris admin cells` shows it"
            );
        }
        shown = cells;
        std::thread::park_timeout(Duration::from_millis(SETTINGS_READ_MS));
    }
}

fn describe(cells: &[CellReport]) -> String {
    let row = |one: &CellReport| {
        let total: u32 =
            cells.iter().filter(|cell| cell.region == one.region).filter_map(|cell| cell.weight).sum();
        let share = |weight: u32| format!("{:.0} %", f64::from(weight) * 100.0 / f64::from(total.max(1)));
        [
            one.cell.clone(),
            one.region.clone(),
            one.weight.map_or("none".to_owned(), |weight| weight.to_string()),
            one.weight.map(share).unwrap_or_default(),
            one.rebalancing.to_string(),
        ]
    };
    let head = ["cell", "region", "weight", "new users", "rebalancing"].map(str::to_owned);
    table(&[head].into_iter().chain(cells.iter().map(row)).collect::<Vec<_>>())
}

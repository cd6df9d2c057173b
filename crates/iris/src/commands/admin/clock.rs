//! `iris admin clock`: shows the time by which the server deletes, and confirms a clock that has jumped.

use anyhow::Result;
use clap::Args;
use iris_admin::client;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::clock::{ClockReport, ClockRequest};
use iris_server_files::date;
use iris_stdio::print_line;
use iris_types::Timestamp;

use crate::commands::consent;
use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Args)]
pub(crate) struct Clock {
    /// Declare the clock right, so that the server deletes by it at once. Says what that deletes, and asks
    #[arg(long)]
    confirm: bool,
    /// Do not ask
    #[arg(long, requires = "confirm")]
    yes: bool,
    #[command(flatten)]
    server: ServerSelection,
}

pub(super) fn run(arguments: &Clock) -> Result<()> {
    let ClockReport { wall_ms, settled_ms, doubt, destroys } = client::clock(&arguments.server.socket()?)?;
    print_line!("clock         {}\nsettled time  {}", date(Timestamp(wall_ms)), date(Timestamp(settled_ms)));
    let Some(doubt) = doubt else {
        print_line!("The server deletes by the settled time. Nothing needs to be confirmed.");
        return Ok(());
    };
    print_line!("note: {doubt}");
    if !destroys.is_empty() {
        print_line!("By this clock, the server will delete for ever:\n  {}", destroys.join("\n  "));
    }
    if !arguments.confirm {
        print_line!("If the clock is wrong, set it. If it is right, --confirm ends the wait.");
        return Ok(());
    }
    consent::require(arguments.yes, "confirm the clock")?;
    run_request(&arguments.server, &AdminRequest::Clock(ClockRequest::Confirm { wall_ms }))
}

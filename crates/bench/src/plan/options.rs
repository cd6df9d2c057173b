//! Command-line options of `iris plan`. The comments of the options are the help texts that users read.

use std::path::PathBuf;

use clap::Args;
use iris_types::limits::CELLS_MAX;

/// Options of `iris plan`.
#[derive(Clone, Debug, Args)]
pub struct Plan {
    /// Number of daily active users
    #[arg(long, required_unless_present = "partitioning", value_parser = clap::value_parser!(u64).range(1..))]
    pub(super) dau: Option<u64>,
    /// Percentage of these users who are connected at the peak
    #[arg(long, default_value_t = 10.0, value_parser = percentage)]
    pub(super) concurrent_percent: f64,
    /// Connections of one edge, for the formula
    #[arg(long, default_value_t = 100_000.0, value_parser = positive)]
    pub(super) connections_per_edge: f64,
    /// Users of one shard, for the formula
    #[arg(long, default_value_t = 100_000.0, value_parser = positive)]
    pub(super) users_per_shard: f64,
    /// Factor by which the formula multiplies edges and shards
    #[arg(long, default_value_t = 1.5, value_parser = positive)]
    pub(super) safety: f64,
    /// Megabytes of files that a user sends in a day
    #[arg(long, requires = "dau", default_value_t = 1.0, value_parser = not_negative)]
    pub(super) file_mb_per_user: f64,
    /// Price of one machine for a month
    #[arg(long, requires = "dau", value_parser = positive)]
    pub(super) price: Option<f64>,
    /// Also plan with these results of `iris bench --json`: of `connections`, `latency` at several rates, `group`, `cells` and `fill`
    #[arg(long, requires = "dau", num_args = 1.., value_name = "FILE")]
    pub(super) measured: Vec<PathBuf>,
    /// Messages that a user sends in a day
    #[arg(long, requires = "measured", default_value_t = 40.0, value_parser = positive)]
    pub(super) messages_per_user: f64,
    /// Logins of a user in a day
    #[arg(long, requires = "measured", default_value_t = 10.0, value_parser = not_negative)]
    pub(super) logins_per_user: f64,
    /// Average number of devices that get a message
    #[arg(long, requires = "measured", default_value_t = 1.0, value_parser = positive)]
    pub(super) deliveries_per_message: f64,
    /// Number of cells of equal weight. Partners are taken to be in any of them
    #[arg(long, requires = "measured", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=i64::from(CELLS_MAX)))]
    pub(super) cells: u16,
    /// Ratio of the load at the peak to the average of the day
    #[arg(long, requires = "measured", default_value_t = 3.0, value_parser = positive)]
    pub(super) peak_factor: f64,
    /// Messages per second at the peak, instead of the rate that follows from --messages-per-user
    #[arg(long, requires = "measured", value_parser = positive)]
    pub(super) rate: Option<f64>,
    /// Days of messages and files for which there is room
    #[arg(long, requires = "dau", default_value_t = 365.0, value_parser = positive)]
    pub(super) days: f64,
    /// Processors of a machine, instead of those of the measured one
    #[arg(long, requires = "measured", value_parser = clap::value_parser!(u32).range(1..))]
    pub(super) processors: Option<u32>,
    /// Memory of a machine in GiB, instead of that of the measured one
    #[arg(long, requires = "measured", value_parser = clap::value_parser!(u32).range(1..))]
    pub(super) memory_gib: Option<u32>,
    /// Disk of a machine in GB
    #[arg(long, requires = "measured", default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..))]
    pub(super) disk_gb: u32,
    /// Compare how evenly four algorithms spread users over nodes, and how many users move when nodes change
    #[arg(long)]
    pub(super) partitioning: bool,
    /// Number of nodes in that comparison
    #[arg(long, requires = "partitioning", default_value_t = 10, value_parser = clap::value_parser!(u32).range(4..=256))]
    pub(super) nodes: u32,
}

fn positive(text: &str) -> Result<f64, &'static str> {
    let number = not_negative(text).ok().filter(|number| *number > 0.0);
    number.ok_or("give a number above 0, like 12 or 1.5")
}

fn percentage(text: &str) -> Result<f64, &'static str> {
    let number = positive(text).ok().filter(|number| *number <= 100.0);
    number.ok_or("give a number above 0 and at most 100, without a percent sign")
}

fn not_negative(text: &str) -> Result<f64, &'static str> {
    let number = text.parse::<f64>().ok().filter(|number| number.is_finite() && *number >= 0.0);
    number.ok_or("give a number from 0 on, like 12 or 1.5")
}

//! Checks that the data with which the server has run are there, and that their absence would be noticed.

use super::advice::Advice;
use super::finding::Finding;
use crate::config::Config;
use crate::storage::{missing_data, witness};

pub(super) fn missing(config: &Config) -> Option<Finding> {
    let missing = missing_data::find(config)?;
    Some(Finding::bad("data", missing.problem, Advice::FindData(missing.advice)))
}

pub(super) fn witness(config: &Config) -> Option<Finding> {
    let directory = witness::unwritable_directory(config)?;
    let seen = format!(
        "the server cannot write in {}, so it may take missing data for a first start",
        directory.display()
    );
    Some(Finding::warning("witness", seen, Advice::MakeWitnessDirectory))
}

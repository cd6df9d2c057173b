//! The server's side of `iris admin overload`: a drill, which forces a level of overload for some time.

use std::sync::Arc;

use anyhow::{Result, bail};
use iris_core_runtime::Core;
use iris_server_limits::DRILL_SECONDS_MAX;
use iris_types::load::Level;

use super::unchanged::Unchanged;
use crate::monitoring::health::effect_of;

/// Keeps all workers of `cores` at `level` or above for `seconds`. Level 0 ends a drill.
pub(super) fn drill(cores: &[Arc<Core>], level: u8, seconds: u64) -> Result<String> {
    let Some(level) = Level::from_number(level) else {
        bail!(Unchanged("there is no such level: give one from 0 to 5".to_owned()));
    };
    if seconds > DRILL_SECONDS_MAX {
        bail!(Unchanged(format!("a drill lasts at most {DRILL_SECONDS_MAX} s: give a shorter time")));
    }
    for core in cores {
        core.force_level(level, seconds * 1_000);
    }
    if level == Level::Normal {
        return Ok("this node runs no drill any more, so its level follows its load".to_owned());
    }
    Ok(format!(
        "a drill keeps this node at overload level {level} or above for {seconds} s: {}",
        effect_of(level)
    ))
}

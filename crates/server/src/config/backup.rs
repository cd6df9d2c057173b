//! The section `[backup]`: backups that the server makes and checks by itself.

use std::path::PathBuf;
use std::time::Duration;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

use super::Storage;

/// The section `[backup]`.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Backup {
    /// Directory of all backups. The server does not create it, because its disk may not be mounted.
    pub directory: PathBuf,
    #[serde(default = "hour", deserialize_with = "duration")]
    pub every: Duration,
    /// Number of backups to keep.
    #[serde(default = "hours_of_a_week")]
    pub keep: u32,
    /// Interval at which the newest backup is checked, as `iris backup --check` does.
    #[serde(default = "day", deserialize_with = "duration")]
    pub(crate) check_every: Duration,
    /// Says if backups have the users' files. Without it they do, except for the bucket of an upgraded server.
    pub(crate) files: Option<bool>,
}

impl Backup {
    /// Checks the values of `[backup]` that parsing alone does not validate. An error is the name of the offending key
    /// and an explanation.
    pub(super) fn check(&self, storage: &Storage) -> Result<(), (&'static str, String)> {
        if self.keep == 0 {
            return Err(("keep", "1 or more".to_owned()));
        }
        if storage.is_absent() {
            return Err(("[backup]", "is for a node with [storage]; an edge has no data".to_owned()));
        }
        Ok(())
    }
}

const fn hour() -> Duration {
    Duration::from_secs(3_600)
}

const fn day() -> Duration {
    Duration::from_secs(86_400)
}

const fn hours_of_a_week() -> u32 {
    7 * 24
}

pub(super) fn duration<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Duration, D::Error> {
    interval(&String::deserialize(deserializer)?).map_err(D::Error::custom)
}

/// Parses a duration such as `15m`.
pub fn interval(text: &str) -> Result<Duration, String> {
    let (number, unit) = text.split_at(text.len() - text.chars().next_back().map_or(0, char::len_utf8));
    let seconds = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3_600,
        "d" => 86_400,
        _ => return Err("give a number and s, m, h or d, like 15m".to_owned()),
    };
    let number: u64 = number.parse().map_err(|_| "give a number and a unit, like 15m".to_owned())?;
    match number.checked_mul(seconds) {
        Some(seconds @ 1..) => Ok(Duration::from_secs(seconds)),
        _ => Err("out of range".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn interval_is_a_number_with_a_unit() {
        assert_eq!(interval("15m"), Ok(Duration::from_secs(900)));
        assert_eq!(interval("1d"), Ok(Duration::from_secs(86_400)));
        for wrong in
            ["", "m", "15", "0m", "-1h", "1.5h", "15 m", "99999999999999999999d", "9999999999999999d", "5é"]
        {
            assert!(interval(wrong).is_err(), "{wrong}");
        }
    }
}

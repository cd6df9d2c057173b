//! Defaults that keep a configuration of 0.1 working, although later releases have added keys.

use iris_admin::limits::Limits;

/// All sections of 0.1, each with its keys.
const KEYS: [(&str, &str); 8] = [
    ("server", "listen event_loops protocol_versions"),
    ("web", "listen origins"),
    ("tls", "certificate_file key_file"),
    ("tokens", "secret_file"),
    ("storage", "directory master_key_file master_key_environment reserve_bytes segment_bytes"),
    ("admin", "listen socket"),
    (
        "limits",
        "connections_per_minute failed_logins_per_hour messages_per_minute messages_burst group_members",
    ),
    (
        "worker",
        "workers vnodes flush_bytes flush_interval_ms dirty_bytes log_tail_bytes state_cache_bytes block_cache_bytes \
         linger_ms",
    ),
];

/// Returns `true` if 0.1 knows every key of a configuration.
pub(super) fn has_only_its_keys(given: &toml::Table) -> bool {
    given.iter().all(|(name, section)| {
        let known = KEYS.iter().find(|(known, _)| known == name);
        known.zip(section.as_table()).is_some_and(|((_, keys), section)| {
            section.keys().all(|key| keys.split(' ').any(|known| known == key))
        })
    })
}

/// Returns `true` if a configuration gets the limit of logins that 0.1 had. It may have `accept_unbound`, because the
/// server asks for that key after the upgrade. Any other later key shows that it was written for a later release.
pub(super) fn limits_logins_as_it_did(given: &toml::Table) -> bool {
    let mut given = given.clone();
    if let Some(tokens) = given.get_mut("tokens").and_then(toml::Value::as_table_mut) {
        tokens.remove("accept_unbound");
    }
    has_only_its_keys(&given)
}

/// Lets a device log in as often as its address may connect, unless the file `given` has `logins_per_minute`. In 0.1
/// only `connections_per_minute` limited logins, and a script may connect for each message.
pub fn with_default_logins(mut limits: Limits, given: &toml::Table) -> Limits {
    if given.get("limits").is_none_or(|limits| limits.get("logins_per_minute").is_none()) {
        limits.logins_per_minute = limits.logins_per_minute.max(limits.connections_per_minute);
    }
    limits
}

//! The register that marks the data of a server that was set up for 0.1, whose tokens name no device.
//!
//! A configuration without `accept_unbound` accepts such tokens in 0.1, and refuses them in 0.2. The data decide which of
//! the two was meant, so the decision is the same at every start, and after a restore or an import.

use anyhow::Result;
use iris_store::{Change, Engine};
use iris_worker::Cell;

use crate::config::Config;

const REGISTER: &str = "origin";

/// Returns the change that marks a store.
pub(super) fn of_0_1() -> Change {
    Change { key: REGISTER.to_owned(), expected: None, bytes: "0.1".into() }
}

/// Marks a store on which no server has started yet, if 0.1 could read its configuration.
pub(super) fn mark_if_new(config: &Config, engine: &Engine) -> Result<()> {
    if config.has_only_keys_of_0_1 && Cell::read(engine)?.is_none() {
        // A conflict means that an interrupted start has set the register.
        engine.registers.compare_and_set(&[of_0_1()])?;
    }
    Ok(())
}

/// Returns `true` if the server accepts tokens that name no device. Warns if its configuration does not say so. `engine`
/// is `None` for an edge without a core.
pub(crate) fn accepts_unbound(config: &Config, engine: Option<&Engine>) -> Result<bool> {
    if let Some(given) = config.tokens.accept_unbound {
        return Ok(given);
    }
    let Some(engine) = engine.filter(|_| config.name.is_none() && config.cluster.is_none()) else {
        return Ok(false);
    };
    let is_marked = engine.registers.read(REGISTER)?.is_some();
    if is_marked {
        tracing::warn!(
            "tokens that name no device are accepted as in Iris 0.1, and any device can use them: set `accept_unbound` in \
             [tokens] to false once all tokens have the claim `dev`, or to true to end this warning"
        );
    }
    Ok(is_marked)
}

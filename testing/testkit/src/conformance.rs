//! Tests that every storage engine has to pass.
//!
//! Each test checks one rule on a new engine and panics if the engine breaks it. [`check`] runs all of them.

// These tests report a broken rule by a panic.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod logs;
mod registers;
mod runs;

use iris_store::Engine;

/// A rule that every storage engine has to follow: its description, and a function that checks it on a new engine.
type Rule = (&'static str, fn(&Engine));

/// Checks that a storage engine follows all rules. `fresh` has to return a new, empty engine at each call.
///
/// # Panics
/// Panics if the engine breaks a rule. The panic message contains the description of that rule.
pub fn check(mut fresh: impl FnMut() -> Engine) {
    for (name, rule) in logs::RULES.iter().chain(runs::RULES).chain(registers::RULES) {
        let engine = fresh();
        let outcome = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| rule(&engine)));
        assert!(outcome.is_ok(), "the engine breaks the rule: {name}");
    }
}

//! Plants a bug in the production crates, which is possible only with the feature `planted-bugs`.

#[cfg(feature = "planted-bugs")]
pub(crate) use iris_types::planted::plant;

/// Refuses any bug, because the run would pass as if the checkers had missed it.
#[cfg(not(feature = "planted-bugs"))]
pub(crate) fn plant(bug: Option<iris_types::planted::Bug>) {
    assert!(
        bug.is_none(),
        "this build cannot plant bugs: use `cargo xtask sim`, or the feature `planted-bugs`"
    );
}

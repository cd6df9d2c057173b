//! The requests of an application about webhooks.

use iris_types::HookName;
use iris_types::hook::HookSecret;

/// A request about the webhooks of a group, for [`crate::ClientCore::ask_hooks`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum HookQuery {
    List,
    /// Adds a webhook, if the user is an admin of the group. [`HookSecret::path`] gives the path of its URL.
    Add(HookName, HookSecret),
    /// Removes a webhook, if the user is an admin of the group. It is no error if there is none of this name.
    Remove(HookName),
}

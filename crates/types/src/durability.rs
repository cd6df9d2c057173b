//! Durability that a sender asks for, and that the answer names.

/// Says which copies must have a message before its sender gets an answer. Greater values are more durable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Durability {
    /// No copy: the server answers [`crate::request::Answer::Accepted`] before the commit, so a failure can lose the
    /// message.
    BestEffort,
    /// The copies that every commit waits for: the disk of one machine, or a majority of the database's servers.
    #[default]
    Quorum,
    /// Every copy that the deployment names.
    Guaranteed,
}

impl Durability {
    /// All durabilities, ascending.
    pub const ALL: [Self; 3] = [Self::BestEffort, Self::Quorum, Self::Guaranteed];

    /// Returns the name of the durability in JSON and in documents.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::BestEffort => "best_effort",
            Self::Quorum => "quorum",
            Self::Guaranteed => "guaranteed",
        }
    }

    /// Returns the durability with this name, or `None` if there is none.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|durability| durability.name() == name)
    }
}

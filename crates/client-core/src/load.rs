//! The overload levels of the server, and what each means for a client.

/// The overload level that the server has reported on the current connection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ServerLoad(pub(crate) u8);

impl ServerLoad {
    pub(crate) const fn drops_typing(self) -> bool {
        self.0 >= 1
    }

    /// Returns `true` if the client fetches no history that nobody waits for.
    pub(crate) const fn pauses_background(self) -> bool {
        self.0 >= 1
    }

    pub(crate) const fn pauses_presence(self) -> bool {
        self.0 >= 2
    }

    /// Returns `true` if the server refuses requests for which a user waits.
    pub(crate) const fn is_busy(self) -> bool {
        self.0 >= 4
    }
}

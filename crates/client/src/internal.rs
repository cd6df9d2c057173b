//! Access to the client core's own events and queries, for the programs in this repository. They convert both to JSON, as
//! the web client does.
//!
//! It needs the feature `internal`, and is no part of the SDK's promise: any release may change it.

use iris_client_core::{ClientEvent, Query, QueryNumber};

use crate::command::Command;
pub use crate::stream::Report;
use crate::{Client, ClientError, Events};

impl Events {
    /// Returns the next event like [`Self::recv`], as the client core or the driver has reported it.
    pub async fn report(&mut self) -> Option<Report> {
        self.pop().await
    }

    /// Returns the next event like [`Self::report`], and keeps it unconfirmed like [`Self::recv_kept`].
    pub async fn report_kept(&mut self) -> Option<Report> {
        let report = self.pop().await;
        self.keep();
        report
    }
}

impl Client {
    /// Starts a query of the client core like [`Self::ask`].
    ///
    /// # Errors
    /// Those of [`Self::ask`].
    pub async fn ask_core(&self, query: impl Into<Query>) -> Result<QueryNumber, ClientError> {
        self.start_query(query.into()).await
    }

    /// Returns the same as [`Self::list_losses`], as events of the client core.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn core_losses(&self) -> Result<Vec<ClientEvent>, ClientError> {
        self.call(|reply| Command::Losses { reply }).await
    }
}

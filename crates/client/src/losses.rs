//! Methods of `Client` for what a restore of the server has lost.

use bytes::Bytes;
use iris_client_core::{MessageNumber, Notice};

use crate::command::Command;
use crate::{Client, ClientError};

impl Client {
    /// Returns the [`Notice::Lost`] and [`Notice::BroughtBack`] that still apply, also those of earlier starts.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn losses(&self) -> Result<Vec<Notice>, ClientError> {
        self.call(|reply| Command::Losses { reply }).await
    }

    /// Sends a lost message as a new one, to the present members, and returns its new number once it is stored. Returns
    /// `None` if no lost message has this number and a body. `reference` is that of [`crate::NewMessage`].
    ///
    /// # Errors
    /// Those of [`Self::send`].
    pub async fn send_again(
        &self,
        lost: MessageNumber,
        reference: Option<Bytes>,
    ) -> Result<Option<MessageNumber>, ClientError> {
        let Some(stored) = self.call(|reply| Command::SendAgain { lost, reference, reply }).await?? else {
            return Ok(None);
        };
        Ok(Some(stored.await.map_err(|_| ClientError::Closed)??))
    }

    /// Forgets a lost message. Returns `false` if none has this number.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn discard_lost(&self, lost: MessageNumber) -> Result<bool, ClientError> {
        self.call(|reply| Command::DiscardLost { lost, reply }).await
    }
}

//! Methods of `Client` for what a restore of the server has lost.

use bytes::Bytes;
use iris_client_core::MessageNumber;

use crate::command::Command;
use crate::event::Event;
use crate::{Client, ClientError};

impl Client {
    /// Returns the [`Event::Lost`] and [`Event::BroughtBack`] that still apply, also those of earlier starts.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn list_losses(&self) -> Result<Vec<Event>, ClientError> {
        let losses = self.call(|reply| Command::Losses { reply }).await?;
        Ok(losses.into_iter().filter_map(|loss| Event::of(loss.into())).collect())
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

//! Methods of `Client` for replies, edits, reactions, deletions, timers and files.

use std::path::PathBuf;

use iris_client_core::{FileInfo, MessageNumber, NewMessage, Reference};
use iris_types::{Body, Target};

use crate::command::Command;
#[cfg(doc)]
use crate::event::Event;
use crate::{Client, ClientError, ComposeError, Draft, MetadataFallback, NewFile, TransferNumber};

/// These methods send a message like [`Client::send`]: also without a connection, and with [`Event::Sent`] or
/// [`Event::SendFailed`] as the result. They need encryption. For a `reference` or a durability, make the body with
/// [`Draft`].
///
/// They return [`ComposeError::Content`] if a limit is exceeded, and otherwise the errors of [`Client::send`].
#[allow(clippy::missing_errors_doc, reason = "said once, above")]
impl Client {
    /// Sends a text that quotes `message`.
    pub async fn reply(
        &self,
        to: impl Into<Target>,
        message: Reference,
        text: &str,
    ) -> Result<MessageNumber, ComposeError> {
        self.compose(to.into(), Draft::message(text, Some(message), None)?).await
    }

    /// Replaces the text of one of the user's messages.
    pub async fn edit(
        &self,
        to: impl Into<Target>,
        message: Reference,
        text: &str,
    ) -> Result<MessageNumber, ComposeError> {
        self.compose(to.into(), Draft::edit(message, text)?).await
    }

    /// Sets all of the user's reactions to a message. An empty list takes them back.
    pub async fn react(
        &self,
        to: impl Into<Target>,
        message: Reference,
        emoji: Vec<String>,
    ) -> Result<MessageNumber, ComposeError> {
        self.compose(to.into(), Draft::reaction(message, emoji)?).await
    }

    /// Sends a poll with 2 to 8 options. With `is_multiple`, each user may vote for several. To vote, pass the result of
    /// [`crate::MessageItem::reactions_after_vote`] to [`Self::react`].
    pub async fn send_poll(
        &self,
        to: impl Into<Target>,
        question: &str,
        options: &[&str],
        is_multiple: bool,
    ) -> Result<MessageNumber, ComposeError> {
        self.compose(to.into(), Draft::poll(question, options, is_multiple)?).await
    }

    /// Pins a message for everybody, or with `false` unpins it. In a group, the user needs the right to change its title. A
    /// conversation has at most 16 pins, and a further one takes the place of the oldest.
    pub async fn pin_message(
        &self,
        to: impl Into<Target>,
        message: Reference,
        is_on: bool,
    ) -> Result<MessageNumber, ComposeError> {
        let body = iris_client_core::Draft::pin(message, is_on).map_err(crate::ContentError::from)?;
        self.compose(to.into(), body).await
    }

    /// Deletes a message for everybody, with its edits and its file. The user has to be its author, or an admin of the group.
    pub async fn delete(
        &self,
        to: impl Into<Target>,
        message: Reference,
    ) -> Result<MessageNumber, ComposeError> {
        self.compose(to.into(), Draft::deletion(message)?).await
    }

    /// Makes later messages disappear after this number of seconds, from 1 hour to 90 days. `None` ends that. In a group,
    /// the user has to be an admin.
    pub async fn set_timer(
        &self,
        to: impl Into<Target>,
        seconds: Option<u32>,
    ) -> Result<MessageNumber, ComposeError> {
        self.compose(to.into(), Draft::timer(seconds)?).await
    }

    async fn compose(&self, to: Target, body: Body) -> Result<MessageNumber, ComposeError> {
        Ok(self.send(NewMessage::new(to, body)).await?)
    }
}

/// Transfers run beside the messages, which never wait for them. [`Event::Transfer`] reports their progress and their end.
impl Client {
    /// Begins to send a file of at most 100 MiB, and returns at once. This also works without a connection. Files are sent in
    /// the order of these calls. A location that cannot be removed gets [`MetadataFallback::Warn`].
    ///
    /// # Errors
    /// [`ClientError::Send`] if too many transfers wait, or the reference is too long.
    pub async fn send_file(&self, file: NewFile) -> Result<TransferNumber, ClientError> {
        self.send_file_with(file, MetadataFallback::Warn).await
    }

    /// Begins to send a file as [`Self::send_file`] does, with a choice for a location that cannot be removed.
    ///
    /// # Errors
    /// As [`Self::send_file`].
    pub async fn send_file_with(
        &self,
        file: NewFile,
        fallback: MetadataFallback,
    ) -> Result<TransferNumber, ClientError> {
        Ok(self.call(|reply| Command::SendFile { file: Box::new(file), fallback, reply }).await??)
    }

    /// Begins to download the file of a message, and returns at once. Nothing is saved before the whole file is checked, and
    /// nothing is overwritten. If `destination` is a folder, the file gets a free name in it. [`Self::close`] and a crash end a
    /// download.
    ///
    /// # Errors
    /// [`ClientError::Query`] if too many transfers wait.
    pub async fn download(
        &self,
        with: impl Into<Target>,
        file: FileInfo,
        destination: impl Into<PathBuf>,
    ) -> Result<TransferNumber, ClientError> {
        let with = with.into();
        let destination = destination.into();
        Ok(self.call(|reply| Command::Download { with, file: Box::new(file), destination, reply }).await??)
    }

    /// Cancels a transfer, which then fails with [`crate::TransferError::Cancelled`]. Returns `false` if it has ended before.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn cancel_transfer(&self, number: TransferNumber) -> Result<bool, ClientError> {
        self.call(|reply| Command::CancelTransfer { number, reply }).await
    }
}

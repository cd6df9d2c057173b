//! Convenience methods of `Client` for the queries about encryption.

use iris_client_core::{QueryNumber, RecoveryKey};
use iris_types::{ConversationId, DeviceId, Target, Timestamp, UserId};

use crate::command::Command;
use crate::{Client, ClientError, EncryptionQuery};

/// [`EncryptionQuery`] documents each query and its answer. Each method returns [`ClientError::Query`] if the query was
/// not accepted, for example because the client sends plain text.
#[allow(clippy::missing_errors_doc, reason = "said once, above")]
impl Client {
    /// Reads the status of this device: [`EncryptionQuery::Summary`].
    pub async fn encryption(&self) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Summary).await
    }

    /// Reads the user's devices, and which of them are approved: [`EncryptionQuery::Devices`].
    pub async fn device_keys(&self) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Devices).await
    }

    /// Approves the device that shows `code`: [`EncryptionQuery::Approve`].
    pub async fn approve_device(&self, code: &str) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Approve { code: code.to_owned() }).await
    }

    /// Revokes a device that asks for approval: [`EncryptionQuery::Refuse`].
    pub async fn refuse_device(&self, device: &DeviceId) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Refuse { device: device.clone() }).await
    }

    /// Revokes a device whose keys somebody else may have: [`EncryptionQuery::RemoveDevice`].
    pub async fn remove_lost_device(&self, device: &DeviceId) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::RemoveDevice { device: device.clone(), is_lost: true }).await
    }

    /// Does the same for a device that the user had for sure until `since`. Only what it has sent from then on is marked. A time
    /// in the future marks everything.
    pub async fn remove_device_lost_since(
        &self,
        device: &DeviceId,
        since: Timestamp,
    ) -> Result<QueryNumber, ClientError> {
        let query = iris_client_core::EncryptionQuery::RemoveLostDevice { device: device.clone(), since };
        self.start_query(query.into()).await
    }

    /// Makes a recovery key, or replaces the `current` one: [`EncryptionQuery::CreateRecoveryKey`].
    pub async fn create_recovery_key(
        &self,
        current: Option<RecoveryKey>,
    ) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::CreateRecoveryKey { current }).await
    }

    /// Does the same with a random `key` that the application has stored before.
    pub async fn install_recovery_key(
        &self,
        key: RecoveryKey,
        current: Option<RecoveryKey>,
    ) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::InstallRecoveryKey { key, current, reply }).await??)
    }

    /// Approves this device with the recovery key: [`EncryptionQuery::Recover`].
    pub async fn recover(&self, key: RecoveryKey) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Recover { key }).await
    }

    /// Asks for approval again after this device was removed: [`EncryptionQuery::RequestApproval`].
    pub async fn request_approval(&self) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::RequestApproval).await
    }

    /// Begins a new device list with only this device: [`EncryptionQuery::ResetIdentity`].
    pub async fn reset_identity(&self) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::ResetIdentity).await
    }

    /// Reads the safety number and the devices of a user: [`EncryptionQuery::Contact`].
    pub async fn contact(&self, user: &UserId) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Contact { user: user.clone() }).await
    }

    /// Records that the user has compared a safety number, or withdraws that: [`EncryptionQuery::SetCompared`].
    pub async fn set_compared(
        &self,
        user: &UserId,
        safety_number: &str,
        is_compared: bool,
    ) -> Result<QueryNumber, ClientError> {
        let (user, safety_number) = (user.clone(), safety_number.to_owned());
        self.ask(EncryptionQuery::SetCompared { user, safety_number, is_compared }).await
    }

    /// Accepts a contact's new identity: [`EncryptionQuery::AcceptIdentity`].
    pub async fn accept_identity(&self, user: &UserId) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::AcceptIdentity { user: user.clone() }).await
    }

    /// Reads the state of a conversation's encryption: [`EncryptionQuery::Conversation`].
    pub async fn conversation_encryption(&self, with: impl Into<Target>) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Conversation { with: with.into() }).await
    }

    /// Allows plain text in a conversation that is not encrypted, or forbids it: [`EncryptionQuery::AllowPlainText`].
    pub async fn allow_plain_text(
        &self,
        with: impl Into<Target>,
        is_allowed: bool,
    ) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::AllowPlainText { with: with.into(), is_allowed }).await
    }

    /// Gives a group's keys to a member whom nobody has admitted: [`EncryptionQuery::Admit`].
    pub async fn admit(&self, group: ConversationId, user: &UserId) -> Result<QueryNumber, ClientError> {
        self.ask(EncryptionQuery::Admit { group, user: user.clone() }).await
    }

    /// Gives the earlier messages of a conversation back to a member who has started over, and to those whom that member has
    /// added since. Whoever has a recovery link can start over, so call this only for a person who has made sure who it is.
    /// [`crate::KeyChange::can_agree`] says where it helps. Ends with [`crate::event::Event::Done`].
    pub async fn agree(&self, with: impl Into<Target>, user: &UserId) -> Result<QueryNumber, ClientError> {
        let query = iris_client_core::EncryptionQuery::Agree { with: with.into(), user: user.clone() };
        self.start_query(query.into()).await
    }
}

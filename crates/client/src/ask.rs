//! Convenience methods of `Client`, one for each kind of query. Each returns a query number, which is also in the event
//! that answers the query.

use iris_client_core::{ConversationsQuery, HistoryQuery, NewGroup, QueryNumber, RosterQuery};
use iris_types::request::{BlockUser, MarkRead, RenameDevice, RevokeDevice, SetFlags};
use iris_types::{
    ConversationId, DeviceId, DeviceLabel, Flags, MessageId, PresenceTarget, QuietChange, Seq,
    SettingsChange, Target, UserId,
};

use crate::command::Command;
#[cfg(doc)]
use crate::event::Event;
use crate::{Client, ClientError, GroupChange, Query, Request};

/// Each method returns [`ClientError::Query`] if the query was not accepted, as [`Client::ask`] explains.
#[allow(clippy::missing_errors_doc, reason = "said once, above")]
impl Client {
    /// Reads a part of a conversation's history, of any length. Answered by any number of [`Event::HistoryPage`]s
    /// and one [`Event::HistoryEnd`].
    pub async fn history(&self, query: HistoryQuery) -> Result<QueryNumber, ClientError> {
        self.ask(Query::History(query)).await
    }

    /// Reads the whole list of conversations, each with its last message, unread count and flags. Answered by
    /// [`Event::Conversations`].
    pub async fn conversations(&self) -> Result<QueryNumber, ClientError> {
        self.ask(Query::Conversations(ConversationsQuery::default())).await
    }

    /// Reads the list of the user's devices. Answered by [`Event::Devices`].
    pub async fn devices(&self) -> Result<QueryNumber, ClientError> {
        self.ask(Request::ListDevices).await
    }

    /// Sets the display label of one of the user's devices. The name with which the device logs in does not change.
    /// Answered by [`Event::Done`] once the label is durable. Wait for that before you change the label again:
    /// otherwise the first change could be repeated after the second one.
    pub async fn rename_device(
        &self,
        device: &DeviceId,
        label: DeviceLabel,
    ) -> Result<QueryNumber, ClientError> {
        self.ask(Request::RenameDevice(RenameDevice { device: device.clone(), label })).await
    }

    /// Revokes one of the user's devices for ever. The device is disconnected, and its name is never accepted again.
    /// Its client stops with [`Event::Stopped`] and the code `device_revoked`. Answered by [`Event::Done`] once
    /// the revocation is durable. If a device revokes itself, that answer can be lost.
    pub async fn revoke_device(&self, device: &DeviceId) -> Result<QueryNumber, ClientError> {
        self.ask(Request::RevokeDevice(RevokeDevice { device: device.clone() })).await
    }

    /// Creates a group, of which the user becomes the owner. Answered by [`Event::GroupCreated`] with the id of the
    /// group.
    pub async fn create_group(&self, group: NewGroup) -> Result<QueryNumber, ClientError> {
        self.ask(Query::CreateGroup(group)).await
    }

    /// Creates a group like [`Self::create_group`], and is safe to repeat, also after a restart: the same `id` and the same
    /// fields give the same group, and other fields `id_conflict`. `id` has to be recent, like that of a message. Repeat
    /// the call only until you have its answer.
    pub async fn create_group_with_id(
        &self,
        id: MessageId,
        group: NewGroup,
    ) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::CreateGroup { id, group: Box::new(group), reply }).await??)
    }

    /// Changes a group: its members, invitations and roles, its title, description or policy. Answered by
    /// [`Event::GroupChanged`]. All devices of the members, including this one, also get the change as a message of
    /// the group, which `Change::from_body` reads.
    pub async fn change_group(
        &self,
        group: ConversationId,
        change: GroupChange,
    ) -> Result<QueryNumber, ClientError> {
        self.ask(Query::ChangeGroup { group, change }).await
    }

    /// Reads title, description, policy and number of members of a group. Answered by [`Event::Group`].
    pub async fn group(&self, group: ConversationId) -> Result<QueryNumber, ClientError> {
        self.ask(Request::ReadGroup { group }).await
    }

    /// Reads the members and invited users of a group. Answered by [`Event::Roster`].
    pub async fn roster(&self, query: RosterQuery) -> Result<QueryNumber, ClientError> {
        self.ask(Query::Roster(query)).await
    }

    /// Marks a conversation as read up to a message. Answered by [`Event::Done`]. The marker is stored on the
    /// device until the server has confirmed it.
    pub async fn mark_read(&self, target: impl Into<Target>, up_to: Seq) -> Result<QueryNumber, ClientError> {
        self.ask(Request::MarkRead(MarkRead { target: target.into(), up_to })).await
    }

    /// Reads the members who have received and read a message. Answered by [`Event::Receipts`].
    pub async fn receipts(&self, target: impl Into<Target>, seq: Seq) -> Result<QueryNumber, ClientError> {
        self.ask(Query::Receipts { target: target.into(), seq }).await
    }

    /// Changes the user's flags for a conversation: muted, pinned, archived, marked as unread. The flags in `mask` are set as
    /// in `values`, and the others stay as they are. [`Flags::muted_until`] gives a mute an end. Answered by [`Event::Done`].
    pub async fn set_flags(
        &self,
        target: impl Into<Target>,
        mask: Flags,
        values: Flags,
    ) -> Result<QueryNumber, ClientError> {
        self.ask(Request::SetFlags(SetFlags { target: target.into(), mask, values })).await
    }

    /// Lists the direct conversations with the users whom this one has blocked. Those without a message have the `last_seq`
    /// 0. Answered by [`Event::Conversations`].
    pub async fn blocked(&self) -> Result<QueryNumber, ClientError> {
        self.start_query(iris_client_core::Query::Blocked).await
    }

    /// Blocks a user (`on`) and declines that user's invitations, or unblocks the user. The other user is not notified, but
    /// can notice. Answered by [`Event::Done`].
    pub async fn block_user(&self, user: &UserId, on: bool) -> Result<QueryNumber, ClientError> {
        self.ask(Request::BlockUser(BlockUser { user: user.clone(), on })).await
    }

    /// Reads the user's privacy settings. Answered by [`Event::Settings`].
    pub async fn settings(&self) -> Result<QueryNumber, ClientError> {
        self.ask(Request::ReadSettings).await
    }

    /// Changes the user's privacy settings. Answered by [`Event::Done`].
    pub async fn change_settings(&self, change: SettingsChange) -> Result<QueryNumber, ClientError> {
        self.ask(Request::ChangeSettings(change)).await
    }

    /// Reads the pinned messages of a conversation. Answered by [`Event::Pins`]. Show one only if the timeline has a message with
    /// that `seq` and id.
    pub async fn pins(&self, with: impl Into<Target>) -> Result<QueryNumber, ClientError> {
        let request = iris_types::request::Request::ReadPins(with.into());
        self.start_query(iris_client_core::Query::Request(request)).await
    }

    /// Reads the user's quiet hours. Answered by [`Event::QuietHours`]. A change of them, on any device, is reported as
    /// [`Event::SettingsChanged`].
    pub async fn quiet_hours(&self) -> Result<QueryNumber, ClientError> {
        self.start_query(iris_client_core::Query::Request(iris_types::request::Request::ReadQuietHours)).await
    }

    /// Changes the user's quiet hours. Answered by [`Event::QuietHours`].
    pub async fn change_quiet_hours(&self, change: QuietChange) -> Result<QueryNumber, ClientError> {
        let request = iris_types::request::Request::ChangeQuietHours(Box::new(change));
        self.start_query(iris_client_core::Query::Request(request)).await
    }

    /// Watches the presence of these users, and of no others. [`Event::Presence`] reports it for each user
    /// immediately and after each change. The list is kept after a reconnect, but not after a restart. Answered by
    /// [`Event::Done`].
    pub async fn watch(&self, users: Vec<PresenceTarget>) -> Result<QueryNumber, ClientError> {
        self.ask(Request::Watch(users)).await
    }

    /// Reads the presence of users once. Answered by [`Event::Presences`].
    pub async fn presence(&self, users: Vec<PresenceTarget>) -> Result<QueryNumber, ClientError> {
        self.ask(Request::ReadPresence(users)).await
    }
}

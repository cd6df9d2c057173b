//! Methods of `Client` for open groups, which every colleague may join.

use iris_client_core::Query;
use iris_types::{ConversationId, GroupChange};
use serde_json::{Value, json};

#[cfg(doc)]
use crate::Event;
use crate::{ApiError, Client, ClientError, QueryNumber, server_api};

/// The open groups of an organisation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OpenGroups {
    pub groups: Vec<OpenGroup>,
    /// `true` if a region or a group has not answered, so that groups may be missing.
    pub is_incomplete: bool,
}

/// An open group as the server lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OpenGroup {
    pub group: ConversationId,
    pub title: String,
    pub description: String,
    pub members: u64,
    /// Number of further users for whom the group has room.
    pub room: u64,
    /// `true` if each new colleague joins it.
    pub is_default: bool,
    pub relation: Relation,
}

/// The user's place in an open group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Relation {
    Outside,
    Invited,
    /// The user waits until a member's device lets them in.
    Asking,
    Member,
    /// Only an admin can bring the user back.
    Removed,
}

impl Relation {
    /// Returns its name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Outside => "outside",
            Self::Invited => "invited",
            Self::Asking => "asking",
            Self::Member => "member",
            Self::Removed => "removed",
        }
    }
}

impl Client {
    /// Lists the open groups.
    ///
    /// # Errors
    /// [`ApiError`] if the user is no colleague, or the server does not answer or is too old.
    pub async fn open_groups(&self) -> Result<OpenGroups, ApiError> {
        let mut all = OpenGroups::default();
        let mut after = Value::Null;
        for _ in 0..iris_types::limits::OPEN_GROUP_PAGES_MAX {
            let page = server_api::post(self, "groups/open", json!({"after": after})).await?;
            let groups = page["groups"]
                .as_array()
                .and_then(|groups| groups.iter().map(listed).collect::<Option<Vec<_>>>());
            all.groups.extend(groups.ok_or_else(|| ApiError::other("the answer has no list of groups"))?);
            all.is_incomplete |= page["incomplete"] == true;
            after = page["next"].clone();
            if after.is_null() {
                return Ok(all);
            }
        }
        Ok(OpenGroups { is_incomplete: true, ..all })
    }

    /// Lets every colleague join a group and read its whole history, or with `false` ends that. The user has to be an admin.
    /// Answered by [`Event::GroupChanged`].
    pub async fn set_group_open(
        &self,
        group: ConversationId,
        is_open: bool,
    ) -> Result<QueryNumber, ClientError> {
        self.start_query(Query::ChangeGroup { group, change: GroupChange::SetOpen(is_open) }).await
    }

    /// Opens the history of a group to new members, and also to the present ones. The user has to be an admin. Answered by
    /// [`Event::GroupChanged`].
    pub async fn share_history(&self, group: ConversationId) -> Result<QueryNumber, ClientError> {
        self.start_query(Query::ChangeGroup { group, change: GroupChange::ShareHistory }).await
    }

    /// Asks to join an open group. The user counts as invited until a member's device lets them in, and their messages wait
    /// that long. Answered by [`Event::GroupChanged`].
    pub async fn join_group(&self, group: ConversationId) -> Result<QueryNumber, ClientError> {
        self.start_query(Query::ChangeGroup { group, change: GroupChange::Join }).await
    }

    /// Lists the users who wait to be let into a group. Answered by [`Event::Roster`].
    pub async fn askers(&self, group: ConversationId) -> Result<QueryNumber, ClientError> {
        self.start_query(Query::Askers(group)).await
    }
}

fn listed(fields: &Value) -> Option<OpenGroup> {
    let relations = [Relation::Invited, Relation::Asking, Relation::Member, Relation::Removed];
    Some(OpenGroup {
        group: ConversationId::parse(fields["group"].as_str()?).ok()?,
        title: fields["title"].as_str()?.to_owned(),
        description: fields["description"].as_str()?.to_owned(),
        members: fields["members"].as_u64()?,
        room: fields["room"].as_u64()?,
        is_default: fields["default"] == true,
        relation: relations
            .into_iter()
            .find(|relation| fields["relation"] == relation.name())
            .unwrap_or(Relation::Outside),
    })
}

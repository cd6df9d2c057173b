//! Values that several requests have, each with its form in the description.

use iris_client::{ConversationId, UserId};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::problem::Problem;

/// Greatest `seq` or cursor in a request: the greatest whole number that JavaScript holds exactly.
pub(super) const NUMBER_MAX: u64 = (1 << 53) - 1; // layout

/// The name of a user.
#[derive(Deserialize, ToSchema)]
#[schema(pattern = "^[A-Za-z0-9._@+-]{1,64}$")]
pub(super) struct UserName(String);

/// The id of a conversation. A group's id is that of its conversation.
#[derive(Deserialize, ToSchema)]
#[schema(pattern = "^[0-9a-fA-F]{32}$")]
pub(super) struct ConversationName(String);

/// The id of a message: a UUID version 7.
#[derive(Deserialize, ToSchema)]
#[schema(pattern = "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-7[0-9a-fA-F]{3}-[89abAB][0-9a-fA-F]{3}-[0-9a-fA-F]{12}$")]
pub(super) struct MessageName(pub(super) String);

impl UserName {
    pub(super) fn parse(&self, field: &str) -> Result<UserId, Problem> {
        UserId::new(&self.0).map_err(|error| Problem::field(field, error))
    }
}

impl ConversationName {
    pub(super) fn parse(&self, field: &str) -> Result<ConversationId, Problem> {
        ConversationId::parse(&self.0).map_err(|error| Problem::field(field, error))
    }
}

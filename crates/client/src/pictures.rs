//! Methods of `Client` for the pictures of users and groups. They are not encrypted, like names and titles.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use iris_types::limits::PICTURE_BYTES_MAX;
use iris_types::{ConversationId, Target};
use serde_json::json;

use crate::{ApiError, Client, server_api};

impl Client {
    /// Returns the picture of a user or a group, `None` if there is none. It should be a JPEG, but its owner has chosen the bytes.
    ///
    /// # Errors
    /// [`ApiError`] if the server does not answer, or is too old.
    pub async fn picture(&self, of: impl Into<Target>) -> Result<Option<Vec<u8>>, ApiError> {
        let of = match of.into() {
            Target::User(user) => json!({"user": user.as_str()}),
            Target::Group(group) => json!({"group": group.to_string()}),
        };
        let answer = server_api::post(self, "pictures/read", json!({"of": of})).await?;
        answer["jpeg"].as_str().map(|text| STANDARD.decode(text).map_err(ApiError::other)).transpose()
    }

    /// Replaces the picture of a group, or without one the user's own. `None` removes it. The JPEG has at most 32 KiB and 512
    /// pixels in each direction, and is stored as it is, with any metadata.
    ///
    /// # Errors
    /// [`ApiError`] if it is no such JPEG, the user may not change the group's title, or the server does not answer.
    pub async fn set_picture(
        &self,
        group: Option<ConversationId>,
        jpeg: Option<&[u8]>,
    ) -> Result<(), ApiError> {
        if jpeg.is_some_and(|bytes| bytes.len() > PICTURE_BYTES_MAX) {
            return Err(ApiError::other("a picture has at most 32 KiB: make it smaller"));
        }
        let fields = json!({"group": group.map(|group| group.to_string()), "jpeg": jpeg.map(|bytes| STANDARD.encode(bytes))});
        server_api::post(self, "pictures/set", fields).await.map(drop)
    }
}

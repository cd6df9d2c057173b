//! The pictures of users and groups. Whoever may see a name or a title may see its picture.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use bytes::Bytes;
use futures_util::future::join_all;
use iris_admin::cells::is_before_upgrade;
use iris_admin::operator::{Operator as _, UNAVAILABLE};
use iris_types::limits::{PICTURE_BYTES_MAX, PICTURE_SIDE_MAX, PROFILES_MAX};
use iris_types::{ConversationId, ErrorCode, Refusal, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal};
use iris_vnode::picture::{self, PictureCall};
use serde::{Deserialize, Serialize};

use crate::problem::Problem;
use crate::request::{self, Body, Request};
use crate::response::Empty;
use crate::service::Service;
use crate::{open_groups, token_holder};

/// The user or the group that has a picture.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Owner {
    User(String),
    Group(String),
}

#[derive(Deserialize)]
pub(crate) struct ListBody {
    user: String,
    of: Vec<Owner>,
}

#[derive(Deserialize)]
pub(crate) struct ReadBody {
    user: String,
    of: Owner,
}

#[derive(Deserialize)]
pub(crate) struct SetBody {
    user: String,
    /// Without it, the picture is the user's own.
    group: Option<String>,
    /// The JPEG in base64. Null removes the picture.
    #[serde(deserialize_with = "Option::deserialize")]
    jpeg: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct Hashes {
    /// One for each owner: null if there is no picture, and empty if the server cannot tell now.
    hashes: Vec<Option<String>>,
}

#[derive(Serialize)]
pub(crate) struct Picture {
    hash: Option<String>,
    jpeg: Option<String>,
}

pub(crate) async fn list(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<ListBody>,
) -> Result<Json<Hashes>, Problem> {
    let reader = request::user(&body.user)?;
    token_holder::check(&service, &request, &reader).await?;
    if body.of.len() > PROFILES_MAX {
        return Err(Problem::field("of", "One request names at most 50 users and groups."));
    }
    let calls = read_calls(&service, &reader, &body.of, false).await?;
    let rows = join_all(calls.into_iter().map(|(user, call)| read_row(&service, user, call))).await;
    // One distant region must not hide the other pictures.
    let hash = |row: Result<Option<Bytes>, _>| {
        row.map_or(Some(String::new()), |hash| hash.map(|hash| URL_SAFE_NO_PAD.encode(hash)))
    };
    Ok(Json(Hashes { hashes: rows.into_iter().map(hash).collect() }))
}

pub(crate) async fn read(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<ReadBody>,
) -> Result<Json<Picture>, Problem> {
    let reader = request::user(&body.user)?;
    token_holder::check(&service, &request, &reader).await?;
    let (user, call) =
        read_calls(&service, &reader, &[body.of], true).await?.pop().ok_or(Problem::unavailable())?;
    let bytes = read_row(&service, user, call).await?;
    let hash = bytes.as_ref().map(|bytes| URL_SAFE_NO_PAD.encode(picture::hash(bytes)));
    Ok(Json(Picture { hash, jpeg: bytes.map(|bytes| STANDARD.encode(bytes)) }))
}

pub(crate) async fn set(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<SetBody>,
) -> Result<Json<Empty>, Problem> {
    const NO_PICTURE: &str =
        "A picture is a JPEG in base64, of at most 32 KiB and 512 pixels in each direction. Make it smaller.";
    let user = request::user(&body.user)?;
    token_holder::check(&service, &request, &user).await?;
    let decode = |text: &str| {
        STANDARD
            .decode(text)
            .ok()
            .filter(|bytes| is_small_jpeg(bytes))
            .ok_or(Problem::field("jpeg", NO_PICTURE))
    };
    let call =
        PictureCall::Set { bytes: body.jpeg.as_deref().map(decode).transpose()?.unwrap_or_default().into() };
    let call = match body.group {
        Some(id) => AccountCall::GroupPicture { group: group(&id)?, call },
        None => AccountCall::Picture(call),
    };
    service.ask(&user, call).await.map_err(|refusal| match refusal {
        AccountRefusal::Other(Refusal { code: ErrorCode::NotMember | ErrorCode::NotAllowed, .. }) => {
            Problem::NoRightInGroup
        }
        refusal => Problem::from(refusal).or_upgrading(),
    })?;
    Ok(Json(Empty {}))
}

/// Returns for each owner the call that reads a row of its picture, and the user to whom that is addressed.
async fn read_calls(
    service: &Service,
    reader: &UserId,
    owners: &[Owner],
    is_whole: bool,
) -> Result<Vec<(UserId, AccountCall)>, Problem> {
    let has_groups = owners.iter().any(|owner| matches!(owner, Owner::Group(_)));
    let is_colleague = has_groups && open_groups::colleague(service, reader).await?.is_colleague;
    let call = PictureCall::Read { is_whole, is_colleague };
    let address = |owner: &Owner| match owner {
        Owner::User(name) => Ok((request::user_in("of", name)?, AccountCall::Picture(call.clone()))),
        Owner::Group(id) => {
            Ok((reader.clone(), AccountCall::GroupPicture { group: group(id)?, call: call.clone() }))
        }
    };
    owners.iter().map(address).collect()
}

/// Returns `None` also for a group that the reader may not see, so that nobody learns which groups exist.
async fn read_row(
    service: &Service,
    user: UserId,
    call: AccountCall,
) -> Result<Option<Bytes>, AccountRefusal> {
    match service.ask(&user, call).await {
        Ok(AccountAnswer::Row(row)) => Ok(Some(row).filter(|row| !row.is_empty())),
        Ok(_) => Err(UNAVAILABLE),
        Err(AccountRefusal::Other(Refusal { code: ErrorCode::NotMember, .. })) => Ok(None),
        Err(refusal) if is_before_upgrade(refusal) => Ok(None),
        Err(refusal) => Err(refusal),
    }
}

fn group(id: &str) -> Result<ConversationId, Problem> {
    ConversationId::parse(id)
        .map_err(|_| Problem::field("group", "The id of a group has 32 hexadecimal digits."))
}

/// Returns `true` if the bytes begin like a JPEG within the bounds. Only the markers before the first frame are read.
fn is_small_jpeg(bytes: &[u8]) -> bool {
    let Some(mut rest) = bytes.strip_prefix(&[0xff, 0xd8]).filter(|_| bytes.len() <= PICTURE_BYTES_MAX)
    else {
        return false; // It is too large, or no JPEG.
    };
    while let Some((&[0xff, marker, high, low], segment)) = rest.split_first_chunk() {
        match (marker, segment) {
            // A baseline, extended or progressive frame: precision, height, width.
            (0xc0..=0xc2, &[_, a, b, c, d, ..]) => {
                return [[a, b], [c, d]]
                    .iter()
                    .all(|side| (1..=PICTURE_SIDE_MAX).contains(&u16::from_be_bytes(*side)));
            }
            // Tables, the restart interval, data of applications, and comments.
            (0xc4 | 0xdb | 0xdd | 0xe0..=0xef | 0xfe, _) => {
                let length = usize::from(u16::from_be_bytes([high, low])).checked_sub(2);
                rest = length.and_then(|length| segment.get(length..)).unwrap_or_default();
            }
            _ => break,
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    fn jpeg(height: u16, width: u16) -> Vec<u8> {
        [
            &[0xff, 0xd8, 0xff, 0xe0, 0, 4, 1, 2, 0xff, 0xc0, 0, 17, 8][..],
            &height.to_be_bytes(),
            &width.to_be_bytes(),
        ]
        .concat()
    }

    #[test]
    fn only_a_small_jpeg_is_taken() {
        assert!(is_small_jpeg(&jpeg(512, 1)));
        assert!(
            !is_small_jpeg(&jpeg(513, 1)) && !is_small_jpeg(&jpeg(1, 65_500)) && !is_small_jpeg(&jpeg(0, 1))
        );
        assert!(!is_small_jpeg(&[jpeg(1, 1), vec![0; PICTURE_BYTES_MAX]].concat()));
        assert!(!is_small_jpeg(b"<svg onload=\"alert(1)\"/>"));
        let whole = jpeg(1, 1);
        assert!((0..whole.len()).all(|length| !is_small_jpeg(whole.split_at(length).0)));
    }
}

//! Alice's picture, and the picture, a pin and the openness of her group.
//!
//! The server has to keep them through all accidents. A restore takes them back to the backup, except that a closed group stays closed.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::fault::Kind;
use super::plan::{Chat, Person};
use super::world::World;

/// Beginning of a JPEG, in base64. Any four characters may follow.
const JPEG: &str = "/9j/wAARCAEAAQAA";

/// The state that a backup has.
#[derive(Clone, Debug, Default)]
pub(super) struct Organised {
    picture: Option<String>,
    /// Seq and id of the pinned message.
    pin: Option<(u64, String)>,
    /// The number of closings before the group was opened. A later one has closed it.
    opened_after: Option<u32>,
}

pub(super) fn change(world: &mut World) -> Result<()> {
    let picture = format!("{JPEG}{:04}", world.ledger.picture_changes);
    let closings = world.ledger.closings;
    let was_open = world.ledger.organised.opened_after == Some(closings);
    let alice = world.laptop(Person::Alice)?;
    // Server or device are of a release without these, or the server has that release's data.
    if alice.device.try_ask("quiet_hours", json!({}))?.name == "error" {
        return Ok(());
    }
    alice.device.ask("picture_set", json!({"jpeg": picture}))?;
    alice.ask_in(Chat::Group, "picture_set", json!({"jpeg": picture}))?;
    alice.ask_in(Chat::Group, if was_open { "group_close" } else { "group_open" }, json!({}))?;
    let page = alice.ask_in(Chat::Group, "timeline", json!({}))?;
    let newest = page["items"].as_array().into_iter().flatten().rfind(|item| item["type"] == "message");
    let pin = newest.and_then(|item| Some((item["seq"].as_u64()?, item["id"].as_str()?.to_owned())));
    if let Some(item) = newest {
        alice.ask_in(Chat::Group, "pin", json!({"message": {"from": item["from"], "id": item["id"]}}))?;
    }
    let ledger = &mut world.ledger;
    ledger.picture_changes += 1;
    ledger.closings += u32::from(was_open);
    ledger.organised =
        Organised { picture: Some(picture), pin, opened_after: (!was_open).then_some(closings) };
    Ok(())
}

pub(super) fn check(world: &mut World) -> Result<()> {
    if world.ledger.picture_changes == 0 {
        return Ok(());
    }
    let Organised { picture, pin, opened_after } = world.ledger.organised.clone();
    let is_open = opened_after == Some(world.ledger.closings);
    let bob = world.laptop(Person::Bob)?;
    let own = bob.device.ask("picture", json!({"with": Person::Alice.name()}))?;
    let of_group = bob.ask_in(Chat::Group, "picture", json!({}))?;
    let group = bob.ask_in(Chat::Group, "group", json!({}))?;
    let is_right = own["jpeg"].as_str() == picture.as_deref()
        && of_group["jpeg"] == own["jpeg"]
        && (group["open"] == true) == is_open;
    let detail =
        format!("Bob gets {own}, {of_group} and {group} in place of {picture:?} and open: {is_open}");
    ensure!(is_right, Kind::WrongOrganisation.because(detail));

    let Some((seq, id)) = pin else { return Ok(()) }; // The group had no text.
    let has = |list: &Value, kind: Option<&str>| {
        list["items"]
            .as_array()
            .into_iter()
            .flatten()
            .any(|item| item["id"] == id && item["type"].as_str() == kind)
    };
    let pins = bob.ask_in(Chat::Group, "pins", json!({}))?;
    let page = bob.ask_in(Chat::Group, "timeline", json!({"around": {"seq": seq}, "limit": 1}))?;
    ensure!(
        has(&pins, None) || !has(&page, Some("message")),
        Kind::WrongOrganisation.because(format!("{id} is not in {pins}"))
    );
    Ok(())
}

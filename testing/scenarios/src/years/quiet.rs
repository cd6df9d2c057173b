//! Alice's pause of notifications and her mute, which both have an end.
//!
//! The server has to keep both through all accidents, and a restore takes them back to the backup. The mute is listed until its
//! end, and no longer.

use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};

use super::clock::DAY_S;
use super::fault::Kind;
use super::people::Member;
use super::plan::{Chat, Person};
use super::world::World;

pub(super) fn begin(world: &mut World, days: u32) -> Result<()> {
    let alice = world.laptop(Person::Alice)?;
    // The server is of a release without quiet hours, or has that release's data.
    let Some(hours) = read(alice)? else { return Ok(()) };
    let now_s = hours["at"].as_i64().context("quiet hours without a time")? / 1_000;
    let end_ms = (now_s + i64::from(days) * DAY_S) * 1_000;
    alice.device.ask("quiet_hours", json!({"paused_until": end_ms}))?;
    alice.ask_in(Chat::Direct, "flag", json!({"mute_until": end_ms}))?;
    world.ledger.quiet_until_ms = end_ms;
    world.has_been_quiet = true;
    Ok(())
}

pub(super) fn check(world: &mut World) -> Result<()> {
    if !world.has_been_quiet {
        return Ok(());
    }
    let end_ms = world.ledger.quiet_until_ms;
    let alice = world.laptop(Person::Alice)?;
    let before = read(alice)?.unwrap_or_default();
    let list = alice.device.ask("conversations", json!({}))?;
    let after = read(alice)?.unwrap_or_default();
    let mut chats = list["items"].as_array().into_iter().flatten();
    let chat = chats.find(|chat| chat["with"] == Person::Bob.name()).context("Alice has no chat with Bob")?;
    let mute_at = |hours: &Value| (hours["at"].as_i64().unwrap_or(0) < end_ms).then_some(end_ms);
    let mute = chat["muted_until"].as_i64();
    let is_right = after["paused_until"].as_i64().unwrap_or(0) == end_ms
        && [mute_at(&before), mute_at(&after)].contains(&mute)
        && chat["muted"] == mute.is_some();
    ensure!(
        is_right,
        Kind::WrongQuietTime.because(format!("the end is {end_ms}, but Alice gets {after} and {chat}"))
    );
    Ok(())
}

/// Returns the quiet hours, `None` if the server does not know the request.
fn read(member: &mut Member) -> Result<Option<Value>> {
    let answer = member.device.try_ask("quiet_hours", json!({}))?;
    if answer.fields["name"] == "unknown_opcode" {
        return Ok(None);
    }
    ensure!(answer.name != "error", "quiet_hours fails: {}", answer.fields);
    Ok(Some(answer.fields))
}

//! A whole export: it finds the chats, exports each, and adds the user's own data and the index.

use serde_json::{Map, Value, json};

use crate::archive::{Archive, Source};
use crate::chat::{Exporter, place_of};
use crate::device::{Device, Error, Plan, ask, list, number, text, try_ask};
use crate::pages::index_page;
use crate::report::ExportProgress;
use crate::words::Words;

/// Version of the format. It changes only if a reader of an earlier one would go wrong.
const FORMAT: u64 = 1;
/// The commands whose answers are the user's own data.
const OWN_DATA: [&str; 4] = ["devices", "settings", "quiet_hours", "blocked"];

/// Writes an export to `device`, and returns its last progress. It needs a connection, and waits for one.
///
/// # Errors
/// [`Error`]. The bytes so far are then no ZIP file, and the caller discards them.
pub async fn export<D: Device>(plan: Plan, device: &mut D) -> Result<ExportProgress, Error<D::Error>> {
    let chats = find_chats(plan.place.as_ref(), device).await?;
    let losses = ask(device, "losses", json!({})).await?;
    let words = Words::of(&plan.language);
    let mut exporter = Exporter { archive: Archive::new(device, plan.now), words, names: Map::new() };
    exporter.archive.outlet.progress.total = chats.iter().map(|chat| number(&chat["seq"])).sum();
    exporter.learn_names([plan.user.as_str()].into_iter()).await?;
    let mut index = json!({"format": FORMAT, "user": plan.user, "exported_at": plan.now});
    if plan.place.is_none() {
        index["own_data"] = own_data(&mut exporter.archive, plan.account).await?.into();
    }
    let mut entries = Vec::new();
    for (position, summary) in (1..).zip(&chats) {
        entries.push(exporter.chat(position, summary, &losses["lost"]).await?);
    }
    let Exporter { mut archive, mut names, .. } = exporter;
    names.retain(|_, name| name.is_string());
    index["chats"] = entries.into();
    index["counts"] = json!(archive.outlet.progress.counts);
    let html = index_page(words, &names, &index);
    index["names"] = names.into();
    archive.add("export.json", Source::Text(&format!("{index:#}\n"))).await?;
    archive.add("index.html", Source::Text(&html)).await?;
    archive.finish().await
}

/// Returns the summaries of the chat at `place`, or of all chats.
async fn find_chats<D: Device>(place: Option<&Value>, device: &mut D) -> Result<Vec<Value>, Error<D::Error>> {
    // From the server's list the device learns of all chats, and of the newest message of each.
    ask(device, "conversations", json!({})).await?;
    let known = ask(device, "chats", json!({})).await?;
    let is_wanted = |summary: &&Value| place.is_none_or(|place| place_of(summary) == *place);
    let chats = Vec::from_iter(list(&known["items"]).iter().filter(is_wanted).cloned());
    if chats.is_empty() && place.is_some() {
        return Err(Error::Refused("unknown_conversation".to_owned()));
    }
    Ok(chats)
}

/// Adds what the server says about the user. Returns for each part its path, or the reason why it is missing.
async fn own_data<D: Device>(
    archive: &mut Archive<'_, D>,
    account: Option<Value>,
) -> Result<Vec<Value>, Error<D::Error>> {
    let mut answers = Vec::from_iter(account.map(|account| ("account", Ok(account))));
    for command in OWN_DATA {
        answers.push((command, try_ask(archive.outlet.device, command, json!({})).await?));
    }
    let mut parts = Vec::new();
    for (name, answer) in answers {
        match answer {
            Ok(answer) => {
                let path = format!("own-data/{name}.json");
                let contents = if name == "blocked" { blocked_users(&answer) } else { answer };
                archive.add(&path, Source::Text(&format!("{contents:#}\n"))).await?;
                parts.push(json!({"name": name, "path": path}));
            }
            Err(reason) => {
                archive.outlet.progress.counts.gaps += 1;
                parts.push(json!({"name": name, "missing": reason}));
            }
        }
    }
    Ok(parts)
}

/// Returns only the names in the answer to `blocked`, whose previews may be of messages under a timer.
fn blocked_users(answer: &Value) -> Value {
    json!({"users": Vec::from_iter(list(&answer["items"]).iter().map(|chat| text(&chat["with"])))})
}

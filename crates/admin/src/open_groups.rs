//! Lists the open groups, and has colleagues join the default ones. `iris admin`, the console and the web client share this.
//!
//! The server only asks to join for a colleague. A member's device lets her in: see [`iris_vnode::open_group`].

use std::collections::BTreeSet;

use futures_util::future::join_all;
use iris_server_files::{random, wall};
use iris_server_limits::{DEFAULT_GROUPS_MAX, OPEN_GROUPS_PAGE_MAX};
use iris_types::limits::PROFILES_MAX;
use iris_types::{ConversationId, ErrorCode, MessageId, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, CellCall, ColleagueCall, Setting};
use iris_vnode::open_group::{OpenGroup, Relation};
use serde::{Deserialize, Serialize};

use crate::audit::Action;
use crate::cells::{self, Unanswered};
use crate::entrance::{Entrance, Failure};
use crate::operator::{Operator, UNAVAILABLE};
use crate::organisation::{DEFAULT_GROUP, Settings};
use crate::ownerless::GroupRefusal;
use crate::settings_reader::SettingsReader;
use crate::{directory, settings_copy};

/// Some open groups, ascending by id. There may be more if `next` is set, even if this page is empty.
#[derive(Serialize, Deserialize)]
pub struct Page {
    pub groups: Vec<Listed>,
    pub next: Option<String>,
    /// `true` if a region or a group has not answered, so that the page may lack groups.
    pub incomplete: bool,
}

#[derive(Serialize, Deserialize)]
pub struct Listed {
    pub group: String,
    pub title: String,
    pub description: String,
    pub members: u32,
    /// Number of further users for whom the group has room.
    pub room: u32,
    pub default: bool,
    /// The reader's place: `outside`, `invited`, `asking`, `member` or `removed`.
    pub relation: String,
}

/// The result of [`add_colleagues`] for one page of the directory.
#[derive(Serialize, Deserialize)]
pub struct Added {
    /// Number of colleagues who are in the group now, wait to be let in, or have left it before.
    pub colleagues: u32,
    /// The colleagues for whom the group has no room.
    pub left_out: Vec<String>,
    pub next: Option<String>,
}

/// A user's right to join open groups.
#[derive(Clone, Copy, Default)]
pub struct Colleague {
    pub is_colleague: bool,
    pub is_decided: bool,
    pub awaits_default_groups: bool,
}

/// Makes a call about that right, and returns it. Nobody has it before the upgrade is finished.
pub async fn colleague(
    operator: &impl Operator,
    user: &UserId,
    call: ColleagueCall,
) -> Result<Colleague, AccountRefusal> {
    match operator.ask(user, AccountCall::Colleague(call)).await {
        Ok(AccountAnswer::Colleague { is_colleague, is_decided, awaits_default_groups }) => {
            Ok(Colleague { is_colleague, is_decided, awaits_default_groups })
        }
        Ok(_) => Err(UNAVAILABLE),
        Err(refusal) if cells::is_before_upgrade(refusal) => Ok(Colleague::default()),
        Err(refusal) => Err(refusal),
    }
}

/// Returns the open groups behind `after`, as `reader` sees them.
pub async fn list(
    operator: &impl Operator,
    reader: &UserId,
    after: Option<ConversationId>,
) -> Result<Page, AccountRefusal> {
    let defaults = Settings::read(operator).await?.default_groups();
    let (indexed, unanswered) = read_index(operator, after).await;
    let next = indexed.last().filter(|_| indexed.len() >= OPEN_GROUPS_PAGE_MAX).map(ToString::to_string);
    let mut page = Page { groups: Vec::new(), next, incomplete: !unanswered.is_empty() };
    let described = join_all(indexed.iter().map(|group| read(operator, reader, *group))).await;
    for (id, group) in indexed.into_iter().zip(described) {
        match group {
            Ok(group) => page.groups.extend(group.map(|group| listed(id, &group, defaults.contains(&id)))),
            // One damaged or distant group must not hide the others.
            Err(_) => page.incomplete = true,
        }
    }
    Ok(page)
}

/// Makes an open group a default group, or ends that. Its present members stay as they are.
pub async fn set_default<E: Entrance>(
    entrance: &E,
    reader: &SettingsReader,
    group: ConversationId,
    is_default: bool,
) -> Result<(), E::Error> {
    let change = async { Ok(store_default(entrance, group, is_default).await.map_err(Failure::Group)?) };
    let action = Action::new(if is_default { "default-group" } else { "no-default-group" }).detail(group);
    entrance.audited(action, change).await?;
    settings_copy::follow_change(entrance).await;
    reader.refresh().await;
    Ok(())
}

/// Asks to join an open group for the colleagues in one page of the directory. The first page has the entry of the audit log.
pub async fn add_colleagues<E: Entrance>(
    entrance: &E,
    group: ConversationId,
    after: Option<&UserId>,
) -> Result<Added, E::Error> {
    let change = async { Ok(add_page(entrance, group, after).await.map_err(Failure::Group)?) };
    if after.is_some() {
        change.await
    } else {
        entrance.audited(Action::new("add-colleagues").detail(group), change).await
    }
}

/// Asks to join each default group for a new colleague. Returns `false` if that has to be repeated for one. A failure is only
/// logged, because it must not fail an invitation or a sign-in.
pub async fn join_default_groups(operator: &impl Operator, user: &UserId) -> bool {
    let groups = match Settings::read(operator).await {
        Ok(settings) => settings.default_groups(),
        Err(refusal) => {
            tracing::warn!(%user, "a new colleague waits for the default groups, which cannot be read: {refusal}");
            return false;
        }
    };
    let mut is_done = true;
    for (group, result) in
        groups.iter().zip(join_all(groups.iter().map(|group| join(operator, user, *group))).await)
    {
        // A default group that is closed takes nobody.
        if let Err(refusal) = result
            && code_of(refusal) != Some(ErrorCode::NotMember)
        {
            tracing::warn!(%user, %group, "a new colleague is left out of a default group until the next visit: {refusal}");
            is_done = false;
        }
    }
    is_done
}

async fn read_index(
    operator: &impl Operator,
    after: Option<ConversationId>,
) -> (Vec<ConversationId>, Unanswered) {
    let cells: Vec<_> = cells::all(operator.cells()).collect();
    let reads = cells.iter().map(|cell| cells::read(operator, *cell, CellCall::ReadOpenGroups { after }));
    let mut indexed = BTreeSet::new();
    let mut unanswered = Unanswered::default();
    for (cell, answer) in cells.iter().zip(join_all(reads).await) {
        match answer {
            Ok(AccountAnswer::GroupIds { groups, .. }) => indexed.extend(groups),
            Err(refusal) if cells::is_before_upgrade(refusal) => {}
            other => unanswered.add(*cell, other.err().unwrap_or(UNAVAILABLE)),
        }
    }
    (indexed.into_iter().take(OPEN_GROUPS_PAGE_MAX).collect(), unanswered)
}

async fn read(
    operator: &impl Operator,
    reader: &UserId,
    group: ConversationId,
) -> Result<Option<OpenGroup>, AccountRefusal> {
    match operator.ask(reader, AccountCall::ReadOpenGroup { group }).await? {
        AccountAnswer::OpenGroup(group) => Ok(group),
        _ => Err(UNAVAILABLE),
    }
}

async fn is_open(operator: &impl Operator, group: ConversationId) -> Result<bool, AccountRefusal> {
    match read(operator, &iris_types::everybody(), group).await {
        Err(refusal) if cells::is_before_upgrade(refusal) => Ok(false),
        result => result.map(|group| group.is_some()),
    }
}

fn listed(id: ConversationId, group: &OpenGroup, is_default: bool) -> Listed {
    let relation = match group.relation {
        Relation::Outside => "outside",
        Relation::Invited => "invited",
        Relation::Asking => "asking",
        Relation::Member => "member",
        Relation::Removed => "removed",
    };
    Listed {
        group: id.to_string(),
        title: group.title.as_str().to_owned(),
        description: group.description.as_str().to_owned(),
        members: group.members,
        room: group.room,
        default: is_default,
        relation: relation.to_owned(),
    }
}

async fn store_default(
    operator: &impl Operator,
    group: ConversationId,
    is_default: bool,
) -> Result<(), GroupRefusal> {
    let setting = |group: ConversationId, value: &'static str| Setting {
        name: format!("{DEFAULT_GROUP}{group}").into(),
        value: value.into(),
    };
    let mut changes = vec![setting(group, if is_default { "1" } else { "" })];
    if is_default {
        if !is_open(operator, group).await? {
            return Err(GroupRefusal::NotOpen);
        }
        let mut others = Settings::read_original(operator).await?.default_groups();
        others.retain(|other| *other != group);
        if others.len() >= DEFAULT_GROUPS_MAX {
            // Nobody sees a default group that is closed, so it gives way.
            let openness = join_all(others.iter().map(|other| is_open(operator, *other))).await;
            let closed = others.iter().zip(openness).find(|(_, is_open)| *is_open == Ok(false));
            changes.push(setting(*closed.ok_or(GroupRefusal::TooManyDefaults)?.0, ""));
        }
    }
    operator.ask_directory(AccountCall::ChangeSettings { changes }).await?;
    Ok(())
}

async fn add_page(
    operator: &impl Operator,
    group: ConversationId,
    after: Option<&UserId>,
) -> Result<Added, GroupRefusal> {
    if !is_open(operator, group).await? {
        return Err(GroupRefusal::NotOpen);
    }
    let listed = directory::page(operator, after).await.complete()?;
    let users: Vec<&UserId> = listed.iter().take(PROFILES_MAX).collect();
    let next = users.last().filter(|_| listed.len() > PROFILES_MAX).map(ToString::to_string);
    let mut added = Added { colleagues: 0, left_out: Vec::new(), next };
    for (user, result) in
        users.iter().zip(join_all(users.iter().map(|user| join(operator, user, group))).await)
    {
        match result.map_err(|refusal| (code_of(refusal), refusal)) {
            Ok(()) => added.colleagues += 1,
            Err((Some(ErrorCode::NotAllowed), _)) => {} // The user is no colleague.
            Err((Some(ErrorCode::GroupFull), _)) => added.left_out.push(user.to_string()),
            Err((Some(ErrorCode::NotMember), _)) => return Err(GroupRefusal::NotOpen),
            Err((_, refusal)) => return Err(refusal.into()),
        }
    }
    Ok(added)
}

async fn join(operator: &impl Operator, user: &UserId, group: ConversationId) -> Result<(), AccountRefusal> {
    let id = MessageId::from_parts(wall(), *random().map_err(|_| UNAVAILABLE)?);
    operator.ask(user, AccountCall::JoinDefaultGroup { group, id }).await.map(drop)
}

const fn code_of(refusal: AccountRefusal) -> Option<ErrorCode> {
    if let AccountRefusal::Other(refusal) = refusal { Some(refusal.code) } else { None }
}

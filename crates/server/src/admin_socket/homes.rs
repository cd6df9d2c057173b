//! The server's side of `iris admin home`.

use std::time::Duration;

use anyhow::{Result, bail};
use iris_admin::audit::Action;
use iris_admin::messages::homes::{HomeChange, HomeReport, HomesRequest};
use iris_core_runtime::Core;
use iris_types::limits::{HOME_ANSWER_MS_MAX, HOME_MOVES_MAX, HOME_REQUEST_USERS_MAX};
use iris_types::{CellId, ErrorCode, UserId};
use iris_worker::{AdminAnswer, HomeStatus, MoveOrder};
use tokio::time::{Instant, timeout_at};

use super::audit::Unchanged;
use super::reply_channel;

/// Makes the change that `request` asks for, if any. Returns a report for each of its users, as JSON. `regions` are the names of
/// the cells.
pub(super) async fn act(core: &Core, regions: &[String], request: HomesRequest) -> Result<String> {
    let HomesRequest { users, change } = request;
    if regions.is_empty() || users.len() > HOME_REQUEST_USERS_MAX {
        bail!(Unchanged("this server has no regions: see docs/regions.md".to_owned()));
    }
    let to = match &change {
        Some(HomeChange::MoveTo(name)) => match (0..).zip(regions).find(|(_, region)| *region == name) {
            Some((number, _)) => Some(CellId(number)),
            None => bail!(Unchanged(format!("`{name}` is none of the regions {}", regions.join(", ")))),
        },
        Some(HomeChange::Cancel) | None => None,
    };
    let users = users.iter().map(|user| UserId::new(user)).collect::<Result<Vec<_>, _>>()?;
    let mut homes = ask(core, users.iter().map(|user| (user, Ok(None)))).await;
    if change.is_some() {
        let order = |status: HomeStatus| {
            Some(MoveOrder { to: to.unwrap_or(status.home.cell), version: status.home.version })
        };
        let orders: Vec<_> = homes.iter().map(|home| home.map(order)).collect();
        homes = ask(core, users.iter().zip(orders)).await;
    }
    Ok(serde_json::to_string(&homes.into_iter().map(|home| report(home, regions)).collect::<Vec<_>>())?)
}

/// Gives all orders at once, and returns their answers. A user who has an error instead of an order keeps it.
async fn ask(
    core: &Core,
    orders: impl Iterator<Item = (&UserId, Result<Option<MoveOrder>, ErrorCode>)>,
) -> Vec<Result<HomeStatus, ErrorCode>> {
    let give = |(user, order): (&UserId, Result<_, _>)| {
        let (reply, answer) = reply_channel();
        core.call_home(user.clone(), order?, reply);
        Ok(answer)
    };
    let answers: Vec<Result<_, ErrorCode>> = orders.map(give).collect();
    let (until, mut homes) = (Instant::now() + Duration::from_millis(HOME_ANSWER_MS_MAX), Vec::new());
    for answer in answers {
        homes.push(match answer {
            Ok(answer) => match timeout_at(until, answer).await {
                Ok(Ok(AdminAnswer::Home(status))) => Ok(status),
                Ok(Ok(AdminAnswer::Refused(refusal))) => Err(refusal.code),
                _ => Err(ErrorCode::Unavailable),
            },
            Err(code) => Err(code),
        });
    }
    homes
}

fn report(home: Result<HomeStatus, ErrorCode>, regions: &[String]) -> HomeReport {
    let name = |cell: CellId| {
        regions.get(usize::from(cell.0)).cloned().unwrap_or_else(|| format!("region {}", cell.0 + 1))
    };
    match home {
        Ok(HomeStatus { home, moving_to: None, .. }) => HomeReport::In(name(home.cell)),
        Ok(HomeStatus { home, moving_to: Some(to), rows_copied }) => {
            HomeReport::Moving { from: name(home.cell), to: name(to), rows_copied }
        }
        Err(ErrorCode::Unavailable | ErrorCode::Busy | ErrorCode::Draining) => HomeReport::Unknown,
        Err(ErrorCode::NotAllowed) => HomeReport::Refused(format!(
            "the user's core does not know that region yet, the user has moved {HOME_MOVES_MAX} times, or the name is `directory`"
        )),
        Err(code) => HomeReport::Refused(code.to_string()),
    }
}

/// Returns the description of a request for the audit log, or `None` if it only reads.
pub(super) fn action(request: &HomesRequest) -> Option<Action> {
    let change = match request.change.as_ref()? {
        HomeChange::MoveTo(region) => format!("to {region}"),
        HomeChange::Cancel => "cancel".to_owned(),
    };
    let action = Action::new("home").about(request.users.first()?);
    Some(match request.users.as_slice() {
        [_, .., last] => action.detail(format_args!("{change}, {} users up to {last}", request.users.len())),
        _ => action.detail(change),
    })
}

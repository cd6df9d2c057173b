//! Brings the restored cell up to date about the homes of users. It stops serving those who have left since the backup, and
//! fetches those who have come from their former homes.

use std::collections::BTreeMap;

use iris_server_limits::{HOME_KEPT_MS, REJOIN_USERS_MAX};
use iris_store::StoreError;
use iris_tables::Table;
use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, UserId};
use iris_vnode::account::{Account, CellCall, Shard, Words};
use iris_vnode::home::{Home, HomeRow, Transfer};
use iris_vnode::move_step::{Move, MoveStep};
use iris_vnode::rows::{self, MoveWork, PendingWork};
use iris_vnode::user_keys::UserKeys;
use iris_vnode::{Devices, Event, Forward, spare};

use super::corrections::Corrections;
use super::moved_lists::MovedUsers;
use super::others::Others;
use super::outcome::{RejoinError, Report};
use super::question::{FoundRow, Subject};

/// The tables with the rows of a user that are fetched. The home row is in the last one, and shows if the others were complete.
pub(super) const TABLES: [Table; 3] = [Table::UserKeys, Table::ConversationLists, Table::Users];

/// The moves of one user that the backup lacks.
struct News {
    home: Home,
    /// The cells that may have the user's rows, each with the version of the home whose rows they are.
    holders: Vec<Home>,
}

/// Returns the users whose newest rows are in other cells or come from there.
pub(super) fn correct(
    corrections: &mut Corrections<'_>,
    others: &mut Others<'_>,
    report: &mut Report,
) -> Result<MovedUsers, RejoinError> {
    let own = corrections.cell.cells.own();
    let mut news = BTreeMap::new();
    let mut awaited = Vec::new();
    for &cell in others.cells.iter().filter(|_| !is_planted(Bug::MovesForgotten)) {
        others.visit(cell, &Subject::Homes, |found| {
            let user = user_of(&found).ok_or(RejoinError::Nonsense(cell))?;
            let row = HomeRow::decode(found.value).map_err(|_| RejoinError::Nonsense(cell))?;
            if let Some(Transfer::Arriving { from, version, .. }) = row.transfer
                && from == own
            {
                awaited.push((user.clone(), Home { cell, version }));
            }
            Ok(note(corrections, &mut news, user, cell, &row)?)
        })?;
    }
    let mut moved = MovedUsers::default();
    for (user, left) in news.extract_if(.., |_, news| news.home.cell != own) {
        record_departure(corrections, &user, left.home)?;
        moved.by_cell.entry(left.home.cell).or_default().push(user);
    }
    fetch(corrections, others, news, &mut moved, report)?;
    for (user, to) in awaited {
        let row = corrections.home(&user)?;
        let goes_on = matches!(row.transfer, Some(Transfer::Left)) && row.home == to
            || row.transfer == Some(Transfer::Leaving(to.cell));
        if !goes_on {
            send(corrections, &user, to.cell, MoveStep::Cancel { version: to.version });
        }
    }
    Ok(moved)
}

/// Adds to `news` what the home row of a user in `cell` has beyond this cell's.
fn note(
    corrections: &Corrections<'_>,
    news: &mut BTreeMap<UserId, News>,
    user: UserId,
    cell: CellId,
    theirs: &HomeRow,
) -> Result<(), StoreError> {
    let own = corrections.cell.cells.own();
    let known = corrections.home(&user)?;
    // Entries must not be sent to a third cell before the user has arrived there.
    let home = if theirs.home.cell == own { theirs.home } else { theirs.reached(cell) };
    if home.version <= known.reached(own).version {
        return Ok(());
    }
    let news = news.entry(user).or_insert_with(|| {
        let kept = known.version_held(own).map(|version| Home { cell: own, version });
        // The home that the backup knows may be restored, too, and then have no newer row.
        News { home, holders: std::iter::once(known.home).chain(kept).collect() }
    });
    if home.version > news.home.version {
        news.home = home;
    }
    news.holders.extend(theirs.version_held(cell).map(|version| Home { cell, version }));
    news.holders.sort_by_key(|holder| (holder.version, holder.cell == own));
    Ok(())
}

/// Records that a user is at home in another cell. The rows here are kept for a while, because that may be restored, too.
fn record_departure(corrections: &mut Corrections<'_>, user: &UserId, home: Home) -> Result<(), StoreError> {
    let row = corrections.home(user)?;
    let until = corrections.cell.now.plus_millis(HOME_KEPT_MS);
    let transfer = match (row.version_of_rows(corrections.cell.cells.own()), row.transfer) {
        (Some(version), _) => Some(Transfer::Kept { version, until }),
        (None, Some(Transfer::Arriving { version, .. })) if version <= home.version => {
            Some(Transfer::Leftovers)
        }
        (None, transfer) => transfer,
    };
    let spare = row.spare.map(|spare| spare.kept_until(until));
    put_home(corrections, user, &HomeRow { home, transfer, spare, ..row })
}

/// Makes this cell the home of the users in `news`, each with the newest rows that any cell has. Adds those to `moved`
/// whose rows come from another cell.
fn fetch(
    corrections: &mut Corrections<'_>,
    others: &mut Others<'_>,
    mut news: BTreeMap<UserId, News>,
    moved: &mut MovedUsers,
    report: &mut Report,
) -> Result<(), RejoinError> {
    let own = corrections.cell.cells.own();
    while !news.is_empty() {
        let mut by_holder: BTreeMap<CellId, Vec<(UserId, u16)>> = BTreeMap::new();
        for (user, mut one) in std::mem::take(&mut news) {
            match one.holders.pop() {
                Some(holder) if holder.cell == own => {
                    take_own_spare(corrections, &user)?;
                    record_arrival(corrections, &user, one.home)?;
                }
                Some(holder) => {
                    by_holder.entry(holder.cell).or_default().push((user.clone(), holder.version));
                    news.insert(user, one);
                }
                None => {
                    replace_by_nothing(corrections, &user)?;
                    record_arrival(corrections, &user, one.home)?;
                    report.lost_users.push(user);
                }
            }
        }
        for (cell, users) in by_holder.into_iter().filter(|(cell, _)| others.cells.contains(cell)) {
            for users in users.chunks(REJOIN_USERS_MAX) {
                for (user, rows) in complete_rows(corrections, others, cell, users, moved)? {
                    let home = news.remove(&user).ok_or(RejoinError::Nonsense(cell))?.home;
                    replace_rows(corrections, &user, rows, cell)?;
                    record_arrival(corrections, &user, home)?;
                    moved.by_cell.entry(cell).or_default().push(user);
                    report.fetched_users += 1;
                }
            }
        }
    }
    Ok(())
}

/// Asks `cell` for the rows of `users`, each given with the version of a home. Returns them for those of whom it has all.
/// Adds the lists from spare copies to `moved`.
fn complete_rows(
    corrections: &Corrections<'_>,
    others: &mut Others<'_>,
    cell: CellId,
    users: &[(UserId, u16)],
    moved: &mut MovedUsers,
) -> Result<BTreeMap<UserId, Vec<FoundRow>>, RejoinError> {
    let mut found = ask_for_rows(others, cell, users.iter().map(|(user, _)| user.clone()).collect())?;
    let mut with_spare = Vec::new();
    for (user, rows) in &found {
        if home_among(corrections, cell, user, rows)?.holds_only_spare(cell) {
            with_spare.push(user.clone());
        }
    }
    // A spare copy is read before the home row, so it may have become whole only after it was read.
    found.extend(ask_for_rows(others, cell, with_spare)?);
    let mut complete = BTreeMap::new();
    for (user, version) in users {
        let rows = found.remove(user).unwrap_or_default();
        let row = home_among(corrections, cell, user, &rows)?;
        if row.version_held(cell).is_some_and(|held| held >= *version) {
            let is_spare = row.holds_only_spare(cell);
            let rows = whole_copy(rows, is_spare);
            let lists = rows.iter().filter(|row| is_spare && row.table == Table::ConversationLists);
            moved.spare_lists.extend(lists.map(|row| (cell, row.clone())));
            complete.insert(user.clone(), rows);
        }
    }
    Ok(complete)
}

/// Returns all rows that `cell` has of each of `users`.
fn ask_for_rows(
    others: &mut Others<'_>,
    cell: CellId,
    users: Vec<UserId>,
) -> Result<BTreeMap<UserId, Vec<FoundRow>>, RejoinError> {
    let mut found: BTreeMap<_, _> = users.iter().map(|user| (user.clone(), Vec::new())).collect();
    if !users.is_empty() {
        others.visit(cell, &Subject::Users(users), |row| {
            let rows =
                user_of(&row).filter(|_| TABLES.contains(&row.table)).and_then(|user| found.get_mut(&user));
            rows.ok_or(RejoinError::Nonsense(cell))?.push(row);
            Ok(())
        })?;
    }
    Ok(found)
}

/// Returns the home row among the `rows` that `cell` has of a user.
fn home_among(
    corrections: &Corrections<'_>,
    cell: CellId,
    user: &UserId,
    rows: &[FoundRow],
) -> Result<HomeRow, RejoinError> {
    match rows.iter().find(|row| row.table == Table::Users && rows::is_home_key(&row.key)) {
        Some(row) => HomeRow::decode(row.value.clone()).map_err(|_| RejoinError::Nonsense(cell)),
        None => Ok(HomeRow::unmoved(corrections.cell.cells.of_user(user))),
    }
}

/// Returns either the rows that the spare copy among `rows` holds, or all others.
fn whole_copy(rows: Vec<FoundRow>, is_spare: bool) -> Vec<FoundRow> {
    let choose = |row: FoundRow| match spare::original_of(row.table, &row.key) {
        Some((table, key)) => (is_spare && TABLES.contains(&table)).then(|| FoundRow { table, key, ..row }),
        None => (!is_spare).then_some(row),
    };
    rows.into_iter().filter(|row| !row.table.is_removed(&row.value)).filter_map(choose).collect()
}

/// Puts the rows of a user back into their places, if the backup has them only as a spare copy.
fn take_own_spare(corrections: &mut Corrections<'_>, user: &UserId) -> Result<(), RejoinError> {
    let own = corrections.cell.cells.own();
    if !corrections.home(user)?.holds_only_spare(own) {
        return Ok(());
    }
    let vnode = corrections.cell.vnodes.of_user(user);
    let copy = corrections.draft.scan(vnode, Table::UserKeys, &spare::keys_of(user))?;
    let rows = copy.into_iter().map(|(key, value)| FoundRow { vnode, table: Table::UserKeys, key, value });
    replace_rows(corrections, user, whole_copy(rows.collect(), true), own)
}

/// Replaces the rows of a user by those from `cell`.
fn replace_rows(
    corrections: &mut Corrections<'_>,
    user: &UserId,
    found: Vec<FoundRow>,
    cell: CellId,
) -> Result<(), RejoinError> {
    let vnode = corrections.cell.vnodes.of_user(user);
    remove_rows(corrections, user)?;
    for FoundRow { table, key, mut value, .. } in found {
        if table == Table::Users && rows::is_home_key(&key) {
            continue;
        }
        if table == Table::Users && key == rows::keys_key(user) {
            // This cell may have given them out before its restore.
            let mut keys = UserKeys::decode(value).map_err(|_| RejoinError::Nonsense(cell))?;
            keys.use_up_one_time_prekeys();
            value = keys.encode();
        }
        if table == Table::Users && key == rows::account_key(user) {
            let account = Account::decode(&value).map_err(|_| RejoinError::Nonsense(cell))?;
            list(corrections, user, (!account.is_erased).then(|| Words::of_user(user, &account.name)))?;
        }
        corrections.put(vnode, table, &key, &value)?;
    }
    Ok(())
}

/// Lists a user under these `words` in the cell's user directory, or not at all.
fn list(corrections: &mut Corrections<'_>, user: &UserId, words: Option<Words>) -> Result<(), StoreError> {
    let addressee = CellCall::List { user: user.clone(), words: None }.addressee();
    let vnode =
        corrections.cell.vnodes.of_user(&addressee.map_err(|error| StoreError::Io(error.to_string()))?);
    let entry = Shard::entry_of(user).start;
    let read = |value| Shard::read_words(&(entry.clone(), value));
    let earlier = corrections.get(vnode, Table::UserKeys, &entry, read)?;
    for event in Shard::replace(user, earlier.as_slice(), words.as_ref()) {
        if let Event::KeyRow { key, value } = event {
            corrections.put(vnode, Table::UserKeys, &key, &value)?;
        }
    }
    Ok(())
}

/// Leaves nothing of a user whose rows are lost. All present tokens are refused, because revocations are lost, too.
fn replace_by_nothing(corrections: &mut Corrections<'_>, user: &UserId) -> Result<(), StoreError> {
    remove_rows(corrections, user)?;
    let devices = Devices { revoked_before: corrections.cell.now, ..Devices::default() };
    let vnode = corrections.cell.vnodes.of_user(user);
    corrections.put(vnode, Table::Users, &rows::devices_key(user), &devices.encode())
}

/// Removes all rows of a user that the backup has, except the home row and the inbox.
fn remove_rows(corrections: &mut Corrections<'_>, user: &UserId) -> Result<(), StoreError> {
    let vnode = corrections.cell.vnodes.of_user(user);
    for table in TABLES {
        for (key, _) in corrections.draft.scan(vnode, table, &rows::all_rows_of(user))? {
            if table != Table::Users || !rows::is_home_key(&key) {
                corrections.put(vnode, table, &key, &[])?;
            }
        }
    }
    Ok(())
}

/// Records that a user is at home here, and tells all cells.
fn record_arrival(corrections: &mut Corrections<'_>, user: &UserId, home: Home) -> Result<(), StoreError> {
    let row = corrections.home(user)?.after_arrival(home);
    for cell in corrections.cell.cells.others() {
        send(corrections, user, cell, MoveStep::Arrived { version: home.version });
    }
    put_home(corrections, user, &row)
}

fn put_home(corrections: &mut Corrections<'_>, user: &UserId, row: &HomeRow) -> Result<(), StoreError> {
    let vnode = corrections.cell.vnodes.of_user(user);
    let work = MoveWork::of(row).map(MoveWork::encode).unwrap_or_default();
    corrections.put(vnode, Table::Users, &rows::home_key(user), &row.encode())?;
    corrections.put(vnode, Table::Pending, &PendingWork::Move(user.clone()).key(), &work)
}

fn send(corrections: &mut Corrections<'_>, user: &UserId, to: CellId, step: MoveStep) {
    let step = Move { user: user.clone(), from: corrections.cell.cells.own(), step };
    corrections.forwards.push((corrections.cell.vnodes.of_user(user), to, Forward::Move(Box::new(step))));
}

fn user_of(row: &FoundRow) -> Option<UserId> {
    UserId::from_bytes(rows::split_user_key(&row.key)?.0).ok()
}

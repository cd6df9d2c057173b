//! The journal: all events in their order. Long polls and webhooks are cursors in it.

use anyhow::Result;
use iris_server_limits::{GATEWAY_EXPIRY_ROWS_MAX, GATEWAY_JOURNAL_KEPT_MS};
use iris_types::Timestamp;
use redb::{ReadTransaction, ReadableTable, TableDefinition, WriteTransaction};

use super::progress;
use crate::event::Event;

/// Cursor → time at which the event was recorded, its id, and its JSON.
const EVENTS: TableDefinition<'_, u64, (u64, &str, &[u8])> = TableDefinition::new("events");
/// Ids of the events in the journal. The client repeats those that it has not seen confirmed.
const IDS: TableDefinition<'_, &str, ()> = TableDefinition::new("event_ids");
/// One row: the cursor of the last event, and the bytes of all events.
const TOTALS: TableDefinition<'_, (), (u64, u64)> = TableDefinition::new("journal_totals");

/// Rules for the removal of events.
pub(crate) struct Retention {
    pub(crate) bytes_max: u64,
    /// Names of the configured webhooks. Only these hold events back.
    pub(crate) webhooks: Vec<String>,
}

/// State of the journal after a commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Extent {
    /// Cursor of the last event.
    pub(crate) last: u64,
    /// `true` if the events that a webhook has not delivered exceed the journal's size.
    pub(crate) is_full: bool,
}

/// Creates the tables, and returns the last cursor.
pub(super) fn prepare(transaction: &WriteTransaction, now: Timestamp) -> Result<u64> {
    transaction.open_table(EVENTS)?;
    let mut totals = transaction.open_table(TOTALS)?;
    if totals.get(())?.is_none() {
        // Cursors begin at the time in microseconds. So a caller's cursor from a lost journal gives a gap, and skips nothing.
        totals.insert((), (now.0 * 1_000, 0))?;
    }
    Ok(read_totals(&totals)?.0)
}

/// Appends an event, and gives it its cursor. Returns `false` if the journal has it already.
pub(crate) fn append(transaction: &WriteTransaction, mut event: Event, now: Timestamp) -> Result<bool> {
    if transaction.open_table(IDS)?.insert(event.id.as_str(), ())?.is_some() {
        return Ok(false);
    }
    let mut totals = transaction.open_table(TOTALS)?;
    let (last, bytes) = read_totals(&totals)?;
    event.cursor = last + 1;
    let json = serde_json::to_vec(&event)?;
    transaction.open_table(EVENTS)?.insert(event.cursor, (now.0, event.id.as_str(), json.as_slice()))?;
    totals.insert((), (event.cursor, bytes + json.len() as u64))?;
    Ok(true)
}

/// Returns up to `limit` events behind the cursor `after`. A gap stands for those that are removed. The cursor 0 means all
/// that the journal has, and gives no gap.
pub(crate) fn read(
    transaction: &ReadTransaction,
    after: u64,
    limit: u64,
    now: Timestamp,
) -> Result<Vec<Event>> {
    let table = transaction.open_table(EVENTS)?;
    let last_removed = match table.first()? {
        Some((first, _)) => first.value() - 1,
        None => last_cursor(transaction)?,
    };
    let mut events = Vec::new();
    if (1..last_removed).contains(&after) {
        events.push(Event::journal_gap(after + 1, last_removed, now));
    }
    let wanted = usize::try_from(limit)?.saturating_sub(events.len());
    for row in table.range(after.saturating_add(1)..)?.take(wanted) {
        let (_, row) = row?;
        let (_, _, json) = row.value();
        events.push(serde_json::from_slice(json)?);
    }
    Ok(events)
}

pub(crate) fn last_cursor(transaction: &ReadTransaction) -> Result<u64> {
    Ok(read_totals(&transaction.open_table(TOTALS)?)?.0)
}

/// Removes the oldest events while they are too old or too many, but none that a webhook still has to deliver.
pub(super) fn trim(transaction: &WriteTransaction, retention: &Retention, now: Timestamp) -> Result<Extent> {
    let mut totals = transaction.open_table(TOTALS)?;
    let mut events = transaction.open_table(EVENTS)?;
    let (last, mut bytes) = read_totals(&totals)?;
    let mut delivered = None;
    for removed in 0.. {
        let first = events.first()?.map(|(cursor, row)| (cursor.value(), row.value().0));
        let Some((cursor, recorded_at)) = first else { break }; // The journal is empty.
        let is_old = now.0.saturating_sub(recorded_at) >= GATEWAY_JOURNAL_KEPT_MS;
        let is_due = bytes > retention.bytes_max || (is_old && removed < GATEWAY_EXPIRY_ROWS_MAX);
        if is_due && delivered.is_none() {
            delivered = Some(progress::lowest_cursor(transaction, &retention.webhooks)?);
        }
        if !is_due || Some(cursor) > delivered {
            break;
        }
        if let Some(row) = events.remove(cursor)? {
            let (_, id, json) = row.value();
            transaction.open_table(IDS)?.remove(id)?;
            bytes -= json.len() as u64;
            totals.insert((), (last, bytes))?;
        }
    }
    Ok(Extent { last, is_full: bytes > retention.bytes_max })
}

fn read_totals(table: &impl ReadableTable<(), (u64, u64)>) -> Result<(u64, u64)> {
    Ok(table.get(())?.map(|row| row.value()).unwrap_or_default())
}

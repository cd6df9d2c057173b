//! Stores the values that a user's devices leave for each other, and reads them.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_types::keys::{HELD_SECRET_VALUE, KeyAnswer, SharedValue, SharedValuePage};
use iris_types::limits::{PAGE_BYTES_MAX, SHARED_VALUES_MAX};
use iris_types::{ErrorCode, UserId};

use super::rows::{self, KeyRows};
use super::{Decision, Situation, Undecided, admit_write, records};
use crate::UserState;
use crate::codec::{Reader, put_sized, put_varint};
use crate::events::Event;

/// Bytes that a value takes in a frame besides its name and its content, at most.
const LENGTHS_BYTES: usize = 8;

/// Names of a user's shared values, each with the size of its value. They have a row of their own, so that the values can
/// be counted and divided into pages without reading them.
type Names = BTreeMap<Bytes, u32>;

pub(super) fn put(
    state: &mut UserState,
    value: &SharedValue,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    let events = events(value, rows, situation.user)?;
    if events.is_empty() {
        return Ok(Decision::default());
    }
    let size = |event: &Event| if let Event::KeyRow { value, .. } = event { value.len() } else { 0 };
    admit_write(state, events.iter().map(size).sum(), situation)?;
    let record = records::goes_with_list(&value.name)
        .then(|| records::of(state, Some(&value.name), &value.bytes, situation));
    Ok(Decision { answer: None, events, notifies: true, record })
}

/// Returns the events that store or delete a value. There are none if nothing changes.
pub(super) fn events(
    SharedValue { name, bytes }: &SharedValue,
    rows: &KeyRows,
    user: &UserId,
) -> Result<Vec<Event>, Undecided> {
    let names_key = rows::shared_names_key(user);
    let key = rows::shared_value_key(user, name);
    rows.require([names_key.clone(), key.clone()])?;
    let mut names = read_names(rows, user)?;
    // A value without its name is left if an operator has given up rows.
    let stored = rows.stored(&key)?;
    if stored.as_ref().map_or(bytes.is_empty(), |stored| stored == bytes)
        && names.contains_key(name) == stored.is_some()
    {
        return Ok(Vec::new());
    }
    let event = if bytes.is_empty() {
        names.remove(name);
        rows::remove(key)
    } else {
        names.insert(name.clone(), u32::try_from(bytes.len()).unwrap_or(u32::MAX));
        rows::store(key, bytes)
    };
    if names.len() > SHARED_VALUES_MAX {
        return Err(ErrorCode::TooManyKeys.into());
    }
    Ok(vec![event, Event::KeyRow { key: names_key, value: encode_names(&names) }])
}

pub(super) fn read(
    state: &UserState,
    after: &Bytes,
    rows: &KeyRows,
    user: &UserId,
) -> Result<Decision, Undecided> {
    let mut names = read_names(rows, user)?;
    names.retain(|name, _| name > after);
    // Whoever takes a held secret has to begin an identity first, which the user and the writers can see.
    if !state.keys.as_ref().is_some_and(|keys| keys.has_device_list()) {
        names.remove(HELD_SECRET_VALUE.as_bytes());
    }
    let mut page_bytes = 0;
    let fits = |(name, size): &(&Bytes, &u32)| {
        page_bytes += name.len() + **size as usize + LENGTHS_BYTES;
        page_bytes <= PAGE_BYTES_MAX
    };
    let page: Vec<_> = names.iter().take_while(fits).collect();
    rows.require(page.iter().map(|(name, _)| rows::shared_value_key(user, name)))?;
    let (mut values, more) = (Vec::new(), page.len() < names.len());
    for (name, size) in page {
        // The row is missing, or is another one than its name says, if an operator has given up rows.
        let stored =
            rows.stored(&rows::shared_value_key(user, name))?.filter(|bytes| bytes.len() == *size as usize);
        values.extend(stored.map(|bytes| SharedValue { name: name.clone(), bytes }));
    }
    match names.keys().next() {
        // An empty page would not tell the client where to go on.
        Some(first) if values.is_empty() && more => read(state, first, rows, user),
        _ => Ok(Decision::answer(KeyAnswer::SharedValues(SharedValuePage { values, more }))),
    }
}

fn read_names(rows: &KeyRows, user: &UserId) -> Result<Names, Undecided> {
    let mut names = Names::new();
    if let Some(value) = rows.value(&rows::shared_names_key(user))? {
        let mut reader = Reader::new(value, "names of shared values");
        let count = reader.count()?;
        if count as usize > SHARED_VALUES_MAX {
            return Err(reader.malformed().into());
        }
        for _ in 0..count {
            names.insert(reader.sized()?, reader.count()?);
        }
        reader.end()?;
    }
    Ok(names)
}

fn encode_names(names: &Names) -> Bytes {
    let mut bytes = Vec::new();
    put_varint(&mut bytes, names.len() as u64);
    for (name, size) in names {
        put_sized(&mut bytes, name);
        put_varint(&mut bytes, (*size).into());
    }
    bytes.into()
}

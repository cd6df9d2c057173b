//! Stores prekeys, and gives them out. A one-time prekey is given out at most once: the commit that the answer waits for
//! moves a counter past its number, and the counter never goes back.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_server_limits::{
    DEVICE_IDLE_MS, PREKEY_CLAIM_COUNTED_MS, PREKEY_CLAIMS_MAX, PREKEY_CLAIMS_PER_USER_MAX,
};
use iris_types::keys::{ClaimPrekeys, ClaimedPrekey, KeyAnswer, PrekeyCount, PutPrekeys};
use iris_types::limits::{DEVICE_LIST_DEVICES_MAX, ONE_TIME_PREKEYS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{DeviceId, ErrorCode, Timestamp, UserId};
use sha2::{Digest, Sha256};

use super::rows::{self, KeyRows};
use super::state::DevicePrekeys;
use super::{Decision, Situation, Undecided, admit_write, change};
use crate::codec::{Malformed, Reader, put_date, put_varint};
use crate::events::Event;
use crate::{ChunkNumber, UserState};

/// Claim of a one-time prekey: the hash of the name of the user who got it, and the date.
type Claim = ([u8; 8], Timestamp);

pub(super) fn put(
    state: &mut UserState,
    put: &PutPrekeys,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    let Situation { user, caller: (_, device), generation, .. } = situation;
    state.devices.as_ref().and_then(|devices| devices.device(device)).ok_or(ErrorCode::UnknownDevice)?;
    let end = u32::try_from(put.one_time.len()).ok().and_then(|count| put.first.checked_add(count));
    let numbers = put.first..end.ok_or(ErrorCode::TooManyKeys)?;
    let none = || DevicePrekeys { device: device.clone(), generation, one_time: 0..0, signed: None };
    let before = state.keys.as_ref().and_then(|keys| keys.prekeys(device)).cloned().unwrap_or_else(none);
    let (mut prekeys, mut events) = (before.clone(), Vec::new());
    // The numbers of the stored prekeys have no gap, so those before one are deleted.
    let has_gap = put.first > before.one_time.end && !put.one_time.is_empty();
    let first = if put.drops_earlier || has_gap { put.first } else { 0 };
    prekeys.delete_below(first.max(before.left(generation).start), user, &mut events);
    prekeys.generation = generation;
    for (number, bytes) in numbers.zip(&put.one_time) {
        if number == prekeys.one_time.end {
            prekeys.one_time.end += 1;
            events.push(rows::store(rows::one_time_key(user, device, number), bytes));
        }
    }
    let surplus = prekeys.one_time.clone().nth_back(ONE_TIME_PREKEYS_MAX);
    prekeys.delete_below(surplus.map_or(0, |newest| newest + 1), user, &mut events);
    let signed = (!put.signed.is_empty()).then(|| short_hash(&put.signed));
    if signed.is_some() && signed != prekeys.signed {
        prekeys.signed = signed;
        events.push(rows::store(rows::signed_key(user, device), &put.signed));
    }
    let left = u16::try_from(prekeys.one_time.len()).unwrap_or(u16::MAX);
    let count = PrekeyCount { next: prekeys.one_time.end, left, signed: prekeys.signed };
    // A mere question after a restore needs no write: the old generation marks the prekeys as used up.
    if prekeys.one_time != before.left(generation) || prekeys.signed != before.signed {
        let bytes = put.signed.len() + put.one_time.iter().map(Bytes::len).sum::<usize>();
        let keys = admit_write(state, bytes, situation)?;
        match keys.devices.iter_mut().find(|other| other.device == *device) {
            Some(stored) => *stored = prekeys,
            None => keys.devices.push(prekeys),
        }
        events.push(keys.event(user));
    } else {
        events.clear();
    }
    Ok(Decision { answer: Some(KeyAnswer::PrekeyCount(count)), events, ..Decision::default() })
}

pub(super) fn claim(
    state: &mut UserState,
    claim: &ClaimPrekeys,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    let Situation { user, now, generation, write_refusal, .. } = situation;
    // A full disk must not keep others from writing to the user, and the signed prekeys are enough for that.
    let is_full = write_refusal.is_some_and(|refusal| refusal.code == ErrorCode::StorageFull);
    let next = |prekeys: &DevicePrekeys| {
        prekeys.left(generation).next().filter(|_| claim.wants_one_time && !is_full)
    };
    let wanted: Vec<_> =
        active(state, now).filter(|prekeys| claim.devices.contains(&prekeys.device)).collect();
    rows.require(wanted.iter().flat_map(|prekeys| {
        let device = &prekeys.device;
        let keys = |number| [rows::claims_key(user, device), rows::one_time_key(user, device, number)];
        next(prekeys).into_iter().flat_map(keys).chain([rows::signed_key(user, device)])
    }))?;
    let (mut claimed, mut events) = (Vec::new(), Vec::new());
    for prekeys in wanted {
        let device = prekeys.device.clone();
        let signed = rows.stored(&rows::signed_key(user, &device))?.ok_or(ErrorCode::DataCorrupt)?;
        let mut one_time = None;
        if let Some(number) = next(prekeys)
            && let Some(event) = count_claim(&device, rows, situation)?
        {
            let key = rows::one_time_key(user, &device, number);
            one_time = Some(rows.stored(&key)?.ok_or(ErrorCode::DataCorrupt)?);
            events.push(event);
        }
        claimed.push(ClaimedPrekey { device, signed, one_time });
    }
    if !events.is_empty() {
        // Claims need no rate limit, because each uses up a prekey that the owner has stored under one.
        write_refusal.map_or(Ok(()), |refusal| Err(Undecided::Refused(refusal)))?;
        let keys = change(state, situation.chunk);
        for prekeys in &mut keys.devices {
            if claimed.iter().any(|one| one.device == prekeys.device && one.one_time.is_some())
                && !is_planted(Bug::PrekeyGivenTwice)
            {
                prekeys.delete_below(prekeys.one_time.start + 1, user, &mut events);
            }
        }
        events.push(keys.event(user));
    }
    Ok(Decision { answer: Some(KeyAnswer::Prekeys(claimed)), events, ..Decision::default() })
}

/// Deletes the prekeys of a device that is no longer registered. The events belong in the chunk that removes the device.
/// The user's other devices get a notice if it is revoked, so that they remove it from the device list.
pub fn remove_device(
    state: &mut UserState,
    user: &UserId,
    device: &DeviceId,
    chunk: ChunkNumber,
) -> Decision {
    let is_revoked = state.check_device(device).is_err();
    let Some(keys) = state.keys.as_deref() else { return Decision::default() }; // The user has no keys.
    let mut decision = Decision { notifies: is_revoked && keys.has_device_list(), ..Decision::default() };
    let Some(mut prekeys) = keys.prekeys(device).cloned() else { return decision };
    prekeys.delete_below(prekeys.one_time.end, user, &mut decision.events);
    prekeys.signed = None;
    decision
        .events
        .extend([rows::signed_key(user, device), rows::claims_key(user, device)].map(rows::remove));
    let mut all = keys.devices.clone();
    all.retain(|other| other.device != *device);
    all.extend((!is_revoked).then_some(prekeys));
    let is_removed = |other: &DevicePrekeys| {
        state.devices.as_ref().is_none_or(|devices| devices.device(&other.device).is_none())
    };
    if all.iter().filter(|other| is_removed(other)).count() > DEVICE_LIST_DEVICES_MAX
        && let Some(oldest) = all.iter().position(is_removed)
    {
        all.remove(oldest);
    }
    let keys = change(state, chunk);
    keys.devices = all;
    decision.events.push(keys.event(user));
    decision
}

/// Returns the devices whose prekeys are given out: those that have a signed one, are registered and are not idle.
///
/// A device is idle only in comparison with the user's others. So a user who is away keeps the devices last used.
pub(super) fn active(state: &UserState, now: Timestamp) -> impl Iterator<Item = &DevicePrekeys> {
    let logins = state.keys.iter().flat_map(|keys| &keys.devices).filter_map(|prekeys| {
        let device = state.devices.as_ref()?.device(&prekeys.device)?;
        prekeys.signed.map(|_| (prekeys, device.last_login))
    });
    // A login seems to lie in the future if the clock was set back.
    let newest = logins.clone().map(|(_, at)| at).max().map_or(now, |newest| newest.min(now));
    logins.filter(move |(_, at)| newest.millis_since(*at) < DEVICE_IDLE_MS).map(|(prekeys, _)| prekeys)
}

/// Returns the event that records the caller's claim of a one-time prekey of `device`. `None` if a limit is reached.
fn count_claim(
    device: &DeviceId,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Option<Event>, Undecided> {
    let (key, caller) = (rows::claims_key(situation.user, device), short_hash(situation.caller.0.as_bytes()));
    let mut claims = rows.value(&key)?.map(decode_claims).transpose()?.unwrap_or_default();
    // A claim seems to lie in the future if the clock was set back.
    claims.retain(|(_, at)| situation.now.0.abs_diff(at.0) < PREKEY_CLAIM_COUNTED_MS);
    let own = claims.iter().filter(|(user, _)| *user == caller).count();
    if own >= PREKEY_CLAIMS_PER_USER_MAX || claims.len() >= PREKEY_CLAIMS_MAX {
        return Ok(None);
    }
    claims.push((caller, situation.now));
    Ok(Some(Event::KeyRow { key, value: encode_claims(&claims) }))
}

impl DevicePrekeys {
    /// Returns the numbers of the one-time prekeys that can be given out in `generation`. Those from before a restore
    /// cannot, because they may have been given out after the backup.
    fn left(&self, generation: u16) -> Range<u32> {
        let Range { start, end } = self.one_time;
        if self.generation == generation { start..end } else { end..end }
    }

    /// Deletes the one-time prekeys below `number`. None of these numbers can be stored again.
    fn delete_below(&mut self, number: u32, user: &UserId, events: &mut Vec<Event>) {
        let Range { start, end } = self.one_time;
        let keys = (start..end.min(number)).map(|number| rows::one_time_key(user, &self.device, number));
        events.extend(keys.map(rows::remove));
        self.one_time = start.max(number)..end.max(number);
    }
}

fn encode_claims(claims: &[Claim]) -> Bytes {
    let mut bytes = Vec::new();
    put_varint(&mut bytes, claims.len() as u64);
    for (user, at) in claims {
        bytes.put_slice(user);
        put_date(&mut bytes, *at);
    }
    bytes.into()
}

fn decode_claims(value: Bytes) -> Result<Vec<Claim>, Malformed> {
    let mut reader = Reader::new(value, "claims of prekeys");
    let claims =
        (0..reader.count()?).map(|_| Ok((reader.array()?, reader.date()?))).collect::<Result<_, _>>()?;
    reader.end()?;
    Ok(claims)
}

fn short_hash(bytes: &[u8]) -> [u8; 8] {
    let [a, b, c, d, e, f, g, h, ..] = <[u8; 32]>::from(Sha256::digest(bytes));
    [a, b, c, d, e, f, g, h]
}

//! The records of the device lists of all known users: their stored form, and the reads that are on their way.

use std::collections::BTreeMap;

use iris_client_base::StoredKeys;
use iris_e2ee::{DeviceList, DeviceLists, Malformed, Reader, Stored, Writer};
use iris_types::keys::{DeviceListPage, KeyRequest, ReadDeviceList, RevocationCause};
use iris_types::{DeviceId, Refusal, UserId};

use super::chain::{Chain, Relation};
use super::moment::Moment;
use super::tag::Tag;
use crate::context::Context;

const PREFIX: &str = "u/list/";

const STORED: Stored = Stored::new(129, "stored device lists of a user");

/// The current device list of each user, and all else that is known about it.
#[derive(Debug, Default)]
pub(super) struct Lists {
    pub(super) current: DeviceLists,
    pub(super) records: BTreeMap<UserId, Record>,
}

#[derive(Debug, Default)]
pub(super) struct Record {
    pub(super) former: Vec<DeviceList>,
    /// The fields of the same names in the [`Chain`] from which the lists were taken.
    pub(super) position: u32,
    pub(super) last: Vec<u8>,
    pub(super) active: Vec<DeviceId>,
    /// The revoked devices that the last read has named. Only the own user has any.
    pub(super) revoked: Vec<(DeviceId, RevocationCause)>,
    pub(super) is_unknown: bool,
    pub(super) lacks_encryption: bool,
    /// `true` if the user has a new identity that this device's user has not accepted.
    pub(super) is_changed: bool,
    /// The server's entries, if the last read has found them cut or forked.
    pub(super) conflict: Option<(Relation, Chain)>,
    /// The refusal of the last read.
    pub(super) refusal: Option<Refusal>,
    /// Beginning of the last read that has ended.
    pub(super) read_at: Option<Moment>,
    pub(super) reading: Option<Reading>,
}

#[derive(Debug)]
pub(super) struct Reading {
    pub(super) began: Moment,
    pub(super) chain: Chain,
    /// `true` if the next page has to begin with the chain's last entry.
    pub(super) overlaps: bool,
    /// `true` if somebody needs a read that begins later than this one.
    pub(super) is_outdated: bool,
    pub(super) wants_first_key: bool,
}

impl Lists {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        let mut lists = Self::default();
        for (user, mut record) in stored.take_all(PREFIX).iter().filter_map(|(_, bytes)| decode(bytes).ok()) {
            lists.current.extend(record.former.pop().map(|list| (user.clone(), list)));
            lists.records.insert(user, record);
        }
        lists
    }

    pub(super) fn store(&self, user: &UserId, cx: &mut Context<'_>) {
        let (Some(record), Some(current)) = (self.records.get(user), self.current.get(user)) else {
            return; // A user without a device list needs no row.
        };
        let bytes = Writer::stored(STORED, |writer| {
            writer
                .name(user.as_bytes())
                .u32(record.position)
                .sized(&record.last)
                .u8(record.is_changed.into());
            writer.count(record.active.len());
            for device in &record.active {
                writer.name(device.as_bytes());
            }
            writer.count(record.former.len() + 1);
            for list in record.former.iter().chain([current]) {
                writer.sized(&list.to_stored());
            }
        });
        cx.put(format!("{PREFIX}{user}"), bytes);
    }
}

/// Reads a record whose `former` ends with the current list.
fn decode(bytes: &[u8]) -> Result<(UserId, Record), Malformed> {
    let mut reader = Reader::stored(bytes, STORED)?;
    let user = reader.user()?;
    let position = reader.u32()?;
    let last = reader.sized()?.to_vec();
    let is_changed = reader.flag()?;
    let active = (0..reader.u32()?).map(|_| reader.device()).collect::<Result<_, _>>()?;
    let former = (0..reader.u32()?).map(|_| DeviceList::from_stored(reader.sized()?));
    let former = former.collect::<Result<_, _>>()?;
    Ok((user, Record { former, position, last, active, is_changed, ..Record::default() }))
}

impl Reading {
    fn after(&self) -> u32 {
        self.chain.position - u32::from(self.overlaps)
    }

    pub(super) fn ask(&self, user: &UserId, cx: &mut Context<'_>) {
        let read = ReadDeviceList {
            user: user.clone(),
            after: Some(self.after()),
            wants_first_key: self.wants_first_key,
        };
        cx.requests.ask(Tag::DeviceList(user.clone()), KeyRequest::ReadDeviceList(read));
    }

    /// Takes a page. Returns `true` if the read has ended.
    pub(super) fn take(&mut self, user: &UserId, page: &DeviceListPage) -> bool {
        let mut entries = page.entries.iter();
        let fits = page.after == self.after()
            && (!self.overlaps || entries.next().is_some_and(|entry| *entry == self.chain.last));
        self.overlaps = false;
        if !fits {
            // The server has other entries than before. Only all of them show how they relate to the stored list.
            return std::mem::take(&mut self.chain).position == 0;
        }
        entries.for_each(|entry| self.chain.push(user, entry));
        page.entries.is_empty() || self.chain.position >= page.last
    }
}

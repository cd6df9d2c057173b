//! The users who may be in a conversation's MLS group, and the rule by which one key event may change them.
//!
//! ```text
//! admissions: history from 8 · for each user, ascending: name 1+n · since 8 · device list entry 4 · identity 16
//! ```
//!
//! A key event number with all bits set stands for none. The entry 0 stands for no device list, and has no identity.

use std::collections::BTreeMap;

use iris_types::limits::GROUP_MEMBERS_HARD_MAX;
use iris_types::{KeyEventNumber, UserId};

use crate::codec::{Malformed, Reader, Writer};
use crate::crypto::prefix;
use crate::device_key::Member;
use crate::device_list::DeviceList;
use crate::mls::MlsFailure;

const NONE: KeyEventNumber = KeyEventNumber(u64::MAX);

/// A user's identity, and the newest entry of its device list that the author of a key event knew.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListMark {
    /// The beginning of the identity hash.
    pub identity: [u8; 16],
    pub entry: u32,
}

impl ListMark {
    #[must_use]
    pub fn of(list: &DeviceList) -> Self {
        Self { identity: prefix(&list.identity().0), entry: list.newest() }
    }

    /// Returns `true` if the list has this identity.
    #[must_use]
    pub fn names(&self, list: &DeviceList) -> bool {
        Self::of(list).identity == self.identity
    }

    pub fn write(mark: Option<Self>, writer: &mut Writer) {
        match mark {
            Some(mark) => writer.u32(mark.entry).bytes(&mark.identity),
            None => writer.u32(0),
        };
    }

    pub fn read(reader: &mut Reader<'_>) -> Result<Option<Self>, Malformed> {
        match reader.u32()? {
            0 => Ok(None),
            entry => Ok(Some(Self { identity: *reader.array()?, entry })),
        }
    }
}

/// The terms on which a user is admitted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Admission {
    /// `None` if the user had no device list.
    pub list: Option<ListMark>,
    /// The user may get the root keys of the key epochs that began with this key event or later. `None` while the user is
    /// only invited, and so has no devices in the MLS group.
    pub since: Option<KeyEventNumber>,
}

impl Admission {
    /// Returns `true` if the user, with the identity of `list`, may get the root key of the key epoch `key_event`.
    #[must_use]
    pub fn entitles(&self, list: &DeviceList, key_event: KeyEventNumber) -> bool {
        self.list.is_some_and(|mark| mark.names(list)) && self.since.is_some_and(|since| since <= key_event)
    }

    /// Returns `true` if the admission names an identity, and `next` is not that one.
    #[must_use]
    pub fn has_other_identity(&self, next: Option<ListMark>) -> bool {
        self.list.is_some_and(|mark| next.is_none_or(|next| next.identity != mark.identity))
    }
}

/// The users who may be in an MLS group. Each key event that begins a key epoch has all of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Admissions {
    /// With open history: the first key epoch whose root key new members may get.
    pub history_from: Option<KeyEventNumber>,
    pub users: BTreeMap<UserId, Admission>,
}

impl Admissions {
    /// Checks that the device `signer` may replace these admissions by `next` in the key event `number`. `lists` are the
    /// device lists of its user's identities, the oldest first.
    ///
    /// The result does not depend on entries that the lists get later, so it is the same for all members.
    pub fn check_next(
        &self,
        next: &Self,
        number: KeyEventNumber,
        signer: &Member,
        lists: &[&DeviceList],
    ) -> Result<(), MlsFailure> {
        let list = next.check_signer(signer, lists)?;
        let author = self.users.get(&signer.user).ok_or(MlsFailure::new("the author is not admitted"))?;
        if let Some(mark) = author.list {
            let mut later = lists.iter().skip_while(|other| other.identity() != list.identity()).skip(1);
            let is_withdrawn = if mark.names(list) {
                list.was_withdrawn_by(signer, mark.entry)
            } else {
                later.any(|later| mark.names(later))
            };
            MlsFailure::unless(!is_withdrawn, "the author's device had left its device list")?;
        }
        // Nobody grants older root keys than they may have. Otherwise a new identity could grant itself the history.
        let is_new = author.has_other_identity(Some(ListMark::of(list)));
        let own = author.since.filter(|_| !is_new).unwrap_or(number);
        let oldest = own.min(number).min(self.history_from.unwrap_or(NONE));
        let is_allowed = |(user, new): (&UserId, &Admission)| {
            let old = self.users.get(user).copied().unwrap_or_default();
            let least =
                if old.has_other_identity(new.list) { number } else { oldest.min(old.since.unwrap_or(NONE)) };
            new.since.is_none_or(|since| since >= least)
        };
        let is_allowed =
            next.history_from.is_none_or(|from| from >= oldest) && next.users.iter().all(is_allowed);
        MlsFailure::unless(is_allowed, "the author grants root keys that it may not have")
    }

    /// Checks that `signer` is or was a device of the identity with which these admissions name its user, and returns that
    /// list. This is all that can be checked of admissions that are taken on trust.
    pub fn check_signer<'a>(
        &self,
        signer: &Member,
        lists: &[&'a DeviceList],
    ) -> Result<&'a DeviceList, MlsFailure> {
        self.list_of(signer, lists).ok_or(MlsFailure::new("the author's device is not admitted"))
    }

    /// Returns the one of `lists` by which `device` may be in the MLS group.
    #[must_use]
    pub fn list_of<'a>(&self, device: &Member, lists: &[&'a DeviceList]) -> Option<&'a DeviceList> {
        let mark = self.users.get(&device.user).filter(|admission| admission.since.is_some())?.list?;
        lists.iter().copied().find(|list| mark.names(list) && list.has_had(device))
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut writer = Writer::default();
        writer.u64(self.history_from.unwrap_or(NONE).0);
        for (user, admission) in &self.users {
            ListMark::write(
                admission.list,
                writer.name(user.as_bytes()).u64(admission.since.unwrap_or(NONE).0),
            );
        }
        writer.finish()
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "list of admissions");
        let number =
            |reader: &mut Reader<'_>| reader.key_event().map(|number| (number != NONE).then_some(number));
        let mut admissions = Self { history_from: number(&mut reader)?, users: BTreeMap::new() };
        while !reader.rest().is_empty() {
            let (user, since, list) = (reader.user()?, number(&mut reader)?, ListMark::read(&mut reader)?);
            let ascends = admissions.users.last_key_value().is_none_or(|(last, _)| *last < user);
            reader.require(ascends && admissions.users.len() < Self::USERS_MAX)?;
            admissions.users.insert(user, Admission { list, since });
        }
        Ok(admissions)
    }

    /// Maximum number of admitted users. It is above the size of a group, because a user is admitted before the server
    /// is asked.
    pub const USERS_MAX: usize = 2 * GROUP_MEMBERS_HARD_MAX;
}

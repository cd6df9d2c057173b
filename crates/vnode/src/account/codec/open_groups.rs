//! Colleagues and open groups as bytes.

use bytes::BufMut;
use iris_types::GroupDescription;

use super::Field;
use crate::account::colleague::{ColleagueCall, ColleagueDecision};
use crate::codec::{Malformed, Reader, put_sized};
use crate::open_group::{OpenGroup, Relation};

value!(GroupDescription, |value, into| put_sized(into, value.as_bytes()), |reader| {
    Self::from_bytes(&reader.sized()?).map_err(|_| reader.malformed())
});

record!(ColleagueDecision: is_colleague, at, awaits_default_groups);
record!(OpenGroup: title, description, members, room, relation);

variants!(ColleagueCall: 1 Read, 2 Set { is_colleague }, 3 Welcome, 4 Settle { by_provider }, 5 EndArrival);
variants!(Relation: 1 Outside, 2 Invited, 3 Asking, 4 Member, 5 Removed);

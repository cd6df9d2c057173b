//! The worker's level of overload. Edges shed requests by it. The worker sheds pages of history that it does not have in
//! memory, and work that it starts itself: it drops typing notices, pauses presence, and delays receipts.

use iris_types::load::Level;
use iris_types::planted::{Bug, is_planted};
use iris_types::shedding::Class;

use crate::context::Context;
use crate::memory::vnodes::Vnodes;
use crate::presence::watch::hurry_renewals;
use crate::receipts::schedule::hurry_delayed_receipts;

/// Changes the level, and catches up on the work that the new level no longer sheds.
pub(crate) fn set_level(vnodes: &mut Vnodes, cx: &mut Context, level: Level) {
    let before = std::mem::replace(&mut cx.admission.level, level);
    let is_resumed = |class: Class| class.is_shed_at(before) && !class.is_shed_at(level);
    if is_resumed(Class::Receipts) {
        hurry_delayed_receipts(vnodes, cx);
    }
    if is_resumed(Class::Presence) && !is_planted(Bug::PresenceNotCaughtUp) {
        hurry_renewals(cx);
    }
}

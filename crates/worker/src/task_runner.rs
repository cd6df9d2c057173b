//! Hands each queued task to the part of the worker that continues its work.

use crate::commands::recipients::recipient_checked;
use crate::commands::run::run_ready_commands;
use crate::context::Context;
use crate::delivery::arrivals::{apply_ready_forwards, apply_waiting_forwards};
use crate::delivery::parked::{deliver_parked, deliver_readable};
use crate::dispatch::{refuse_waiter, take_ephemeral, wake};
use crate::effects::run_effect;
use crate::memory::vnodes::Vnodes;
use crate::references::find::find_messages;
use crate::references::pages::messages_found;
use crate::regions::cells::locations::location_answered;
use crate::regions::cells::queued::refused_undecided;
use crate::regions::homes::departure::continue_moves;
use crate::tasks::Task;

/// Runs the queued tasks, and the tasks that they add, until none is left. Ends early if the worker stops, because its
/// state may be inconsistent after a defect.
pub(crate) fn run_tasks(vnodes: &mut Vnodes, cx: &mut Context) {
    while !cx.lifecycle.is_stopped()
        && let Some(task) = cx.tasks.pop_front()
    {
        cx.deciding = None;
        match task {
            Task::RunCommands(slot) => run_ready_commands(vnodes, cx, slot),
            Task::ApplyForwards { source, destination } => {
                apply_ready_forwards(vnodes, cx, source, destination)
            }
            Task::DeliverParked(needed) => deliver_parked(vnodes, cx, &needed),
            Task::Wake(slot, waiter) => wake(vnodes, cx, slot, waiter),
            Task::Refuse { waiter, code, needed } => refuse_waiter(vnodes, cx, waiter, code, &needed),
            Task::RecipientChecked { command, place, result } => {
                recipient_checked(vnodes, cx, command, place, result)
            }
            Task::QueuedRefused(stream, code) => refused_undecided(vnodes, cx, stream, code),
            Task::Located { command, user, answer } => location_answered(vnodes, cx, command, user, answer),
            Task::ResumeMoves => {
                apply_waiting_forwards(vnodes, cx);
                deliver_readable(vnodes, cx);
                continue_moves(vnodes, cx);
            }
            Task::Run(effect) => run_effect(vnodes, cx, *effect),
            Task::Take(ephemeral) => take_ephemeral(vnodes, cx, *ephemeral),
            Task::FindMessages(query) => find_messages(vnodes, cx, *query),
            Task::AddMessages(answer) => messages_found(vnodes, cx, answer),
        }
    }
    // A defect in the rest of the turn is not the fault of the last request.
    cx.deciding = None;
}

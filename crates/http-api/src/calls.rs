//! Calls from the HTTP API to the vnode of a user.
//!
//! For the link to the cores, the API is one more event loop, without connections. So its calls find the owner of a
//! vnode, wait during a fail-over and are sent again exactly as the requests of clients are.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use iris_admin::operator::UNAVAILABLE;
use iris_link::{AccountBytes, CoreLink, EdgeLink, ToCore, ToEdge};
use iris_types::limits::{API_CALL_MS_MAX, BUSY_RETRY_AFTER_MS};
use iris_types::request::{Answer, ConnectionId};
use iris_types::{CellId, ErrorCode, Refusal, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal};
use tokio::sync::{Notify, oneshot};

use crate::problem::Problem;

/// Receiver of the cores' messages for the HTTP API.
pub struct Answers {
    /// Number under which the link knows the API: the one after that of the last event loop.
    event_loop: u16,
    last_call: AtomicU64,
    /// Calls without an answer. Each belongs to a request in progress, which bounds their number.
    waiting: Mutex<BTreeMap<ConnectionId, oneshot::Sender<AccountAnswer>>>,
    /// Signal that the link waits for the API's answer to a [`ToEdge::RegisterSessions`].
    registration: Notify,
    /// Cells whose links wait for that answer.
    registering: Mutex<BTreeSet<CellId>>,
}

/// The API's end of the link to the cores.
pub(crate) struct Calls {
    pub(crate) core: Arc<dyn CoreLink>,
    pub(crate) answers: Arc<Answers>,
}

/// A call that waits for its answer. It is forgotten when this value is dropped, also if its caller gives up.
struct Waiting<'a> {
    answers: &'a Answers,
    session: ConnectionId,
}

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.answers.waiting().remove(&self.session);
    }
}

impl Answers {
    pub fn new(event_loop: u16) -> Self {
        Self {
            event_loop,
            last_call: 0.into(),
            waiting: Mutex::default(),
            registration: Notify::new(),
            registering: Mutex::default(),
        }
    }

    fn waiting(&self) -> MutexGuard<'_, BTreeMap<ConnectionId, oneshot::Sender<AccountAnswer>>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn registering(&self) -> MutexGuard<'_, BTreeSet<CellId>> {
        self.registering.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns an address that no other call has.
    fn new_address(&self) -> ConnectionId {
        let number = self.last_call.fetch_add(1, Ordering::Relaxed);
        ConnectionId {
            edge: 0,
            event_loop: self.event_loop,
            slot: number as u32,
            generation: (number >> 32) as u32,
        }
    }
}

impl EdgeLink for Answers {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        for message in batch.drain(..) {
            let (address, answer) = match message {
                ToEdge::Account { session, answer } => (session, AccountAnswer::decode(&answer.0).ok()),
                ToEdge::Answer { session, answer: Answer::Refused { refusal, .. }, .. } => {
                    (session, Some(AccountAnswer::Refused(refusal.into())))
                }
                ToEdge::RegisterSessions(vnodes) => {
                    self.registering().insert(vnodes.cell);
                    self.registration.notify_one();
                    continue;
                }
                _ => continue,
            };
            // If only a later version knows the answer, the sender is dropped, and the call fails as unavailable.
            if let (Some(sender), Some(answer)) = (self.waiting().remove(&address), answer) {
                drop(sender.send(answer));
            }
        }
    }
}

impl Calls {
    /// Makes a call, and waits for its answer. A refusal is an error.
    pub(crate) async fn call(&self, user: &UserId, call: &AccountCall) -> Result<AccountAnswer, Problem> {
        Ok(self.ask(user, call).await?)
    }

    /// Does the same as [`Self::call`], but returns the refusal as the vnode has given it.
    pub(crate) async fn ask(
        &self,
        user: &UserId,
        call: &AccountCall,
    ) -> Result<AccountAnswer, AccountRefusal> {
        let (session, (sender, receiver)) = (self.answers.new_address(), oneshot::channel());
        self.answers.waiting().insert(session, sender);
        let _waiting = Waiting { answers: &self.answers, session };
        let mut batch =
            vec![ToCore::Account { session, user: user.clone(), call: AccountBytes(call.encode()) }];
        self.core.submit(&mut batch);
        let answer = if batch.is_empty() {
            let answer = tokio::time::timeout(Duration::from_millis(API_CALL_MS_MAX), receiver).await;
            answer.ok().and_then(Result::ok).ok_or(UNAVAILABLE)
        } else {
            Err(Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS).into())
        };
        match answer? {
            AccountAnswer::Refused(refusal) => Err(refusal),
            answer => Ok(answer),
        }
    }

    /// Waits until the link asks for the API's connections, and answers that there are none. The link holds back all
    /// requests for vnodes with a new owner until then.
    pub(crate) async fn answer_registration(&self) {
        self.answers.registration.notified().await;
        let cells = std::mem::take(&mut *self.answers.registering());
        cells.into_iter().for_each(|cell| self.core.register(self.answers.event_loop, cell, Vec::new()));
    }
}

//! `iris admin` as an entrance of administrative operations.
//!
//! Whoever can open the socket has every right. An urgent change is made also while the audit log cannot be written.

use std::pin::pin;
use std::sync::OnceLock;
use std::time::Duration;

use iris_admin::audit::{self, Action};
use iris_admin::entrance::{Entrance, Failure};
use iris_admin::operator::{Operator, UNAVAILABLE};
use iris_types::UserId;
use iris_types::placement::Cells;
use iris_worker::account::{AccountAnswer, AccountCall, AccountRefusal, LinkMaker, Outcome};
use tokio::time::timeout;

use crate::core_operator::CoreOperator;

/// Time for which an urgent command waits for its entry.
const URGENT_ENTRY_TIME_LIMIT: Duration = Duration::from_secs(2);
/// Time after which any other command gives up its entry, and is refused. In format 1 the audit log may be in a region
/// that is cut off.
const ENTRY_TIME_LIMIT: Duration = Duration::from_secs(8);

/// The caller of one request on the socket.
pub(super) struct Shell<'a, O = CoreOperator<'a>> {
    core: O,
    from: &'a str,
    /// Time that is added to the limits while the database is slow.
    allowance: Duration,
    /// It is set once the request has run a change.
    entry: OnceLock<Entry>,
}

/// State of a change's entry in the audit log.
#[derive(PartialEq)]
enum Entry {
    Written,
    Missing,
}

impl<'a, O: Operator> Shell<'a, O> {
    pub(super) const fn new(core: O, from: &'a str, allowance: Duration) -> Self {
        Self { core, from, allowance, entry: OnceLock::new() }
    }

    /// Runs `change` after its entry is committed. Only an urgent change runs without an entry if none can be written in time.
    pub(super) async fn run<T, E: From<Failure>>(
        &self,
        action: Action,
        change: impl Future<Output = Result<T, E>>,
        outcome_of: fn(&E) -> Outcome,
    ) -> Result<T, E> {
        let is_urgent = action.is_urgent();
        let mut begun = pin!(action.begin(&self.core, None, self.from));
        let mut answer = if is_urgent {
            timeout(URGENT_ENTRY_TIME_LIMIT, begun.as_mut()).await.ok()
        } else {
            let answer = timeout(ENTRY_TIME_LIMIT + self.allowance, begun.as_mut()).await;
            Some(Ok(answer.unwrap_or(Err(UNAVAILABLE)).map_err(Failure::NoEntry)?))
        };
        let result = change.await;
        if answer.is_none() {
            // A slow database may still commit the entry. The rest of the allowance is for the command.
            answer = timeout(self.allowance / 4, begun).await.ok();
        }
        let Some(Ok(entry)) = answer else {
            self.entry.get_or_init(|| Entry::Missing);
            return result;
        };
        self.entry.get_or_init(|| Entry::Written);
        let outcome = result.as_ref().map_or_else(outcome_of, |_| Outcome::Done);
        // The operator gets the result even if the vnode of the audit log has just lost its owner.
        let _ = timeout(URGENT_ENTRY_TIME_LIMIT, audit::finish(&self.core, entry, outcome)).await;
        result
    }

    pub(super) fn has_run_change(&self) -> bool {
        self.entry.get().is_some()
    }

    /// Returns the reply `text`, with a warning if the change has run without its entry.
    pub(super) fn with_warning(&self, text: String) -> String {
        if self.entry.get() == Some(&Entry::Missing) {
            format!("{text}\nwarning: this may be missing from the audit log")
        } else {
            text
        }
    }
}

impl<O: Operator> Entrance for Shell<'_, O> {
    type Error = Failure;

    async fn audited<T>(
        &self,
        action: Action,
        change: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        self.run(action, change, Failure::outcome).await
    }

    async fn change(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, Failure> {
        self.core.ask(user, call).await.map_err(Failure::Refused)
    }

    fn link_maker(&self) -> Option<LinkMaker> {
        None
    }
}

impl<O: Operator> Operator for Shell<'_, O> {
    async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        self.core.ask(user, call).await
    }

    fn cells(&self) -> Cells {
        self.core.cells()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::atomic::{AtomicUsize, Ordering};

    use iris_admin::users;
    use iris_types::{ErrorCode, Refusal};
    use iris_worker::account::{CellCall, Role, SecretHash};
    use tokio::sync::Semaphore;

    use super::*;

    /// A core at which the vnode of the audit log is damaged.
    struct Damaged;

    impl Operator for Damaged {
        async fn ask(&self, _: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
            match call {
                AccountCall::InCell { call: CellCall::Record { .. }, .. } => {
                    Err(Refusal::new(ErrorCode::DataCorrupt).into())
                }
                AccountCall::ListGroups { .. } => {
                    Ok(AccountAnswer::Groups { groups: Vec::new(), others: Vec::new(), next: None })
                }
                _ => Ok(AccountAnswer::Done { was_known: true }),
            }
        }

        fn cells(&self) -> Cells {
            Cells::SINGLE
        }
    }

    /// A core that answers only after its semaphore is closed, and counts its answers.
    struct Slow(Semaphore, AtomicUsize);

    impl Operator for Slow {
        async fn ask(&self, _: &UserId, _: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
            assert!(self.0.acquire().await.is_err());
            self.1.fetch_add(1, Ordering::Relaxed);
            Ok(AccountAnswer::Done { was_known: true })
        }

        fn cells(&self) -> Cells {
            Cells::SINGLE
        }
    }

    #[tokio::test]
    async fn urgent_command_runs_before_its_slow_entry_which_still_gets_the_outcome() {
        let shell = Shell::new(Slow(Semaphore::new(0), AtomicUsize::new(0)), "root", Duration::from_secs(40));
        let change = async {
            shell.core.0.close();
            Ok("done".to_owned())
        };
        let reply = shell.audited(Action::new("sign-out").urgent(), change).await.unwrap();
        assert_eq!(shell.with_warning(reply), "done");
        assert_eq!(shell.core.1.load(Ordering::Relaxed), 2);
    }

    #[tokio::test]
    async fn without_the_audit_log_an_intruder_is_locked_out_but_nobody_is_let_in() {
        let shell = Shell::new(Damaged, "root", Duration::ZERO);
        let anna = UserId::new("anna").unwrap();
        let refused = [
            users::set_role(&shell, &anna, Role::Administrator).await.map(drop),
            users::resume(&shell, &anna).await,
            users::recover(&shell, &anna, SecretHash([1; 32])).await.map(drop),
        ];
        assert!(refused.iter().all(|result| matches!(result, Err(Failure::NoEntry(_)))), "{refused:?}");
        assert!(!shell.has_run_change());

        users::suspend(&shell, &anna).await.unwrap();
        users::sign_out(&shell, &anna).await.unwrap();
        users::set_role(&shell, &anna, Role::Standard).await.unwrap();
        let reply = shell.with_warning("done".to_owned());
        assert_eq!(reply, "done\nwarning: this may be missing from the audit log");
    }
}

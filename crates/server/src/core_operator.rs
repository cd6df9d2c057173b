//! Lets the operations of `iris-admin` run on this process's own core.

use iris_admin::operator::Operator;
use iris_core_runtime::Core;
use iris_types::placement::Cells;
use iris_types::{ErrorCode, Refusal, UserId};
use iris_worker::account::{AccountAnswer, AccountCall, AccountRefusal};
use tokio::sync::oneshot;

/// A core that makes the calls of operators. It needs no role for them.
pub(crate) struct CoreOperator<'a>(pub(crate) &'a Core);

impl Operator for CoreOperator<'_> {
    async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        let (sender, receiver) = oneshot::channel();
        // If the administrator's connection has ended, nobody receives the answer. The change is made in any case.
        self.0.call_account(user.clone(), call, Box::new(move |answer| drop(sender.send(answer))));
        match receiver.await.map_err(|_| Refusal::new(ErrorCode::Draining))?.of_account_call() {
            AccountAnswer::Refused(refusal) => Err(refusal),
            answer => Ok(answer),
        }
    }

    fn cells(&self) -> Cells {
        self.0.cells()
    }
}

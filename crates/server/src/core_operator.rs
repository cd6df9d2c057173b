//! Lets the operations of `iris-admin` run on this process's own core.

use std::time::Duration;

use bytes::Bytes;
use iris_admin::cells;
use iris_admin::operator::{Operator, UNAVAILABLE};
use iris_admin::organisation::Settings;
use iris_admin::weights::{Cell, Layout, Progress};
use iris_core_runtime::Core;
use iris_server_limits::HOME_ANSWER_MS_MAX;
use iris_types::placement::Cells;
use iris_types::{CellId, ErrorCode, Refusal, UserId};
use iris_worker::account::{AccountAnswer, AccountCall, AccountRefusal, CellCall, CellRow};
use iris_worker::{AdminAnswer, HomeStatus, MoveOrder};
use tokio::sync::oneshot;

use crate::config::{Config, Region};

/// A core that makes the calls of operators. It needs no role for them.
pub(crate) struct CoreOperator<'a>(pub(crate) &'a Core);

impl CoreOperator<'_> {
    /// Carries out `order`, if any, for the home of a user, and returns its state. An order that gets `unavailable` may have
    /// been carried out.
    pub(crate) async fn home(
        &self,
        user: &UserId,
        order: Option<MoveOrder>,
    ) -> Result<HomeStatus, ErrorCode> {
        let (sender, receiver) = oneshot::channel();
        // After the time limit nobody receives the answer.
        self.0.call_home(user.clone(), order, Box::new(move |answer| drop(sender.send(answer))));
        match tokio::time::timeout(Duration::from_millis(HOME_ANSWER_MS_MAX), receiver).await {
            Ok(Ok(AdminAnswer::Home(status))) => Ok(status),
            Ok(Ok(AdminAnswer::Refused(refusal))) => Err(refusal.code),
            _ => Err(ErrorCode::Unavailable),
        }
    }

    /// Returns the cells of `config`, with the settings of this cell.
    pub(crate) async fn layout(&self, config: &Config) -> Result<Layout, AccountRefusal> {
        let cell = |(number, cell): (u16, &Region)| Cell {
            id: CellId(number),
            name: cell.name.clone(),
            region: cell.region_name().to_owned(),
            is_added: cell.added,
        };
        Ok(Layout {
            cells: (0..).zip(&config.regions).map(cell).collect(),
            settings: Settings::read(self).await?,
        })
    }

    /// Reads a row that `cell` keeps for itself. Its value is empty if there is none.
    pub(crate) async fn row(&self, cell: CellId, row: CellRow) -> Result<Bytes, AccountRefusal> {
        match cells::read(self, cell, CellCall::ReadRow { row }).await? {
            AccountAnswer::Row(value) => Ok(value),
            _ => Err(UNAVAILABLE),
        }
    }

    /// Reads the progress of the last rebalancing in `cell`. One that cannot be decoded begins again.
    pub(crate) async fn progress(&self, cell: CellId) -> Result<Progress, AccountRefusal> {
        Ok(serde_json::from_slice(&self.row(cell, CellRow::Rebalancing).await?).unwrap_or_default())
    }
}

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

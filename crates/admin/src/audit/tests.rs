//! The merge of the audit logs of several cells.
#![allow(clippy::unwrap_used, clippy::panic)]

use iris_types::Timestamp;
use iris_types::placement::{Cells, VnodeCount};

use super::*;

/// The entries of each cell, the newest first. `None` is a cell that does not answer.
struct Logs(Vec<Option<Vec<AuditEntry>>>);

impl Operator for Logs {
    async fn ask(&self, _: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        let AccountCall::InCell { cell: Some(cell), call: CellCall::ReadAudit { before } } = call else {
            panic!("{call:?}")
        };
        let log = self.0.get(usize::from(cell.0)).unwrap().as_ref().ok_or(UNAVAILABLE)?;
        let older = log.iter().filter(|entry| before.is_none_or(|before| entry.id < before));
        Ok(AccountAnswer::Audit { entries: older.take(AUDIT_PAGE_ENTRIES_MAX).cloned().collect() })
    }

    fn cells(&self) -> Cells {
        Cells::new(CellId(0), self.0.len().try_into().unwrap(), VnodeCount::new(1).unwrap()).unwrap()
    }
}

fn log(times: impl DoubleEndedIterator<Item = u64>, outcome: Outcome) -> Option<Vec<AuditEntry>> {
    let entry = |at: u64| AuditEntry {
        id: AuditId::new(Timestamp(at), [0; 10]),
        actor: None,
        from: AuditText::default(),
        action: AuditText::new(if at.is_multiple_of(7) { "rare" } else { "common" }),
        target: AuditText::default(),
        detail: AuditText::default(),
        outcome,
    };
    Some(times.rev().map(entry).collect())
}

#[tokio::test]
async fn pages_have_each_entry_of_the_answering_cells_once_in_order_and_with_its_outcome() {
    let names = ["a", "b", "c", "d", "e"].map(str::to_owned);
    let logs = Logs(vec![
        log((0..400).filter(|at| at % 5 != 0), Outcome::Done),
        log(100..160, Outcome::Unknown),
        log((0..400).filter(|at| at % 5 == 0), Outcome::Done),
        None,
        log(140..200, Outcome::Unknown),
    ]);
    for (action, step) in [(None, 1), (Some("rare".to_owned()), 7)] {
        let mut filter = Filter { action, ..Filter::default() };
        let mut times = Vec::new();
        loop {
            let page = filter.search(&logs, &names, filter.position().unwrap()).await.unwrap();
            assert_eq!(page.unanswered, ["d"]);
            assert!(page.entries.iter().all(|line| line.outcome == "done"));
            times.extend(page.entries.iter().map(|line| line.at));
            filter.before = page.next;
            if filter.before.is_none() {
                break;
            }
        }
        assert_eq!(times, (0..400).rev().filter(|at| at % step == 0).collect::<Vec<u64>>());
    }
    assert!(Filter::default().search(&Logs(vec![None, None]), &names, None).await.is_err());
}

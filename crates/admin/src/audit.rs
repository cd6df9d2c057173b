//! Writes and searches the audit log, for all entrances.
//!
//! An entry is committed before its change is begun, and gets its outcome afterwards. So a crash can leave an entry
//! without a change, but no change without an entry.
//!
//! Each cell keeps the entries of the requests that it gets. A search merges those of all cells by their ids.

use std::collections::BTreeMap;
use std::fmt::Display;

use futures_util::future::join_all;
use iris_server_files::{random, wall};
use iris_server_limits::{AUDIT_PAGE_ENTRIES_MAX, AUDIT_PAGES_SEARCHED_MAX};
use iris_types::{CellId, ErrorCode, UserId};
use iris_vnode::account::{
    AccountAnswer, AccountCall, AccountRefusal, AuditEntry, AuditId, AuditText, CellCall, Outcome,
};
use serde::{Deserialize, Serialize};

use crate::cells::{self, Unanswered};
use crate::operator::{Operator, UNAVAILABLE};

/// Description of a change. It must contain no secret and no link.
pub struct Action {
    name: &'static str,
    target: AuditText,
    detail: AuditText,
    is_urgent: bool,
}

/// The entries that somebody asks for. Each value that is given has to be equal to that of the entry.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Filter {
    pub actor: Option<String>,
    pub target: Option<String>,
    pub action: Option<String>,
    /// The `next` of the page before.
    pub before: Option<String>,
}

/// Entries that match a [`Filter`], the newest first. There may be more if `next` is set, even if this page is empty.
#[derive(Serialize, Deserialize)]
pub struct Page {
    pub entries: Vec<Line>,
    pub next: Option<String>,
    /// Names of the cells whose entries are missing, because they do not answer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unanswered: Vec<String>,
}

/// An [`AuditEntry`] as JSON.
#[derive(Serialize, Deserialize)]
pub struct Line {
    id: String,
    pub at: u64,
    pub actor: Option<String>,
    pub from: String,
    pub action: String,
    pub target: Option<String>,
    pub detail: String,
    pub outcome: String,
}

impl Action {
    pub fn new(name: &'static str) -> Self {
        Self { name, target: AuditText::default(), detail: AuditText::default(), is_urgent: false }
    }

    pub fn about(self, target: impl Display) -> Self {
        Self { target: AuditText::new(&target.to_string()), ..self }
    }

    pub fn detail(self, detail: impl Display) -> Self {
        Self { detail: AuditText::new(&detail.to_string()), ..self }
    }

    /// Marks a change that a command on the server makes also if its entry cannot be written: one that locks an intruder out,
    /// or a repair, which the vnode of the audit log may need.
    pub fn urgent(self) -> Self {
        Self { is_urgent: true, ..self }
    }

    pub const fn is_urgent(&self) -> bool {
        self.is_urgent
    }

    /// Commits the entry, and returns it for [`finish`]. `actor` is `None` for a command on the server.
    pub async fn begin(
        self,
        operator: &impl Operator,
        actor: Option<&UserId>,
        from: &str,
    ) -> Result<AuditEntry, AccountRefusal> {
        let entry = AuditEntry {
            id: AuditId::new(wall(), *random().map_err(|_| UNAVAILABLE)?),
            actor: actor.cloned(),
            from: AuditText::new(from),
            action: AuditText::new(self.name),
            target: self.target,
            detail: self.detail,
            outcome: Outcome::Unknown,
        };
        record(operator, entry.clone()).await?;
        Ok(entry)
    }
}

/// Adds the outcome to an entry. If that fails, the outcome stays unknown, which is true as well.
pub async fn finish(operator: &impl Operator, entry: AuditEntry, outcome: Outcome) {
    if outcome != Outcome::Unknown
        && let Err(refusal) = record(operator, AuditEntry { outcome, ..entry }).await
    {
        tracing::warn!("an entry of the audit log lacks its outcome: {refusal}");
    }
}

async fn record(operator: &impl Operator, entry: AuditEntry) -> Result<(), AccountRefusal> {
    match operator.ask_cell(None, CellCall::Record { entry: entry.clone() }).await {
        Err(refusal) if cells::is_before_upgrade(refusal) => {
            operator.ask_directory(AccountCall::Record { entry }).await.map(drop)
        }
        answer => answer.map(drop),
    }
}

/// Reads a page of the entries in one cell, the newest first.
async fn read_page(
    operator: &impl Operator,
    cell: CellId,
    before: Option<AuditId>,
) -> Result<Vec<AuditEntry>, AccountRefusal> {
    let answer = match cells::read(operator, cell, CellCall::ReadAudit { before }).await {
        // In format 1, one cell has all entries.
        Err(refusal) if cells::is_before_upgrade(refusal) => {
            if cell != cells::settings_home(operator.cells()) {
                return Ok(Vec::new());
            }
            let read = operator.ask_directory(AccountCall::ReadAudit { before });
            cells::in_time(operator.cells(), cell, read).await?
        }
        answer => answer?,
    };
    match answer {
        AccountAnswer::Audit { entries } => Ok(entries),
        _ => Err(UNAVAILABLE),
    }
}

/// Reads a page in each cell that is not `unanswered`, and merges them. Returns the entries between which none is missing, the
/// newest first, and `true` if there may be older ones. Fails if no cell answers.
async fn read_merged(
    operator: &impl Operator,
    before: Option<AuditId>,
    unanswered: &mut Unanswered,
) -> Result<(Vec<AuditEntry>, bool), AccountRefusal> {
    let asked: Vec<CellId> =
        cells::all(operator.cells()).filter(|cell| !unanswered.contains(*cell)).collect();
    let reads: Vec<_> = asked.iter().map(|cell| read_page(operator, *cell, before)).collect();
    let mut pages = Vec::new();
    for (cell, page) in asked.into_iter().zip(join_all(reads).await) {
        match page {
            Ok(page) => pages.push(page),
            Err(refusal) => unanswered.add(cell, refusal),
        }
    }
    if pages.is_empty() {
        unanswered.check()?;
    }
    // A cell with a full page may have further entries right behind its last one.
    let oldest =
        pages.iter().filter_map(|page| page.get(AUDIT_PAGE_ENTRIES_MAX - 1)).map(|last| last.id).max();
    let mut merged = BTreeMap::new();
    for entry in pages.into_iter().flatten().filter(|entry| Some(entry.id) >= oldest) {
        // The outcome may have reached another cell than the entry.
        if entry.outcome != Outcome::Unknown || !merged.contains_key(&entry.id) {
            merged.insert(entry.id, entry);
        }
    }
    Ok((merged.into_values().rev().collect(), oldest.is_some()))
}

/// Returns the outcome of a change that has failed with `code`.
pub const fn outcome_of(code: ErrorCode) -> Outcome {
    if matches!(code, ErrorCode::Unavailable | ErrorCode::Draining) {
        Outcome::Unknown
    } else {
        Outcome::Refused
    }
}

impl Filter {
    /// Returns the id in `before`.
    pub fn position(&self) -> Result<Option<AuditId>, std::num::ParseIntError> {
        self.before.as_deref().map(|id| u128::from_str_radix(id, 16).map(AuditId)).transpose()
    }

    /// Returns the matching entries before `before`. It stops at a full page, or after a bounded number of entries. `names` are
    /// those of the cells.
    pub async fn search(
        &self,
        operator: &impl Operator,
        names: &[String],
        mut before: Option<AuditId>,
    ) -> Result<Page, AccountRefusal> {
        let mut found = Vec::new();
        let mut unanswered = Unanswered::default();
        'pages: for _ in 0..AUDIT_PAGES_SEARCHED_MAX {
            let (entries, has_more) = read_merged(operator, before, &mut unanswered).await?;
            for entry in &entries {
                before = Some(entry.id);
                found.extend(self.matches(entry).then(|| Line::of(entry)));
                if found.len() == AUDIT_PAGE_ENTRIES_MAX {
                    break 'pages;
                }
            }
            if !has_more {
                before = None;
                break;
            }
        }
        Ok(Page { entries: found, next: before.map(text_of), unanswered: unanswered.names(names) })
    }

    fn matches(&self, entry: &AuditEntry) -> bool {
        let actor = entry.actor.as_ref().map_or("", UserId::as_str);
        [(&self.actor, actor), (&self.target, entry.target.as_str()), (&self.action, entry.action.as_str())]
            .iter()
            .all(|(wanted, own)| wanted.as_deref().is_none_or(|wanted| wanted == *own))
    }
}

impl Line {
    fn of(entry: &AuditEntry) -> Self {
        Self {
            id: text_of(entry.id),
            at: entry.id.at().0,
            actor: entry.actor.as_ref().map(UserId::to_string),
            from: entry.from.as_str().to_owned(),
            action: entry.action.as_str().to_owned(),
            target: Some(entry.target.as_str().to_owned()).filter(|target| !target.is_empty()),
            detail: entry.detail.as_str().to_owned(),
            outcome: entry.outcome.name().to_owned(),
        }
    }
}

fn text_of(id: AuditId) -> String {
    format!("{:032x}", id.0)
}

#[cfg(test)]
mod tests;

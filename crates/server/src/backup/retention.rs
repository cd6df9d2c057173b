//! Lets a restore keep the longer one of two retentions: that of its backup, and the one that was recorded last.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use bytes::Bytes;
use iris_admin::cells::is_before_upgrade;
use iris_admin::operator::Operator;
use iris_server_limits::REVOCATIONS_REPEAT_MS_MAX;
use iris_store::{Change, Compared, Engine};
use iris_worker::account::{AccountAnswer, AccountRefusal, CellCall, Setting};
use iris_worker::{Revocation, Revoked};

/// Key of the register with the last record of the retention, until that is applied. Earlier versions do not read it.
const KEY: &str = "restored/retention";

/// A retention. A longer one is greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Retention {
    Days(u32),
    ForEver,
}

impl From<Option<u32>> for Retention {
    fn from(days: Option<u32>) -> Self {
        days.map_or(Self::ForEver, Self::Days)
    }
}

/// Stores the last of the `records` of the retention, so that the next start applies it.
pub(super) fn store(engine: &Engine, records: &[Revocation]) -> Result<()> {
    let earlier = stored(engine)?;
    match last(earlier.iter().chain(records)) {
        Some((_, record)) => write(engine, std::slice::from_ref(record)),
        None => Ok(()),
    }
}

pub(super) fn is_pending(engine: &Engine) -> Result<bool> {
    Ok(!stored(engine)?.is_empty())
}

/// Applies the stored record, if there is one. It stays stored while the settings are damaged, and so are not in force.
pub(super) async fn repeat(engine: &Engine, core: &impl Operator) -> Result<()> {
    let Some((recorded, _)) = last(&stored(engine)?) else { return Ok(()) }; // No restore has left one.
    let Some(restored) = read(core).await? else {
        tracing::error!("the retention from before the restore waits until the settings are repaired");
        return Ok(());
    };
    if recorded > restored {
        let value = match recorded {
            Retention::Days(days) => days.to_string().into(),
            Retention::ForEver => Bytes::new(),
        };
        let changes = vec![Setting { name: Setting::RETENTION_DAYS.into(), value }];
        ask(core, CellCall::CopySettings { changes })
            .await?
            .context("cannot keep the retention from before the restore")?;
    }
    write(engine, &[])
}

/// Returns the retention that is in force once the stored record is applied.
pub(crate) async fn resulting(engine: &Engine, core: &impl Operator) -> Result<Retention> {
    let restored = read(core).await?.context("the settings are damaged")?;
    Ok(last(&stored(engine)?).map_or(restored, |(recorded, _)| recorded.max(restored)))
}

/// Reads the retention in this cell's own rows, because no other cell can be reached. `None` if they are damaged.
async fn read(core: &impl Operator) -> Result<Option<Retention>> {
    match ask(core, CellCall::ReadSettings).await? {
        Ok(AccountAnswer::Settings(all)) => {
            Ok(Some(all.iter().find_map(Setting::retention).flatten().into()))
        }
        Err(refusal) if is_before_upgrade(refusal) => Ok(Some(Retention::ForEver)),
        Err(AccountRefusal::Other(refusal)) if refusal.code == iris_types::ErrorCode::DataCorrupt => Ok(None),
        Err(refusal) => bail!("cannot read the restored settings: {refusal}"),
        Ok(_) => bail!("cannot read the restored settings"),
    }
}

async fn ask(core: &impl Operator, call: CellCall) -> Result<Result<AccountAnswer, AccountRefusal>> {
    // A worker that stops for good, for example because the disk is full, answers nothing.
    let answer =
        tokio::time::timeout(Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX), core.ask_cell(None, call));
    answer.await.context("the restored settings do not answer: check the disk, and start again")
}

/// Returns the record of the retention that was made last, whatever their dates and their order.
fn last<'a>(records: impl IntoIterator<Item = &'a Revocation>) -> Option<(Retention, &'a Revocation)> {
    let ranked = records.into_iter().filter_map(|record| match record.revoked {
        Revoked::Retention { days, epoch, number } => Some(((epoch, number, Retention::from(days)), record)),
        _ => None,
    });
    ranked.max_by_key(|(rank, _)| *rank).map(|((.., retention), record)| (retention, record))
}

fn stored(engine: &Engine) -> Result<Vec<Revocation>> {
    let records = engine.registers.read(KEY)?.map(|value| Revocation::decode_all(value.bytes)).transpose();
    Ok(records.with_context(|| format!("cannot read the register {KEY}"))?.unwrap_or_default())
}

fn write(engine: &Engine, records: &[Revocation]) -> Result<()> {
    let expected = engine.registers.read(KEY)?.map(|value| value.version);
    let change = Change { key: KEY.to_owned(), expected, bytes: Revocation::encode_all(records) };
    ensure!(
        engine.registers.compare_and_set(&[change])? == Compared::Set,
        "another process has changed {KEY}"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use iris_types::hook::notice_author;
    use iris_types::{Epoch, Timestamp};

    use super::*;

    #[test]
    fn last_record_counts_in_any_order_and_with_any_date() {
        let mut records = [(None, 1, 7, 900), (Some(180), 2, 0, 500), (Some(30), 2, 1, 100)].map(
            |(days, epoch, number, at)| {
                let revoked = Revoked::Retention { days, epoch: Epoch(epoch), number };
                Revocation { user: notice_author(), at: Timestamp(at), revoked }
            },
        );
        for _ in 0..records.len() {
            records.rotate_left(1);
            assert_eq!(last(&records).map(|(retention, _)| retention), Some(Retention::Days(30)));
        }
    }
}

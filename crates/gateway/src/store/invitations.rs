//! The invitations that the bot still has to accept. Each is committed with its event, so that no crash loses it.

use anyhow::Result;
use iris_types::ConversationId;
use redb::{ReadTransaction, ReadableTable as _, TableDefinition, WriteTransaction};

/// Group → `seq` of the invitation.
const INVITATIONS: TableDefinition<'_, u128, u64> = TableDefinition::new("invitations");

#[derive(Clone, Copy, Debug)]
pub(crate) struct Invitation {
    pub(crate) group: ConversationId,
    pub(crate) seq: u64,
}

pub(super) fn prepare(transaction: &WriteTransaction) -> Result<()> {
    transaction.open_table(INVITATIONS)?;
    Ok(())
}

pub(crate) fn add(transaction: &WriteTransaction, invitation: Invitation) -> Result<()> {
    transaction.open_table(INVITATIONS)?.insert(u128::from_be_bytes(invitation.group.0), invitation.seq)?;
    Ok(())
}

/// Removes the group's invitation, unless it is later than this one.
pub(crate) fn remove(transaction: &WriteTransaction, invitation: Invitation) -> Result<()> {
    let mut table = transaction.open_table(INVITATIONS)?;
    let group = u128::from_be_bytes(invitation.group.0);
    if table.get(group)?.is_some_and(|seq| seq.value() <= invitation.seq) {
        table.remove(group)?;
    }
    Ok(())
}

pub(crate) fn first(transaction: &ReadTransaction) -> Result<Option<Invitation>> {
    let table = transaction.open_table(INVITATIONS)?;
    let row = table.first()?;
    Ok(row.map(|(group, seq)| Invitation {
        group: ConversationId(group.value().to_be_bytes()),
        seq: seq.value(),
    }))
}

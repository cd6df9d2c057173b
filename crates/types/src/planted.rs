//! Planted bugs: rules that the simulator can switch off, one at a time, to show that its checkers notice. Only the
//! simulator enables the cargo feature `planted-bugs`. Without it, no bug can be planted, and the compiler removes the
//! checks.

/// A planted bug: a rule that the simulator can switch off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bug {
    /// Planted bug: answers are sent when the request is decided, not when its chunk is committed.
    AckBeforeCommit,
    /// Planted bug: the answer to a retry does not wait for the commit of the first request.
    DuplicateAckBeforeCommit,
    /// Planted bug: entries are pushed before they are committed.
    PushBeforeCommit,
    /// Planted bug: a flush writes rows of a chunk that is not committed yet.
    FlushInFlight,
    /// Planted bug: a flush advances the vnode's checkpoint before the runs that it writes are durable.
    CheckpointMovedEarly,
    /// Planted bug: after an append in doubt, its position in the log is used for another chunk.
    InDoubtPositionReused,
    /// Planted bug: a change is applied directly to another vnode, and overtakes forwards that still wait in the stream
    /// to that vnode.
    StreamQueueSkipped,
    /// Planted bug: the destination of a stream applies a forward although earlier forwards have not arrived.
    WatermarkNotDense,
    /// Planted bug: the destination of a stream applies the last forward a second time.
    WatermarkOffByOne,
    /// Planted bug: the destination of a stream confirms a forward before the forward's chunk is committed.
    ConfirmBeforeCommit,
    /// Planted bug: the server ignores that an fdatasync has failed.
    FsyncErrorIgnored,
    /// Planted bug: an incomplete frame at the end of a log is treated as complete.
    TornTailKept,
    /// Planted bug: the server does not sync the directory of a new file, so a power loss can lose the file.
    DirectoryNotSynced,
    /// Planted bug: a restart loses the ids of recent messages, so retries are accepted as new messages.
    DedupLostAtRestart,
    /// Planted bug: a device's cursor moves when an entry is pushed, not when it is acknowledged.
    CursorMovedAtPush,
    /// Planted bug: the log is trimmed up to its end, not up to the oldest checkpoint.
    TrimmedTooFar,
    /// Planted bug: a worker claims a vnode without replaying the events after the checkpoint.
    TailNotReplayed,
    /// Planted bug: a member of a cluster claims the vnodes of a suspect without sealing the suspect's log.
    ClaimedWithoutSeal,
    /// Planted bug: a vnode is released although some of its rows are only in memory and in the log.
    ReleasedWithoutFlush,
    /// Planted bug: a sealed log is trimmed although a vnode still needs it.
    NeededLogCollected,
    /// Planted bug: a read of a critical conversation is answered without a commit that proves the ownership.
    CriticalReadUnproven,
    /// Planted bug: a flush that skips a user's acknowledged inbox entries also skips the row with the inbox's last
    /// offset.
    LastOffsetNotFlushed,
    /// Planted bug: a page is read from the runs first and from the memory tables second, so rows that are flushed in
    /// between are missed.
    PageReadsRunsFirst,
    /// Planted bug: the device is not told that entries of its inbox were deleted.
    GapNotReported,
    /// Planted bug: an inbox page is sent with `?` for bodies that still have to be read from their conversations.
    EntryWithoutBody,
    /// Planted bug: an inbox page is sent without entries whose bodies still have to be read from their conversations.
    PageWithHoles,
    /// Planted bug: the server accepts a message although it has not accepted the message's predecessor (`previous`).
    PredecessorIgnored,
    /// Planted bug: the edge pushes an inbox entry whose offset does not directly follow that of the previous push.
    PushNotContiguous,
    /// Planted bug: the revocation of a device is not stored, so a restart loses it.
    RevocationNotStored,
    /// Planted bug: messages of a group are delivered to an old list of its members, without later changes.
    RosterNotUpdated,
    /// Planted bug: a change of a group member's row is not stored.
    MemberNotStored,
    /// Planted bug: if several members of a group are in one vnode, only the first of them receives a message.
    VnodeMemberSkipped,
    /// Planted bug: a new receipt marker replaces the old one even if it is lower.
    ReceiptMarkerMovesBack,
    /// Planted bug: read receipts are sent for users who have switched them off.
    ReceiptSwitchIgnored,
    /// Planted bug: a receipt marker is ignored if its conversation is not in memory.
    ReceiptMarkerDropped,
    /// Planted bug: a user's own messages count as unread.
    OwnMessagesCountedAsUnread,
    /// Planted bug: the fact that a user has blocked another is not stored, so a restart loses it.
    BlockNotStored,
    /// Planted bug: a blocked user can put the blocker into a group.
    BlockIgnoredInGroups,
    /// Planted bug: the server does not renew the watches of users' presence, so they end after a limited time.
    LeaseNotRenewed,
    /// Planted bug: a group whose messages wait for a later chunk is resumed only the first time.
    BurstResumedOnce,
    /// Planted bug: a message for another cell is answered with Queued before it is committed.
    QueuedBeforeCommit,
    /// Planted bug: the sender of a queued message is not told that its conversation has refused it.
    QueuedRefusalDropped,
    /// Planted bug: a large body is not stored in the cells of its recipients.
    BodyNotMirrored,
    /// Planted bug: a cell that does not know a group does not ask the others for it.
    GroupNotLocated,
    /// Planted bug: a conversation uses a member's new home although entries are still on their way through the old one.
    EntryOvertakesProbe,
    /// Planted bug: rows that change while a user's home moves are not copied.
    MoveSkipsChanges,
    /// Planted bug: rows and forwards go to a user's new home with references to messages in the old one.
    ReferenceLeavesCell,
    /// Planted bug: a stream to another cell stays silent after a confirm is overdue.
    CellStreamNotResumed,
    /// Planted bug: a gateway does not withdraw the routes of a link that has ended.
    RouteNotWithdrawn,
    /// Planted bug: an edge takes the late answer of a former owner for that of the present one.
    FormerOwnerHeard,
    /// Planted bug: an edge trusts an owner behind gateways as soon as one that it reaches directly.
    ProbationOfOneHop,
    /// Planted bug: an owner demands the certificate of an edge from a gateway.
    OwnerRefusesGateway,
    /// Planted bug: a node keeps its links to all gateways that it has ever tried.
    TriedGatewaysKept,
    /// Planted bug: every core announces the generations to the gateways of all cells.
    EveryCoreAnnounces,
    /// Planted bug: a gateway does not tell the owners that the link of an edge has ended.
    EndedEdgeKept,
    /// Planted bug: the first heartbeat of a process overwrites the record of another name.
    FirstHeartbeatOverwrites,
    /// Planted bug: a restored cell gives out seqs again that other cells have seen.
    SeenSeqsReused,
    /// Planted bug: a restored cell does not repeat the removals from groups that other cells have seen.
    SeenRemovalIgnored,
    /// Planted bug: inboxes go on in their era after the restore of a cell.
    EraNotBegun,
    /// Planted bug: a restored cell does not bring the conversation lists of its users up to date.
    ListsNotRefreshed,
    /// Planted bug: a restored cell does not learn of the moves of users since its backup.
    MovesForgotten,
    /// Planted bug: an interactive request overtakes the bulk requests of its own session.
    OwnBulkOvertaken,
    /// Planted bug: bulk requests overtake older interactive ones.
    BulkOvertakes,
    /// Planted bug: interactive requests may fill whole turns while bulk requests wait.
    BulkStarved,
    /// Planted bug: a few requests that wait long count as overload.
    ShortQueueIsOverload,
    /// Planted bug: the bulk queue raises the level until sends are refused.
    BulkShedsSends,
    /// Planted bug: a level is left again after the shortest time, however often that was too early.
    LevelHoldConstant,
    /// Planted bug: the level stays when the overload has ended.
    LevelNeverFalls,
    /// Planted bug: histories and lists are refused at the first level of overload.
    ReadsShedFirst,
    /// Planted bug: overload drops receipts instead of delaying them.
    DelayedReceiptsDropped,
    /// Planted bug: after overload, watchers learn the changes that they have missed only at their usual renewal.
    PresenceNotCaughtUp,
    /// Planted bug: the client acknowledges entries before it has stored them.
    ClientAcksBeforeStore,
    /// Planted bug: the client gives a retry a new message id.
    ClientRenamesRetry,
    /// Planted bug: the client shows a message a second time.
    ClientShowsTwice,
    /// Planted bug: the server keeps a one-time prekey that it has given out.
    PrekeyGivenTwice,
    /// Planted bug: the client passes on a text that the server has marked as decrypted.
    LocalKindTrusted,
    /// Planted bug: the client leaves the devices of a removed user in the MLS group.
    FormerMemberKept,
    /// Planted bug: the client leaves a device in the MLS group that has left its device list.
    FormerDeviceKept,
    /// Planted bug: the client admits users because the server lists them as members.
    RosterTrusted,
    /// Planted bug: the client takes a key event whose author is not admitted.
    KeyEventNotValidated,
    /// Planted bug: the client takes another device list of a contact without telling its user.
    DeviceListReplaced,
    /// Planted bug: the client stores root keys although the key backup is turned off.
    RootKeyKept,
    /// Planted bug: the stored state of an MLS group still has the exporter secret, which gives the root key again.
    ExporterKept,
    /// Planted bug: the client stores the keys of a turn in one transaction, and its messages and cursor in the next.
    TransactionSplit,
    /// Planted bug: the client does not answer requests for old root keys.
    RootKeysNotShared,
    /// Planted bug: the client writes in a key epoch that has no box for a member's user key.
    MissingBoxIgnored,
    /// Planted bug: the client goes on making boxes for a user key whose secret a lost device knows.
    LostUserKeyUsed,
    /// Planted bug: a user's first device leaves the secret of its invitation key out of the key backup.
    InvitationSecretDropped,
    /// Planted bug: a user's first device adds no secret of its own to that of its invitation key.
    InvitationSecretKeptInUse,
    /// Planted bug: the client encrypts a message again after a restart.
    RetryEncryptedAnew,
    /// Planted bug: the client stores a ciphertext without the sender key that follows its own.
    SenderKeyNotStored,
    /// Planted bug: the client applies its own key event although another one has won.
    LostReKeyApplied,
    /// Planted bug: the client sends plain text while a conversation has no MLS group.
    PlainTextSent,
    /// Planted bug: a first device sends messages before its recovery key has signed the device list.
    SentBeforeRecoveryKey,
    /// Planted bug: the client does not compare the transcript hashes of messages.
    TranscriptIgnored,
    /// Planted bug: the client neither repeats nor reports the messages that a restore of the server has lost.
    LostMessageForgotten,
    /// Planted bug: the client repeats a lost message although it has a reader who was none before.
    RepeatedForNewReader,
    /// Planted bug: the client does not repeat the removals that a restore of the server has lost.
    LostRemovalForgotten,
    /// Planted bug: a strict device writes to the first admitted users that the server shows it, without a question.
    FirstAdmissionsTrusted,
    /// Planted bug: the client marks the texts of a device that has signed out, and those of a former identity.
    RetiredDeviceMarked,
    /// Planted bug: the client treats the texts of a lost device like those of one that has signed out.
    LostDeviceUnmarked,
    /// Planted bug: the client writes to a user whose removal the chat has shown, if the key log lacks it.
    ShownRemovalIgnored,
    /// Planted bug: the client goes on silently if the server withholds a key event that a message has named.
    WithheldKeyEventIgnored,
    /// Planted bug: the client leaves the stub of a removed message out of its transcript.
    StubSkipped,
    /// Planted bug: a deletion does not reach a message of which the timeline has only the stub.
    DeletedStubUnexplained,
    /// Planted bug: an item goes back to its earlier text when its edit becomes doubtful.
    LostEditUndone,
    /// Planted bug: the users whom a new identity admits get the root keys of an open history.
    FloorNotInherited,
    /// Planted bug: a new identity's edit of an earlier message is applied.
    EarlierMessageEdited,
    /// Planted bug: an agreement lowers the floor, but puts no root keys into boxes.
    HistoryNotBoxed,
    /// Planted bug: the server lets a new identity remove earlier messages.
    EarlierMessageRemoved,
    /// Planted bug: the client marks all texts of a lost device, also those from before the date of its loss.
    DateOfLossIgnored,
    /// Planted bug: a deletion fails if its author may not write any more.
    TakeBackNotTried,
    /// Planted bug: the server does not say which messages had not reached a member who has started over.
    UndeliveredForgotten,
    /// Planted bug: a device lets in whoever asks, although a new identity has opened the group.
    OpenedByNewIdentity,
    /// Planted bug: the server lets a user ask to join who is no colleague.
    StrangerJoins,
    /// Planted bug: a user who joins an open group gets no boxes with its history.
    JoinerNotBoxed,
    /// Planted bug: a message stays pinned after its deletion.
    PinOutlivesMessage,
    /// Planted bug: a vnode that delivers a deletion does not record it, and so keeps its copies of the removed bodies.
    DeliveredRemovalIgnored,
    /// Planted bug: a worker goes on, instead of stopping, if a recipient's inbox that has to be loaded is missing from
    /// memory.
    DefectIgnored,
    /// Not a bug, but an injected defect: until its first restart, a worker treats some loaded inboxes as missing. The
    /// worker has to restart without any effect that clients can see.
    ImpossibleState,
    /// Not a bug, but an injected panic: until its first restart, a worker panics in some decisions. The worker has to
    /// restart without any effect that clients can see.
    DecisionPanics,
}

#[cfg(feature = "planted-bugs")]
mod choice {
    use std::cell::Cell;

    thread_local!(static PLANTED: Cell<Option<super::Bug>> = const { Cell::new(None) });

    /// Switches a planted bug on for the current thread, in place of any earlier one. `None` switches it off.
    pub fn plant(bug: Option<super::Bug>) {
        PLANTED.set(bug);
    }

    /// Returns `true` if this bug is planted in this thread.
    #[must_use]
    pub fn is_planted(bug: super::Bug) -> bool {
        PLANTED.get() == Some(bug)
    }
}

#[cfg(feature = "planted-bugs")]
pub use choice::{is_planted, plant};

/// Returns `false`, because this build has no planted bugs.
#[cfg(not(feature = "planted-bugs"))]
#[inline(always)]
#[must_use]
pub const fn is_planted(_bug: Bug) -> bool {
    false
}

//! The worker's state about other cells.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::{
    CELL_WINDOW_BYTES, STREAM_FRAME_FORWARDS_MAX, STREAM_INCOMING_MAX, WORKER_PACKET_BYTES,
};
use iris_types::request::ConnectionId;
use iris_types::{CellId, ConversationId, ErrorCode, MessageId, VnodeId};
use iris_vnode::Author;
use iris_vnode::streams::Outgoing;

/// Edge number that no real edge and no relay has. It marks the caller of a queued message.
const QUEUE_EDGE: u32 = u32::MAX - iris_types::limits::CELLS_MAX as u32;

/// Returns `true` if `session` is made up for a relay or a queued message, and belongs to no connection.
#[inline]
pub(crate) const fn is_stand_in(session: ConnectionId) -> bool {
    session.edge >= QUEUE_EDGE
}

/// The streams between this worker's vnodes and their twins.
#[derive(Debug, Default)]
pub(crate) struct CellStreams {
    outgoing: BTreeMap<CellId, ToCell>,
    /// Incoming streams that wait for the decision about the queued message at their front.
    pub(super) deciding: BTreeSet<TwinStream>,
    /// Refusals of messages from other cells whose rows are not committed yet.
    pub(super) refusals: BTreeMap<RefusedMessage, ErrorCode>,
}

/// A message whose refusal is stored.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RefusedMessage {
    pub(crate) conversation: ConversationId,
    pub(crate) id: MessageId,
    /// `None` if the format cannot store the author. The refusal then holds for all authors.
    pub(crate) author: Option<Author>,
}

/// The streams to one other cell, each named by its source.
#[derive(Debug, Default)]
struct ToCell {
    /// Bytes of all unconfirmed forwards.
    queued_bytes: usize,
    /// Streams with unconfirmed forwards. They share the window.
    active: BTreeSet<VnodeId>,
    /// Streams that send only empty frames until a confirm arrives, so that little is sent into a link that is cut.
    probing: BTreeSet<VnodeId>,
    /// `true` if the cell has confirmed forwards that this one has never sent. It would drop new ones as duplicates.
    is_ahead: bool,
}

/// The stream to `vnode` from its twin in the cell `from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TwinStream {
    pub(crate) from: CellId,
    pub(crate) vnode: VnodeId,
}

impl TwinStream {
    /// Returns a made-up connection id for the queued messages of this stream, so that they are decided like any other.
    pub(super) const fn stand_in(self) -> ConnectionId {
        ConnectionId { edge: QUEUE_EDGE, event_loop: self.from.0, slot: self.vnode.0 as u32, generation: 0 }
    }

    /// Returns the stream that [`Self::stand_in`] has encoded. `None` for any other connection id.
    #[inline]
    pub(crate) fn behind(session: ConnectionId) -> Option<Self> {
        (session.edge == QUEUE_EDGE)
            .then_some(Self { from: CellId(session.event_loop), vnode: VnodeId(session.slot as u16) })
    }
}

impl CellStreams {
    /// Returns the bytes of this worker's unconfirmed forwards for `cell`.
    pub(crate) fn queued_bytes(&self, cell: CellId) -> usize {
        self.outgoing.get(&cell).map_or(0, |streams| streams.queued_bytes)
    }

    /// Returns the bytes of this worker's unconfirmed forwards for all cells.
    pub(crate) fn all_queued_bytes(&self) -> usize {
        self.outgoing.values().map(|streams| streams.queued_bytes).sum()
    }

    /// Records that the stream from `source` to `cell` has got `bytes` of forwards.
    pub(crate) fn add(&mut self, source: VnodeId, cell: CellId, bytes: usize) {
        let streams = self.outgoing.entry(cell).or_default();
        streams.queued_bytes += bytes;
        streams.active.insert(source);
    }

    /// Records that `bytes` of a stream's forwards have left memory. `is_empty` is `true` if it has no others.
    pub(crate) fn remove(&mut self, source: VnodeId, cell: CellId, bytes: usize, is_empty: bool) {
        let streams = self.outgoing.entry(cell).or_default();
        streams.queued_bytes = streams.queued_bytes.saturating_sub(bytes);
        if is_empty {
            streams.active.remove(&source);
            streams.probing.remove(&source);
        }
    }

    /// Records that `cell` has confirmed forwards that this cell does not know. Returns `true` the first time.
    pub(crate) fn note_ahead(&mut self, cell: CellId) -> bool {
        !std::mem::replace(&mut self.outgoing.entry(cell).or_default().is_ahead, true)
    }

    pub(crate) fn is_ahead(&self, cell: CellId) -> bool {
        self.outgoing.get(&cell).is_some_and(|streams| streams.is_ahead)
    }

    pub(crate) fn begin_probing(&mut self, source: VnodeId, cell: CellId) {
        self.outgoing.entry(cell).or_default().probing.insert(source);
    }

    pub(crate) fn is_probing(&self, source: VnodeId, cell: CellId) -> bool {
        self.outgoing.get(&cell).is_some_and(|streams| streams.probing.contains(&source))
    }

    /// Lets a stream send forwards again. Returns `true` if it was probing.
    pub(crate) fn end_probing(&mut self, source: VnodeId, cell: CellId) -> bool {
        self.outgoing.get_mut(&cell).is_some_and(|streams| streams.probing.remove(&source))
    }

    /// Returns the number of forwards that the next frame of a stream may have. `None` while the stream is probing.
    pub(crate) fn window(&self, source: VnodeId, cell: CellId, stream: &Outgoing) -> Option<usize> {
        let streams = self
            .outgoing
            .get(&cell)
            .filter(|streams| !streams.is_ahead && !streams.probing.contains(&source))?;
        let share = CELL_WINDOW_BYTES / streams.active.len().max(1);
        let sent = stream.queue.partition_point(|(position, _)| *position <= stream.sent);
        let mut sizes = stream.queue.iter().take(STREAM_INCOMING_MAX).map(|(_, forward)| forward.bytes.len());
        let under_way: usize = sizes.by_ref().take(sent).sum();
        // The last forward may exceed the room, so that a share smaller than one forward does not stop the stream.
        let mut room = share.saturating_sub(under_way).min(WORKER_PACKET_BYTES / 2);
        let fits = |bytes: &usize| {
            let has_room = room > 0;
            room = room.saturating_sub(*bytes);
            has_room
        };
        Some(sizes.take(STREAM_FRAME_FORWARDS_MAX).take_while(fits).count())
    }

    /// Returns the code of the uncommitted refusal that holds for the author's message with this id.
    pub(crate) fn uncommitted_refusal(
        &self,
        conversation: ConversationId,
        id: MessageId,
        author: &Author,
    ) -> Option<ErrorCode> {
        let mut refusals = self.refusals_of(conversation, id);
        refusals.find(|(refused, _)| refused.is_none_or(|refused| refused == author)).map(|(_, code)| code)
    }

    /// Returns `true` if an uncommitted refusal has this id, and is not known to be that of the author's message.
    pub(crate) fn is_refusing_another(
        &self,
        conversation: ConversationId,
        id: MessageId,
        author: &Author,
    ) -> bool {
        self.refusals_of(conversation, id).any(|(refused, _)| refused != Some(author))
    }

    pub(crate) fn refusal_committed(&mut self, message: &RefusedMessage) {
        self.refusals.remove(message);
    }

    /// Returns the author and the code of each uncommitted refusal with this id.
    fn refusals_of(
        &self,
        conversation: ConversationId,
        id: MessageId,
    ) -> impl Iterator<Item = (Option<&Author>, ErrorCode)> {
        self.refusals
            .range(RefusedMessage { conversation, id, author: None }..)
            .take_while(move |(refused, _)| refused.conversation == conversation && refused.id == id)
            .map(|(refused, code)| (refused.author.as_ref(), *code))
    }

    /// Returns `true` if a stream must not apply its next forward yet.
    pub(crate) fn is_deciding(&self, stream: TwinStream) -> bool {
        self.deciding.contains(&stream)
    }

    /// Stops waiting for decisions of a vnode that has dropped its commands, because it is being released.
    pub(crate) fn forget_decisions(&mut self, vnode: VnodeId) {
        self.deciding.retain(|stream| stream.vnode != vnode);
    }
}

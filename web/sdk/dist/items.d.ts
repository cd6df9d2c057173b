/** The items of a timeline, and the answers and notices that carry them. */
import type { Change, FileInfo, Flags, With } from './events.js';
/** A conversation as the device has last known it. */
export type ChatSummary = With & Flags & {
    /** The title of a group, if the device has seen it. */
    name?: string;
    standing: 'member' | 'invited' | 'gone';
    /** The newest `seq`, also if it has no item. */
    seq: number;
    read: number;
    unread: number;
    /** The newest item, which may be unsent. */
    last?: Item;
    conversation: string;
};
/** A text, a file, or both. */
export interface MessageItem extends ItemHead {
    type: 'message';
    /** With its markers, as it is edited. It is empty for a file without a caption. */
    text: string;
    pieces: Array<Piece>;
    mentions: Array<string>;
    /** A piece mentions all members of the group. */
    mentions_all?: true;
    /** All reactions, also the votes of a poll. */
    reactions: Array<Reaction>;
    /** Set for a poll, whose question and numbered options are also the text. */
    poll?: PollResult;
    reply_to?: Quote;
    file?: FileInfo;
    edited?: true;
    /** The author has passed on somebody's text or file. */
    forwarded?: true;
    /** The part that is `doubtful`. A doubtful deletion has not erased the message. Later releases may add values. */
    doubt?: 'message' | 'edit' | 'deletion' | 'reaction' | (string & {});
    /** With a doubtful edit: the last version of the text that is beyond doubt. */
    earlier_text?: string;
}
/** Leaves out the field `type` of release 0.1 from each kind of change. */
type WithoutType<Each> = Each extends unknown ? Omit<Each, 'type'> : never;
/** A line of a conversation, with all edits, reactions and deletions applied. Later releases may add types: skip those. */
export type Item = MessageItem | (ItemHead & {
    type: 'deleted';
    by: string;
})
/** The server has removed one message or several neighbours, and no signed deletion or timer explains it. */
 | (ItemHead & {
    type: 'removed';
})
/** The server has lost one message or several neighbours by damage. `from` and `sent_at` mean nothing. */
 | (ItemHead & {
    type: 'lost';
}) | (ItemHead & {
    type: 'unreadable';
    unreadable: 'waiting' | 'no_key' | 'rejected' | 'unsupported';
})
/** `from` has changed the group. */
 | (ItemHead & {
    type: 'change';
} & WithoutType<Change>)
/** A webhook has posted a text. It is not end-to-end encrypted, and `from` is no member. */
 | (ItemHead & {
    type: 'notice';
    webhook: string;
    text: string;
    /** The whole text, cut at its links. Missing if it has none. */
    linked_text?: Array<Piece>;
    /** Missing if the text is plain. */
    structure?: NoticeStructure;
})
/** `from` has added a webhook. */
 | (ItemHead & {
    type: 'webhook_added';
    webhook: string;
})
/** `from` has removed a webhook. */
 | (ItemHead & {
    type: 'webhook_removed';
    webhook: string;
})
/** `from` has set the timer of disappearing messages, or has turned it off. */
 | (ItemHead & {
    type: 'timer';
    seconds: number | null;
})
/** A message of an application's own kind. `bytes` are hexadecimal. */
 | (ItemHead & {
    type: 'custom';
    kind: number;
    bytes: string;
});
/** The fields that all items have. */
export interface ItemHead {
    /** Opaque. It names the item in its conversation, and stays the same when an unsent message is sent. */
    key: string;
    conversation: string;
    from: string;
    /** By the device's clock while the message is unsent. */
    sent_at: number;
    /** Missing while the message is unsent. */
    seq?: number;
    id?: string;
    /** The number of a send of this device. */
    outbox_number?: number;
    /** Missing once the server has committed the message. `queued`: it waits for another region. One that fails leaves the timeline. */
    sending?: 'waiting' | 'queued';
    encrypted?: true;
    /** Somebody else than `from` may be the author of the message, or of a change to it. */
    doubtful?: true;
    /** The time at which the item disappears. */
    expires_at?: number;
    /** It disappears by the timer of its chat, and not only by the organisation's retention. */
    timed?: true;
}
/** The blocks, styles, links and colours of a notice. Show it in place of the text, and show with each link where it leads. */
export interface NoticeStructure {
    sections: Array<NoticeSection>;
    /** The post had this many more lines, for which the notice has no room. */
    cut_lines?: number;
    /** This many whole attachments are among those lines. */
    cut_attachments?: number;
    /** The notice is no post, but sums up this many that were refused because there were too many. The sections quote them. */
    refused_posts?: number;
}
/** An attachment of a notice, or neighbouring blocks outside of any. */
export interface NoticeSection {
    attachment?: true;
    /** The colour of an attachment, as `#rrggbb`. */
    colour?: string;
    blocks: Array<NoticeBlock>;
}
/** A part of a notice that begins on a new line, or a field that may stand beside another. */
export interface NoticeBlock {
    /** A `note` is small print, and `buttons` are links. Later releases may add types: show those as `text`. */
    type: 'text' | 'heading' | 'note' | 'field' | 'wide_field' | 'buttons' | 'divider' | (string & {});
    /** The name of a field. */
    name?: Array<Piece>;
    pieces: Array<Piece>;
}
/** A part of a text in one style, without its markers. Show it as text, never as markup. */
export interface Piece {
    text: string;
    bold?: true;
    italic?: true;
    strike?: true;
    /** Code within a line. */
    code?: true;
    /** A fenced block of code. */
    block?: true;
    /** The word behind the opening fence. */
    language?: string;
    quote?: true;
    /** The user whom `text` mentions. */
    mention?: string;
    /** `text` is `@all`, and has notified all members of the group. */
    mentions_all?: true;
    /** The address to which `text` leads. Its scheme is `http`, `https`, `mailto` or `tel`. */
    link?: string;
}
/** A poll with its votes. */
export interface PollResult {
    question: string;
    options: Array<PollOption>;
    /** Each user may vote for several options. Otherwise only a user's lowest option counts. */
    multiple: boolean;
}
/** An option of a poll, and the users whose votes for it count. */
export interface PollOption {
    text: string;
    /** The reaction that votes for this option. */
    emoji: string;
    voters: Array<string>;
}
/** The message to which a reply refers, as the timeline has it now. */
export interface Quote {
    from: string;
    /** Missing while the message is unsent. */
    id?: string;
    /** The key of its item. Missing while the device does not have it. */
    key?: string;
    /** `missing`: the device does not have the message, or it has expired. `deleted`: it was deleted. Neither has a text. */
    state: 'shown' | 'missing' | 'deleted';
    /** The beginning of its text. */
    text?: string;
    /** The same beginning with its styles and mentions. */
    pieces: Array<Piece>;
    file?: FileInfo;
    edited?: true;
    /** Somebody else than its author may have written the text. */
    doubtful?: true;
}
/** One emoji, and the users who have reacted with it. */
export interface Reaction {
    emoji: string;
    users: Array<string>;
}
/** Progress of fetching the history of a conversation. */
export type Fetching = With & {
    /** Number of older messages that the device lacks, at most. 0: it has the whole history. */
    left: number;
    conversation: string;
};
/** An edit, a reaction, a deletion or a timer of another user or device. */
export type MessageChange = With & {
    from: string;
    id: string;
    seq: number;
    sent_at: number;
    conversation: string;
};
/** The next results of a search, the newest first. */
export interface SearchBatch {
    hits: Array<Hit>;
    /** Further batches follow. */
    more: boolean;
    /** The device lacks history from before this time, which was not searched. Null if it has everything. */
    since: number | null;
}
/** An item that a search has found, and its conversation. */
export type Hit = With & {
    item: Item;
    conversation: string;
};
/** Changes of a timeline. */
export type TimelineChanged = With & {
    /** Keys of items that are new or have changed. Quotes can change without being named, so read again what is shown. */
    keys: Array<string>;
    /** Keys of items that are gone. */
    gone: Array<string>;
    conversation: string;
};
/** Neighbouring items of a conversation, the oldest first. Unsent messages are the newest. */
export type TimelinePage = With & {
    items: Array<Item>;
    /** The key of the item that `around` names. While the device lacks that item, the page has the newest ones. */
    anchor?: string;
    /** There are older items, on the device or on the server. */
    has_older: boolean;
    has_newer: boolean;
    /** Seconds after which new messages disappear. */
    timer: number | null;
    /** The newest `seq` of the conversation, also if it has no item. Mark it as read, so that no hidden message stays unread. */
    last_seq: number;
    /** The device lacks a part of what was asked for, and fetches it. A notice follows. */
    fetching: boolean;
    /** Marks of doubt may be missing, and the device checks the items again. */
    checking?: true;
    conversation: string;
};
export {};

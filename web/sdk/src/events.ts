// Generated from `crates/client-json`. Do not edit; run `UPDATE_TYPESCRIPT=1 cargo test -p iris-client-json typescript`.

/** The events of `docs/reference/chat-json.md`. Each is an object with one key, its name. Times are milliseconds since 1970 by the server's clock. */

import type { OldChange, OldCommitted, OldDevice, OldEntry, OldGroup, OldMember, OldPresence, OldRefusal, OldSent, OldSettings, OldSummary } from './deprecated.js';
import type { EncryptionAnswers, EncryptionEvents } from './encryption-events.js';

/** The role of a member of a group. */
export type Role = 'owner' | 'admin' | 'member';

/** An action that a group allows to more than its owner and admins. */
export type Policy = 'admins_add' | 'members_add' | 'members_invite' | 'members_describe' | 'only_admins_write' | 'open_history' | 'critical';

/** Number of copies that must have a message before the server answers. The default is `quorum`. */
export type Durability = 'best_effort' | 'quorum' | 'guaranteed';

/** The conversation to which a message goes. */
export type Target = { to: string } | { group: string };

/** Target of a conversation: the name of the other member, or the id of a group. */
export type With = { with: string } | { group: string };

/** Content of a message: `text`, or `kind` and `bytes` (hexadecimal) if it is not text. */
export interface Content {
  text?: string;
  kind?: number;
  bytes?: string;
}

/** A message as others refer to it: by its author and its id. */
export interface MessageReference {
  from: string;
  id: string;
}

/** The file of a message. All of it is the sender's word. */
export interface FileInfo {
  id: string;
  /** Without paths, control characters and direction characters. */
  name: string;
  /** Media type. A download has it only if it is audio or video, or if the bytes are JPEG, PNG, WebP or GIF. */
  type: string;
  /** Bytes before encryption. */
  size: number;
  /** Opaque and secret. With it the file is decrypted and checked. */
  key: string;
  width?: number;
  height?: number;
  duration_ms?: number;
  /** Hexadecimal bytes of a small picture. */
  thumbnail?: string;
}

/** A question and its options. A vote is a reaction with the emoji 1️⃣ to 8️⃣. */
export interface Poll {
  /** One line of at most 300 characters. */
  question: string;
  /** 2 to 8 different lines of at most 100 characters. */
  options: Array<string>;
  /** Each user may vote for several options. */
  multiple?: boolean;
}

/** A message of a conversation. */
export interface Message extends Content, OldEntry {
  id: string;
  /** Opaque, and the same for all members. */
  conversation: string;
  seq: number;
  from: string;
  /** Recipient of a direct message that the client's own user wrote. Missing in received and in group messages. */
  to?: string;
  group?: string;
  group_name?: string;
  /** The message to which this one replies. */
  reply_to?: MessageReference;
  /** With a file, `text` is its caption or else its name. */
  file?: FileInfo;
  /** With a poll, `text` is its question and its numbered options. */
  poll?: Poll;
  /** Users whom the text mentions. */
  mentions?: Array<string>;
  /** `true` if the text has `@all`, and that has notified all members of the group. */
  mentions_all?: true;
  /** `true` if the author has passed on somebody's text or file. */
  forwarded?: true;
  /** `true` if the text is not the first version. */
  edited?: true;
  /** Time at which the message disappears. */
  expires_at?: number;
  sent_at: number;
  /** `true` if the message belongs to the answer of a history command. */
  history?: true;
  /** `true` if the text was encrypted end to end, and a device of its author has signed it. */
  encrypted?: true;
  /**
   * `true` if the device that signed the text has left the device list since, or has an identity that was not
   * accepted, so that a thief may be the author. Also `true` if the server has shown signs of a false key log, so
   * that the author may not belong to the group.
   */
  doubtful?: true;
  /**
   * Reason why there is no content. It follows from `kind`.
   *
   * - `waiting`: its keys have not come. A `decrypted` event follows if they do.
   * - `no_key`: the same, but the keys are not expected.
   * - `rejected`: it is forged, or is plain text in an encrypted conversation.
   * - `unsupported`: this version cannot show it.
   */
  unreadable?: 'waiting' | 'no_key' | 'rejected' | 'unsupported';
}

/** Description of a group change: its kind, the user whom it concerns, and the new values. */
export type Change = {
  user: string;
  /** `true` if the group is open to all colleagues after this change of its policy. */
  open?: boolean;
} & (
  | ({ change: 'created' | 'renamed'; name: string } & OldChange<'created' | 'renamed'>)
  | ({ change: 'invited' | 'added' | 'joined' | 'removed' } & OldChange<'invited' | 'added' | 'joined' | 'removed'>)
  | ({
    change: 'left';
    /** New owner of the group, if the previous owner has left. */
    owner?: string;
  } & OldChange<'left'>)
  | ({ change: 'described'; description: string } & OldChange<'described'>)
  | ({ change: 'role'; role: Role } & OldChange<'role'>)
  | ({ change: 'policy'; policy: Policy[] } & OldChange<'policy'>)
);

/** The event `member`: a change of a group, which is also a message in its conversation. */
export type Member = Change & OldMember & {
  id: string;
  conversation: string;
  seq: number;
  group: string;
  group_name?: string;
  /** Name of the user who made the change. */
  by: string;
  sent_at: number;
  /** `true` if the change belongs to the answer of a history command. */
  history?: true;
};

/** A part of a conversation's history. */
export type Entry = Message | Member;

/** The place of a send in its conversation. */
export type Committed = Target & OldCommitted & {
  id: string;
  conversation: string;
  seq: number;
  sent_at: number;
  /** `guaranteed` if every copy has the message. Left out if a quorum has it. */
  durability?: 'guaranteed';
};

/** Result of a sent message: the server has committed it. */
export type Sent = Committed & OldSent & {
  /** Members who can read the message only on devices that are in use now, or once another member is online. */
  without_keys?: Array<string>;
  first_keys?: Array<FirstKey>;
};

/**
 * A member who has not signed in yet, and is reached by an invitation key. The person who has invited them, or who runs
 * the server, may be able to read what they get.
 */
export type FirstKey = { user: string; held_by_server: boolean };

/** A message that the server has taken, but has not committed in its conversation. */
export type Taken = Target & { id: string };

/** A refusal, with the code and the name that the protocol gives it. */
export interface Refusal extends OldRefusal {
  code: number;
  name: string;
  retryable: boolean;
  /** Minimum time before a retry. 0 if the client chooses. */
  retry_after_ms: number;
  /** A sentence that explains the refusal, if its name does not say enough. */
  reason?: string;
}

/** A send that has failed for good. */
export type Failed = Target & Refusal & { id?: string };

/** Flags of a user for a conversation. */
export interface Flags {
  muted: boolean;
  pinned: boolean;
  archived: boolean;
  /** `true` if the user has blocked the other member of a direct conversation. */
  blocked: boolean;
  /** `true` if mentions do not get through `muted`. */
  mentions_muted?: true;
  /** The server's time at which `muted` ends. No event tells that it has. */
  muted_until?: number;
  /** `true` if the user has marked the conversation as unread. */
  marked_unread?: true;
}

/**
 * Preview of the last message of a conversation. `text` is the beginning of a text message. Otherwise it is `null`,
 * and `change` describes a change of a group, or `kind` is the kind of the body. An encrypted message has the kind 2
 * until this device has its text.
 */
export type Last = {
  from: string;
  sent_at: number;
  /** The beginning of a webhook's notice, whose `kind` is 0. */
  notice?: { webhook: string; text: string };
} & (
  | {
    text: string;
    /** `true` if somebody else than `from` may be the author, as in a message. */
    doubtful?: true;
  }
  | { text: null; kind: number }
  | ({ text: null } & Change)
);

/** A conversation in the list of conversations. A direct one has `with`, a group has `group` and `name`. */
export type Summary = (
  | { with: string }
  | {
    group: string;
    /** Title of the group. Left out for a direct conversation. */
    name: string;
  }
) & Flags & OldSummary & {
  conversation: string;
  standing: 'member' | 'invited' | 'gone';
  /** The last message that the user may see. */
  seq: number;
  read: number;
  /** Number of messages of others after `read`. */
  unread: number;
  last: Last;
};

/** Receipt markers: the `seq` of the last message received (`delivered`) and of the last one read. */
export interface Marks {
  delivered: number;
  read: number;
}

/** The members who have a message. */
export interface Receipts {
  conversation: string;
  seq: number;
  delivered: number;
  read: number;
  /** Number of members who should have the message, without its author. */
  members: number;
  by: Array<{ user: string, delivered: number, read: number }>;
}

/**
 * Details of a group in the event `group`. `members` and `invited` are counts, `role` is the role of the client's
 * user, and `seq` is that of the group's last message.
 */
export interface Group extends OldGroup {
  group: string;
  name: string;
  description: string;
  policy: Policy[];
  /** `true` if every colleague may join the group, and read all of it. */
  open?: boolean;
  created_at: number;
  members: number;
  invited: number;
  role: Role | 'invited';
  seq: number;
}

/** A member or invited user of a group. */
export interface RosterItem {
  user: string;
  role: Role | 'invited';
  /** The message that made the user a member, or invited the user. */
  since: number;
}

/** Privacy settings of the user. */
export interface Settings extends OldSettings {
  read_receipts: boolean;
  last_seen: 'everybody' | 'contacts' | 'nobody';
  typing: boolean;
}

/** Presence of a user. `last_seen` is `null` if the user is online, or if the presence is not shown. */
export interface PresenceState extends OldPresence {
  user: string;
  online: boolean;
  last_seen: number | null;
}

/** One of the user's devices. */
export interface Device extends OldDevice {
  device: string;
  label: string | null;
  online: boolean;
  registered_at: number;
  /** Exact to a minute. */
  last_login: number;
  /** `true` for the device on which this client runs. */
  current: boolean;
}

/** All events, by name. `Reference` is the type of what comes back with the outcome of a send. */
export interface JsonEvents<Reference = unknown> extends EncryptionEvents, EncryptionAnswers {
  ready: { user: string; device: string };
  synced: Record<string, never>;
  sent: Sent & { ref?: Reference };
  /** Result of a best-effort message: the server has taken it, but it may be lost. */
  accepted: Taken & { ref?: Reference };
  /** The server has the message, which waits for the region of its conversation. `sent` or `error` follows. */
  queued: Taken & { ref?: Reference };
  message: Message;
  member: Member;
  /**
   * The end of the answer to a `history` command. The conversation is named by `with` (the other user) or `group`
   * (the group's id). `count` messages were returned, and `more` is `true` if further ones exist in that direction.
   */
  history_end: With & { count: number; more: boolean };
  conversations: { items: Array<Summary>; next: string | null };
  /**
   * The event `conversation`: the user's read marker, unread count and flags for one conversation, as changed at the
   * time `at`. All devices of the user share this state.
   */
  conversation: {
    conversation: string;
    read: number;
    unread: number;
    at: number;
    muted: boolean;
    pinned: boolean;
    archived: boolean;
    /** `true` if the user has blocked the other member of a direct conversation. */
    blocked: boolean;
    /** `true` if mentions do not get through `muted`. */
    mentions_muted?: true;
    /** The server's time at which `muted` ends. No event tells that it has. */
    muted_until?: number;
    /** `true` if the user has marked the conversation as unread. */
    marked_unread?: true;
  };
  /** The event `receipt`: up to which messages `user`, the other member of a direct conversation, has received and read. */
  receipt: {
    conversation: string;
    user: string;
    at: number;
    delivered: number;
    read: number;
  };
  /**
   * The event `group_receipt`: how many of a group's `members` have received (`delivered`) and `read` the user's last
   * message there. `seq` identifies that message.
   */
  group_receipt: {
    conversation: string;
    group: string;
    seq: number;
    delivered: number;
    read: number;
    members: number;
    /** The last messages that all members have received and read. */
    everybody: Marks;
    at: number;
  };
  receipts: Receipts;
  /**
   * Answer to the command `group_create`, with only the id of the new group, or to the command `group`, with
   * its details as well.
   */
  group: Group | { group: string };
  roster: { group: string; items: Array<RosterItem>; next: string | null };
  presence: PresenceState;
  typing: { conversation: string; user: string; on: boolean };
  settings: Settings & {
    /** Time at which the settings were changed. Left out if the event answers a command that only reads them. */
    at?: number;
  };
  devices: { items: Array<Device> };
  done: Record<string, never>;
  gap: { first: number; last: number };
  restored: Record<string, never>;
  error: Refusal | (Failed & { ref?: Reference });
  disconnected: Record<string, never>;
  /** A message that was `waiting` or had `no_key` has its final content. It comes again after a restart until it is processed. */
  decrypted: Message;
}

/** An event as `iris chat --json` writes it. */
export type JsonEvent<Reference = unknown> = {
  [Name in keyof JsonEvents]: Record<Name, JsonEvents<Reference>[Name]>;
}[keyof JsonEvents];

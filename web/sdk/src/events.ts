/**
 * The events of `docs/chat-json.md` as types, with the same names and fields. An event is an object with one key, its
 * name. Times are milliseconds since 1970 by the server's clock.
 */

import type { OldChange, OldCommitted, OldDevice, OldEntry, OldGroup, OldMember, OldPresence, OldRefusal, OldSent, OldSettings, OldSummary } from './deprecated.js';
import type { EncryptionAnswers, EncryptionEvents } from './encryption.js';

export type Role = 'owner' | 'admin' | 'member';

/** An action that a group allows to more than its owner and admins. */
export type Policy =
  | 'admins_add'
  | 'members_add'
  | 'members_invite'
  | 'members_describe'
  | 'only_admins_write'
  | 'open_history'
  | 'critical';

/** Number of copies that must have a message before the server answers. The default is `quorum`. */
export type Durability = 'best_effort' | 'quorum' | 'guaranteed';

/** The conversation to which a message goes. */
export type Target = { to: string } | { group: string };

/** The conversation that a question is about. */
export type With = { with: string } | { group: string };

/** Content of a message: `text`, or `kind` and hexadecimal `bytes` if it is not text. */
export interface Content {
  text?: string;
  kind?: number;
  bytes?: string;
}

/** A message of a conversation. */
export interface Message extends Content, OldEntry {
  /** The text was encrypted end to end, and a device of its author has signed it. */
  encrypted?: true;
  /**
   * The device that signed the text has left the device list since, or has an identity that was not accepted, so a thief may be the
   * author. Or the server has shown signs of a false key log, and the author may not belong to the group.
   */
  doubtful?: true;
  /**
   * There is no content. `waiting`: its keys have not come; a `decrypted` event follows if they do. `no_key`: the same,
   * but they are not expected. `rejected`: it is forged, or is plain text in an encrypted conversation.
   * `unsupported`: this version cannot show it.
   */
  unreadable?: 'waiting' | 'no_key' | 'rejected' | 'unsupported';
  id: string;
  /** Opaque, and the same for all members. */
  conversation: string;
  seq: number;
  from: string;
  /** The other member of a direct conversation, if the user wrote the message. */
  to?: string;
  group?: string;
  group_name?: string;
  sent_at: number;
  /** The message answers a question for the history. */
  history?: true;
}

/** A change of a group. `user` is the user whom it is about. */
export type Change = { user: string } & (
  | ({ change: 'created' | 'renamed'; name: string } & OldChange<'created' | 'renamed'>)
  | ({ change: 'invited' | 'added' | 'joined' | 'removed' } & OldChange<'invited' | 'added' | 'joined' | 'removed'>)
  /** `owner`: the new owner, after the owner has left. */
  | ({ change: 'left'; owner?: string } & OldChange<'left'>)
  | ({ change: 'described'; description: string } & OldChange<'described'>)
  | ({ change: 'role'; role: Role } & OldChange<'role'>)
  | ({ change: 'policy'; policy: Policy[] } & OldChange<'policy'>)
);

/** A change of a group, which is a message of its conversation. */
export type Member = Change & OldMember & {
  id: string;
  conversation: string;
  seq: number;
  group: string;
  group_name?: string;
  /** The user who made the change. */
  by: string;
  sent_at: number;
  history?: true;
};

/** A part of a conversation's history. */
export type Entry = Message | Member;

/** The place of a send in its conversation. */
export type Committed = Target & OldCommitted & { id: string; conversation: string; seq: number; sent_at: number; durability?: 'guaranteed' };

/** A send that is durable on the server. */
export type Sent = Committed &
  OldSent & {
    /** Members who can read it only on devices that are in use now, or once another member is online. */
    without_keys?: string[];
    first_keys?: FirstKey[];
  };

/** A member who has not signed in yet. Whoever has invited them or runs the server may be able to read what they get. */
export type FirstKey = { user: string; held_by_server: boolean };

/** A send that the server has taken, but has not committed in its conversation. */
export type Taken = Target & { id: string };

/** A refusal, with the code and the name of the protocol's section 11. */
export interface Refusal extends OldRefusal {
  code: number;
  name: string;
  retryable: boolean;
  /** 0: the client chooses. */
  retry_after_ms: number;
  /** Says what is wrong with a command that no server would accept. */
  reason?: string;
}

/** A send that has failed for good. */
export type Failed = Target & Refusal & { id?: string };

export interface Flags {
  muted: boolean;
  pinned: boolean;
  archived: boolean;
  /** The user has blocked the other member of a direct conversation. */
  blocked: boolean;
}

/**
 * The start of a conversation's last message: a text, a message of another kind, or a change of a group. An encrypted
 * message has the kind 2 until this device has its text. `doubtful` is that of {@link Message}.
 */
export type Last = { from: string; sent_at: number } & (
  | { text: string; doubtful?: true }
  | { text: null; kind: number }
  | ({ text: null } & Change)
);

/** A row of the list of conversations. A direct conversation has `with`, a group `group` and `name`. */
export type Summary = ({ with: string } | { group: string; name: string }) &
  Flags &
  OldSummary & {
    conversation: string;
    standing: 'member' | 'invited' | 'gone';
    /** The last message that the user may see. */
    seq: number;
    read: number;
    /** Number of messages of others after `read`. */
    unread: number;
    last: Last;
  };

/** The last messages that somebody has received and read. */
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
  /** Number of members who should have it, without its author. */
  members: number;
  by: ({ user: string } & Marks)[];
}

export interface Group extends OldGroup {
  group: string;
  name: string;
  description: string;
  policy: Policy[];
  created_at: number;
  members: number;
  invited: number;
  /** Role of the user who asks. */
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

export interface Settings extends OldSettings {
  read_receipts: boolean;
  last_seen: 'everybody' | 'contacts' | 'nobody';
  typing: boolean;
}

export interface PresenceState extends OldPresence {
  user: string;
  online: boolean;
  /** Null for a user who is online or does not show it. */
  last_seen: number | null;
}

export interface Device extends OldDevice {
  device: string;
  label: string | null;
  online: boolean;
  registered_at: number;
  /** Exact to a minute. */
  last_login: number;
  /** This device. */
  current: boolean;
}

/** All events, by name. `Reference` is the type of what comes back with the outcome of a send. */
export interface JsonEvents<Reference = unknown> extends EncryptionEvents, EncryptionAnswers {
  ready: { user: string; device: string };
  synced: Record<string, never>;
  sent: Sent & { ref?: Reference };
  accepted: Taken & { ref?: Reference };
  queued: Taken & { ref?: Reference };
  message: Message;
  /** A message that was `waiting` or had `no_key` has its final content. It comes again after a restart until it is processed. */
  decrypted: Message;
  member: Member;
  history_end: With & { count: number; more: boolean };
  conversations: { items: Summary[]; next: string | null };
  conversation: { conversation: string; read: number; unread: number; at: number } & Flags;
  receipt: { conversation: string; user: string; at: number } & Marks;
  group_receipt: {
    conversation: string;
    group: string;
    /** The user's newest message. */
    seq: number;
    /** Number of members who have received it. */
    delivered: number;
    /** Number of members who have read it. */
    read: number;
    members: number;
    /** The last messages that all members have received and read. */
    everybody: Marks;
    at: number;
  };
  receipts: Receipts;
  group: Group | { group: string };
  roster: { group: string; items: RosterItem[]; next: string | null };
  presence: PresenceState;
  typing: { conversation: string; user: string; on: boolean };
  settings: Settings & { at?: number };
  devices: { items: Device[] };
  done: Record<string, never>;
  gap: { first: number; last: number };
  restored: Record<string, never>;
  error: Refusal | (Failed & { ref?: Reference });
  disconnected: Record<string, never>;
}

/** An event as `iris chat --json` writes it. */
export type JsonEvent<Reference = unknown> = {
  [Name in keyof JsonEvents]: Record<Name, JsonEvents<Reference>[Name]>;
}[keyof JsonEvents];

/** Names the conversation of a message. */
export function withOf(entry: Entry): With {
  if ('change' in entry) return { group: entry.group };
  return entry.group === undefined ? { with: entry.to ?? entry.from } : { group: entry.group };
}

/** The event for a message or a change of a group. */
export function entryEvent(entry: Entry): { name: 'message'; value: Message } | { name: 'member'; value: Member } {
  return 'change' in entry ? { name: 'member', value: entry } : { name: 'message', value: entry };
}

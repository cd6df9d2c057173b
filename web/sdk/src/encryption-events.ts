// Generated from `crates/client-json`. Do not edit; run `UPDATE_TYPESCRIPT=1 cargo test -p iris-client-json typescript`.

/** The events about end-to-end encryption. */

import type { Device, FirstKey, Target, With } from './events.js';

/** Events about encryption that come without a question. None of them is delivered again after a restart. */
export interface EncryptionEvents {
  /** A device has signed in as the user and asks for approval. */
  approval_requested: { device: string };
  /** The user's device list has changed, or a device no longer asks for approval. */
  devices_changed: { added: Array<string>; removed: Array<string> };
  /** The server had only `left` one-time prekeys of this device. The client refills them by itself. */
  prekeys_low: { left: number };
  contact_changed: {
    user: string;
    added: Array<string>;
    removed: Array<string>;
    trust: Trust;
    /** `true` if messages to the contact wait until the user accepts the new identity. */
    blocks_sending: boolean;
  };
  /** A contact has a new identity, and so a new safety number. */
  identity_changed: { user: string; blocks_sending: boolean };
  alarm: Alarm;
  send_waits: SendWaits;
  /** The messages of a conversation are encrypted from `seq` on, for good. */
  encrypted: With & { seq: number; conversation: string };
  /** This device has first seen the members of a group in a list that `user` has signed, and takes that list on trust. */
  members_confirmed: { group: string; user: string };
}

/** Answers to the questions about encryption. */
export interface EncryptionAnswers {
  encryption: EncryptionStatus & {
    /** Number of received messages that wait for their keys. Only in the answer to the command. */
    undecrypted?: number;
  };
  device_keys: { items: Array<DeviceKeys> };
  recovery_key: { key: string };
  contact: Contact;
  conversation_encryption: ConversationEncryption;
}

/** The answer to the command `encryption`. */
export type EncryptionSummary = EncryptionStatus & {
  /** Number of received messages that wait for their keys. Only in the answer to the command. */
  undecrypted: number;
};

/** Sign of an attack. The user has to be told. `name` is for programs, and `reason` is a sentence for the user. */
export interface Alarm {
  name: 'device_list_forked' | 'device_list_cut' | 'invalid_key_event' | 'forged_message' | 'plain_text' | 'transcript_mismatch' | 'not_admitted';
  reason: string;
  user: string;
  conversation?: string;
  seq?: number;
  key_event?: number;
}

/** The keys of another user. */
export interface Contact {
  user: string;
  /** 12 groups of five digits. Both users see the same. */
  safety_number: string;
  devices: Array<string>;
  trust: Trust;
  /** `true` if messages to the contact wait until the user accepts the new identity. */
  blocks_sending: boolean;
}

/** The state of a conversation's encryption. */
export type ConversationEncryption = With & {
  conversation: string;
  /** The first `seq` that has to be encrypted. `null` if the conversation is not encrypted yet. */
  encrypted_from: number | null;
  /** The user has chosen to write plain text here. */
  allows_plain: boolean;
  /** Members who have no device that can decrypt. */
  without_keys: Array<string>;
  /** Members who have only an invitation key. They are not in `without_keys`. */
  first_keys?: Array<FirstKey>;
  /** Users in the server's roster whom no member has admitted. They get no keys. */
  not_admitted: Array<string>;
  /** Readers for whom messages wait until one of them is admitted. Show them among the members, even if the roster lacks them. */
  unconfirmed: Array<string>;
  /** The other user in whose signed list this device has first seen the group's members. */
  confirmed_by?: string;
  /** Number of received messages that wait for their keys. */
  undecrypted: number;
};

/** One of the user's devices, and its relation to the device list. `session` is `null` if the server has ended it. */
export interface DeviceKeys {
  device: string;
  state: 'approved' | 'asks_for_approval' | 'without_keys';
  current: boolean;
  session: Device | null;
}

/** Ability of this device to encrypt and decrypt. Unless it is `ready`, messages wait in the outbox and at the server. */
export type EncryptionStatus =
  | { status: 'setting_up' }
  /** The ways in are `code`, typed on one of the `approvers`, the recovery key, and an identity reset. */
  | { status: 'waiting_for_approval'; code: string; approvers: Array<string>; has_recovery_key: boolean }
  | { status: 'ready'; has_recovery_key: boolean }
  /** The device was approved, and no longer is. `identity_reset` is `true` if a reset of the user's identity has removed it. */
  | { status: 'removed'; identity_reset: boolean };

/** Reason why a message stays in the outbox. `name` is for programs, and `reason` is a sentence for the user. */
export type SendWaits = Target & {
  /** The `number` of the send. */
  outbox_number: number;
  name: 'no_keys' | 'identity_changed' | 'not_approved' | 'not_admitted' | 'unconfirmed';
  reason: string;
  user?: string;
  /** With `no_keys` and no `user`: the server is too old to encrypt. */
  old_server?: true;
};

/** Certainty that a contact's device list is the right one. */
export type Trust = 'not_compared' | 'compared' | 'changed';

/** Users of a conversation whose clients do not encrypt. `reason` is a sentence for the user. */
export type CannotRead = With & {
  conversation: string;
  users: Array<string>;
  /**
   * `true` if the conversation is encrypted already, so that messages leave all the same. Otherwise they wait until these
   * users have keys, or until `allow_plain` decides.
   */
  encrypted: boolean;
  reason: string;
};

/** All places in a conversation at which a user's keys have changed. The list replaces the one before. */
export type KeysChanged = With & { conversation: string; changes: Array<KeyChange> };

/** The place of a line about changed keys: before the first entry with `seq > after` and `sent_at > at`, or else at the end. */
export interface KeyChange {
  /** A member, a former member, or the user of this device. */
  user: string;
  at: number;
  after: number;
  /** The new keys lack earlier messages that the user had. This and the following fields are only on a user's last change. */
  past_closed?: boolean;
  /** The command `agree` can give such messages back. */
  can_agree?: boolean;
  /** The users whom the new keys have added. They lack the same messages, and an agreement covers them. */
  added?: Array<string>;
  /** The member who has given earlier messages back. */
  agreed_by?: string;
  /** The messages behind this `seq` and up to `after` have never reached the user, whatever later receipts say. */
  undelivered_after?: number;
}

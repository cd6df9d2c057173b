/** What went wrong, in sentences for the people who use the page. */

/** By the stable words of the protocol (section 11) and of the SDK. */
const SENTENCES: Record<string, string> = {
  bad_frame: 'The server could not read that. Load the page again.',
  unknown_opcode: 'This server cannot do that yet.',
  unsupported_version: 'Iris was updated. Load the page again.',
  wrong_state: 'That came at the wrong moment. Try again.',
  timed_out: 'The server did not answer in time. Try again.',
  bad_token: 'Your sign-in link is not valid any more.',
  token_expired: 'Your sign-in link has run out.',
  token_revoked: 'Your sign-in link is not valid any more.',
  wrong_device: 'Your sign-in link was made for another device.',
  stale_timestamp: 'The clock of this device is wrong. Trying again with the time of the server.',
  nonce_replayed: 'Signing in did not work. Trying again.',
  replaced: 'This device is connected from another place.',
  invalid_name: 'This name is not possible. Names have 1 to 64 letters, digits or . _ @ + -',
  too_many_devices: 'You have as many devices as allowed. Revoke one that you no longer use.',
  device_revoked: 'This browser was signed out from another device.',
  unknown_device: 'This device is gone already.',
  invalid_body: 'This message is empty or too long.',
  id_conflict: 'This message was sent before with another text.',
  id_too_old: 'This message waited too long to be sent. Send it again.',
  id_in_future: 'The clock of this device is wrong. Try again.',
  out_of_order: 'An earlier message has to go first. Try again.',
  invalid_id: 'This message could not be sent. Send it again.',
  expired: 'This message waited too long to be sent. Send it again.',
  cursor_ahead: 'The server was restored from a backup. Load the page again.',
  cursor_invalid: 'The server was restored from a backup. Load the page again.',
  not_member: 'You are not in this group.',
  group_full: 'This group is full.',
  not_allowed: 'Only those who lead this group may do that.',
  unknown_member: 'This person is not in the group.',
  not_accepted: 'They do not take your messages.',
  unknown_conversation: 'There is no such chat.',
  invalid_group: 'This name or description is too long for a group, or has characters that cannot be used.',
  unknown_user: 'Nobody on this server has this name, or that account is closed.',
  busy: 'Too much is waiting at the moment. Try again soon.',
  storage_full: 'The server has no room for new messages. Tell whoever runs it. Your message is kept.',
  data_corrupt: 'The server cannot read a part of its data. Tell whoever runs it.',
  draining: 'The server is restarting. Try again soon.',
  unavailable: 'The server cannot be reached. Try again soon.',
  rate_limited: 'That was too often in a short time. Try again in a minute.',
  not_replicated: 'The message is stored, but not on every machine yet. Trying again.',
  keys_changed: 'The people or devices in this chat have just changed. Try again.',
  device_list_changed: 'Your devices have just changed. Try again.',
  parts_missing: 'The connection was interrupted. Try again.',
  encryption_required: 'Only encrypted messages are accepted here.',
  too_many_keys: 'The server has no room for more of your keys.',
  wrong_code: 'That is not the code of your new device. Look at its screen again.',
  wrong_recovery_key: 'This is not your recovery key. Look again at what you typed.',
  no_recovery_key: 'You have no recovery key. Approve this browser on another device, or start over.',
  has_recovery_key: 'You have a recovery key, and only that key can replace it.',
  not_approved: 'This browser is not approved yet.',
  no_such_device: 'This device does not wait for approval any more.',
  device_list_unusable: 'Your list of devices is full, or the server shows another one. Start over with new keys.',
  no_keys: 'They are not set up for encrypted messages yet.',
  safety_number_changed: 'The safety number has just changed. Compare the new one.',
  already_encrypted: 'This chat is encrypted, and stays so.',
  unconfirmed: 'First check who is in this group: open the lock at the top of the chat.',
  keys_unavailable: 'This browser cannot write in this chat yet. Try again when another member has been online.',
  bad_command: 'Iris cannot take this. Look again at what you typed: it may be too long or too short, or have an invisible character that hides or reverses text.',
  closed: 'Iris was closed in this tab. Load the page again.',
  database_failed: 'This browser cannot keep your messages: its storage is full, switched off or was deleted.',
  unsupported: 'This server cannot do that yet.',
};

const UNKNOWN = 'Something went wrong. Load the page again.';

/** A sentence for a word of the protocol or of the SDK. */
export function explainCode(code: string): string {
  return SENTENCES[code] ?? UNKNOWN;
}

/** Returns the stable word of something thrown. Empty for what is not of the protocol or the SDK. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** A sentence for anything thrown. The browser's own words are for the console. */
export function explain(error: unknown): string {
  const code = codeOf(error);
  if (!(code in SENTENCES)) console.error('iris:', error);
  return explainCode(code);
}

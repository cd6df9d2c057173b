/**
 * Iris for TypeScript.
 *
 * ```ts
 * const iris = await Iris.connectUnnamed({ url: 'wss://chat.example/ws', user: 'alice', token });
 * iris.on('message', (message) => console.log(message.from, message.text));
 * const { done } = await iris.send({ to: 'bob', text: 'hello' });
 * await done;
 * ```
 *
 * Events and their fields have the names of `docs/reference/chat-json.md`.
 *
 * Guarantees, the same as those of the Rust SDK, because both run the same rules:
 *
 * - Messages are encrypted end to end, unless the option `encryption` is `false`. A user's first device needs nothing for
 *   that. A further one waits until it is approved: see `iris.state.encryption` and `iris.encryption`.
 * - Nothing falls back to plain text by itself. If the server or a recipient cannot encrypt, a send waits with the event
 *   `send_waits`, until they can or `iris.encryption.allowPlain` is called.
 * - A send that resolved is in the local database. It is tried with the same id until the server has answered for good,
 *   over reconnects and reloads.
 * - A message is stored before it is acknowledged to the server. The application gets it once, and has processed it when
 *   its handlers have returned. If the page dies before that, the application gets it again at the next start.
 *   `(conversation, seq)` identifies it.
 * - The messages of a conversation come ascending by `seq`.
 * - Tabs of one browser profile with the same user and device share one connection. Each of them gets every event once,
 *   also when the tab that holds the connection is closed.
 */

export type { Answered } from './answers.js';
export { machineCommands, outgoing, type Body, type Peer, type Reader } from './deprecated.js';
export type { Encryption } from './encryption.js';
export type { CannotRead, KeyChange, KeysChanged } from './encryption-events.js';
export { IrisError, type LocalCode } from './error.js';
export type { ExportCounts, ExportOptions, ExportProgress } from './export.js';
export type { Groups, NewGroup, Presence } from './features.js';
export type { Files } from './files.js';
export type { Fetch } from './files/remote.js';
export { createInvitation, type Invitation } from './invitation.js';
export { Iris } from './iris.js';
export type { Gallery } from './search.js';
export type { Sending } from './sends.js';
export type * from './items.js';
export type { Load, QuietHours, QuietSpan, Webhook, WebhookChange, WebhookEntry, WebhookNotice, WebhookRefusal, ZoneOffset } from './later-events.js';
export type { BroughtBack, LossEnded, Losses, Lost, Repeated } from './losses.js';
export { loadMachine } from './machine.js';
export type { NoticeTypes } from './notices.js';
export type { Options, UnnamedOptions } from './options.js';
export type { MessagePointer } from './pointer.js';
export { isVote } from './polls.js';
export { isQuiet, type Quiet } from './quiet-hours.js';
export { newRecoveryKey } from './recovery.js';
export type { Position, Timeline, TimelineQuestion, TimelineState } from './timeline.js';
export type * from './transfers.js';
export type { OpenSocket, SocketLike } from './transport.js';
export type * from './types.js';
export { reportText, type AbuseReport } from './reports.js';
export type { Webhooks } from './webhooks.js';
export { apiKeyLogin, type ApiKeyLogin, type ApiKeyOptions } from './api-key.js';
export type { OpenGroup, OpenGroups, Organisation } from './organisation.js';

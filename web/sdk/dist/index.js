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
export { machineCommands, outgoing } from './deprecated.js';
export { IrisError } from './error.js';
export { createInvitation } from './invitation.js';
export { Iris } from './iris.js';
export { loadMachine } from './machine.js';
export { isVote } from './polls.js';
export { isQuiet } from './quiet-hours.js';
export { newRecoveryKey } from './recovery.js';
export { reportText } from './reports.js';
export { apiKeyLogin } from './api-key.js';

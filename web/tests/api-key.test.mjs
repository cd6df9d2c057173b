// A bot that logs in with its API key.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { apiKeyLogin } from '../sdk/dist/index.js';
import { closeAll, connect, live, next, reach } from './sdkclient.mjs';
import { Server } from './server.mjs';

const LIMIT = { timeout: 60_000 };
let server;

before(async () => {
  server = await Server.start();
});

after(async () => {
  await closeAll();
  await server.stop();
});

function connectBot(key) {
  const login = apiKeyLogin({ url: server.socket, key });
  return connect(server, login.user, 'runner', { token: () => login.token('runner') });
}

async function reasonToStop(iris) {
  return (await reach(iris, ({ status }) => status === 'stopped')).reason;
}

test('a bot gets a new token for each connection, and stops when its key is revoked', LIMIT, async () => {
  const key = await server.admin('bot', 'create', 'ci', '--scope', 'chat');
  const [bot, bob] = await Promise.all([connectBot(`\ufeff${key}\r\n\r\n`), connect(server, 'bob', 'phone')]);
  await Promise.all([bot, bob].map(live));
  await server.kill();
  // The server makes a new secret, which ends all tokens.
  rmSync(server.ready.secret_file);
  await server.start();
  const arrived = next(bob, 'message');
  await bot.send({ to: 'bob', text: 'Build 812 failed' });
  const message = await arrived;
  assert.deepEqual([message.from, message.text, message.encrypted], ['ci', 'Build 812 failed', true]);

  const { keys } = JSON.parse(await server.admin('bot', 'list', '--json'));
  await server.admin('bot', 'revoke-key', 'ci', keys[0].id);
  assert.equal((await reasonToStop(bot)).code, 'token_revoked');
  const reason = await reasonToStop(await connectBot(key));
  assert.equal(reason.code, 'token_revoked');
  assert.match(reason.message, /wrong, revoked or expired/);
});

test('a key without the scope, and a text that is no key, are explained', LIMIT, async () => {
  const key = await server.admin('bot', 'create', 'reader', '--scope', 'users:read');
  assert.match((await reasonToStop(await connectBot(key))).message, /lacks the scope `chat`/);
  for (const text of ['', 'iris_', key.slice(0, 22), key.slice(5), `${key}!`]) {
    assert.throws(() => apiKeyLogin({ url: server.socket, key: text }), { code: 'bad_command', message: /not an API key/ });
  }
});

// The state directory: its lock, its rights, its owner, and what it refuses.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import { Iris } from '@iris/sdk';
import { answerId } from '../../sdk/dist/answers.js';
import { isStored, newStateDirectory, openDatabase } from '../profiles.mjs';

/** Options of a client that never reaches a server. */
const OFFLINE = { url: 'ws://127.0.0.1/ws', user: 'bot', device: 'one', token: () => Promise.reject(new Error('offline')) };
const modeOf = (path) => statSync(path).mode & 0o777;
const argumentsFor = (program) => ['--input-type=module', '--eval', program];
const inNewProcess = (program) => execFileSync(process.execPath, argumentsFor(program), { cwd: import.meta.dirname, encoding: 'utf8' }).trim();

test('importing the package touches no global, and loads no SQLite', () => {
  const changed = inNewProcess(`
    const look = () => new Map(Reflect.ownKeys(globalThis).map((key) => [key, Object.getOwnPropertyDescriptor(globalThis, key)]));
    // Node replaces the getter of a global by its value when it is first read.
    void [TextEncoder, TextDecoder];
    // The first look makes Node load parts of itself, which add globals.
    look();
    const before = look();
    await import('@iris/sdk');
    const differs = ([key, { value, get }]) => !before.has(key) || !Object.is(before.get(key).value, value) || before.get(key).get !== get;
    const sqlite = process.moduleLoadList.filter((name) => name.includes('sqlite'));
    console.log(JSON.stringify([[...look()].filter(differs).map(([key]) => String(key)), sqlite]));
  `);
  assert.equal(changed, '[[],[]]');
});

test('without the option, or without the entry point for Node, the error says what to do', async () => {
  await assert.rejects(Iris.connect(OFFLINE), { code: 'unsupported', message: /option `state`/ });
  await assert.rejects(Iris.connect({ ...OFFLINE, state: '' }), { code: 'bad_command' });
  const refusal = (before, entry) => inNewProcess(`${before}
    const { Iris } = await import('${entry}');
    await Iris.connect({ user: 'bot', device: 'one', state: ${JSON.stringify(newStateDirectory())} }).catch(({ message }) => console.log(message));
  `);
  assert.match(refusal('', '../../sdk/dist/index.js'), /condition `node`/);
  assert.match(refusal('process.getBuiltinModule = () => undefined;', '@iris/sdk'), /Node 26 or later/);
});

test('only its owner can enter the directory', async () => {
  const state = join(newStateDirectory(), 'Grüße', 'with space');
  const iris = await Iris.connect({ ...OFFLINE, state });
  await iris.send({ to: 'anna', text: 'waits' });
  const files = readdirSync(state).sort().map((name) => [name, modeOf(join(state, name))]);
  assert.deepEqual([modeOf(state), files], [0o700, [['iris.sqlite', 0o600], ['iris.sqlite-wal', 0o600]]]);
  await iris.close(0);
  chmodSync(state, 0o750);
  await assert.rejects(Iris.connect({ ...OFFLINE, state }), { code: 'database_failed', message: /other users have access.*chmod/ });
});

test('a second client is refused, in this process and in another, until the first has ended', async () => {
  const state = newStateDirectory();
  const other = `
    import { Iris } from '@iris/sdk';
    const options = { user: 'bot', device: 'one', state: ${JSON.stringify(state)}, url: '${OFFLINE.url}', token: () => new Promise(() => {}) };
    const iris = await Iris.connect(options).catch(({ message }) => { console.log(message); process.exit(); });
    await iris.send({ to: 'anna', text: 'before the kill' });
    process.kill(process.pid, 'SIGKILL');
  `;
  const first = await Iris.connect({ ...OFFLINE, state });
  await assert.rejects(Iris.connect({ ...OFFLINE, state }), { code: 'database_failed', message: /another client uses this state directory/ });
  assert.match(inNewProcess(other), /another client uses this state directory/);
  await first.close(0);
  assert.equal(spawnSync(process.execPath, argumentsFor(other), { cwd: import.meta.dirname }).signal, 'SIGKILL');
  const last = await Iris.connect({ ...OFFLINE, state });
  assert.deepEqual((await last.outbox()).map(({ text }) => text), ['before the kill']);
  await last.close(0);
});

test('a directory keeps its device, and takes no other', async () => {
  const state = newStateDirectory();
  const names = [];
  for (const _ of ['first', 'again']) {
    const iris = await Iris.connectUnnamed({ ...OFFLINE, state });
    names.push(iris.device);
    await iris.close(0);
  }
  assert.equal(names[0], names[1]);
  for (const other of [{ device: 'two' }, { user: 'anna', device: names[0] }]) {
    await assert.rejects(Iris.connect({ ...OFFLINE, ...other, state }), { message: new RegExp(`belongs to the device ${names[0]} of bot`) });
  }
});

test('a file that is newer, foreign or no database is refused and left as it is', async () => {
  const changed = (statements) => (file) => {
    const database = new DatabaseSync(file);
    database.exec(statements);
    database.close();
  };
  const cases = [
    [changed('CREATE TABLE later (a); PRAGMA application_id = 0x49726973; PRAGMA user_version = 2'), /a newer version of Iris/],
    [changed('CREATE TABLE notes (a)'), /another program/],
    [(file) => writeFileSync(file, 'a secret text. '.repeat(100)), /iris\.sqlite: file is not a database$/],
  ];
  for (const [write, message] of cases) {
    const state = newStateDirectory();
    const file = join(state, 'iris.sqlite');
    mkdirSync(state, { mode: 0o700 });
    write(file);
    const before = readFileSync(file);
    await assert.rejects(Iris.connect({ ...OFFLINE, state }), { name: 'IrisError', message });
    assert.ok(readFileSync(file).equals(before));
  }
});

test('an erased message is in no file of the directory, while its client still runs', async () => {
  const profile = { state: newStateDirectory() };
  const database = await openDatabase(profile, 'bot', 'one');
  const name = { conversation: 'tea', seq: 1, id: 'one', from: 'anna' };
  await database.apply([{ type: 'put_received', offset: 1, event: { message: { ...name, text: 'hunter2', sent_at: 1 } } }]);
  assert.ok(await isStored(profile, 'hunter2'));
  await database.apply([{ type: 'erase', messages: [{ ...name, file: null }] }]);
  assert.equal(await isStored(profile, 'hunter2'), false);
  database.close();
});

test('each commit is synced to the disk', () => {
  const syncs = (commits) => {
    const program = `
      import { openDatabase } from '../profiles.mjs';
      const database = await openDatabase({ state: ${JSON.stringify(newStateDirectory())} }, 'bot', 'one');
      for (let offset = 1; offset <= ${commits}; offset += 1) await database.apply([{ type: 'set_cursor', offset, fingerprint: null }]);
    `;
    const { stderr } = spawnSync('strace', ['-e', 'trace=fsync,fdatasync', process.execPath, ...argumentsFor(program)], { cwd: import.meta.dirname, encoding: 'utf8' });
    return stderr.match(/sync\(\d+\)\s+= 0/g).length;
  };
  assert.ok(syncs(20) - syncs(0) >= 20);
});

test('the id of an answer never changes, or an upgraded bot would answer again', async () => {
  const message = { conversation: '07'.repeat(16), from: 'anna', id: '01900000-0000-7000-8000-000000000001', sent_at: 1_750_000_000_000 };
  assert.equal(await answerId(message, 0), '01977420-dc00-7ee4-b8c2-f71fb5f86211');
});

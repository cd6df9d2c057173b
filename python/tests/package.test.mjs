// Follows docs/build/python.md in an empty folder, and runs the tests of the package and the example bot with what that has installed.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { answersOnceDespiteKills, assertShort, startBot } from '../../web/tests/bots.mjs';
import { codeOf, emptyApp, ROOT } from '../../web/tests/outsider.mjs';
import { closeAll, connect, next } from '../../web/tests/sdkclient.mjs';
import { BINARY, Server } from '../../web/tests/server.mjs';

/** Limit of each test. The installations have none, because they compile. */
const LIMIT = { timeout: 900_000 };
const ENVIRONMENT = { CHECKOUT: ROOT, PATH: `${dirname(BINARY)}:${process.env.PATH}`, PYTHONDONTWRITEBYTECODE: '1' };
const code = (words) => codeOf('python.md', words);

/** Installs the package with these commands in an empty folder, and starts a server for it. */
async function install(t, commands) {
  const { folder, shell } = emptyApp(t, ENVIRONMENT);
  shell(commands);
  const server = await Server.start();
  t.after(() => closeAll().then(() => server.stop()));
  symlinkSync(server.directory, join(folder, 'iris-dev'));
  return { folder, shell, server };
}

async function runBot(t, { folder, shell, server }) {
  const write = (name, program) => writeFileSync(join(folder, name), program.replace('127.0.0.1:7443', server.ready.address));
  shell(code('create echo'));
  assertShort(code('bot.run()'));
  write('bot.py', code('bot.run()'));
  await answersOnceDespiteKills(server, 'anna', () => startBot(t, folder, code('python bot.py')));
  shell(code('create backup'));
  write('script.py', code('async with'));
  assert.equal(shell('.venv/bin/python script.py'), '1\n');
}

async function runExample(t, { folder, shell, server }) {
  const [, commands] = readFileSync(join(ROOT, 'examples/bot/README.md'), 'utf8').match(/^```sh\n(.*?)\n```$/ms);
  const [prepare, start] = commands.split('\n');
  shell(prepare);
  const bot = startBot(t, folder, `${start} --server ${server.ready.address}`, ENVIRONMENT);
  const ben = await connect(server, 'ben', 'phone');
  const ask = async (target, text) => {
    const answer = next(ben, 'message');
    await ben.send({ ...target, text });
    return (await Promise.race([answer, bot.failure])).text;
  };
  assert.match(await ask({ to: 'dicebot' }, '!help'), /!roll/);
  assert.equal(await ask({ to: 'dicebot' }, '!roll 3d1'), '🎲 1 + 1 + 1 = 3');
  assert.match(await ask({ to: 'dicebot' }, '!roll 99d9999'), /20 dice/);
  for (const members of [['dicebot'], []]) {
    const joined = next(ben, 'member', ({ change }) => change === 'joined');
    const group = await ben.groups.create({ name: 'Table', members });
    if (members.length === 0) await ben.groups.invite(group, 'dicebot');
    await Promise.race([joined, bot.failure]);
    assert.equal(await ask({ group }, '!who'), '2 members: ben ★, dicebot');
  }
}

async function runPythonTests({ folder, server }) {
  const env = { ...process.env, ...ENVIRONMENT, IRIS_BINARY: BINARY, IRIS_DEV: server.directory };
  const words = ['-W', 'error', '-m', 'unittest', 'discover', '--verbose', '--start-directory', import.meta.dirname];
  const [status] = await once(spawn('.venv/bin/python', words, { cwd: folder, env, stdio: 'inherit' }), 'exit');
  assert.equal(status, 0);
}

test('the wheel', async (t) => {
  const app = await install(t, code('pip wheel'));
  assert.match(readdirSync(join(app.folder, 'wheels')).join(), /^iris_chat-[\d.]+-cp315-abi3-\w+\.whl$/, 'one wheel, which needs no other');
  assert.match(app.shell('.venv/bin/pip show --files iris-chat'), /iris_chat\/py\.typed/);
  await t.test('runs the bot of the manual', LIMIT, (t) => runBot(t, app));
  await t.test('runs the example bot', LIMIT, (t) => runExample(t, app));
  await t.test('passes the tests in Python', LIMIT, () => runPythonTests(app));
});

test('the package from a git URL', async (t) => {
  const app = await install(t, code('git+'));
  await t.test('runs the bot of the manual', LIMIT, (t) => runBot(t, app));
});

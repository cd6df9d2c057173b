// Programs that were written for earlier releases of the SDK compile and run unchanged.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { build } from 'esbuild';
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { WebSocket } from 'ws';
import { fileOf, releases } from './fixtures.mjs';
import { Server } from './server.mjs';

const LIMIT = { timeout: 60_000 };
const PROJECT = new URL('programs.tsconfig.json', import.meta.url).pathname;
/** Another SDK, to try a new program with its own release: `IRIS_BINARY=… IRIS_SDK=…/dist/index.js`. */
const SDK = `file://${process.env.IRIS_SDK ?? new URL('../sdk/dist/index.js', import.meta.url).pathname}`;
let server;

globalThis.IDBKeyRange = IDBKeyRange;
before(async () => {
  server = await Server.start();
});
after(() => server.stop());

async function load(file) {
  const sdk = { name: 'sdk', setup: ({ onResolve }) => onResolve({ filter: /^@iris\/sdk$/ }, () => ({ path: SDK, external: true })) };
  const { outputFiles } = await build({ entryPoints: [file], bundle: true, format: 'esm', write: false, plugins: [sdk] });
  const program = `${outputFiles[0].text}//# sourceURL=${file}`;
  return import(`data:text/javascript;base64,${Buffer.from(program).toString('base64')}`);
}

/** Returns options that every release knows. */
async function optionsOf(user) {
  const token = await server.token(user);
  return { url: server.socket, user, device: 'program', token: () => token, indexedDB: new IDBFactory(), locks: null, openSocket: (url) => new WebSocket(url) };
}

test('the programs of all releases compile', LIMIT, () => {
  const tsc = new URL('../node_modules/typescript/bin/tsc', import.meta.url).pathname;
  const { status, stdout } = spawnSync(process.execPath, [tsc, '--project', PROJECT], { encoding: 'utf8' });
  assert.equal(status, 0, stdout);
});

for (const release of releases) {
  test(`the program of release ${release} runs`, LIMIT, async () => {
    const { run } = await load(fileOf(release, 'typescript/program.ts'));
    await run(await optionsOf(`alice${release}`), await optionsOf(`bob${release}`), assert.deepEqual);
  });
}

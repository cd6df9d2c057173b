// The scenarios in `docs/scenarios`: commands and the events that must follow. They run against the Rust SDK, through
// `iris chat --json`, and against the TypeScript SDK. A new feature gets steps there, and a method of the TypeScript SDK a line in
// `typescriptdevice.mjs`.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { RustDevice } from './rustdevice.mjs';
import { Server } from './server.mjs';
import { TypeScriptDevice } from './typescriptdevice.mjs';

const FOLDER = new URL('../../docs/scenarios/', import.meta.url);
const STEP_MS_MAX = 15_000;
let server;

before(async () => {
  server = await Server.start();
});

after(() => server.stop());

for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.json'))) {
  const { steps } = JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8'));
  for (const [sdk, Device] of [['rust', RustDevice], ['typescript', TypeScriptDevice]]) {
    test(`${file} with the SDK in ${sdk}`, { timeout: 120_000 }, () => run(steps, Device, `${sdk}-${file.replace('.json', '')}`));
  }
}

async function run(steps, Device, suffix) {
  const devices = new Map();
  // Each run has its own users: names in commands get a suffix, which is removed from events.
  const named = new Map();
  const bound = new Map();
  try {
    for (const [at, { on, start, do: command, expect }] of steps.entries()) {
      const [user, name] = on.split('/');
      if (start) {
        for (const known of ['alice', 'bob', 'carol']) named.set(known, `${known}-${suffix}`);
        devices.set(on, await Device.start(server, named.get(user), name));
      } else if (command) {
        devices.get(on).command(outwards(command, named, bound));
      } else {
        const [event] = Object.keys(expect);
        const waiting = devices.get(on).next(event);
        const found = await within(waiting, () => `step ${at + 1}: ${on} waits for ${event}; it has ${devices.get(on).describe()}`);
        matches(inwards(found, named), expect[event], bound, `step ${at + 1}, ${on}, ${event}`);
      }
    }
  } finally {
    await Promise.all([...devices.values()].map((device) => device.stop()));
  }
}

/** Replaces names, and values with a dollar by those of earlier events. */
function outwards(value, named, bound) {
  if (typeof value === 'string') return value.startsWith('$') ? bound.get(value) : (named.get(value) ?? value);
  if (Array.isArray(value)) return value.map((item) => outwards(item, named, bound));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, outwards(item, named, bound)]));
}

function inwards(value, named) {
  if (typeof value === 'string') return [...named].find(([, long]) => long === value)?.[0] ?? value;
  if (Array.isArray(value)) return value.map((item) => inwards(item, named));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, inwards(item, named)]));
}

/** Checks that an event has the expected values. It may have more. */
function matches(found, wanted, bound, where) {
  if (typeof wanted === 'string' && wanted.startsWith('$')) {
    if (bound.has(wanted)) assert.deepEqual(found, bound.get(wanted), `${where}: ${wanted}`);
    else assert.ok(found !== undefined && found !== null, `${where}: ${wanted} is not told`);
    bound.set(wanted, found);
  } else if (Array.isArray(wanted)) {
    assert.equal(found?.length, wanted.length, where);
    wanted.forEach((item, at) => matches(found[at], item, bound, `${where}[${at}]`));
  } else if (wanted !== null && typeof wanted === 'object') {
    for (const [key, item] of Object.entries(wanted)) matches(found?.[key], item, bound, `${where}.${key}`);
  } else {
    assert.deepEqual(found, wanted, where);
  }
}

async function within(work, what) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(what())), STEP_MS_MAX);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}

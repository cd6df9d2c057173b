// `cargo xtask bench long-export [MESSAGES]`: the peak memory in which `iris chat --json` exports an encrypted chat, against that for a
// tenth of the messages. It fails above the budget.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { sendTexts } from './measuring.mjs';
import { RustDevice } from './rustdevice.mjs';
import { Server } from './server.mjs';

const MESSAGES = Number(process.argv[2] ?? 100_000);
const RATIO_MAX = 1.5;
const IN_FLIGHT = 16;
assert.ok(Number.isInteger(MESSAGES / 10) && MESSAGES > 0, 'usage: long-export.mjs [MESSAGES], a multiple of 10');

/** Returns the MiB of a new device that exports a chat of this length, which it has to fetch and decrypt. */
async function measure(count) {
  const server = await Server.start();
  try {
    const texts = Array.from({ length: count - 1 }, (_, at) => `message ${at} of an ordinary length, with some words in it`);
    await sendTexts(server, 'bob', 'alice', ['Hello'], 1);
    await sendTexts(server, 'alice', 'bob', texts, IN_FLIGHT);
    const device = await RustDevice.start(server, 'alice', 'exporter');
    device.command({ export: { with: 'bob', path: join(server.directory, 'chat.zip') } });
    const { bytes, counts } = await device.next('exported');
    const mebibytes = device.peakMebibytes();
    await device.stop();
    console.log(`${count} messages: ${mebibytes.toFixed(1)} MiB of memory for a file of ${bytes} bytes`);
    assert.equal(counts.messages, count, JSON.stringify(counts));
    return mebibytes;
  } finally {
    await server.stop();
  }
}

const short = await measure(MESSAGES / 10);
const ratio = (await measure(MESSAGES)) / short;
console.log(`ratio ${ratio.toFixed(2)}`);
assert.ok(ratio <= RATIO_MAX, `the budget is ${RATIO_MAX}`);

// The organisation's bot in Node: `echo.mjs SDK ADDRESS TASK`, where SDK is the folder `dist`. It runs until it is killed.
//
//     hang     answers "hello", and never finishes with the next message
//     write    puts a message into its outbox, and prints its timeline
//     show     prints its timeline
//     answer   answers every message
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const [sdk, address, task] = process.argv.slice(2);
const { apiKeyLogin, Iris } = await import(pathToFileURL(`${sdk}/node/index.js`));
const login = apiKeyLogin({ url: `wss://${address}/ws`, key: readFileSync('node.key', 'utf8') });
const iris = await Iris.connectUnnamed({ ...login, state: 'node-server' });

/** @type {(message: { text?: string }) => Promise<void>} */
async function echo(message) {
  if (message.text === undefined) return; // The event `decrypted` follows.
  if (task === 'answer' || message.text === 'hello') {
    await iris.answer(message, `echo: ${message.text}`);
  } else {
    if (task === 'hang') console.log('hangs');
    await new Promise(() => undefined);
  }
}
iris.on('message', echo);
iris.on('decrypted', echo);
const off = iris.on('state', ({ status }) => {
  if (status !== 'live') return;
  off();
  console.log('live');
});

if (task === 'write') await iris.send({ to: 'alice', text: 'written offline' });
if (task === 'write' || task === 'show') console.log(JSON.stringify(await iris.items({ with: 'alice' })));

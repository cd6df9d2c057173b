// One person in Debian's WebKitGTK, who talks to somebody in Chromium.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join as joinPath } from 'node:path';
import { test } from 'node:test';
import { FIELD, openChat, say, waitForText } from './pages.mjs';
import { join, PASSWORD } from './people.mjs';
import { drawPicture } from './pictures.mjs';
import { WebKit } from './webkit.mjs';
import { server } from './world.mjs';

async function start(t, name, url) {
  const home = joinPath(server.directory, name);
  mkdirSync(home);
  const webkit = await WebKit.start(home);
  t.after(() => webkit.stop());
  await webkit.go(url);
  return webkit;
}

async function readsHistory(webkit) {
  await webkit.click('.chat-row', 'Bob');
  for (const text of ['Good morning', 'Hello from WebKit']) await webkit.find('.bubble-text', text);
  await webkit.find('.album article:nth-child(2) .picture:not(.is-preview) img');
}

test('in WebKit, a person signs in, sends texts and photos, looks at them, searches, and gets all back on an empty browser', { timeout: 300_000 }, async (t) => {
  const bob = await join(t, 'bob', 'Bob');
  const anna = await start(t, 'first', await server.admin('invite', '--user', 'anna', '--name', 'Anna'));
  await anna.type('[name=password]', `${PASSWORD}\n`);
  await anna.find('.sidebar:not(:has(.banner .spinner))');
  await openChat(bob, 'Anna');
  await say(bob, 'Good morning');
  await anna.click('.chat-row', 'Good morning');
  await anna.type(FIELD, 'Hello from WebKit\n');
  await waitForText(bob, 'Hello from WebKit');

  for (const [name, type] of [['site.jpg', 'image/jpeg'], ['plan.png', 'image/png']]) {
    const path = joinPath(server.directory, name);
    writeFileSync(path, await drawPicture(bob, 2_400, 1_800, type));
    await anna.type('.composer input[type=file]', path);
    await anna.click('dialog[open] button[type=submit]');
    await bob.getByLabel(`Open the picture ${name}`).waitFor();
  }
  await anna.reload();
  await readsHistory(anna);
  await anna.picture('a chat');
  await anna.click('.album .picture');
  // WebDriver can click before the first frame, in which the viewer measures its room.
  await anna.wait(() => document.querySelector('.viewer img')?.width > innerWidth / 2);
  await anna.click('.viewer [aria-label="Zoom in"]');
  await anna.wait(() => document.querySelector('.viewer img')?.width > innerWidth);
  await anna.picture('the viewer');
  await anna.click('.viewer [aria-label=Close]');
  await anna.type('.search input', 'morning good');
  await anna.find('.hit', 'Good morning');

  const again = await start(t, 'second', server.origin.replace('127.0.0.1', 'localhost'));
  await again.type('[name=user]', 'anna');
  await again.type('[name=password]', `${PASSWORD}\n`);
  await readsHistory(again);
});

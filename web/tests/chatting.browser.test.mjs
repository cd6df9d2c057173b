// Replies, reactions, edits, deletions, mentions, timers and the search, in browsers against the real server.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AXE, faults } from './axe.mjs';
import { PHONE } from './colleague.mjs';
import { fill } from './fill.mjs';
import { choose, chooseByKeys, longPress, menuEntry, message, pressOn, reach, reactByKeys, swipe, type } from './hands.mjs';
import { FIELD, createGroup, openChat, say, texts, waitForText, waitForTicks } from './pages.mjs';
import { join } from './people.mjs';
import { LIMIT, browser, server } from './world.mjs';

async function open(t, user, options) {
  const profile = await browser.profile({ permissions: ['clipboard-read', 'clipboard-write'], ...options });
  t.after(() => profile.close());
  await profile.addInitScript(AXE);
  return browser.open(profile, server, user);
}

/** Two people in their chat. `options` are for the second one's browser. */
async function pair(t, one, other, options) {
  const pages = [await open(t, one), await open(t, other, options)];
  await openChat(pages[0], other);
  await openChat(pages[1], one);
  return pages;
}

const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());
const has = (page, selector, text) => page.locator(selector, { hasText: text }).first().waitFor();
/** Waits until no part of the page has a text, including those for screen readers. */
const isNowhere = (page, text) => page.waitForFunction((gone) => !document.documentElement.outerHTML.includes(gone), text);

test('people reply, react, edit and delete, and a quote follows its message', LIMIT, async (t) => {
  const [alice, bob] = await pair(t, 'alice', 'bob');
  await say(alice, 'The password is **tulip**');
  await has(bob, '.bubble strong', 'tulip');
  await message(bob, 'password').hover();
  await bob.getByRole('button', { name: 'Reply', exact: true }).click();
  await type(bob, 'Wrong chat?');
  await has(alice, '.bubble .quote', 'The password is tulip');
  await alice.click('.bubble .quote');
  await has(alice, '.is-found', 'password');

  await choose(alice, 'Wrong chat?', '😮');
  await bob.getByRole('button', { name: '😮: alice' }).click();
  await has(alice, '.reaction[aria-pressed=true]', '😮2');
  await alice.click('.reaction');
  await bob.getByRole('button', { name: '😮: You', exact: true }).waitFor();

  // Escape ends the edit, and neither closes the chat nor sends.
  await alice.press(FIELD, 'ArrowUp');
  assert.equal(await alice.inputValue(FIELD), 'The password is **tulip**');
  await alice.press(FIELD, 'Escape');
  assert.equal(await alice.inputValue(FIELD), '');
  await alice.press(FIELD, 'ArrowUp');
  await type(alice, ' or rose');
  await has(bob, '.bubble:has(.bubble-edited)', 'tulip or rose');
  await has(bob, '.bubble .quote', /edited.*tulip or rose/);

  await choose(bob, 'password', 'Reply');
  await choose(alice, 'password', 'Delete for everybody');
  await alice.click('dialog button:text-is("Delete for everybody")');
  await has(bob, '.bubble-deleted', 'This message was deleted');
  await bob.waitForSelector('.composer-subject', { state: 'detached' });
  await alice.reload();
  for (const page of [alice, bob]) {
    await has(page, '.bubble .quote', 'Deleted message');
    assert.deepEqual(await texts(page), ['Wrong chat?']);
    await isNowhere(page, 'tulip');
    assert.doesNotMatch(await page.innerHTML('.conversation'), /tulip/);
  }
  await bob.getByLabel('Search chats').fill('tulip');
  await has(bob, '.hits-note', 'Nothing found');
  browser.assertNoErrors();
});

test('a deleted text leaves the live region, the list, the hits and every open view', LIMIT, async (t) => {
  const [author, reader] = await pair(t, 'regret', 'witness');
  await say(author, 'This stays');
  const views = {
    forward: (text) => choose(reader, text, 'Forward'),
    menu: (text) => message(reader, text).press('Enter'),
    hits: () => reader.getByLabel('Search chats').fill('secret').then(() => has(reader, '.hit', 'secret')),
    closed: () => reader.getByLabel('Search chats').fill('').then(() => openChat(reader, 'somebody')),
  };
  for (const [name, show] of Object.entries(views)) {
    const text = `tulip-${name}`;
    await say(author, `The secret is ${text}`);
    await has(reader, '[role=log]', text);
    await show(text);
    await choose(author, text, 'Delete for everybody');
    await author.click('dialog button:text-is("Delete for everybody")');
    for (const page of [author, reader]) await isNowhere(page, text);
  }
  await has(reader, '[role=log]', 'This stays');
  browser.assertNoErrors();
});

test('a mention has its display name in a quote, in the search and for a screen reader', LIMIT, async (t) => {
  const [nora, otto] = [await join(t, 'nbe', 'Nora Berg'), await join(t, 'oli', 'Otto Lind')];
  await nora.click('[aria-label="New chat"]');
  await nora.getByLabel('Name of a person', { exact: true }).fill('Otto');
  await nora.click('.pick:has-text("Otto Lind")');
  await say(nora, '**Thanks** @oli for the cake');
  await has(otto, '[aria-live="polite"]', 'Thanks @Otto Lind for the cake');
  await otto.click('.chat-row:has-text("Thanks @Otto Lind")');
  await choose(otto, 'cake', 'Reply');
  await type(otto, 'With pleasure, @olivia and I baked it');
  await has(nora, '.bubble .quote', 'Thanks @Otto Lind for the cake');
  await nora.getByLabel('Search chats').fill('otto');
  await has(nora, '.hit mark', 'Otto');
  await has(nora, '.hits-note', '1 message found');
  assert.equal(await nora.locator('.hit').count(), 1);
});

test('formatted, quoted, edited and found texts are never markup, and cause no request', LIMIT, async (t) => {
  const [carol, dave] = await pair(t, 'carol', 'dave');
  const requests = [];
  dave.on('request', (request) => request.url().includes('bait') && requests.push(request.url()));
  const code = '</pre><script>document.title="run"</script>\n\t<img src=/bait>';
  const shownByTyped = {
    '**<img src=/bait onerror="document.title=\'run\'">**': '<img src=/bait onerror="document.title=\'run\'">',
    '![bait](/bait.png) [label](javascript:alert(1))': '![bait](/bait.png) [label](javascript:alert(1))',
    '# <style>@import "/bait";</style> &lt;b&gt;': '# <style>@import "/bait";</style> &lt;b&gt;',
    [`\`\`\`html\n${code}\n\`\`\``]: code,
    // After 200 styles, the rest stays as it was typed.
    [`${'*a* '.repeat(2_000)}end`]: `${'a '.repeat(200)}${'*a* '.repeat(1_800)}end`,
  };
  for (const typed of Object.keys(shownByTyped)) await say(carol, typed);
  await waitForText(dave, 'a* end');
  assert.deepEqual(await texts(dave), Object.values(shownByTyped));
  await dave.getByLabel('Copy the code').click();
  await has(dave, '.toast', 'Copied');
  assert.equal(await clipboard(dave), code);

  await choose(dave, 'onerror', 'Reply');
  await type(dave, '> @carol <b>quoted</b>');
  await has(carol, 'blockquote:has(.mention.is-me)', '<b>quoted</b>');
  await dave.getByLabel('Search chats').fill('<img');
  await has(dave, '.hit mark', '<img');
  for (const page of [carol, dave]) {
    assert.equal(await page.locator('main :is(img, script, style, iframe, b, .bubble h1, .bubble a)').count(), 0);
    assert.doesNotMatch(await page.title(), /run/);
  }
  assert.deepEqual(requests, []);
  browser.assertNoErrors();
});

// Three browsers run, and axe checks eight screens twice.
test('in a group everything works by keyboard alone, and axe finds nothing', { timeout: 3 * LIMIT.timeout }, async (t) => {
  const [emil, fritz, gina] = [await open(t, 'emil'), await open(t, 'fritz'), await open(t, 'gina')];
  const found = [];
  const check = async (name, page = emil) => found.push(...(await faults(page, name)));
  await openChat(emil, 'gina');
  await createGroup(emil, 'Garden', ['fritz', 'gina']);
  await gina.click('.chat-row:has-text("Garden")');
  await gina.getByLabel('Info').click();
  await gina.getByLabel('Mute', { exact: true }).check();
  for (const key of ['Escape', 'Escape']) await gina.keyboard.press(key);
  await fritz.click('.chat-row:has-text("Garden")');
  await say(fritz, 'Buy my `seeds`!');
  await say(fritz, 'Who waters the *roses*?\n```\nmonday\n```\n> or never');

  await pressOn(emil, 'roses', 'r');
  await emil.keyboard.type('Ask @g');
  await has(emil, '[role=option][aria-selected=true]', 'gina');
  await check('completion');
  await emil.keyboard.press('Enter');
  await type(emil, 'please');
  await has(fritz, '.message:has(.quote) .bubble-text', 'Ask @gina please');
  await gina.getByLabel('You were mentioned').waitFor();
  await check('list', gina);

  await reactByKeys(emil, 'roses', 'tulip');
  await has(fritz, '.reaction', '🌷');
  await pressOn(emil, 'please', 'e');
  await check('edit');
  await type(emil, ', today');
  await has(fritz, '.bubble:has(.bubble-edited)', 'please, today');
  await check('messages', fritz);

  await chooseByKeys(emil, 'please', 'Who has read it');
  await has(emil, '[aria-label="Read by"]', 'fritz');
  await has(emil, '[aria-label="Delivered to"]', 'gina');
  await check('readers');
  await emil.keyboard.press('Escape');
  await emil.waitForSelector('article:focus');
  await emil.keyboard.press('Shift+F10');
  await check('menu');
  await reach(emil, menuEntry(emil, 'Copy text'), 'ArrowDown');
  for (const key of ['Enter', 'Escape']) await emil.keyboard.press(key);
  await has(emil, '.toast', 'Copied');
  assert.equal(await clipboard(emil), 'Ask @gina please, today');

  await chooseByKeys(emil, 'roses', 'Forward');
  await reach(emil, emil.getByRole('checkbox', { name: 'gina' }));
  await emil.keyboard.press('Space');
  await check('forward');
  await emil.keyboard.press('Enter');
  await has(gina, '.chat-row:not(:has-text("Garden"))', 'Who waters the roses?');
  await emil.waitForSelector('article:focus');
  await emil.keyboard.press('Escape');

  // Only an admin is offered the deletion of somebody else's message.
  await pressOn(fritz, 'please', 'Enter');
  assert.deepEqual(await fritz.locator('.menu-entry').allInnerTexts(), ['Reply', 'Copy text', 'Forward', 'Block emil', 'Report']);
  await chooseByKeys(emil, 'seeds', 'Delete for everybody');
  await reach(emil, emil.locator('dialog .button-danger'));
  await emil.keyboard.press('Enter');
  await has(fritz, '.bubble-deleted', 'emil deleted this message as an admin');

  await emil.keyboard.press('Control+k');
  await emil.keyboard.type('RÖSES');
  await emil.locator('.hit').nth(1).waitFor();
  await check('search');
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await emil.keyboard.press(key);
  await has(emil, '.is-found:focus', 'roses');
  assert.equal(found.join('\n'), '');
  browser.assertNoErrors();
});

test('on a phone a swipe replies and a long press opens the menu, with emoji in German', LIMIT, async (t) => {
  const laptop = await open(t, 'hans');
  const phone = await open(t, 'ines', { ...PHONE, locale: 'de-DE' });
  await openChat(laptop, 'ines');
  await say(laptop, 'Kommst du mit zum Essen?');
  await phone.tap('.chat-row');
  await swipe(phone, 'Kommst du');
  await has(phone, '.composer-subject', 'Antwort an hans');
  await phone.fill(FIELD, 'Gern');
  await phone.getByLabel('Senden').tap();
  await has(laptop, '.bubble:has(.quote)', 'Gern');
  await longPress(phone, 'Kommst du');
  const found = await faults(phone, 'menu');
  await menuEntry(phone, 'Alle Emojis').tap();
  await phone.getByLabel('Hautfarbe').selectOption('3');
  await phone.getByLabel('Emoji suchen').fill('daumen hoch');
  await has(phone, '.emoji-title', 'gefunden');
  found.push(...(await faults(phone, 'emoji')));
  await phone.getByRole('button', { name: 'Daumen hoch', exact: true }).tap();
  await has(laptop, '.reaction', '👍🏽');
  assert.equal(found.join('\n'), '');
  browser.assertNoErrors();
});

test('a message disappears from chat, list and search when its time is over, also while the device sleeps', LIMIT, async (t) => {
  const jana = await open(t, 'jana');
  const profile = await browser.profile();
  t.after(() => profile.close());
  await profile.clock.install();
  const karl = await browser.open(profile, server, 'karl');
  await openChat(jana, 'karl');
  await say(jana, 'This stays');
  await waitForTicks(jana, 'sent', 1);
  await jana.getByLabel('Info').click();
  // An arrow key opens the list, and sets none of the timers on its way.
  const setting = jana.getByRole('combobox', { name: 'Disappearing messages' });
  await setting.press('ArrowDown');
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp', 'Enter']) await jana.keyboard.press(key);
  await has(jana, '.timer-mark', '1 hour');
  await say(jana, 'This goes');
  await openChat(karl, 'jana');
  await has(karl, '.change', 'jana set disappearing messages to 1 hour');
  await has(karl, '.bubble:has(.bubble-timer)', 'This goes');
  assert.equal(await karl.locator('.change[data-key]').count(), 1);
  assert.deepEqual(await faults(jana, 'timer'), []);
  await has(karl, '[role=log]', 'This goes');
  await karl.getByLabel('Search chats').fill('goes');
  await has(karl, '.hit', 'This goes');
  await choose(karl, 'This goes', 'Reply');
  await karl.clock.fastForward('01:05:00');
  await karl.waitForSelector('.hit', { state: 'detached' });
  await karl.getByLabel('Search chats').fill('');
  await isNowhere(karl, 'This goes');
  await message(karl, 'This goes').waitFor({ state: 'detached' });
  await karl.waitForSelector('.chat-row:has-text("This goes")', { state: 'detached' });
  await karl.getByLabel('Search chats').fill('this');
  await has(karl, '.hit', 'This stays');
  assert.equal(await karl.locator('.hit').count(), 1);
});

test('the search finds an old message and leads there, and stored chats are read and answered without a connection', LIMIT, async (t) => {
  await fill(server, 'lena', 'mia', 600, (number) => (number === 5 ? 'Café 東京 at noon' : `message ${number}`));
  const page = await open(t, 'lena');
  await page.getByLabel('Search chats').fill('cafe 東');
  await page.locator('.hit:has(mark:text-is("Café 東"))').click();
  await has(page, '.is-found', 'at noon');
  assert.equal(await page.locator('[data-seq="600"]').count(), 0);
  await page.getByLabel('Search chats').fill('');

  await server.kill();
  t.after(() => server.start());
  await page.getByLabel('Search in this chat').click();
  await page.keyboard.type('"message 30"');
  await has(page, '.find-count', '1 of 11');
  await has(page, '.is-found', 'message 309');
  await page.waitForFunction(() => [...(CSS.highlights.get('match') ?? [])].join() === 'message 30');
  await has(page, '.bar-status', 'Waiting for a connection');
  await page.keyboard.press('Shift+Enter');
  await has(page, '.is-found .bubble-text', /^message 30$/);
  await page.getByLabel('End search').click();
  await page.keyboard.press('Escape');
  await openChat(page, 'mia');
  await waitForText(page, 'message 600');
  await say(page, 'From the train');
  await has(page, '.is-waiting', 'From the train');
  await page.press(FIELD, 'ArrowUp');
  await type(page, ' to Bonn');
  await has(page, '.is-waiting', 'From the train to Bonn');
});

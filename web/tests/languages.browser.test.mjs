// The page in German, and in a pseudo-language that shows which texts are not translated or have no room.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Transformer, parse, serialize } from '@fluent/syntax';
import { catalogue } from '../catalogues.mjs';
import { FIELD, say, waitForText } from './pages.mjs';
import { PASSWORD, PHONE } from './people.mjs';
import { giveKeys } from './sdkclient.mjs';
import { LIMIT, browser, server } from './world.mjs';

const ACCENTED = [...'áƀçðéƒĝĥíĵķĺɱñóþǫŕšţúṽŵẋýž'];
/** Names, which are the same in every language. */
const UNTRANSLATED = /Iris|English|Deutsch|[KMGT]iB|localhost|Chrome|Linux|Android|Anna Schmidt|Ben Weber|web-[0-9a-f]+/g;

/** Replaces each letter, and doubles most vowels, which makes a text about a third longer. */
function pseudo(text) {
  return text.replace(/[aeiu]/g, '$&$&').replace(/[a-z]/gi, (letter) => ACCENTED[letter.toLowerCase().charCodeAt(0) - 97]);
}

class Pseudo extends Transformer {
  visitTextElement(node) {
    return Object.assign(node, { value: pseudo(node.value) });
  }
}

/** A German browser, which gets the pseudo-language in place of its catalogue. */
async function pseudoProfile(t, options) {
  const profile = await browser.profile({ locale: 'de-DE', serviceWorkers: 'block', reducedMotion: 'reduce', ...options });
  t.after(() => profile.close());
  const body = serialize(new Pseudo().visit(parse(catalogue('en'))), {});
  await profile.route('**/words-de.txt', (route) => route.fulfill({ body }));
  return profile;
}

/** Returns all texts of a page, and those of controls and headings that do not fit. Runs in the page. */
function readTexts() {
  // Dates, commands and what the server says about itself come from elsewhere.
  const elements = [...document.body.querySelectorAll('*')].filter((one) => one.checkVisibility() && !one.closest('time, .day, code, .problem'));
  const own = (element) => [...element.childNodes].filter(({ nodeType }) => nodeType === Node.TEXT_NODE).map(({ data }) => data);
  const texts = elements.flatMap((element) => [...own(element), ...['aria-label', 'placeholder', 'title', 'alt'].map((name) => element.getAttribute(name) ?? '')]);
  const isCut = (element) => {
    const { left, right, width } = element.getBoundingClientRect();
    const isOutside = (left < 0 || right > innerWidth + 1) && !element.closest('nav');
    return width > 1 && (element.scrollWidth > element.clientWidth + 1 || isOutside) && getComputedStyle(element).display !== 'inline';
  };
  const controls = elements.filter((element) => element.matches('.button, .link, .segment, .setting, [role=menuitem], h1, h3, .dialog h2, .panel h2'));
  return { texts, clipped: controls.filter(isCut).map(({ textContent }) => textContent) };
}

async function findings(page, view) {
  const { texts, clipped } = await page.evaluate(readTexts);
  const untranslated = texts.filter((text) => /[a-z]{3}/i.test(text.replace(UNTRANSLATED, '').replace(/\b(Januar|Februar|Dez\w*|[A-Z][a-zä]+(?=\.? \d{4})|\w+tag|Mittwoch|um)\b/g, '')));
  return [...untranslated.map((text) => `${view}: not translated: ${text}`), ...clipped.map((text) => `${view}: clipped: ${text}`)];
}

const labelled = (label) => `[aria-label="${pseudo(label)}"]`;
const press = (page, label) => page.locator(`${labelled(label)}, button:has-text("${pseudo(label)}")`).locator('visible=true').last().click();

test('a German browser gets German, only its catalogue is loaded, and Settings change the language', LIMIT, async (t) => {
  const profile = await browser.profile({ locale: 'de-AT' });
  t.after(() => profile.close());
  const page = await browser.open(profile, server, 'anna');
  assert.equal(await page.getAttribute('html', 'lang'), 'de');
  await page.getByLabel('Einstellungen').click();
  await page.getByText('maschinell erstellt').waitFor();
  await page.getByLabel('Sprache').selectOption('en');
  await page.getByLabel('New chat').first().waitFor();
  assert.equal(await page.getAttribute('html', 'lang'), 'en');
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  assert.deepEqual(loaded.filter((name) => name.includes('words-')), []);
  browser.assertNoErrors();
});

test('in a pseudo-language, no text of the chats on a phone is untranslated or clipped', LIMIT, async (t) => {
  await giveKeys(server, '102');
  const page = await browser.open(await pseudoProfile(t, PHONE), server, '101');
  const found = [];
  const look = async (view, selector) => {
    await page.waitForSelector(selector);
    found.push(...(await findings(page, view)));
  };
  await look('list', '.list-empty');
  await press(page, 'Settings');
  await look('settings', `text=${pseudo('Read receipts')}`);
  await press(page, 'Close');
  await press(page, 'New chat');
  await look('new chat', '.dialog');
  await press(page, 'New group');
  await page.fill(`input${labelled('Name of the group')}`, 'Группа');
  await page.fill(`input${labelled('Add people')}`, '102');
  await page.keyboard.press('Enter');
  await look('new group', '.chip');
  await press(page, 'Create group');
  await page.waitForSelector(FIELD);
  await say(page, 'Привет');
  await waitForText(page, 'Привет');
  await look('chat', '.message .ticks-sent');
  await page.click('.bubble', { button: 'right' });
  await look('menu', '[role=menu]');
  await page.keyboard.press('Escape');
  await page.setInputFiles('.composer input[type=file]', { name: 'файл', mimeType: 'text/plain', buffer: Buffer.from('1') });
  await look('file', '.offered');
  await press(page, 'Cancel');
  await page.click('.bar .lock');
  await look('encryption', `text=${pseudo('Safety numbers')}`);
  await press(page, 'Close');
  await page.click('.bar-person');
  await look('group', `text=${pseudo('Permissions')}`);
  assert.deepEqual(found, []);
});

test('in a pseudo-language, no text of the sign-in or the console is untranslated or clipped', LIMIT, async (t) => {
  const page = await (await pseudoProfile(t)).newPage();
  await page.goto(server.origin);
  await page.waitForSelector('[name=password]');
  const found = await findings(page, 'sign-in');
  await page.goto(await server.admin('invite', '--user', '103', '--name', 'Ольга', '--role', 'owner'));
  await page.waitForSelector(`text=${pseudo('Use this password')}`);
  found.push(...(await findings(page, 'invitation')));
  await page.fill('[name=password]', PASSWORD);
  await press(page, 'Use this password');
  await page.waitForSelector('.sidebar');
  for (const [place, heading] of [['overview', 'Overview'], ['invite', 'Invite people'], ['groups', 'Groups'], ['limits', 'Limits']]) {
    await page.goto(new URL(`/console.html#${place}`, page.url()).href);
    await page.waitForSelector(`main:not(:has(.spinner)) h1:has-text("${pseudo(heading)}")`);
    found.push(...(await findings(page, place)));
  }
  assert.deepEqual(found, []);
});

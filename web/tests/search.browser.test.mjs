// Texts as they are drawn, and the search above the list.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choose, message } from './hands.mjs';
import { FIELD, createGroup, openChat, say, waitForText } from './pages.mjs';
import { button, deskAndPhone, SMALL_PHONE } from './pairs.mjs';
import { assertAccessible, join } from './people.mjs';
import { LIMIT, browser } from './world.mjs';

const SEARCH = '.search input';

/** Returns the left edge of each word in an element. Runs in the page. */
function leftEdges(element, words) {
  const [text] = element.childNodes;
  return words.map((word) => {
    const range = new Range();
    range.setStart(text, text.data.indexOf(word));
    range.setEnd(text, text.data.indexOf(word) + word.length);
    return range.getBoundingClientRect().left;
  });
}

test('each line has its direction, links are whole, and only a member is drawn as a mention', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'text');
  await say(desk, 'Hi all\nראית report היום\nIs it ready?');
  const [first, last, word, mark] = await message(phone, 'Hi all').locator('.bubble-text').evaluate(leftEdges, ['ראית', 'היום', 'ready', '?']);
  assert.ok(first > last && word < mark);
  await say(desk, '@Text-Phone @all: 10€*3*2, see „www.example.org/a“ or call +49 30 1234567.');
  const bubble = message(phone, '10€*3*2');
  await bubble.waitFor();
  assert.deepEqual(await bubble.locator('.mention').allTextContents(), ['@text-phone']);
  assert.deepEqual(await bubble.locator('a').evaluateAll((all) => all.map(({ href }) => href)), ['https://www.example.org/a', 'tel:+49301234567']);
  await assertAccessible(phone, 'texts');

  await desk.keyboard.type('Ask @te');
  await desk.getByRole('option').waitFor();
  await desk.keyboard.press('Enter');
  await desk.keyboard.press('Control+z');
  assert.equal(await desk.inputValue(FIELD), 'Ask @te');
  browser.assertNoErrors();
});

test('the search finds words in any order, narrows to a person and a chat, and finds colleagues', LIMIT, async (t) => {
  const ina = await join(t, 'ina', 'Ina Berg');
  const olaf = await join(t, 'olaf', 'Olaf Sand');
  await join(t, 'carla', 'Carla Winter');
  await openChat(ina, 'Olaf Sand');
  await say(ina, 'The invoice for **March** is paid');
  await createGroup(ina, 'Sales', ['olaf']);
  await say(ina, 'March has no invoice yet');
  await olaf.locator('.chat-row', { hasText: 'Sales' }).click();
  await say(olaf, 'My invoice of March is late');
  await waitForText(ina, 'is late');
  const hits = async (count) => {
    await ina.getByText(new RegExp(`^${count === 1 ? '(1|One)' : count} message`)).waitFor({ state: 'attached' });
    return ina.locator('.hit-text bdi').allTextContents();
  };
  await ina.fill(SEARCH, 'march invoice');
  await hits(3);
  assert.deepEqual(await ina.locator('.hit').first().locator('mark').allTextContents(), ['invoice', 'March']);
  await ina.getByLabel('Author').selectOption('From you');
  await hits(2);
  await assertAccessible(ina, 'the search on a desktop');
  await ina.getByLabel('Chat', { exact: true }).selectOption('Olaf Sand');
  assert.deepEqual(await hits(1), ['The invoice for March is paid']);

  await choose(ina, 'is late', 'Forward');
  await ina.waitForSelector('dialog input[type=search]:focus');
  await ina.keyboard.type('wint');
  await ina.getByRole('checkbox', { name: 'Carla Winter' }).check();
  await assertAccessible(ina, 'forwarding to a colleague');
  await button(ina, 'Forward').click();
  await ina.getByText('Forwarded to Carla Winter').waitFor();

  await olaf.setViewportSize(SMALL_PHONE.viewport);
  await olaf.getByLabel('All chats').click();
  await olaf.fill(SEARCH, 'old words');
  await olaf.keyboard.press('Control+k');
  await olaf.keyboard.type('winter');
  await olaf.getByRole('region', { name: 'Colleagues' }).getByText('Carla Winter').waitFor();
  await assertAccessible(olaf, 'the search on a phone');
  await olaf.keyboard.press('Enter');
  await olaf.locator('.bar h2', { hasText: 'Carla Winter' }).waitFor();
  assert.deepEqual([await olaf.inputValue(SEARCH), await olaf.inputValue(FIELD)], ['', '']);
});

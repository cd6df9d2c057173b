// The way of the README from the owner's link to a first group chat, on a desktop and two phones. It prints a timed
// transcript. `deploy/test/operations.sh` runs it: first-chat.mjs LINK START, where START is the time in seconds at which the
// installation began.
import assert from 'node:assert/strict';
import { addAuthenticator, launch } from './browser.mjs';
import { FIELD, texts, waitForText } from './pages.mjs';

const [ownersLink, start] = process.argv.slice(2);
const SECONDS_MAX = 600;
const NAMES = [
  'Ben Weber', 'Carla Rossi', 'David Okafor', 'Elif Yılmaz', 'Fiona O’Brien',
  'Goran Petrović', 'Hana Sato', 'Inés García', 'Jonas Müller', 'Kofi Mensah',
];
const DESKTOP = { viewport: { width: 1280, height: 800 } };
const PHONE = { viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true };

const browser = await launch();
const errors = [];
const effort = { presses: 0, characters: 0 };
const seconds = () => Date.now() / 1000 - Number(start);

/** Somebody with a browser of their own, who finds everything by the words on the screen. */
class Person {
  static async open(name, device, link) {
    const page = await (await browser.newContext(device)).newPage();
    page.on('pageerror', (error) => errors.push(`${name}: ${error.message}`));
    await addAuthenticator(page);
    await page.goto(link);
    const person = Object.assign(new Person(), { name, page, isPhone: device === PHONE });
    person.tell(`opens the link, and reads "${await page.getByRole('heading', { name: 'Welcome' }).textContent()}"`);
    return person;
  }

  tell(what) {
    console.log(`${seconds().toFixed(1).padStart(6)} s  ${`${this.name}, ${this.isPhone ? 'phone' : 'desktop'}`.padEnd(14)} ${what}`);
  }

  async press(name, role = 'button') {
    const element = this.page.getByRole(role, { name }).first();
    await (this.isPhone ? element.tap() : element.click());
    effort.presses += 1;
  }

  async type(label, text) {
    await this.page.getByLabel(label).first().fill(text);
    effort.characters += text.length;
  }

  async write(text) {
    await this.page.fill(FIELD, text);
    effort.characters += text.length;
    await this.press(/^Send$/);
    this.tell(`writes "${text}"`);
  }
}

const anna = await Person.open('Anna', DESKTOP, ownersLink);
await anna.press('Use a passkey');
await anna.press('Invite people', 'link');
anna.tell('has chosen a passkey, is signed in, and follows "Invite people"');
await anna.type('Names', NAMES.join('\n'));
await anna.press('Check the list');
await anna.press('Make the links');
await anna.page.getByRole('heading', { name: '10 links' }).waitFor();
const linkFor = (name) => anna.page.getByRole('textbox', { name: `Link for ${name}` }).inputValue();
anna.tell(`pastes ten names, and gets ten links, for ${(await anna.page.locator('tbody small').allTextContents()).join(', ')}`);

const ben = await Person.open('Ben', PHONE, await linkFor('Ben Weber'));
await ben.press('Use a passkey');
await ben.page.getByText('No chats yet').waitFor();
ben.tell('has chosen a passkey, and is signed in');
const carla = await Person.open('Carla', PHONE, await linkFor('Carla Rossi'));
await carla.type('New password', 'green tea at five');
await carla.press('Use this password');
await carla.page.getByText('No chats yet').waitFor();
carla.tell('has chosen a password, and is signed in');

await anna.press('Chats', 'link');
await anna.press('New chat');
await anna.press('New group');
await anna.type('Name of the group', 'Everybody');
for (const name of ['Ben Weber', 'Carla Rossi']) {
  await anna.type('Add people', name.slice(0, 3));
  await anna.press(name);
}
await anna.press('Create group');
anna.tell('finds both by three letters, and creates the group "Everybody"');
const lines = new Map([[anna, 'Welcome to our own chat!'], [ben, 'That was quick.'], [carla, 'Hello from the train.']]);
for (const [person, text] of lines) {
  if (person.isPhone) await person.press('Everybody');
  await person.write(text);
  await waitForText(anna.page, text);
}
for (const person of lines.keys()) {
  for (const text of lines.values()) await waitForText(person.page, text);
  assert.deepEqual(await texts(person.page), [...lines.values()]);
  person.tell('sees all three messages, in the same order');
}

assert.deepEqual(errors, []);
assert.ok(seconds() < SECONDS_MAX);
console.log(`A script took ${seconds().toFixed(0)} s. People add the time for ${effort.presses} clicks and taps, ${effort.characters} characters, and sending the links.`);
await browser.close();

// A week of eight people on a server with the default settings. Only one page is open at a time, so nobody ever depends on another
// being online. All trouble that a page shows is counted, and each evening every chat on every device is compared with what was written.
// With IRIS_SCREENSHOTS=DIRECTORY, pictures of them are saved there.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { faults as accessFaults } from './axe.mjs';
import { launch } from './browser.mjs';
import { Device, LAPTOP, PHONE } from './colleague.mjs';
import { choose, chooseByKeys, longPress, menuEntry, message, pressOn, reach, reactByKeys, swipe, type } from './hands.mjs';
import { Leaks } from './leaks.mjs';
import { Organisation } from './organisation.mjs';
import { FIELD } from './pages.mjs';
import { drawPicture } from './pictures.mjs';

const CANARY = 'zq7c4nary';
const EVERYBODY = 'Everybody';
const DAY = { timeout: 900_000 };
/** Milliseconds that a screen may take to become right, and between two looks at it. */
const SCREEN_MS_MAX = 20_000;
const LOOK_MS = 200;
/** Short notes that ask nothing and are not about keys. */
const NOTES = [/^6 links are made$/, /^Added Heidi$/, /^Forwarded to Erin$/, /^The device is removed$/, /^The server was restored from a backup\./];

const organisation = await Organisation.start();
const world = { organisation, browser: await launch(), leaks: new Leaks(), errors: [], trouble: [] };
world.leaks.forbid('the canary', CANARY);
after(async () => {
  await world.browser.close();
  await organisation.stop();
});

const [alice, bob, carol, dave, erin, frank, grace, heidi] = ['Alice', 'Bob', 'Carol', 'Dave', 'Erin', 'Frank', 'Grace', 'Heidi'].map((name) => {
  const person = { name, user: name.toLowerCase(), devices: [], needsAccess: name === 'Frank' };
  // Erin has a passkey.
  if (name !== 'Erin') setPassword(person, `marmalade kite ${name} 71`);
  return person;
});

/**
 * What the screens have to show. A message and a reset each name the people who were members at the time. The `parts` of a
 * message are its quote, file, reactions and mark of an edit.
 */
const chats = [];
const everybody = addChat([alice, bob, carol, dave, erin, frank, grace], EVERYBODY);
const welcome = addChat([alice, bob]);
let project;
let payroll;

function setPassword(person, password) {
  person.password = password;
  world.leaks.forbid(`the password "${password}"`, password);
}

function addChat(members, title) {
  const chat = { members, title, messages: [], resets: [] };
  chats.push(chat);
  return chat;
}

function titleOf(chat, person) {
  return chat.title ?? chat.members.find((member) => member !== person).name;
}

async function addDevice(person, label, kind) {
  const device = await Device.create(world, person, label, kind);
  person.devices.push(device);
  return device;
}

async function dropDevice(device) {
  device.person.devices = device.person.devices.filter((other) => other !== device);
  await device.destroy();
}

/** Writes in the chat that is open. */
async function write(device, chat, words) {
  const text = `${words} ${CANARY}`;
  await device.write(text);
  return expect(device, chat, text);
}

/** Notes a message that all screens have to show, and returns the note. */
function expect(device, chat, text, ...parts) {
  const expected = { text, parts, device, readers: [...chat.members] };
  chat.messages.push(expected);
  return expected;
}

function written(chat, words) {
  return chat.messages.find(({ text }) => text.startsWith(words));
}

async function say(device, chat, words) {
  await device.openChat(titleOf(chat, device.person));
  return write(device, chat, words);
}

/** Opens a person's first device only to write. */
function dropIn(person, chat, words) {
  return person.devices[0].use((device) => say(device, chat, words));
}

/** Follows an invitation on a new device, and does the work there. */
async function arrive(person, link, kind, work) {
  world.leaks.forbidKeyOf(`${person.name}'s invitation`, link);
  const device = await addDevice(person, kind === PHONE ? 'phone' : 'laptop', kind);
  await device.use(async () => {
    await device.chooseCredential();
    await work(device);
  }, link);
}

/** Returns the items of one list that the other lacks. An item that is there twice counts twice. */
function without(items, others) {
  const left = [...others];
  return items.filter((item) => !left.includes(item) || !left.splice(left.indexOf(item), 1));
}

/** Returns all that is wrong on a screen. Only a line for each reset and the marks on a lost device's messages are right. */
function faultsOf(screen, chat, person) {
  const all = chat.messages.filter(({ readers, endsAtS = Infinity }) => readers.includes(person) && organisation.aheadS < endsAtS);
  const messages = all.filter(({ isDeleted, isVoiceNote }) => !isDeleted && !isVoiceNote);
  const parts = messages.flatMap(({ text, parts }) => parts.map((part) => `${text} has ${part}`));
  const counts = { deleted: all.filter(({ isDeleted }) => isDeleted).length, voiceNotes: all.filter(({ isVoiceNote }) => isVoiceNote).length };
  const texts = messages.map(({ text }) => text);
  const marked = messages.filter(({ device }) => device.isLost).map(({ text }) => text);
  const resets = chat.resets.filter(({ readers }) => readers.includes(person)).map(({ of }) => `${of === person ? 'Your' : `${of.name}’s`} keys have changed`);
  const lines = screen.lines.map((line) => /^\S+ keys have changed/.exec(line)?.[0] ?? line);
  const kinds = {
    missing: without(texts, screen.texts),
    'shown twice or to an outsider': without(screen.texts, texts),
    'part missing': without(parts, screen.parts),
    'part without a reason': without(screen.parts, parts),
    'wrong number': Object.entries(counts).flatMap(([what, count]) => (screen[what] === count ? [] : `${screen[what]} ${what}`)),
    warning: [...screen.unsent, ...without(lines, resets), ...(screen.isEncrypted ? [] : ['the lock is not closed'])],
    question: screen.dialogs,
    'marked without a reason': without(screen.marked, marked),
    'not marked': without(marked, screen.marked),
    'no line': without(resets, lines),
  };
  return Object.entries(kinds).flatMap(([kind, found]) => found.map((what) => `${kind}: ${what}`));
}

/** Opens a chat, and returns what is still wrong there once it has had time to load. */
async function inspect(device, chat) {
  const title = titleOf(chat, device.person);
  await device.openChat(title);
  const end = performance.now() + SCREEN_MS_MAX;
  let faults = faultsOf(await device.screen(), chat, device.person);
  while (faults.length > 0 && performance.now() < end) {
    await pause(LOOK_MS);
    faults = faultsOf(await device.screen(), chat, device.person);
  }
  await device.picture(title);
  return faults.map((fault) => `${device.name}, ${title}: ${fault}`);
}

/** Returns what is wrong in all chats of a device. Also opens its list of devices, where warnings about the own account stand. */
async function inspectAll(device) {
  const faults = [];
  for (const chat of chats.filter(({ members }) => members.includes(device.person))) faults.push(...(await inspect(device, chat)));
  await device.showList();
  await device.press('Devices');
  await device.page.waitForSelector('.device');
  await device.picture('Devices');
  return faults;
}

/** Returns the trouble that pages have shown since the last call. */
function takeTrouble() {
  const shown = world.trouble.splice(0).filter(({ text }) => !NOTES.some((note) => note.test(text)));
  return shown.map(({ device, kind, text }) => `${device.name}: ${kind}: ${text}`);
}

/** The last day that has run to its evening. */
let lived = -1;
let days = 0;

/** Runs a day, and counts what is wrong on every screen in the evening. The week goes on after such faults, to show all of them. */
function day(name, work) {
  const number = days++;
  test(name, DAY, async () => {
    assert.equal(lived, number - 1, 'the day before did not come to its end');
    if (number > 0) await organisation.nextDay();
    const faults = (await work()) ?? [];
    lived = number;
    for (const device of everybody.members.flatMap(({ devices }) => devices)) faults.push(...(await device.use(inspectAll)));
    assert.deepEqual([...faults, ...takeTrouble(), ...world.leaks.find(organisation, EVERYBODY), ...world.errors.splice(0)], []);
  });
}

day('Monday: the owner invites six people, writes to them before anybody has signed in, and closes her laptop', async () => {
  const invited = everybody.members.slice(1);
  const names = invited.map(({ name }) => name);
  const links = new Map();
  await arrive(alice, await organisation.link('invite', '--user', 'alice', '--name', 'Alice', '--role', 'owner'), LAPTOP, async (device) => {
    const { page } = device;
    await device.press('Invite people', 'link');
    await page.fill('[name=names]', names.join('\n'));
    await device.press('Check the list');
    await device.press('Make the links');
    for (const person of invited) links.set(person, await page.getByRole('textbox', { name: `Link for ${person.name}` }).inputValue());
    await page.goto(organisation.origin);
    await device.createGroup(EVERYBODY, names);
    await write(device, everybody, 'Welcome to our own chat!');
    await page.waitForSelector('.about-keys:has-text("whoever has invited them or runs the server may be able to read this")');
    await device.press('Info');
    await page.locator('.member', { hasText: 'Invited, not here yet' }).nth(invited.length - 1).waitFor();
    await device.picture('before anybody has signed in');
    await device.beginChat('Bob');
    await write(device, welcome, 'Your desk is by the window.');
    await device.picture('to somebody who is invited');
  });
  const faults = [];
  for (const person of invited) {
    await arrive(person, links.get(person), [carol, dave, grace].includes(person) ? PHONE : LAPTOP, async (device) => {
      faults.push(...(await inspect(device, everybody)).map((fault) => `first screen: ${fault}`));
      await write(device, everybody, `${person.name} is here.`);
    });
  }
  assert.ok(world.leaks.has("Erin's PRF output"));
  return faults;
});

/** Frank replies, mentions, reacts, edits, deletes, forwards and searches by keyboard alone. Returns what axe finds on the way. */
async function useKeyboard(device) {
  const { page } = device;
  const { keyboard } = page;
  const faults = [];
  const check = async (name) => faults.push(...(await accessFaults(page, name)));
  const welcomed = written(everybody, 'Welcome');
  await keyboard.press('Control+k');
  await keyboard.type(EVERYBODY);
  await page.waitForSelector('.chat-row-name:text-is("Erin")', { state: 'detached' });
  for (const key of ['ArrowDown', 'Enter']) await keyboard.press(key);

  await pressOn(page, welcomed.text, 'r');
  await keyboard.type('**Thank you**, @ali');
  await page.getByRole('option', { name: 'Alice' }).waitFor();
  await check('a reply with a mention');
  await keyboard.press('Enter');
  await type(page, CANARY);
  await message(page, 'Thank you').waitFor();
  await keyboard.press('ArrowUp');
  await type(page, ' and `all`');
  expect(device, everybody, `Thank you, @Alice ${CANARY} and all`, welcomed.text, 'edited');
  await reactByKeys(page, welcomed.text, 'party popper');
  welcomed.parts.push('🎉');

  await type(page, `My password is ${CANARY}`);
  await chooseByKeys(page, 'My password', 'Delete for everybody');
  await reach(page, page.locator('dialog .button-danger'));
  await keyboard.press('Enter');
  await page.waitForSelector('article.is-deleted:focus');
  expect(device, everybody, '').isDeleted = true;
  await keyboard.press('Escape');

  const forwarded = written(everybody, 'Bob is here');
  await chooseByKeys(page, forwarded.text, 'Forward');
  await reach(page, page.getByRole('checkbox', { name: 'Erin' }));
  await keyboard.press('Space');
  await check('forwarding');
  await keyboard.press('Enter');
  await page.waitForSelector('article:focus');
  expect(device, payroll, forwarded.text);
  await keyboard.press('Escape');

  await keyboard.press('Tab');
  await keyboard.press('Enter');
  await page.getByRole('timer').filter({ hasNotText: '0:00' }).waitFor();
  await keyboard.press('Enter');
  await page.waitForSelector('.message:not(.is-waiting) .voice-note');
  expect(device, everybody, '').isVoiceNote = true;
  await chooseByKeys(page, 'Thank you', 'Who has read it');
  await page.getByText('Read by 0 of 6').waitFor();
  await check('readers');
  await keyboard.press('Escape');

  await keyboard.press('Control+k');
  await keyboard.press('Control+a');
  await keyboard.type('blue folder');
  await page.waitForSelector('.hit');
  for (const key of ['ArrowDown', 'Enter']) await keyboard.press(key);
  await page.waitForSelector('.is-found:focus:has-text("The payroll")');
  await page.waitForSelector(`.message:not(.is-waiting):has-text("${forwarded.text}")`);
  await check('a hit');
  return faults;
}

day('Tuesday: Bob adds a phone, Carol begins a second group, and Frank uses the keyboard alone', async () => {
  const phone = await addDevice(bob, 'phone', PHONE);
  await phone.use(async () => {
    await phone.signIn();
    await say(phone, welcome, 'Thank you, from my phone.');
  });
  project = addChat([carol, bob, dave, erin], 'Project');
  await carol.devices[0].use(async (device) => {
    await device.createGroup('Project', ['Bob', 'Dave', 'Erin']);
    await write(device, project, 'The draft is due on Friday.');
  });
  await dave.devices[0].use(async (device) => {
    await device.openChat('Project');
    await swipe(device.page, 'The draft');
    (await write(device, project, 'I will write the summary.')).parts.push(written(project, 'The draft').text);
  });
  payroll = addChat([frank, erin]);
  return frank.devices[0].use(async (device) => {
    await device.beginChat('Erin');
    await write(device, payroll, 'The payroll is in the blue folder.');
    return useKeyboard(device);
  });
});

/** Sends a file with a caption in the open chat. `part` is what screens show of it. */
async function sendFile(device, chat, file, words, part) {
  const { page } = device;
  const text = `${words} ${CANARY}`;
  await page.setInputFiles('.composer input[type=file]', file);
  await page.getByLabel('Caption').fill(text);
  await page.keyboard.press('Enter');
  await page.locator('.message:not(.is-waiting)', { hasText: text }).waitFor();
  expect(device, chat, text, part);
}

async function setTimer(device, label) {
  await device.press('Info');
  await device.page.getByRole('combobox', { name: 'Disappearing messages' }).selectOption(label);
  await device.page.waitForSelector('.timer-mark', { state: label === 'Off' ? 'detached' : 'attached' });
  await device.press('Close');
}

day('Wednesday: Erin sends files and a message that disappears, Carol replaces her phone, and Alice deletes as an admin', async () => {
  await erin.devices[0].use(async (device) => {
    await device.openChat('Project');
    const picture = { name: 'plan.png', mimeType: 'image/png', buffer: await drawPicture(device.page, 300, 120, 'image/png') };
    await sendFile(device, project, picture, 'The plan.', 'a picture');
    const name = `${CANARY}.txt`;
    await sendFile(device, project, { name, mimeType: 'text/plain', buffer: Buffer.from(`Notes ${CANARY}`) }, 'My notes.', name);
    await device.openChat('Frank');
    await setTimer(device, '8 hours');
    (await write(device, payroll, 'The code of the safe is 4711.')).endsAtS = organisation.aheadS + 8 * 3_600;
    await setTimer(device, 'Off');
  });
  const advertisement = await dropIn(grace, everybody, 'Buy my old bicycle!');
  const [old] = carol.devices;
  await old.use(async () => {
    await old.openChat('Project');
    await old.page.getByLabel('Open the picture plan.png').waitFor();
    await longPress(old.page, 'My notes');
    await menuEntry(old.page, '🙏').tap();
    written(project, 'My notes').parts.push('🙏');
    await write(old, project, 'Just what I needed.');
  });
  await dropIn(carol, everybody, 'Last words of my old phone.');
  const phone = await addDevice(carol, 'new phone', PHONE);
  await phone.use(() => phone.signIn());
  await old.use(async () => {
    await old.showList();
    await old.press('Settings');
    await old.press('Sign out of this browser');
    await old.page.waitForSelector('text=Welcome to Iris');
  });
  await dropDevice(old);
  await dropIn(carol, project, 'This is my new phone.');
  await alice.devices[0].use(async (device) => {
    await device.openChat(EVERYBODY);
    await device.page.waitForSelector('.bar-status:has-text("members")');
    await choose(device.page, advertisement.text, 'Delete for everybody');
    await device.page.click('dialog .button-danger');
    advertisement.isDeleted = true;
    await write(device, everybody, 'Lunch is at noon.');
  });
});

day('Thursday: Dave loses his only phone, and Bob writes while the server is down', async () => {
  const [lost] = dave.devices;
  await dropIn(dave, everybody, 'I am on the train.');
  await dropDevice(lost);
  await dropIn(erin, project, 'Written while Dave has no phone.');
  const phone = await addDevice(dave, 'new phone', PHONE);
  await phone.use(async () => {
    await phone.signIn();
    await phone.press('Devices');
    const other = phone.page.locator('.device', { hasNotText: 'This browser' });
    await other.getByLabel(/^Revoke /).click();
    await phone.picture('removing the lost phone');
    await phone.page.getByRole('button', { name: 'Revoke as lost or stolen' }).click();
    await other.waitFor({ state: 'detached' });
    lost.isLost = true;
    await phone.press('Close');
    await say(phone, everybody, 'I left my phone on the train.');
  });
  await bob.devices[0].use(async (device) => {
    const { page } = device;
    const text = `Good that you are back. ${CANARY}`;
    await device.openChat(EVERYBODY);
    await message(page, 'I left my phone').waitFor();
    await organisation.without(async () => {
      await page.click('.chat-row:has(.chat-row-name:text-is("Project"))');
      await message(page, 'The draft is due').waitFor();
      await page.fill(FIELD, text);
      await device.press('Send');
      await page.locator('.is-waiting', { hasText: text }).waitFor();
    });
    await page.locator('.message:not(.is-waiting)', { hasText: text }).waitFor({ timeout: 120_000 });
    expect(device, project, text);
  });
});

day('Friday: Erin clears her browser, and Frank forgets his password', async () => {
  const [cleared] = erin.devices;
  await cleared.clear();
  await dropIn(frank, payroll, 'Written while Erin has nothing.');
  await cleared.use(async () => {
    await cleared.signIn();
    await say(cleared, payroll, 'I have it all back.');
  });
  setPassword(frank, 'a password that Frank keeps 38');
  const [device] = frank.devices;
  await device.use(async () => {
    await device.chooseCredential();
    await say(device, everybody, 'I have a new password.');
  }, await organisation.link('recover', '--user', 'frank'));
  for (const chat of [everybody, payroll]) chat.resets.push({ of: frank, readers: [...chat.members] });
  await dropIn(erin, payroll, 'Write it down this time.');
});

day('Saturday: Heidi joins, Grace leaves, and Alice and Frank add phones, whose history has the reset', async () => {
  const link = await organisation.link('invite', '--user', 'heidi', '--name', 'Heidi');
  await dropIn(grace, everybody, 'Goodbye, all!');
  await organisation.command('admin', 'suspend', '--user', 'grace');
  everybody.members = everybody.members.filter((member) => member !== grace);
  await dropDevice(grace.devices[0]);
  await alice.devices[0].use(async (device) => {
    await device.openChat(EVERYBODY);
    await device.press('Info');
    await device.page.getByLabel('Name of a person to bring in').fill('Heidi');
    await device.press('Add');
    await device.page.locator('.member', { hasText: 'Heidi' }).waitFor();
    everybody.members.push(heidi);
    await write(device, everybody, 'Welcome, Heidi!');
  });
  await dropIn(bob, everybody, 'Hello from the window desk.');
  const faults = [];
  await arrive(heidi, link, PHONE, async (device) => {
    faults.push(...(await inspect(device, everybody)).map((fault) => `first screen: ${fault}`));
    await write(device, everybody, 'Glad to be here.');
  });
  for (const person of [alice, frank]) {
    const phone = await addDevice(person, 'phone', PHONE);
    await phone.use(() => phone.signIn());
  }
  return faults;
});

day('Sunday: the server is restored from the backup of the morning', async () => {
  await organisation.backUp();
  await dropIn(alice, everybody, 'The office is closed tomorrow.');
  await dropIn(heidi, everybody, 'Already?');
  await dropIn(carol, project, 'The draft is out.');
  await dropIn(bob, welcome, 'May I take Tuesday off?');
  await dave.devices[0].use((device) => inspect(device, everybody));
  await organisation.restore();
  await dropIn(frank, everybody, 'Was the server down?');
  // A lost message comes back when its sender next connects.
  await dropIn(alice, everybody, 'Yes, for a moment.');
  await dropIn(heidi, everybody, 'I did not notice.');
  await dropIn(carol, project, 'Comments are welcome.');
  await dropIn(bob, welcome, 'Or Wednesday.');
});

test('the count notices trouble: Heidi loses her only phone and her password, and with them her history', DAY, async () => {
  await dropDevice(heidi.devices[0]);
  const phone = await addDevice(heidi, 'new phone', PHONE);
  await phone.use(async ({ page }) => {
    await page.fill('[name=password]', 'another password for Heidi 5');
    await phone.picture('recovery link');
    await phone.press('Use this password');
    await page.waitForSelector('.approval');
    await phone.picture('nothing left');
    await phone.press('Start over with new keys');
    await phone.picture('starting over');
    await phone.press('Start over');
    await phone.openChat(EVERYBODY);
    await page.waitForSelector('.bubble-other');
    await phone.picture('after starting over');
    assert.ok(faultsOf(await phone.screen(), everybody, heidi).some((fault) => fault.startsWith('missing: Welcome, Heidi!')));
  }, await organisation.link('recover', '--user', 'heidi'));
  const trouble = takeTrouble().join('\n');
  assert.match(trouble, /question: Approve this browser/);
  assert.match(trouble, /unreadable: This device cannot open this message/);
});

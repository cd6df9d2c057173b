// A week of nine people on a server with the default settings and single sign-on. Except for one notification, only one page is open at a
// time, so nobody depends on another being online. All trouble that a page shows is counted, and each evening every chat on every device
// is compared with what was written. With IRIS_SCREENSHOTS=DIRECTORY, pictures of them are saved there.
import assert from 'node:assert/strict';
import { after, mock, test } from 'node:test';
import { launch } from './browser.mjs';
import { Device, LAPTOP, PHONE } from './colleague.mjs';
import { CANARY, addChat, addOpenGroup, expect, faultsOf, inspect, inspectAll, titleOf, written } from './expectations.mjs';
import { choose, giveFile, longPress, menuEntry, message, swipe, type } from './hands.mjs';
import { KeyboardUser } from './keyboard-user.mjs';
import { Leaks } from './leaks.mjs';
import { Organisation } from './organisation.mjs';
import { FIELD } from './pages.mjs';
import { pictureFile } from './pictures.mjs';
import { TestProvider } from './provider.mjs';

const EVERYBODY = 'Everybody';
const DAY = { timeout: 900_000 };
const RETENTION_DAYS = 30;
/** Short notes that ask nothing and are not about keys. */
const NOTES = [/^7 links are made$/, /^Added Heidi$/, /^Forwarded to Erin$/, /^The device is removed$/, /^Your report is on its way$/, /^The server was restored from a backup\./];

const organisation = await Organisation.start();
const provider = await TestProvider.startFor(organisation.origin);
await organisation.configure(provider.section());
// The provider runs in this process, and its clock has to follow the days, too.
const { now } = Date;
mock.method(Date, 'now', () => now() + organisation.aheadS * 1_000);
// The browser does not know the server's authority, and would refuse the service worker.
const browser = await launch(undefined, ['--ignore-certificate-errors']);
const world = { organisation, browser, leaks: new Leaks(), errors: [], trouble: [] };
world.leaks.forbid('the canary', CANARY);
after(async () => {
  await world.browser.close();
  await organisation.stop();
  await provider.stop();
});

const [alice, bob, carol, dave, erin, frank, grace, heidi] = ['Alice', 'Bob', 'Carol', 'Dave', 'Erin', 'Frank', 'Grace', 'Heidi'].map((name) => {
  const person = { name, user: name.toLowerCase(), devices: [], needsAccess: name === 'Frank', isNotified: name === 'Frank' };
  // Erin has a passkey.
  if (name !== 'Erin') setPassword(person, `marmalade kite ${name} 71`);
  return person;
});

// Ivy signs in only through the provider. Her password is for the history.
const ivy = { name: 'Ivy', user: 'ivy', subject: '1009', devices: [] };
setPassword(ivy, 'marmalade kite Ivy 71');
provider.users.set(ivy.subject, { preferred_username: 'ivy', name: 'Ivy' });

const everybody = addChat([alice, bob, carol, dave, erin, frank, grace, ivy], EVERYBODY);
const welcome = addChat([alice, bob]);
let news;
let running;
let project;
let payroll;

function setPassword(person, password) {
  person.password = password;
  world.leaks.forbid(`the password "${password}"`, password);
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

async function say(device, chat, words) {
  await device.openChat(titleOf(chat, device.person));
  return write(device, chat, words);
}

/** Deletes a message of the open chat for everybody. */
async function remove({ page }, expected) {
  await choose(page, expected.text, 'Delete for everybody');
  await page.click('dialog .button-danger');
  await message(page, expected.text).waitFor({ state: 'detached' });
  await page.waitForSelector('.is-waiting', { state: 'detached' });
  expected.isDeleted = true;
}

/** Reports a message of Grace in the group of everybody to Alice, blocks Grace, and ends the block again. */
async function reportAndBlock(device, reported) {
  const { page } = device;
  await device.openChat(EVERYBODY);
  await choose(page, reported.text, 'Report');
  await page.getByText('go to Alice (alice), as an encrypted message').waitFor();
  await page.fill('[name=comment]', 'Is this allowed?');
  await page.getByRole('switch', { name: 'Block Grace' }).check();
  await device.picture('a report');
  await device.press('Send the report');
  await page.locator('.folded').first().waitFor();
  assert.equal(await message(page, reported.text).count(), 0);
  await device.openChat('Alice');
  const report = await page.locator('.message:not(.is-waiting) .bubble-text', { hasText: reported.text }).textContent();
  assert.match(report, /^Report\. This copy is my word.*Grace \(grace\)\nEverybody\n.*Is this allowed\?$/s);
  expect(device, welcome, report, 'pre');
  await device.showList();
  await device.press('Settings');
  await device.press('Unblock Grace');
  await page.getByLabel('Blocked people').waitFor({ state: 'detached' });
}

/** Waits until the open page has let a person into an open group, which takes no click. Then writes there. */
async function greet(device, chat, person) {
  await device.openChat(chat.title);
  await device.page.locator('.change', { hasText: `${person.name} joined` }).waitFor();
  await write(device, chat, `Good to have you, ${person.name}.`);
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
    await (person.subject ? protectHistory(device) : device.chooseCredential());
    await work(device);
  }, link);
}

/** Signs in at the provider for the first time, and follows the page's advice. */
async function protectHistory(device) {
  const { page, person } = device;
  await device.visitProvider();
  await page.waitForSelector('.offer:has-text("does not bring them back")');
  await device.picture('only single sign-on');
  await device.press('Choose a password');
  await page.fill('.dialog [name=password]', person.password);
  await device.press('Use this password');
  await page.waitForSelector('.toast:has-text("The password is set")');
  await page.waitForSelector('.offer:has-text("does not bring them back")', { state: 'detached' });
  accept(device, /Signing in with Example Org does not bring them back|^The password is set$/);
}

/** Takes what a device has shown for a good reason out of the count. */
function accept(device, expected) {
  const others = world.trouble.filter((shown) => shown.device !== device || !expected.test(shown.text));
  world.trouble.splice(0, Infinity, ...others);
}

/** Opens a device that has to tell its person of a new one. */
function confirmNewDevice(device, name) {
  return device.use(async ({ page }) => {
    await page.waitForSelector(`.new-device:has-text("“${name}” has signed in as you")`);
    await device.picture('told of a new device');
    await device.press('That was me');
    await page.waitForSelector('.new-device', { state: 'detached' });
    await device.ready();
    accept(device, /has signed in as you, and can read all your messages/);
  });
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

day('Monday: the owner makes a default group, invites seven people, writes to them before anybody has signed in, and closes her laptop', async () => {
  const invited = everybody.members.slice(1);
  const names = invited.map(({ name }) => name);
  const links = new Map();
  await arrive(alice, await organisation.link('invite', '--user', 'alice', '--name', 'Alice', '--role', 'owner'), LAPTOP, async (device) => {
    const { page } = device;
    await device.press('Create it');
    await page.getByLabel('Name of the group').fill('News');
    await device.press('Create group');
    await page.getByText('Open group · 1 member').waitFor();
    accept(device, /^With a group for everybody/);
    news = addOpenGroup(device, [...everybody.members], 'News');
    await write(device, news, 'The coffee is free.');
    await page.goto(`${organisation.origin}/console.html#invite`);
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
    await device.openChat('News');
    await page.getByText(`Open group · ${news.members.length} members`).waitFor();
    await write(device, news, 'And so is the tea.');
  });
  const faults = [];
  for (const person of invited) {
    await arrive(person, links.get(person), [carol, dave, grace].includes(person) ? PHONE : LAPTOP, async (device) => {
      for (const chat of [news, everybody]) faults.push(...(await inspect(device, chat)).map((fault) => `first screen: ${fault}`));
      await write(device, everybody, `${person.name} is here.`);
    });
  }
  assert.ok(world.leaks.has("Erin's PRF output"));
  return faults;
});

day('Tuesday: Bob adds a phone, Carol begins a second group, and Frank uses the keyboard alone', async () => {
  const phone = await addDevice(bob, 'phone', PHONE);
  await phone.use(async () => {
    await phone.signIn();
    await say(phone, welcome, 'Thank you, from my phone.');
  });
  await confirmNewDevice(bob.devices[0], 'Chrome on Android');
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
  const [laptop] = frank.devices;
  const user = new KeyboardUser(laptop);
  await laptop.use(async () => {
    await laptop.beginChat('Erin');
    await write(laptop, payroll, 'The payroll is in the blue folder.');
    await user.muteGroup(everybody);
    await user.talkInGroup(everybody, payroll);
    await user.search('blue folder', written(everybody, 'Bob is here').text);
    await user.sendCodeAndPicture(payroll);
    await user.sendDisappearing(payroll);
    await organisation.without(() => user.cancelUpload());
  });
  await laptop.use(async () => {
    await user.switchNotificationsOn();
    await user.readInGerman(everybody);
  });
  return user.faults;
});

day('Wednesday: Erin pastes and drops files, Bob reports and blocks Grace, Carol replaces her phone, and Alice deletes as an admin and mentions Frank', async () => {
  await erin.devices[0].use(async (device) => {
    await device.openChat('Project');
    await giveFile(device.page, 'paste', await pictureFile(device.page, 'plan.png'));
    expect(device, project, await device.sendOffered(`The plan. ${CANARY}`), 'a picture');
    const name = `${CANARY}.txt`;
    await giveFile(device.page, 'drop', { name, mimeType: 'text/plain', buffer: Buffer.from(`Notes ${CANARY}`) });
    expect(device, project, await device.sendOffered(`My notes. ${CANARY}`), name);
  });
  const advertisement = await dropIn(grace, everybody, 'Buy my old bicycle!');
  await bob.devices[0].use((device) => reportAndBlock(device, advertisement));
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
  await confirmNewDevice(old, 'Chrome on Android');
  await old.use(async () => {
    await old.showList();
    await old.press('Settings');
    await old.press('Sign out of this browser');
    await old.page.waitForSelector('text=Welcome to Iris');
  });
  await dropDevice(old);
  await dropIn(carol, project, 'This is my new phone.');
  return frank.devices[0].use(async (muted) => {
    await muted.ready();
    await alice.devices[0].use(async (device) => {
      await device.openChat(EVERYBODY);
      await device.page.waitForSelector('.bar-status:has-text("members")');
      await remove(device, advertisement);
      await write(device, everybody, 'Lunch is at noon.');
      await device.page.fill(FIELD, '@fra');
      await device.page.getByRole('option', { name: 'Frank' }).click();
      await type(device.page, `pays. ${CANARY}`);
      await device.page.waitForSelector('.message.is-own:not(.is-waiting) .mention');
      expect(device, everybody, `@Frank pays. ${CANARY}`, '@Frank');
    });
    await muted.page.getByLabel('You were mentioned').waitFor();
    await muted.picture('mentioned');
    const shown = (await muted.notifications()).join(' | ');
    return shown === `Everybody, Alice: @Frank pays. ${CANARY}` ? [] : [`${muted.name}: wrong notifications: ${shown}`];
  });
});

day('Thursday: Ivy joins an open group by herself, Dave loses his only phone, and Bob starts, searches and writes while the server is down', async () => {
  await erin.devices[0].use(async (device) => {
    await device.createGroup('Running', [], { isOpen: true });
    await device.page.getByText('I have opened this group').first().waitFor();
    running = addOpenGroup(device, [erin], 'Running');
    await write(device, running, 'Tuesdays at six.');
  });
  await ivy.devices[0].use(async (device) => {
    await device.showList();
    await device.press('Browse groups');
    await device.press('Join “Running”');
    await device.page.getByText('You are let in as soon as a member is online').waitFor();
    await device.picture('waiting to be let in');
    accept(device, /^You are let in as soon as a member is online/);
  });
  running.members.push(ivy);
  await erin.devices[0].use((device) => greet(device, running, ivy));
  const [lost] = dave.devices;
  const last = await dropIn(dave, everybody, 'I am on the train.');
  await dropDevice(lost);
  await dropIn(erin, project, 'Written while Dave has no phone.');
  const phone = await addDevice(dave, 'new phone', PHONE);
  await phone.use(async () => {
    await phone.signIn();
    await phone.press('Devices');
    const other = phone.page.locator('.device', { hasNotText: 'This browser' });
    await other.getByLabel(/^Revoke /).click();
    await phone.page.getByLabel('When did you last have it for sure?').selectOption('A day ago');
    await phone.picture('removing the lost phone');
    await phone.page.getByRole('button', { name: 'Revoke as lost or stolen' }).click();
    await other.waitFor({ state: 'detached' });
    // His messages of Monday and Tuesday get no mark.
    last.isMarked = true;
    await phone.press('Close');
    await say(phone, everybody, 'I left my phone on the train.');
  });
  await bob.devices[0].use(async (device) => {
    const { page } = device;
    const text = `Good that you are back. ${CANARY}`;
    await device.openChat(EVERYBODY);
    await message(page, 'I left my phone').waitFor();
    await organisation.without(async () => {
      await page.reload();
      await page.fill('.search input', 'draft is due');
      await page.click('.hit');
      await page.waitForSelector('.is-found:has-text("The draft is due")');
      await device.picture('offline');
      await page.fill(FIELD, text);
      await device.press('Send');
      await page.locator('.is-waiting', { hasText: text }).waitFor();
    });
    await page.locator('.message:not(.is-waiting)', { hasText: text }).waitFor({ timeout: 120_000 });
    expect(device, project, text);
  });
});

day('Friday: Erin clears her browser, Ivy loses her laptop, and Frank forgets his password', async () => {
  const [cleared] = erin.devices;
  await cleared.clear();
  await dropIn(frank, payroll, 'Written while Erin has nothing.');
  await cleared.use(async () => {
    await cleared.signIn();
    await say(cleared, payroll, 'I have it all back.');
  });
  await dropDevice(ivy.devices[0]);
  await dropIn(bob, everybody, 'Written while Ivy has no laptop.');
  const laptop = await addDevice(ivy, 'new laptop', LAPTOP);
  await laptop.use(async ({ page }) => {
    await laptop.visitProvider();
    await page.waitForSelector('button:text-is("Use your password")');
    await laptop.picture('after single sign-on');
    await laptop.press('Use your password');
    await page.fill('.dialog [name=password]', ivy.password);
    await page.keyboard.press('Enter');
    await say(laptop, everybody, 'My new laptop has everything.');
    accept(laptop, /^Approve this browser/);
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
    news.members.push(heidi);
    await greet(device, news, heidi);
    // This is the first key event there since Frank's reset.
    news.resets.push({ of: frank, readers: news.members });
  });
  await dropIn(bob, everybody, 'Hello from the window desk.');
  const faults = [];
  await arrive(heidi, link, PHONE, async (device) => {
    for (const chat of [news, everybody]) faults.push(...(await inspect(device, chat)).map((fault) => `first screen: ${fault}`));
    await write(device, everybody, 'Glad to be here.');
  });
  for (const person of [alice, frank]) {
    const phone = await addDevice(person, 'phone', PHONE);
    await phone.use(() => phone.signIn());
    await confirmNewDevice(person.devices[0], 'Chrome on Android');
  }
  return faults;
});

day('Sunday: the server is restored from the backup of the morning', async () => {
  await organisation.backUp();
  await dropIn(alice, everybody, 'The office is closed tomorrow.');
  await dropIn(heidi, everybody, 'Already?');
  await dropIn(carol, project, 'The draft is out.');
  await bob.devices[0].use(async (device) => {
    await say(device, welcome, 'May I take Tuesday off?');
    await device.openChat(EVERYBODY);
    await remove(device, written(everybody, 'Hello from the window'));
  });
  await dave.devices[0].use((device) => inspect(device, everybody));
  await organisation.restore();
  await dropIn(frank, everybody, 'Was the server down?');
  // A lost message or deletion comes back when its sender next connects.
  await dropIn(alice, everybody, 'Yes, for a moment.');
  await dropIn(heidi, everybody, 'I did not notice.');
  await dropIn(carol, project, 'Comments are welcome.');
  await dropIn(bob, welcome, 'Or Wednesday.');
});

test('the count notices trouble: Heidi loses her only phone and her password, and Alice gives her the history back', DAY, async () => {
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
    await page.waitForSelector('text=Your new keys do not open the earlier messages');
    await phone.picture('after starting over');
    assert.ok(faultsOf(await phone.screen(), everybody, phone).some((fault) => fault.startsWith('missing: Welcome, Heidi!')));
  }, await organisation.link('recover', '--user', 'heidi'));
  const trouble = takeTrouble().join('\n');
  assert.match(trouble, /question: Approve this browser/);

  everybody.resets.push({ of: heidi, readers: [...everybody.members] });
  await alice.devices[0].use(async (device) => {
    await device.openChat(EVERYBODY);
    const button = device.page.getByRole('button', { name: 'Give Heidi the earlier messages' });
    await button.waitFor();
    await device.picture('offer of the earlier messages');
    await button.click();
    await device.page.waitForSelector('text=You have given Heidi the earlier messages');
    await write(device, everybody, 'There you are, Heidi.');
    // An open group needs no agreement.
    await say(device, news, 'The cake is free, too.');
    news.resets.push({ of: heidi, readers: news.members });
  });
  for (const device of [phone, bob.devices[0]]) {
    for (const chat of [everybody, news]) assert.deepEqual(await device.use(() => inspect(device, chat)), []);
  }
  // Her list begins as she has left it.
  accept(phone, /^Alice: Waiting for this message/);
  assert.deepEqual([...takeTrouble(), ...world.errors], []);
});

test('a month after a retention is set, new messages are gone, and older ones stay only on devices that had them', DAY, async () => {
  await organisation.command('admin', 'settings', '--set', `retention_days=${RETENTION_DAYS}`);
  const [laptop] = bob.devices;
  const passing = await dropIn(bob, welcome, 'This stays for a month.');
  passing.parts.push('a timer');
  passing.endsAtS = organisation.aheadS + RETENTION_DAYS * 86_400;
  assert.deepEqual(await alice.devices[0].use((device) => inspect(device, welcome)), []);
  await organisation.nextDay(RETENTION_DAYS + 1);
  // Nothing signed explains the end of these messages, so one line stands for them.
  welcome.lines.push('Messages removed on the server');
  const recent = await dropIn(alice, welcome, 'A month has passed.');
  recent.parts.push('a timer');
  assert.deepEqual(await laptop.use((device) => inspect(device, welcome)), []);
  const tablet = await addDevice(bob, 'tablet', PHONE);
  welcome.messages = [recent];
  await tablet.use(async () => {
    await tablet.signIn();
    assert.deepEqual(await inspect(tablet, welcome), []);
  });
  assert.deepEqual([...takeTrouble(), ...world.errors], []);
});

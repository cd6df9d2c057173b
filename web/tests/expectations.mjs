// A model of what the screens of an organisation have to show, and its comparison with what they do show.
import { setTimeout as pause } from 'node:timers/promises';

/** Is part of every text, so that a search for it finds any that has reached the server. */
export const CANARY = 'zq7c4nary';
/** Milliseconds that a screen may take to become right, and between two looks at it. */
const SCREEN_MS_MAX = 20_000;
const LOOK_MS = 200;

/**
 * A message and a reset each name the people who were members at the time. The `parts` of a message are its quote, file,
 * formatting, reactions and marks. A message may also have `isDeleted`, `isMarked`, `isVoiceNote` and `endsAtS`. Everybody sees a chat's `lines`.
 */
const chats = [];

export function addChat(members, title) {
  const chat = { members, title, messages: [], resets: [], lines: [] };
  chats.push(chat);
  return chat;
}

/** Adds an open group, whose later members read everything, too. It begins with the text of its opener. */
export function addOpenGroup(device, members, title) {
  const chat = Object.assign(addChat(members, title), { isOpen: true });
  expect(device, chat, 'I have opened this group. Every colleague can join it and read all its messages.');
  return chat;
}

export function titleOf(chat, person) {
  return chat.title ?? chat.members.find((member) => member !== person).name;
}

/** Notes a message that all screens have to show, and returns the note. */
export function expect(device, chat, text, ...parts) {
  const expected = { text, parts, device, readers: chat.isOpen ? chat.members : [...chat.members] };
  chat.messages.push(expected);
  return expected;
}

export function written(chat, words) {
  return chat.messages.find(({ text }) => text.startsWith(words));
}

/** Returns the items of one list that the other lacks. An item that is there twice counts twice. */
function without(items, others) {
  const left = [...others];
  return items.filter((item) => !left.includes(item) || !left.splice(left.indexOf(item), 1));
}

/** Returns all that is wrong on a screen. Only a line for each reset, the chat's `lines` and the marks on a lost device's messages are right. */
export function faultsOf(screen, chat, { person, aheadS }) {
  const all = chat.messages.filter(({ readers, endsAtS = Infinity }) => readers.includes(person) && aheadS < endsAtS);
  const messages = all.filter(({ isDeleted, isVoiceNote }) => !isDeleted && !isVoiceNote);
  const parts = messages.flatMap(({ text, parts }) => parts.map((part) => `${text} has ${part}`));
  const counts = { deleted: all.filter(({ isDeleted }) => isDeleted).length, voiceNotes: all.filter(({ isVoiceNote }) => isVoiceNote).length };
  const texts = messages.map(({ text }) => text);
  const marked = messages.filter(({ isMarked }) => isMarked).map(({ text }) => text);
  const resets = chat.resets.filter(({ readers }) => readers.includes(person)).map(({ of }) => `${of === person ? 'Your' : `${of.name}’s`} keys have changed`);
  const reasons = [...resets, ...chat.lines];
  const lines = screen.lines.map((line) => /^\S+ keys have changed/.exec(line)?.[0] ?? line);
  const kinds = {
    missing: without(texts, screen.texts),
    'shown twice or to an outsider': without(screen.texts, texts),
    'part missing': without(parts, screen.parts),
    'part without a reason': without(screen.parts, parts),
    'wrong number': Object.entries(counts).flatMap(([what, count]) => (screen[what] === count ? [] : `${screen[what]} ${what}`)),
    warning: [...screen.unsent, ...without(lines, reasons), ...(screen.isEncrypted ? [] : ['the lock is not closed'])],
    question: screen.dialogs,
    'marked without a reason': without(screen.marked, marked),
    'not marked': without(marked, screen.marked),
    'no line': without(reasons, lines),
  };
  return Object.entries(kinds).flatMap(([kind, found]) => found.map((what) => `${kind}: ${what}`));
}

/** Opens a chat, and returns what is still wrong there once it has had time to load. */
export async function inspect(device, chat) {
  const title = titleOf(chat, device.person);
  await device.openChat(title);
  const end = performance.now() + SCREEN_MS_MAX;
  let faults = faultsOf(await device.screen(), chat, device);
  while (faults.length > 0 && performance.now() < end) {
    await pause(LOOK_MS);
    faults = faultsOf(await device.screen(), chat, device);
  }
  await device.picture(title);
  return faults.map((fault) => `${device.name}, ${title}: ${fault}`);
}

/** Returns what is wrong in all chats of a device. Also opens its list of devices, where warnings about the own account stand. */
export async function inspectAll(device) {
  const faults = [];
  for (const chat of chats.filter(({ members }) => members.includes(device.person))) faults.push(...(await inspect(device, chat)));
  await device.showList();
  await device.press('Devices');
  await device.page.waitForSelector('.device');
  await device.picture('Devices');
  return faults;
}

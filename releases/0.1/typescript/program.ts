// A program for the SDK of release 0.1, with which it compiles and runs. It must never be adapted to a later release.
import { Iris, IrisError, machineCommands } from '@iris/sdk';
import type { Body, Change, Device, Entry, EventName, Events, Group, Message, NewMessage, Options, Outcome, Outgoing } from '@iris/sdk';
import type { Page, Peer, PresenceState, Reader, Sent, Settings, Summary } from '@iris/sdk';

type Equal = (found: unknown, wanted: unknown) => void;

function next<Name extends EventName>(iris: Iris, name: Name, holds: (value: Events[Name]) => boolean = () => true): Promise<Events[Name]> {
  return new Promise((resolve) => {
    const off = iris.on(name, (value) => {
      if (!holds(value)) return;
      off();
      resolve(value);
    });
  });
}

async function start(options: Options): Promise<Iris> {
  const iris = await Iris.connect(options);
  await next(iris, 'state', ({ status }) => status === 'live');
  return iris;
}

async function send(iris: Iris, message: NewMessage): Promise<Outcome> {
  return (await iris.send(message)).done;
}

function describe(change: Change): string {
  if (change.type === 'created' || change.type === 'renamed') return `${change.type} ${change.title}`;
  if (change.type === 'role') return `${change.user} is ${change.role}`;
  return change.type === 'left' ? `left to ${change.heir}` : `${change.type}`;
}

function line(entry: Entry): string {
  const body: Body = entry.body;
  return `${entry.from}: ${body.change ? `${describe(body.change)} (${body.base64})` : body.text}`;
}

async function chat(alice: Iris, bob: Iris, equal: Equal): Promise<void> {
  const arrival = next(bob, 'message');
  const report = next(alice, 'sent');
  const outcome = await send(alice, { to: bob.user, body: { kind: 1, text: 'Grüße' }, reference: 'first' });
  if (outcome.type !== 'sent') throw new Error(outcome.refusal.name);
  const message: Message = await arrival;
  equal([message.body.kind, message.body.text, message.with, message.title, message.origin], [1, 'Grüße', alice.user, null, null]);
  equal([outcome.conversation, outcome.seq, outcome.sentAt], [message.conversation, 1, message.sentAt]);
  equal(message.sentAt > 0, true);
  const sent: Sent = await report;
  equal([sent.number, sent.reference, sent.outcome.type === 'sent' && sent.outcome.seq], [1, 'first', 1]);

  const binary = next(bob, 'message');
  await send(alice, { to: bob.user, body: { kind: 9, base64: 'AP8=' } });
  equal((await binary).body, { kind: 9, base64: 'AP8=' });
  equal((await alice.stored(message.conversation)).map((own) => [own.with, own.origin]), [[bob.user, alice.device], [bob.user, alice.device]]);
  const page: Page = await bob.page({ with: alice.user }, { before: 2 });
  equal([page.conversation, page.entries.map(line)], [message.conversation, [`${alice.user}: Grüße`]]);

  const flagged = next(bob, 'conversation', ({ flags }) => flags.pinned);
  await bob.flag({ to: alice.user }, { pin: true });
  const pinned = { muted: false, pinned: true, archived: false, blocked: false };
  equal((await flagged).flags, pinned);
  await send(bob, { to: alice.user, text: 'thanks' });
  const list: Summary[] = await bob.conversations();
  equal(list.map(({ title, lastSeq, flags, last }) => [title, lastSeq, flags, last.from, last.body.text, last.sentAt > 0]), [[null, 3, pinned, bob.user, 'thanks', true]]);
}

async function fail(alice: Iris, equal: Equal): Promise<void> {
  const nowhere: Peer = { group: 'ab'.repeat(16) };
  const outcome = await send(alice, { ...nowhere, text: 'lost', reference: 'second' });
  equal(outcome.type === 'failed' && [outcome.refusal.name, outcome.refusal.retryAfterMs], ['not_member', 0]);
  const outbox: Outgoing[] = await alice.outbox();
  equal(outbox.map(({ body, reference, failed }) => [body.text, reference, failed?.retryAfterMs]), [['lost', 'second', 0]]);
  const error: unknown = await alice.send({ ...nowhere, body: { kind: 9, base64: '?' } }).catch((thrown: unknown) => thrown);
  equal(error instanceof IrisError && error.code, 'bad_command');
}

async function meet(alice: Iris, bob: Iris, equal: Equal): Promise<void> {
  equal([alice.can('groupCreate'), machineCommands().has('deviceRename'), alice.can('groupDissolve')], [true, true, false]);
  const group = await alice.groups.create({ name: 'Tea', members: [bob.user], policy: ['admins_add'] });
  await alice.groups.role(group, bob.user, 'admin');
  const receipt = next(alice, 'groupReceipt', ({ read }) => read === 1);
  const iterated = (async (): Promise<string> => {
    for await (const event of alice.events()) if (event.name === 'groupReceipt') return event.value.group;
    return 'none';
  })();
  const arrival = next(bob, 'message', ({ body }) => body.kind === 1 && body.text === 'at five');
  await send(alice, { group, text: 'at five' });
  const message = await arrival;
  equal([message.with, message.title, message.conversation], [null, 'Tea', group]);
  await bob.read({ group }, message.seq);
  equal([(await receipt).everybody.read, await iterated], [message.seq, group]);
  const readers: Reader[] = (await alice.receipts({ group }, message.seq)).by;
  equal(readers.map(({ user }) => user), [bob.user]);

  const details: Group = await bob.groups.get(group);
  equal([details.title, details.lastSeq, details.createdAt > 0], ['Tea', 3, true]);
  const { members } = await bob.groups.roster(group, 10);
  equal(members.map(({ user, role, since }) => [user, role, since]), [[alice.user, 'owner', 1], [bob.user, 'admin', 1]]);
  await alice.groups.leave(group);
  const { entries } = await bob.page({ group });
  const changes = ['created Tea (AVRlYQ==)', `${bob.user} is admin (${btoa(`\x09\x02${bob.user}`)})`, 'at five', `left to ${bob.user} (${btoa(`\x06${bob.user}`)})`];
  equal(entries.map(line), changes.map((text) => `${alice.user}: ${text}`));
}

async function configure(alice: Iris, bob: Iris, equal: Equal): Promise<void> {
  const states: PresenceState[] = await bob.presence.look([alice.user]);
  equal(states.map(({ online, lastSeen }) => [online, lastSeen]), [[true, null]]);
  const devices: Device[] = await alice.devices.list();
  equal(devices.map(({ registeredAt, lastLogin }) => registeredAt > 0 && lastLogin > 0), [true]);
  const changed = next(alice, 'settings');
  await alice.changeSettings({ lastSeen: 'nobody' });
  await alice.changeSettings({ ...(await changed), readReceipts: false });
  const settings: Settings = await alice.settings();
  equal([settings.readReceipts, settings.lastSeen, settings.typing], [false, 'nobody', true]);
}

export async function run(first: Options, second: Options, equal: Equal): Promise<void> {
  const [alice, bob] = await Promise.all([start(first), start(second)]);
  try {
    await chat(alice, bob, equal);
    await fail(alice, equal);
    await meet(alice, bob, equal);
    await configure(alice, bob, equal);
  } finally {
    await Promise.all([alice.close(0), bob.close(0)]);
  }
}

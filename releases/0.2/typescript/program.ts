// A program for the SDK of release 0.2, with which it compiles and runs. It must never be adapted to a later release.
import { Iris, IrisError } from '@iris/sdk';
import type { Entry, EventName, Events, LocalCode, Message, NewMessage, Options, Outcome, SendWaits, Sent, Settings, Summary } from '@iris/sdk';

type Equal = (found: unknown, wanted: unknown) => void;

const LOCAL: Record<LocalCode, boolean> = { bad_command: true, busy: true, closed: true, database_failed: true, unsupported: true };
const WAITS: Record<SendWaits['name'], string> = { no_keys: 'keys', identity_changed: 'you', not_approved: 'you', not_admitted: 'others', unconfirmed: 'you' };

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

function line(entry: Entry): string {
  return 'change' in entry ? `${entry.by} ${entry.change}` : `${entry.from}: ${entry.text}`;
}

function nameOf(summary: Summary): string {
  return 'with' in summary ? summary.with : summary.name;
}

async function chat(alice: Iris, bob: Iris, equal: Equal): Promise<void> {
  const arrival = next(bob, 'message');
  const outcome = await send(alice, { to: bob.user, text: 'Grüße', ref: { any: ['value'] } });
  if (!('sent' in outcome)) throw new Error('not sent');
  const sent: Sent = outcome.sent;
  const fields: Record<string, unknown> = sent;
  equal([fields.to, outcome.sent.ref], [bob.user, { any: ['value'] }]);
  const { id, conversation, seq, sent_at, from, text, encrypted } = await arrival;
  const own: Message = { id: sent.id, conversation: sent.conversation, seq: sent.seq, sent_at: sent.sent_at, from: alice.user, text: 'Grüße', encrypted: true };
  equal({ id, conversation, seq, sent_at, from, text, encrypted }, own);
  const entries = await bob.stored(conversation);
  entries.push(own);
  equal(structuredClone(entries).map(line), [line(own), line(own)]);
  equal((await alice.encryption.contact(bob.user)).safety_number, (await bob.encryption.contact(alice.user)).safety_number);
}

async function fail(alice: Iris, bob: Iris, equal: Equal): Promise<void> {
  const outcome = await send(alice, { group: 'ab'.repeat(16), text: 'lost', ref: 'old' });
  equal('error' in outcome && [outcome.error.name, outcome.error.retry_after_ms], ['not_member', 0]);
  const [outgoing] = await alice.outbox();
  if (!outgoing || !('group' in outgoing)) throw new Error('not kept');
  const { number: _, queued: __, failed: ___, group: ____, ...message } = outgoing;
  const arrival = next(bob, 'message');
  const again = await send(alice, { ...message, to: bob.user, text: 'edited', ref: 'new' });
  equal([(await arrival).text, 'sent' in again && again.sent.ref], ['edited', 'new']);
  const error: unknown = await alice.send({ to: bob.user, text: 'long', ref: 'x'.repeat(1_000) }).catch((thrown: unknown) => thrown);
  equal(error instanceof IrisError && error.code in LOCAL, true);
}

async function meet(alice: Iris, bob: Iris, equal: Equal): Promise<void> {
  const lines: string[] = [];
  bob.on('message', (message) => void lines.push(`message ${line(message)}`));
  bob.on('member', (member) => void lines.push(`member ${line(member)}`));
  const arrival = next(bob, 'message');
  const group = await alice.groups.create({ name: 'Tea', members: [bob.user], policy: ['admins_add'] });
  const receipt = next(alice, 'group_receipt', ({ read }) => read === 1);
  await send(alice, { group, text: 'at five' });
  await bob.read({ group }, (await arrival).seq);
  equal([(await receipt).group, lines], [group, [`member ${alice.user} created`, `message ${alice.user}: at five`]]);
  equal((await bob.conversations()).map(nameOf).sort(), ['Tea', alice.user]);
  equal((await bob.groups.roster(group, 10)).items.map(({ role }) => role), ['owner', 'member']);
}

async function configure(alice: Iris, equal: Equal): Promise<void> {
  let settings = await alice.settings();
  for (const change of [{ last_seen: 'nobody' }, { read_receipts: false }] satisfies Partial<Settings>[]) {
    settings = { ...settings, ...change };
    await alice.changeSettings(settings);
  }
  const { read_receipts, last_seen, typing } = await alice.settings();
  settings = { read_receipts, last_seen, typing };
  equal(settings, { read_receipts: false, last_seen: 'nobody', typing: true });
  equal((await alice.encryption.waits()).map(({ name }) => WAITS[name]), []);
}

export async function run(first: Options, second: Options, equal: Equal): Promise<void> {
  const [alice, bob] = await Promise.all([start(first), start(second)]);
  try {
    await chat(alice, bob, equal);
    await fail(alice, bob, equal);
    await meet(alice, bob, equal);
    await configure(alice, equal);
  } finally {
    await Promise.all([alice.close(0), bob.close(0)]);
  }
}

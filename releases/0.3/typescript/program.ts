// A program for the SDK of release 0.3, with which it compiles and runs. It must never be adapted to a later release.
import { Iris, newRecoveryKey } from '@iris/sdk';
import type { Item, Losses, Message, MessageItem, NewFile, NoticeTypes, Options, Quote, Reaction, Sending, Transfer } from '@iris/sdk';

type Equal = (found: unknown, wanted: unknown) => void;
type Place = { group: string };

const IS_GOOD: Record<Transfer['state'], boolean> = { running: true, waiting: true, done: true, failed: false, cancelled: false };
const HAS_TEXT: Record<Quote['state'], boolean> = { shown: true, missing: false, deleted: false };

function notice<Name extends keyof NoticeTypes>(iris: Iris, name: Name): Promise<NoticeTypes[Name]> {
  return new Promise((resolve) => {
    const off = iris.onNotice(name, (value) => {
      off();
      resolve(value);
    });
  });
}

async function start({ device: _, ...options }: Options): Promise<Iris> {
  const iris = await Iris.connectUnnamed({ ...options, encryption: { recoveryKey: newRecoveryKey() } });
  await new Promise<void>((resolve) => iris.on('state', ({ status }) => (status === 'live' ? resolve() : undefined)));
  return iris;
}

async function sent(sending: Promise<Sending>): Promise<void> {
  const outcome = await (await sending).done;
  if ('error' in outcome) throw new Error(outcome.error.name);
}

/** Waits until a timeline has a message with this text. */
async function shown(iris: Iris, place: Place, text: string): Promise<MessageItem> {
  const isWanted = (item: Item): item is MessageItem => item.type === 'message' && item.text === text;
  const timeline = iris.timeline(place, { limit: 50 });
  const found = await new Promise<MessageItem>((resolve) => timeline.subscribe(({ items }) => items.filter(isWanted).forEach(resolve)));
  timeline.close();
  return found;
}

async function change(alice: Iris, bob: Iris, tea: Place, equal: Equal): Promise<void> {
  await sent(alice.send({ ...tea, text: 'at four' }));
  const first = await shown(bob, tea, 'at four');
  await sent(bob.react(tea, first, ['👍']));
  await sent(bob.send({ ...tea, text: '**later**', reply_to: first }));
  const reply = await shown(alice, tea, '**later**');
  equal(reply.pieces.map(({ text, bold }) => [text, bold]), [['later', true]]);
  equal(reply.reply_to && HAS_TEXT[reply.reply_to.state] && reply.reply_to.text, 'at four');

  const edit = notice(bob, 'edited');
  await sent(alice.edit(tea, first, 'at five'));
  equal((await edit).message.id, first.id);
  const { edited, reactions } = await shown(bob, tea, 'at five');
  const wanted: Reaction = { emoji: '👍', users: [bob.user] };
  equal([edited, reactions.map(({ emoji, users }) => ({ emoji, users }))], [true, [wanted]]);
  const hits: unknown[] = [];
  for await (const batch of bob.search('FIVE', { place: tea })) hits.push(...batch.hits.map(({ item }) => item.id));
  equal(hits, [first.id]);

  const deletion = notice(alice, 'deleted');
  await sent(bob.delete(tea, reply));
  equal((await deletion).message.id, reply.id);
}

async function transfer(alice: Iris, bob: Iris, tea: Place, equal: Equal): Promise<void> {
  const file: NewFile = { ...tea, blob: new Blob(['Sencha'], { type: 'text/plain' }), name: 'menu.txt', text: 'the menu' };
  equal(IS_GOOD[(await alice.files.upload(file)).state], true);
  const item = await shown(bob, tea, 'the menu');
  equal([item.file?.name, await (await bob.files.download(tea, item)).text()], ['menu.txt', 'Sencha']);
}

async function alert(alice: Iris, bob: Iris, { group }: Place, equal: Equal): Promise<void> {
  const url = await alice.webhooks.add(group, 'CI');
  const posted = notice(bob, 'notice');
  equal(await (await fetch(url, { method: 'POST', body: JSON.stringify({ text: 'Build 812 failed' }) })).text(), 'ok');
  equal([(await posted).webhook, (await posted).text], ['CI', 'Build 812 failed']);
  await alice.webhooks.remove(group, 'CI');
  equal(await bob.webhooks.list(group), []);
}

async function answerUnderTimer(alice: Iris, bob: Iris, tea: Place, equal: Equal): Promise<void> {
  await sent(alice.setTimer(tea, 3_600));
  const question = new Promise<Message>((resolve) => bob.on('message', (message) => (message.text === 'ping' ? resolve(message) : undefined)));
  await sent(alice.send({ ...tea, text: 'ping' }));
  await sent(bob.answer(await question, 'pong'));
  equal(typeof (await shown(alice, tea, 'pong')).expires_at, 'number');
  equal((await bob.items(tea, { limit: 1 })).timer, 3_600);
}

export async function run(first: Options, second: Options, equal: Equal): Promise<void> {
  const [alice, bob] = await Promise.all([start(first), start(second)]);
  try {
    const tea = { group: await alice.groups.create({ name: 'Tea', members: [bob.user], policy: ['admins_add'] }) };
    for (const part of [change, transfer, alert, answerUnderTimer]) await part(alice, bob, tea, equal);
    equal((await bob.chats()).map(({ name }) => name), ['Tea']);
    const { lost, brought_back }: Losses = await alice.losses();
    equal([lost, brought_back, await alice.encryption.isStrict()], [[], [], false]);
  } finally {
    await Promise.all([alice.close(0), bob.close(0)]);
  }
}

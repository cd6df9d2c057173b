// A device of the TypeScript SDK that takes the commands of `iris chat --json`. Its events are those of the SDK, unchanged.
import { EventQueue } from './eventqueue.mjs';
import { connect } from './sdkclient.mjs';

const EVENTS = [
  'message',
  'member',
  'sent',
  'error',
  'conversation',
  'receipt',
  'group_receipt',
  'presence',
  'typing',
  'settings',
  'gap',
  'restored',
];

const to = ({ with: user, group }) => (group === undefined ? { to: user } : { group });
const done = async (work) => (await work, [['done', {}]]);

/** The method of the SDK for each command. Returns the events that answer it. */
const COMMANDS = {
  send: async (iris, message) => (await iris.send(message), []),
  history: async (iris, { with: user, group, ...question }) => {
    const of = group === undefined ? { with: user } : { group };
    const { entries, more } = await iris.page(of, question);
    const events = entries.map((entry) => ['change' in entry ? 'member' : 'message', entry]);
    return [...events, ['history_end', { ...of, count: entries.length, more }]];
  },
  conversations: async (iris) => [['conversations', { items: await iris.conversations(), next: null }]],
  read: (iris, { seq, ...place }) => done(iris.read(to(place), seq)),
  receipts: async (iris, { seq, ...place }) => [['receipts', await iris.receipts(to(place), seq)]],
  flag: (iris, { with: user, group, ...flags }) => done(iris.flag(to({ with: user, group }), flags)),
  typing: (iris, { on, ...place }) => done(iris.typing(to(place), on)),
  group_create: async (iris, group) => [['group', { group: await iris.groups.create(group) }]],
  group: async (iris, { group }) => [['group', await iris.groups.get(group)]],
  group_invite: (iris, { group, user }) => done(iris.groups.invite(group, user)),
  group_add: (iris, { group, user }) => done(iris.groups.add(group, user)),
  group_remove: (iris, { group, user }) => done(iris.groups.remove(group, user)),
  group_accept: (iris, { group }) => done(iris.groups.accept(group)),
  group_leave: (iris, { group }) => done(iris.groups.leave(group)),
  group_rename: (iris, { group, name }) => done(iris.groups.rename(group, name)),
  group_describe: (iris, { group, description }) => done(iris.groups.describe(group, description)),
  group_role: (iris, { group, user, role }) => done(iris.groups.role(group, user, role)),
  group_policy: (iris, { group, policy }) => done(iris.groups.policy(group, policy)),
  roster: async (iris, { group, limit, after }) => [['roster', await iris.groups.roster(group, limit, after)]],
  block: (iris, { user }) => done(iris.block(user)),
  unblock: (iris, { user }) => done(iris.unblock(user)),
  presence: async (iris, { users, group }) => (await iris.presence.look(users, group)).map((found) => ['presence', found]),
  settings: async (iris, change) => {
    return Object.keys(change).length === 0 ? [['settings', await iris.settings()]] : done(iris.changeSettings(change));
  },
  devices: async (iris) => [['devices', { items: await iris.devices.list() }]],
  device_rename: (iris, { device, name }) => done(iris.devices.rename(device, name)),
  device_revoke: (iris, { device }) => done(iris.devices.revoke(device)),
};

export class TypeScriptDevice {
  #iris;
  #events = new EventQueue();
  /** Names of the conversations whose id a command may give. */
  #places = new Map();

  static async start(server, user, name) {
    const device = new TypeScriptDevice();
    device.#iris = await connect(server, user, name);
    device.#listen();
    await device.#events.next('synced');
    return device;
  }

  next(event) {
    return this.#events.next(event);
  }

  describe() {
    return this.#events.describe();
  }

  async stop() {
    await this.#iris.close(0);
  }

  command({ ref, ...command }) {
    const [[name, { conversation, ...fields }]] = Object.entries(command);
    const place = conversation === undefined ? {} : (this.#places.get(conversation) ?? { group: conversation });
    const reference = ref === undefined ? {} : { ref };
    const given = name === 'send' ? { ...fields, ...reference } : { ...fields, ...place };
    COMMANDS[name](this.#iris, given).then(
      (answers) => answers.forEach(([event, answer]) => this.#events.push(event, { ...answer, ...reference })),
      ({ code, retryable }) => this.#events.push('error', { name: code, retryable, ...reference }),
    );
  }

  #listen() {
    for (const name of EVENTS) {
      this.#iris.on(name, (fields) => {
        const user = fields.to ?? fields.from;
        if (user !== undefined && fields.group === undefined) this.#places.set(fields.conversation, { with: user });
        this.#events.push(name, fields);
      });
    }
    this.#iris.on('state', ({ status, reason }) => {
      if (status === 'live') this.#events.push('synced', {});
      if (status === 'stopped') this.#events.push('error', { name: reason.code, retryable: reason.retryable });
    });
  }
}

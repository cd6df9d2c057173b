// Clients of the TypeScript SDK in Node.
import { Iris } from '../sdk/dist/index.js';
import { newProfile } from './profiles.mjs';
import { recoveryKey } from './server.mjs';

const clients = [];

/** Connects a device, which approves itself with the user's recovery key unless `more` has another `encryption`. */
export async function connect(server, user, device, more = {}) {
  const iris = await Iris.connect({
    url: server.socket,
    user,
    device,
    token: () => server.deviceToken(user, device),
    encryption: { recoveryKey: recoveryKey(user) },
    ...(more.state ? {} : newProfile()),
    ...more,
  });
  clients.push(iris);
  return iris;
}

/** Closes all clients. Those that a failed test has left open would keep Node running. */
export async function closeAll() {
  await Promise.all(clients.splice(0).map((iris) => iris.close(0)));
}

/** The next event of that name for which the condition holds. */
export function next(iris, name, holds = () => true) {
  return new Promise((resolve) => {
    const off = iris.on(name, (value) => {
      if (!holds(value)) return;
      off();
      resolve(value);
    });
  });
}

/** Waits until the state of a client is as wanted, and returns it. */
export async function reach(iris, holds) {
  return holds(iris.state) ? iris.state : next(iris, 'state', holds);
}

export const live = (iris) => reach(iris, ({ status }) => status === 'live');

/** Gives users a device that has gone offline, because nothing can be encrypted for somebody without one. */
export async function giveKeys(server, ...users) {
  for (const user of users) {
    const iris = await connect(server, user, 'offline');
    await live(iris);
    await iris.close(30_000);
  }
}

/** Waits until the items of a conversation are as wanted, and returns them. */
export async function itemsWhen(iris, place, holds) {
  const timeline = iris.timeline(place);
  const items = await new Promise((resolve) => timeline.subscribe(({ items, loading }) => !loading && holds(items) && resolve(items)));
  timeline.close();
  return items;
}

/** Waits until a conversation has an item for which the condition holds, and returns it. */
export async function itemWhen(iris, place, holds) {
  return (await itemsWhen(iris, place, (items) => items.some(holds))).find(holds);
}

// Ports for servers that have to know them before their start, or keep them across a restart.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/**
 * Returns a port of 127.0.0.1 that the system gives to nobody else until this process ends. An open connection holds it,
 * beside which a server with SO_REUSEADDR can listen.
 *
 * @returns {Promise<number>}
 */
export async function reservePort() {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address();
  const near = connect(port, '127.0.0.1');
  const [[far]] = await Promise.all([once(listener, 'connection'), once(near, 'connect')]);
  listener.close();
  near.unref();
  far.unref();
  return port;
}

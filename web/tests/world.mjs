// The server and the browser of a test file. Importing them starts both before its tests and ends both after them.
import { after } from 'node:test';
import { Browser } from './pages.mjs';
import { Server } from './server.mjs';

export const LIMIT = { timeout: 120_000 };
export const server = new Server();
// Without the accounts of the demonstration, pages show the user names that the tests look for.
server.more = ['--no-accounts'];
await server.start();
export const browser = await Browser.start();

after(async () => {
  await browser.close();
  await server.stop();
});

// The files that each release has left in `releases/`. `make-fixture.mjs` has made those of browsers.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const RELEASES = join(import.meta.dirname, '../../releases');

export const fileOf = (release, path) => join(RELEASES, release, path);

/** The names of all releases, ascending. */
export const releases = readdirSync(RELEASES)
  .filter((name) => /^\d/.test(name))
  .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));

/** The releases from 0.3 on. They have timelines, files and state directories. */
export const laterReleases = releases.slice(2);

/** Returns the patterns of the breaks of a release's SDK that are accepted. */
export function acceptedBreaks(release) {
  const file = fileOf(release, 'typescript/accepted-breaks.txt');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const patterns = lines.filter((line) => line !== '' && !line.startsWith('#'));
  return patterns.map((line) => new RegExp(`^${line.replace(/[.()[\]|?+]/g, '\\$&').replaceAll('*', '.*')}$`));
}

/** Returns a copy of a release's dump. */
export function fixture(release) {
  return JSON.parse(readFileSync(fileOf(release, 'browser/storage.json'), 'utf8'));
}

/** Returns the name of a user's device in a dump, and its database. */
export function deviceOf(dump, user) {
  const [name, database] = Object.entries(dump.databases).find(([one]) => one.startsWith(`iris:${user}:`));
  return { name, device: name.split(':')[2], database };
}

/** Returns the values of a store in a dump. */
export function rowsOf(dump, user, store) {
  return deviceOf(dump, user).database.stores[store].rows.map(([, value]) => value);
}

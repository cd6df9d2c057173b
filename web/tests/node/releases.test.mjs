// A bot goes on with the state directory of each release. `releases/organisation/` has the story and the checks.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { fileOf, laterReleases } from '../fixtures.mjs';
import { BINARY } from '../server.mjs';

const SDK = resolve(import.meta.dirname, '../../sdk/dist');

for (const release of laterReleases) {
  test(`${release}: a bot keeps its device, timeline, outbox and unprocessed message`, () => {
    const words = ['-B', '-m', 'organisation.check', resolve(BINARY), fileOf(release, 'organisation'), '--node', process.execPath, SDK];
    const { status, stderr } = spawnSync('python3', words, { cwd: fileOf(release, '..'), encoding: 'utf8' });
    assert.equal(status, 0, stderr);
  });
}

// The SDK has two manifests: one at the root, which npm installs from git, and one in its own folder.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ROOT } from './outsider.mjs';

const LICENCES = ['LICENSE-APACHE', 'LICENSE-MIT'];
const read = (...path) => readFileSync(join(...path), 'utf8');

test('the package in web/sdk is the same as the one at the root', () => {
  const [root, sdk] = ['.', 'web/sdk'].map((folder) => JSON.parse(read(ROOT, folder, 'package.json')));
  for (const key of ['name', 'version', 'description', 'license', 'type', 'dependencies']) assert.deepEqual(sdk[key], root[key], key);
  assert.equal(JSON.stringify(root.exports).replaceAll('./web/sdk/', './'), JSON.stringify(sdk.exports));
  assert.ok(read(ROOT, 'Cargo.toml').includes(`\nversion = "${root.version}"\n`), 'the version is that of the server');
  for (const licence of LICENCES) {
    assert.ok(sdk.files.includes(licence), licence);
    assert.equal(read(ROOT, 'web/sdk', licence), read(ROOT, licence));
  }
});

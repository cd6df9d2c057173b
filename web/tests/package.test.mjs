// The SDK as a package: installed from git, or packed from its folder.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { emptyApp, ROOT } from './outsider.mjs';

const LICENCES = ['LICENSE-APACHE', 'LICENSE-MIT'];
const read = (...path) => readFileSync(join(...path), 'utf8');

test('npm installs the SDK from git, with its licences and without the rest of the repository', { timeout: 120_000 }, (t) => {
  const { folder, shell } = emptyApp(t);
  shell('npm init --yes && npm install --offline "git+$REPOSITORY"');
  const installed = join(folder, 'node_modules/@iris/sdk');
  assert.deepEqual(readdirSync(installed).sort(), [...LICENCES, 'README.md', 'package.json', 'web']);
  const program = "import { createInvitation } from '@iris/sdk'; console.log((await createInvitation()).key.length > 0)";
  assert.equal(shell(`node --input-type=module --eval "${program}"`).trim(), 'true', 'the WebAssembly module loads');
});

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

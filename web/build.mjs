// Builds the SDK and the app into their `dist` directories; `cargo xtask web` runs it after the WebAssembly module is
// in `sdk/src/wasm`.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { build } from 'esbuild';
import { LANGUAGES, catalogue, englishDefinition, problems } from './catalogues.mjs';
import { emojiList } from './emoji.mjs';
import { reorder } from './reorder.mjs';

/** Size of the WebAssembly module as browsers load it: with Brotli, which all accept where the web client runs. */
const MODULE_BYTES_MAX = 800_000;

const here = import.meta.dirname;
const out = process.argv[2] ?? here;
const [sdk, app] = [join(out, 'sdk/dist'), join(out, 'app/dist')];
const wasm = join(here, 'sdk/src/wasm');

for (const directory of [sdk, app]) rmSync(directory, { recursive: true, force: true });
mkdirSync(join(sdk, 'wasm'), { recursive: true });
mkdirSync(join(app, 'assets'), { recursive: true });

const tsc = join(here, 'node_modules/typescript/bin/tsc');
execFileSync(process.execPath, [tsc, '--project', join(here, 'sdk'), '--outDir', sdk], { stdio: 'inherit' });
for (const file of ['iris_client_web.js', 'iris_client_web.d.ts']) {
  cpSync(join(wasm, file), join(sdk, 'wasm', file));
}
writeFileSync(join(sdk, 'wasm/iris_client_web_bg.wasm'), reorder(readFileSync(join(wasm, 'iris_client_web_bg.wasm'))));

await build({
  absWorkingDir: here,
  entryPoints: { iris: 'app/src/main.tsx', console: 'app/src/console/main.tsx', password: 'app/src/password-worker.ts', ticker: 'sdk/src/ticker.ts' },
  outdir: join(app, 'assets'),
  bundle: true,
  minify: true,
  format: 'esm',
  target: ['es2022', 'chrome111', 'firefox113', 'safari16.4'],
  jsx: 'automatic',
  jsxImportSource: 'preact',
  alias: { '@iris/sdk': join(here, 'sdk/src/index.ts') },
  define: englishDefinition(),
  legalComments: 'none',
  charset: 'utf8',
});
// The licences of the dictionaries ask that their notices stay with them.
const notices = ['common', 'en', 'de'].map((name) => readFileSync(join(here, `node_modules/@zxcvbn-ts/language-${name}/NOTICE.md`), 'utf8'));
await build({
  absWorkingDir: here,
  entryPoints: { strength: 'app/src/strength-worker.ts' },
  outdir: join(app, 'assets'),
  bundle: true,
  minify: true,
  format: 'esm',
  target: ['es2022', 'chrome111', 'firefox113', 'safari16.4'],
  banner: { js: `/* zxcvbn-ts, under the MIT licence.\n\n${[...new Set(notices)].join('\n\n')} */` },
  legalComments: 'none',
  charset: 'utf8',
});
await build({
  absWorkingDir: here,
  entryPoints: { iris: 'app/src/style/iris.css', console: 'app/src/style/console.css' },
  outdir: join(app, 'assets'),
  bundle: true,
  minify: true,
  target: ['chrome111', 'firefox113', 'safari16.4'],
  charset: 'utf8',
});
cpSync(join(sdk, 'wasm/iris_client_web_bg.wasm'), join(app, 'assets/iris_client_web_bg.wasm'));
for (const file of ['index.html', 'console.html']) cpSync(join(here, 'app/public', file), join(app, file));
for (const file of ['icon.svg', 'iris.webmanifest']) cpSync(join(here, 'app/public', file), join(app, 'assets', file));

for (const size of ['192', '512', 'maskable']) cpSync(join(here, `app/public/icon-${size}.png`), join(app, `assets/icon-${size}.png`));
for (const language of LANGUAGES.filter((language) => language !== 'en')) {
  writeFileSync(join(app, `assets/words-${language}.txt`), catalogue(language));
}
for (const language of LANGUAGES) writeFileSync(join(app, `assets/emoji-${language}.json`), emojiList(language));
for (const problem of problems()) {
  console.error(`app/locales/${problem}`);
  process.exitCode = 1;
}

// The service worker keeps the page and its files for a start without a connection. Their hashes tie it to this build.
const hashOf = (bytes) => createHash('sha256').update(bytes).digest('base64');
// The console and the choice of a password need the server anyway.
const ofPage = readdirSync(join(app, 'assets')).filter((file) => !/^(console|strength)\./.test(file)).sort();
const paths = [['/', 'index.html'], ...ofPage.map((file) => [`/assets/${file}`, `assets/${file}`])];
const files = Object.fromEntries(paths.map(([path, file]) => [path, `sha256-${hashOf(readFileSync(join(app, file)))}`]));
// A service worker can serve only pages at or below its own path, and not every browser loads it as a module.
await build({
  absWorkingDir: here,
  entryPoints: ['app/worker/service-worker.ts'],
  outdir: app,
  bundle: true,
  minify: true,
  format: 'iife',
  alias: { '@iris/sdk': join(here, 'sdk/src/index.ts') },
  define: { ...englishDefinition(), BUILD: JSON.stringify({ name: hashOf(JSON.stringify(files)), files }), 'import.meta.url': 'location.href' },
  target: ['es2022', 'chrome111', 'firefox113', 'safari16.4'],
  legalComments: 'none',
  charset: 'utf8',
});

// The build of the server makes the compressed copies that browsers load.
const brotli = brotliCompressSync(readFileSync(join(app, 'assets/iris_client_web_bg.wasm'))).length;
console.log(`WebAssembly module: ${brotli} bytes with Brotli, of at most ${MODULE_BYTES_MAX}`);
if (brotli > MODULE_BYTES_MAX) process.exitCode = 1;

// Lists the public interface of the SDK with API Extractor. `tests/interface.test.mjs` compares the listings.
//
//     node web/interface.mjs                 writes releases/current/typescript/api.md
//     node web/interface.mjs SDK LISTING     lists the package in the directory SDK
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { Extractor, ExtractorConfig } from '@microsoft/api-extractor';

const SDK = join(import.meta.dirname, 'sdk');
export const LISTING = join(import.meta.dirname, '../releases/current/typescript/api.md');
export const COMPILER_OPTIONS = { target: 'ES2022', module: 'ES2022', moduleResolution: 'bundler', strict: true, types: [], skipLibCheck: true };

/** Returns the listing of the built declarations, including types that are reachable but not exported. */
export function listInterface(sdk = SDK) {
  const folder = mkdtempSync(join(tmpdir(), 'iris-interface-'));
  const entry = join(sdk, 'dist/index.d.ts');
  const silent = { logLevel: 'none', addToApiReportFile: false };
  try {
    const config = ExtractorConfig.prepare({
      configObjectFullPath: undefined,
      packageJsonFullPath: join(sdk, 'package.json'),
      configObject: {
        projectFolder: sdk,
        mainEntryPointFilePath: entry,
        newlineKind: 'lf',
        compiler: { overrideTsconfig: { compilerOptions: COMPILER_OPTIONS, files: [entry] } },
        apiReport: { enabled: true, reportFileName: 'sdk', reportFolder: folder, reportTempFolder: folder, includeForgottenExports: true },
        messages: { extractorMessageReporting: { default: silent }, tsdocMessageReporting: { default: silent } },
      },
    });
    const { succeeded } = Extractor.invoke(config, { localBuild: true, messageCallback: showErrors });
    if (!succeeded) throw new Error('API Extractor cannot read the declarations of the SDK');
    // Remarks on comments are no part of the interface.
    return readFileSync(join(folder, 'sdk.api.md'), 'utf8').replace(/^ *\/\/ \(undocumented\)\n| \(undocumented\)/gm, '');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function showErrors(message) {
  message.handled = message.logLevel !== 'error';
}

if (process.argv[1] === import.meta.filename) {
  const [sdk = SDK, listing = LISTING] = process.argv.slice(2);
  mkdirSync(dirname(listing), { recursive: true });
  writeFileSync(listing, listInterface(resolve(sdk)));
}

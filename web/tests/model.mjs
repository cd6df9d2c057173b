// The parts of the web client that need no page, for the tests in Node.
import { build } from 'esbuild';
import { englishDefinition } from '../catalogues.mjs';

const MODEL = new URL('../app/src/model/', import.meta.url).pathname;
/** Takes the place of the SDK, which tests of the whole model set as `globalThis.sdk`. */
const SDK = {
  name: 'sdk',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^@iris\/sdk$/ }, () => ({ path: 'sdk', namespace: 'sdk' }));
    onLoad({ filter: /^/, namespace: 'sdk' }, () => ({ contents: 'export const { Iris, IrisError } = globalThis.sdk;' }));
  },
};

/** A module of the web client's model, by its name. */
export async function model(name) {
  const { outputFiles } = await build({
    entryPoints: [`${MODEL}${name}.ts`],
    bundle: true,
    format: 'esm',
    write: false,
    define: { 'import.meta.url': '"http://localhost/assets/iris.js"', ...englishDefinition() },
    plugins: [SDK],
  });
  return import(`data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString('base64')}`);
}

// What the benchmarks of the clients share: two programs to compare, a script that sends, and the cost of a browser.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { BINARY, Server } from './server.mjs';

export function median(numbers) {
  return numbers.toSorted((one, other) => one - other)[numbers.length >> 1];
}

/** Measures two things in turn. Prints the medians of each figure, and the ratios of the pairs. Returns the medians of the ratios. */
export async function compare(names, pairs, measure) {
  const runs = [];
  for (let pair = 0; pair < pairs; pair += 1) runs.push([await measure(0), await measure(1)]);
  const ratios = {};
  for (const figure of Object.keys(runs[0][0])) {
    const all = runs.map(([one, other]) => other[figure] / one[figure]);
    const medians = names.map((name, at) => `${name} ${median(runs.map((pair) => pair[at][figure])).toFixed(2)}`);
    ratios[figure] = median(all);
    console.log(`${figure}: ${medians.join(', ')}; ratio ${median(all).toFixed(2)} (${Math.min(...all).toFixed(2)} to ${Math.max(...all).toFixed(2)})`);
  }
  return ratios;
}

/** Compares the program at the path `earlier` with this one. `measure` gets a running server of each. */
export function compareWith(earlier, pairs, measure) {
  assert.ok(earlier, 'the first argument is the path of the iris to compare with');
  return compare(['earlier', 'now'], pairs, async (at) => {
    const server = new Server();
    server.binary = [earlier, BINARY][at];
    await server.start();
    return measure(server).finally(() => server.stop());
  });
}

/** Sends texts through `iris chat --json`, of which `inFlight` have no answer yet. Returns the seconds. `wrapper` is a command around it. */
export async function sendTexts(server, from, to, texts, inFlight, wrapper = []) {
  const [program, ...words] = [...wrapper, server.binary, 'chat', '--json', '--as', from, '--dir', server.directory];
  const child = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  let written = 0;
  let sent = 0;
  let begin;
  let end;
  const write = () => written < texts.length && child.stdin.write(`${JSON.stringify({ send: { to, text: texts[written++] } })}\n`);
  for await (const line of createInterface({ input: child.stdout })) {
    const event = JSON.parse(line);
    assert.ok(!event.error, line);
    // The first message sets up the keys, so the time begins after it.
    if (event.synced && written === 0) write();
    if (!event.sent) continue;
    sent += 1;
    begin ??= performance.now();
    for (let more = sent === 1 ? inFlight : 1; more > 0; more -= 1) write();
    if (sent < texts.length) continue;
    end = performance.now();
    child.stdin.end();
  }
  await exited;
  return (end - begin) / 1_000;
}

/** Returns the processor seconds of all processes of a page's browser, and the MiB of its largest renderer at its peak. */
export async function costOf(page) {
  const protocol = await page.context().browser().newBrowserCDPSession();
  const { processInfo } = await protocol.send('SystemInfo.getProcessInfo');
  await protocol.detach();
  const peakOf = ({ id }) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]) / 1_024;
  return { seconds: processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0), mebibytes: Math.max(...processInfo.filter(({ type }) => type === 'renderer').map(peakOf)) };
}

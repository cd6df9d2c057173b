// `cargo xtask bench sending IRIS [PAIRS]`: the rate at which `iris chat --json` sends encrypted texts with 16 in flight, against that of
// another build. A second run under strace counts its syncs.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareWith, sendTexts } from './measuring.mjs';

const MESSAGES = 4_000;
const IN_FLIGHT = 16;
const TEXTS = Array.from({ length: MESSAGES }, (_, at) => `message ${at} of an ordinary length, with some words in it`);

await compareWith(process.argv[2], Number(process.argv[3] ?? 5), async (server) => {
  await sendTexts(server, 'bob', 'alice', ['Hello'], 1);
  const seconds = await sendTexts(server, 'alice', 'bob', TEXTS, IN_FLIGHT);
  const log = join(server.directory, 'syncs');
  await sendTexts(server, 'alice', 'bob', TEXTS, IN_FLIGHT, ['strace', '--follow-forks', '--seccomp-bpf', '--trace=fsync,fdatasync', `--output=${log}`]);
  return { 'messages a second': MESSAGES / seconds, 'syncs a message': readFileSync(log, 'utf8').match(/sync\(/g).length / MESSAGES };
});

// The public interface of the SDK is as listed, and keeps what each release has promised.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LISTING, listInterface } from '../interface.mjs';
import { factsOf, obligations, removals } from './breaks.mjs';
import { acceptedBreaks, fileOf, releases } from './fixtures.mjs';

const SAMPLE = 'export interface Note { text: string; tag?: string; kind: "a" | "b" }\nexport class Pad { add(note: Note, at?: number): Promise<Note[]>; }';
/** Edits of the sample, and one of the breaks that each causes. */
const EDITS = [
  ['tag?: string;', '', 'Note.tag: optional'],
  ['tag?', 'tag', 'Note.tag: required'],
  ['text: string', 'text: number', 'Pad.add()<0><0>.text: string'],
  ['"b"', '"b" | "c"', 'Note.kind: "c"'],
  ['text: string', 'text: string; size: number', 'Note.size: required'],
  ['text: string', 'text: any', 'Note.text: any'],
  ['at?: number', 'at: number', 'Pad.add(1): required'],
  ['add(', 'append(', 'Pad.add: object'],
  ['export interface', 'interface', 'Note: object'],
  ['tag?: string;', 'tag?: string; size?: number;', undefined],
  ['at?: number', 'at?: number, quietly?: boolean', undefined],
  ['Pad {', 'Pad { clear(all: boolean): void;', undefined],
];

const listing = listInterface();
const samples = [SAMPLE, ...EDITS.map(([from, to]) => SAMPLE.replace(from, to))].map((text) => `\`\`\`ts\n${text}\n\`\`\``);
const [present, ...others] = factsOf([listing, ...releases.map((release) => readFileSync(fileOf(release, 'typescript/api.md'), 'utf8')), ...samples]);

test('the listing is current', () => {
  assert.ok(listing === readFileSync(LISTING, 'utf8'), 'the interface has changed: run `node web/interface.mjs`, and review the difference');
});

for (const [at, release] of releases.entries()) {
  test(`nothing of release ${release} is removed or changed`, () => {
    // Obligations that a later release has added to an earlier one are released themselves.
    const breaks = [...removals(others[at], present), ...(release === releases.at(-1) ? obligations(others[at], present) : [])];
    const accepted = acceptedBreaks(release);
    assert.deepEqual(breaks.filter((fact) => !accepted.some((pattern) => pattern.test(fact))), []);
  });
}

test('each kind of break is found, and an addition is none', () => {
  const [sample, ...edited] = others.slice(releases.length);
  for (const [at, [from, to, wanted]] of EDITS.entries()) {
    const breaks = [...removals(sample, edited[at]), ...obligations(sample, edited[at])];
    assert.ok(wanted === undefined ? breaks.length === 0 : breaks.includes(wanted), `${from} to ${to}: ${breaks}`);
  }
});

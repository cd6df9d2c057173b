/** All emoji, with names in the chosen language. `web/emoji.mjs` makes the lists, which are loaded when they are first needed. */

import { searchable } from './names.js';
import { language } from './words.js';

/** The most emoji that a search shows. */
const FOUND_MAX = 160;
/** A character that is drawn wider or narrower than this share of a known emoji's width is missing in the system's font. */
const WIDTH_TOLERANCE = 0.1;

/** The reactions that the menu offers at once. */
export const QUICK_REACTIONS: readonly string[] = ['👍', '❤️', '😂', '😮', '😢', '🙏'];

/** An emoji in a list: the Unicode version that has added it, and its five skin tones if it has any. */
type Row = [character: string, name: string, keywords: string, version: number, ...tones: string[]];

interface List {
  groups: { name: string; emoji: Row[] }[];
}

export interface Emoji {
  character: string;
  name: string;
  /** From light to dark. Empty for an emoji without skin. */
  tones: readonly string[];
  /** Name and keywords, as {@link searchable} returns them. */
  words: string;
}

export interface EmojiGroup {
  name: string;
  emoji: Emoji[];
}

let loaded: EmojiGroup[] | undefined;

/** Returns the emoji that this system can draw, in groups. */
export async function loadEmoji(): Promise<EmojiGroup[]> {
  if (loaded) return loaded;
  const answer = await fetch(new URL(`emoji-${language()}.json`, import.meta.url));
  const { groups } = (await answer.json()) as List;
  const missing = missingVersions(groups.flatMap(({ emoji }) => emoji));
  loaded = groups.map(({ name, emoji }) => ({ name, emoji: emoji.filter((row) => !missing.has(row[3])).map(emojiOf) }));
  return loaded;
}

/** Returns the emoji that have all typed words. Those in which a word begins so come first. */
export function findEmoji(groups: readonly EmojiGroup[], typed: string): Emoji[] {
  const wanted = searchable(typed).split(/\s+/);
  const found = groups.flatMap(({ emoji }) => emoji).filter(({ character, words }) => character === typed || wanted.every((word) => words.includes(word)));
  const rank = ({ name, words }: Emoji): number => {
    if (` ${searchable(name)} `.includes(` ${wanted.join(' ')} `)) return 0;
    return wanted.every((word) => ` ${words}`.includes(` ${word}`)) ? 1 : 2;
  };
  return [0, 1, 2].flatMap((place) => found.filter((emoji) => rank(emoji) === place)).slice(0, FOUND_MAX);
}

/** Returns an emoji in a skin tone from 1 to 5, or yellow for 0. */
export function inTone({ character, tones }: Emoji, tone: number): string {
  return tones[tone - 1] ?? character;
}

function emojiOf([character, name, keywords, _version, ...tones]: Row): Emoji {
  return { character, name, tones, words: searchable(`${name} ${keywords}`) };
}

/** Returns the Unicode versions whose first emoji the system would draw as a box, or as several pictures. */
function missingVersions(rows: readonly Row[]): Set<number> {
  const canvas = document.createElement('canvas').getContext('2d');
  if (!canvas) return new Set();
  canvas.font = `24px ${getComputedStyle(document.body).getPropertyValue('--font-emoji')}`;
  const known = canvas.measureText('😀').width;
  const samples = new Map(rows.toReversed().map(([character, , , version]) => [version, character]));
  const missing = [...samples].filter(([, character]) => Math.abs(canvas.measureText(character).width - known) > known * WIDTH_TOLERANCE);
  return new Set(missing.map(([version]) => version));
}

/** Marks the words that the search of a chat has found. The browser paints the mark, so the message's elements stay as they are. */

import { useEffect } from 'preact/hooks';
import { matchesIn } from '../model/excerpt.js';

/** The name that the style sheet gives to `::highlight`. */
const NAME = 'match';

/** Marks the words of `typed` in the found message after each render. Older browsers only frame the message. */
export function useHighlight(typed: string): void {
  useEffect(() => {
    const text = document.querySelector('.is-found .bubble-text');
    if (!text || typed === '' || !('highlights' in CSS)) return undefined;
    CSS.highlights.set(NAME, new Highlight(...rangesOf(text, typed)));
    return (): void => void CSS.highlights.delete(NAME);
  });
}

function rangesOf(element: Element, typed: string): Range[] {
  const characters: { character: string; node: Node; offset: number }[] = [];
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    let offset = 0;
    for (const character of node.textContent ?? '') {
      characters.push({ character, node, offset });
      offset += character.length;
    }
  }
  return matchesIn(characters.map(({ character }) => character), typed).flatMap(([start, end]) => {
    const first = characters[start];
    const last = characters[end - 1];
    if (!first || !last) return [];
    const range = new Range();
    range.setStart(first.node, first.offset);
    range.setEnd(last.node, last.offset + last.character.length);
    return range;
  });
}

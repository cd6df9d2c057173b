/** Offers emoji. Enter or the down arrow leads from the search to the first match, arrows move, and Enter picks. */

import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { EMOJI } from './emoji.js';

export function EmojiPicker({ pick, close }: { pick: (emoji: string) => void; close: () => void }): JSX.Element {
  const [wanted, setWanted] = useState('');
  const box = useRef<HTMLDivElement>(null);
  const search = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    // On a phone the keyboard would cover the emoji.
    if (matchMedia('(hover: hover)').matches) search.current?.focus();
  }, []);
  useEffect(() => {
    const outside = (event: PointerEvent) => {
      if (!(event.target as Element).closest('.composer')) close();
    };
    document.addEventListener('pointerdown', outside);
    return () => document.removeEventListener('pointerdown', outside);
  }, [close]);
  const words = wanted.trim().toLowerCase();
  const kinds = EMOJI.map(([kind, emoji]) => ({ kind, shown: emoji.filter(([, names]) => names.includes(words)) })).filter(({ shown }) => shown.length > 0);
  const move = (event: KeyboardEvent) => {
    const all = [...(box.current?.querySelectorAll<HTMLElement>('.emoji') ?? [])];
    const isInSearch = event.target === search.current;
    if (!(isInSearch ? ['Enter', 'ArrowDown'].includes(event.key) : event.key.startsWith('Arrow'))) return;
    event.preventDefault();
    const next = isInSearch ? all[0] : neighbour(all, event.target as HTMLElement, event.key);
    (next ?? (event.key === 'ArrowUp' ? search.current : null))?.focus();
  };
  return (
    <div class="emoji-picker" role="dialog" aria-label="Emoji" ref={box} onKeyDown={move}>
      <input ref={search} type="search" placeholder="Search emoji" aria-label="Search emoji" value={wanted} onInput={(event) => setWanted(event.currentTarget.value)} />
      <div class="emoji-scroll">
        {kinds.length === 0 && <h3>No emoji has such a name</h3>}
        {kinds.map(({ kind, shown }) => (
          <section key={kind} aria-label={kind}>
            <h3>{kind}</h3>
            <div class="emoji-grid">
              {shown.map(([character, names], at) => (
                <button key={character} type="button" class="emoji" tabIndex={at === 0 ? 0 : -1} aria-label={names} title={names} onClick={() => pick(character)}>
                  {character}
                </button>
              ))}
            </div>
          </section>
        ))}
      </div>
    </div>
  );
}

/** Returns the emoji to which an arrow key leads. Up and down go by the place on the screen, because last rows are not full. */
function neighbour(all: readonly HTMLElement[], from: HTMLElement, key: string): HTMLElement | undefined {
  const at = all.indexOf(from);
  if (key === 'ArrowLeft' || key === 'ArrowRight') return all[key === 'ArrowLeft' ? at - 1 : at + 1];
  const ahead = key === 'ArrowDown' ? all.slice(at) : all.slice(0, at).reverse();
  const top = ahead.find((one) => one.offsetTop !== from.offsetTop)?.offsetTop;
  return all.findLast((one) => one.offsetTop === top && one.offsetLeft <= from.offsetLeft);
}

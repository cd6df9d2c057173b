/** Offers all emoji. Enter or the down arrow leads from the search to the first match, arrows move, and Enter picks. */

import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { hasPointer } from '../model/attention.js';
import { type EmojiGroup, findEmoji, inTone, loadEmoji } from '../model/emoji.js';
import { t } from '../model/words.js';

/** Emoji in a row, as the style sheet has it. */
const COLUMNS = 8;
const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -COLUMNS, ArrowDown: COLUMNS };
const TONES = ['✋', '✋🏻', '✋🏼', '✋🏽', '✋🏾', '✋🏿'];

export function EmojiPicker({ app, pick }: { app: App; pick: (emoji: string) => void }): JSX.Element {
  const [groups, setGroups] = useState<EmojiGroup[] | 'failed'>();
  const [typed, setTyped] = useState('');
  const [chosen, setChosen] = useState(0);
  const grid = useRef<HTMLDivElement>(null);
  const search = useRef<HTMLInputElement>(null);
  // The list is loaded at the first opening, and quick fingers press Enter before it is there.
  const isLeavingSearch = useRef(false);
  useEffect(() => void loadEmoji().then(setGroups, () => setGroups('failed')), []);
  useLayoutEffect(() => {
    // On a phone the keyboard would cover the emoji.
    if (hasPointer()) search.current?.focus();
  }, []);

  const all = Array.isArray(groups) ? groups : [];
  const words = typed.trim();
  const shown = words === '' ? (all[chosen]?.emoji ?? []) : findEmoji(all, words);
  const tone = app.preferences.value.skinTone ?? 0;
  const buttons = (): HTMLElement[] => [...(grid.current?.querySelectorAll<HTMLElement>('.emoji') ?? [])];
  const leaveSearch = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    isLeavingSearch.current = groups === undefined;
    buttons()[0]?.focus();
  };
  useLayoutEffect(() => {
    if (groups === undefined || !isLeavingSearch.current) return;
    isLeavingSearch.current = false;
    if (document.activeElement === search.current) buttons()[0]?.focus();
  });
  const find = (text: string): void => {
    isLeavingSearch.current = false;
    setTyped(text);
  };
  const move = (event: KeyboardEvent, from: number): void => {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    (from + step < 0 ? search.current : buttons()[Math.min(from + step, shown.length - 1)])?.focus();
  };
  const choose = (group: number): void => {
    setTyped('');
    setChosen(group);
  };

  let heading = words === '' ? all[chosen]?.name : t('emoji-found', { count: shown.length });
  if (!Array.isArray(groups)) heading = groups === 'failed' ? t('emoji-failed') : t('emoji-loading');
  return (
    <div class="emoji-picker">
      <div class="emoji-head">
        <input
          ref={search}
          type="search"
          placeholder={t('emoji-search')}
          aria-label={t('emoji-search')}
          value={typed}
          onInput={(event) => find(event.currentTarget.value)}
          onKeyDown={leaveSearch}
        />
        <select aria-label={t('emoji-tone')} title={t('emoji-tone')} value={tone} onChange={(event) => void app.prefer({ skinTone: Number(event.currentTarget.value) })}>
          {TONES.map((hand, at) => (
            <option key={hand} value={at}>
              {hand}
            </option>
          ))}
        </select>
      </div>
      <p class="emoji-title" role="status">
        {heading}
      </p>
      <div key={`${chosen} ${words}`} class="emoji-grid" ref={grid}>
        {shown.map((emoji, at) => (
          <button
            key={emoji.character}
            type="button"
            class="emoji"
            tabIndex={at === 0 ? 0 : -1}
            aria-label={emoji.name}
            title={emoji.name}
            onClick={() => pick(inTone(emoji, tone))}
            onKeyDown={(event) => move(event, at)}
          >
            {inTone(emoji, tone)}
          </button>
        ))}
      </div>
      <div class="emoji-groups">
        {all.map(({ name, emoji }, at) => (
          <button key={name} type="button" aria-label={name} title={name} aria-pressed={words === '' && at === chosen} onClick={() => choose(at)}>
            {emoji[0]?.character}
          </button>
        ))}
      </div>
    </div>
  );
}

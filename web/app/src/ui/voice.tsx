/** Short notes, and what only screen readers tell. */

import { useEffect } from 'preact/hooks';
import { announcements, note } from '../model/voice.js';
import { t } from '../model/words.js';

const NOTE_MS = 5_000;

/** Stands in the page, or in the dialog that is open: nothing else is heard then. */
export function Voice() {
  const shown = note.value;
  useEffect(() => {
    if (!shown) return;
    const timer = setTimeout(() => (note.value = undefined), NOTE_MS);
    return () => clearTimeout(timer);
  }, [shown]);
  return (
    <>
      <div class="only-heard" role="log" aria-live="polite" aria-label={t('voice-news')}>
        {announcements.value.map(({ number, text }) => (
          <p key={number}>{text}</p>
        ))}
      </div>
      <div role="status">
        {shown && (
          <div key={shown.number} class="toast">
            {shown.text}
          </div>
        )}
      </div>
    </>
  );
}

/** The dialog that forwards a message to other chats. */

import type { MessageItem } from '@iris/sdk';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { forward } from '../model/actions.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { lineOf } from '../model/items.js';
import { listed } from '../model/list.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Avatar } from './parts.js';

/** Chats that are offered at once. The field finds the others. */
const OFFERED_MAX = 50;

export function Forward({ app, from, item, close }: { app: App; from: Chat; item: MessageItem; close: () => void }): JSX.Element {
  const [filter, setFilter] = useState('');
  const [chosen, setChosen] = useState<readonly Chat[]>([]);
  const attempts = useAttempts();
  const matching = listed(app.chats.value.values(), { filter, archived: false }).filter((chat) => chat.isWritable);
  // A chosen chat stays in sight, whatever is typed.
  const offered = [...new Set([...matching.slice(0, OFFERED_MAX), ...chosen])];
  const running = useRef<AbortController | undefined>(undefined);
  // However the dialog closes, also by a deletion of the message, it ends the forwarding that is under way.
  useLayoutEffect(() => () => running.current?.abort(), []);
  const submit = async (): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    try {
      await forward(app, from, item, chosen, signal);
    } catch (error) {
      if (signal.aborted) return;
      throw error;
    } finally {
      running.current = undefined;
    }
    close();
    say(t('forward-done', { names: chosen.map(({ name }) => name.value).join(', ') }));
  };
  return (
    <FormDialog title={t('forward-title')} close={close}>
      <p class="dialog-subject" dir="auto">
        {lineOf(item, app.user)}
      </p>
      <input
        class="field"
        type="search"
        autofocus
        placeholder={t('forward-search')}
        aria-label={t('forward-search')}
        value={filter}
        onInput={(event) => setFilter(event.currentTarget.value)}
      />
      <Form attempts={attempts} submit={submit} class="forward">
        <div class="pick-list">
          {offered.map((chat) => (
            <label key={chat.key} class="pick">
              <Avatar name={chat.name.value} size="s" group={chat.isGroup} />
              <span>{chat.name.value}</span>
              <input
                type="checkbox"
                checked={chosen.includes(chat)}
                onChange={(event) => setChosen(event.currentTarget.checked ? [...chosen, chat] : chosen.filter((other) => other !== chat))}
              />
            </label>
          ))}
          {offered.length === 0 && <p class="hint">{t('forward-no-chat')}</p>}
        </div>
        <div class="dialog-buttons">
          <button type="submit" class="button" disabled={chosen.length === 0}>
            {t('menu-forward')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

/** The dialog that forwards a message to other chats. */

import type { MessageItem } from '@iris/sdk';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { forward } from '../model/actions.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { lineOf } from '../model/items.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Avatar } from './parts.js';
import { type Recipient, useRecipients } from './recipients.js';

export function Forward({ app, from, item, close }: { app: App; from: Chat; item: MessageItem; close: () => void }): JSX.Element {
  const { field, matching } = useRecipients(app);
  const [chosen, setChosen] = useState<readonly Recipient[]>([]);
  const attempts = useAttempts();
  // A chosen chat stays in sight, whatever is typed.
  const offered = [...new Map([...matching, ...chosen].map((one) => [one.key, one])).values()];
  const running = useRef<AbortController | undefined>(undefined);
  // However the dialog closes, also by a deletion of the message, it ends the forwarding that is under way.
  useLayoutEffect(() => () => running.current?.abort(), []);
  const submit = async (): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    try {
      await forward(app, from, item, chosen.map(({ key }) => app.chatOf(key)), signal);
    } catch (error) {
      if (signal.aborted) return;
      throw error;
    } finally {
      running.current = undefined;
    }
    close();
    say(t('forward-done', { names: chosen.map(({ name }) => name).join(', ') }));
  };
  return (
    <FormDialog title={t('forward-title')} close={close}>
      <p class="dialog-subject" dir="auto">
        {lineOf(item, app.user)}
      </p>
      {field}
      <Form attempts={attempts} submit={submit} class="forward">
        <div class="pick-list">
          {offered.map((chat) => (
            <label key={chat.key} class="pick">
              <Avatar name={chat.name} of={chat.owner} size="s" group={chat.isGroup} />
              <span>{chat.name}</span>
              <input
                type="checkbox"
                checked={chosen.some(({ key }) => key === chat.key)}
                onChange={(event) => setChosen(event.currentTarget.checked ? [...chosen, chat] : chosen.filter(({ key }) => key !== chat.key))}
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

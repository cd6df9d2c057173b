/** The dialog in which the person chooses the chat for what another app has shared. It becomes that chat's draft, and is not sent yet. */

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { canSendRich } from '../model/actions.js';
import type { App } from '../model/app.js';
import type { ChatKey } from '../model/chat.js';
import { harmless } from '../model/hidden.js';
import { SHARED_FRAGMENT, type Shared, TAKE_SHARED } from '../model/shared.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { FormDialog } from './forms.js';
import { useOverlay } from './overlay.js';
import { Avatar } from './parts.js';
import { useRecipients } from './recipients.js';

const shared = signal<Shared | undefined>(undefined);

/** Asks the service worker for it if the address says so. It then waits here, also while the person signs in. */
export function takeShared(): void {
  if (location.hash !== SHARED_FRAGMENT) return;
  history.replaceState(null, '', location.pathname + location.search);
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }: MessageEvent<Shared | undefined>): void => {
    shared.value = data ?? undefined;
    if (!data) say(t('share-lost'));
  };
  navigator.serviceWorker?.controller?.postMessage(TAKE_SHARED, [port2]);
}

export function Share({ app }: { app: App }): JSX.Element | null {
  return shared.value ? <ShareDialog app={app} {...shared.value} /> : null;
}

function ShareDialog({ app, text, files }: Shared & { app: App }): JSX.Element {
  const { field, matching } = useRecipients(app);
  const close = (): void => {
    shared.value = undefined;
  };
  useOverlay(close);
  const choose = (key: ChatKey): void => {
    const chat = app.chatOf(key);
    if (files.length > 0 && !canSendRich(app, chat)) {
      say(t('share-no-files'));
      return;
    }
    close();
    app.openChat(chat);
    if (text !== '') app.setDraft(chat, [chat.draft.value, text].filter(Boolean).join('\n'));
    void chat.offer.add(app, files);
  };
  return (
    <FormDialog title={t('share-title')} close={close} isKept>
      <p class="dialog-subject" dir="auto">
        {[...files.map(({ name }) => harmless(name)), text].filter(Boolean).join(', ')}
      </p>
      {field}
      <div class="pick-list">
        {matching.map(({ key, name, isGroup, owner }) => (
          <button key={key} type="button" class="pick" onClick={() => choose(key)}>
            <Avatar name={name} of={owner} size="s" group={isGroup} />
            <span>{name}</span>
          </button>
        ))}
        {matching.length === 0 && <p class="hint">{t('forward-no-chat')}</p>}
      </div>
    </FormDialog>
  );
}

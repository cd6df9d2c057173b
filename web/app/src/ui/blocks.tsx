/** Blocks: the question before one, the list of blocked people, and the line that stands for their messages in a group. */

import type { Item } from '@iris/sdk';
import type { JSX } from 'preact';
import { setBlock } from '../model/actions.js';
import type { App } from '../model/app.js';
import { blockedUsers } from '../model/blocks.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Confirm } from './forms.js';
import { Icon } from './icons.js';
import { PersonName } from './names.js';
import { Avatar } from './parts.js';

export function ConfirmBlock({ app, user, close }: { app: App; user: string; close: () => void }): JSX.Element {
  const name = displayName(user);
  const work = (): Promise<void> => setBlock(app, user, true).then(() => say(t('chat-blocked', { name })));
  return <Confirm title={t('panels-block', { name })} text={t('blocks-effect', { name })} verb={t('blocks-verb')} work={work} close={close} />;
}

/** The section of the settings that lists the blocked people. It is missing while there are none. */
export function BlockedPeople({ app }: { app: App }): JSX.Element | null {
  const users = [...blockedUsers.value].sort((one, other) => displayName(one).localeCompare(displayName(other)));
  if (users.length === 0) return null;
  return (
    <section aria-label={t('blocks-list')}>
      <h3>{t('blocks-list')}</h3>
      <ul class="member-list">
        {users.map((user) => (
          <li key={user} class="member">
            <Avatar name={displayName(user)} of={{ user }} size="s" />
            <span class="member-name">
              <PersonName user={user} />
            </span>
            <button type="button" class="link" aria-label={t('panels-unblock', { name: displayName(user) })} onClick={() => void app.run(() => setBlock(app, user, false))}>
              {t('chat-unblock')}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A message of a blocked member. Only the first of a run has a line; the others keep their place for scrolling. */
export function Folded({ chat, item, opens }: { chat: Chat; item: Item; opens: boolean }): JSX.Element {
  if (!opens) return <div data-key={item.key} data-seq={item.seq} />;
  const unfold = (): void => {
    chat.unfolded.value = new Set(chat.unfolded.value).add(item.from);
  };
  return (
    <details class="change folded" data-key={item.key} data-seq={item.seq}>
      <summary>
        <Icon name="block" size={14} /> {t('blocks-folded')}
      </summary>
      {t('chat-blocked', { name: displayName(item.from) })}{' '}
      <button type="button" class="link" onClick={unfold}>
        {t('blocks-unfold')}
      </button>
    </details>
  );
}

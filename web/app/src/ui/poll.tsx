/** A poll in a message: its options with their votes, and the list of who has voted. */

import type { MessageItem, PollResult } from '@iris/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { canAnswer } from '../model/actions.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { drawable } from '../model/hidden.js';
import { announce } from '../model/voice.js';
import { locale, t } from '../model/words.js';
import { FormDialog } from './forms.js';
import { Icon } from './icons.js';
import { useOverlay } from './overlay.js';

interface Props {
  app: App;
  chat: Chat;
  item: MessageItem;
  poll: PollResult;
  tabIndex: number;
}

export function Poll({ app, chat, item, poll, tabIndex }: Props): JSX.Element {
  const [showsVoters, setShowsVoters] = useState(false);
  const isOpen = canAnswer(app, chat, item);
  const own = poll.options.flatMap(({ voters }, at) => (voters.includes(app.user) ? at : []));
  const people = new Set(poll.options.flatMap(({ voters }) => voters)).size;
  const toggle = async (at: number): Promise<void> => {
    const others = own.filter((other) => other !== at && poll.multiple);
    const takesBack = own.includes(at);
    const isSent = await app.run(() => app.iris.vote(chat.with, item, takesBack ? others : [...others, at]));
    if (isSent) announce(takesBack ? t('poll-vote-removed') : t('poll-vote-added'));
  };
  return (
    <fieldset class={`poll${poll.multiple ? ' is-multiple' : ''}`} aria-label={t('poll-label', { question: drawable(poll.question) })}>
      <strong dir="auto">{drawable(poll.question)}</strong>
      <small>{poll.multiple ? t('poll-choose-several') : t('poll-choose-one')}</small>
      {poll.options.map(({ text, voters }, at) => (
        <button key={at} type="button" class="poll-option" tabIndex={tabIndex} aria-pressed={own.includes(at)} aria-disabled={!isOpen} onClick={() => isOpen && void toggle(at)}>
          <span class="poll-mark">{own.includes(at) && <Icon name="check" size={14} />}</span>
          <span class="poll-text" dir="auto">
            {drawable(text)}
          </span>
          <span class="poll-count" role="img" aria-label={t('poll-votes', { count: voters.length })}>
            {voters.length}
          </span>
          <span class="poll-bar" style={{ '--share': `${(100 * voters.length) / Math.max(people, 1)}%` }} />
        </button>
      ))}
      {people === 0 ? (
        <small class="poll-foot">{t('poll-no-votes')}</small>
      ) : (
        <button type="button" class="poll-foot" tabIndex={tabIndex} onClick={() => setShowsVoters(true)}>
          {t('poll-people', { count: people })}
        </button>
      )}
      {showsVoters && <Voters poll={poll} me={app.user} close={() => setShowsVoters(false)} />}
    </fieldset>
  );
}

function Voters({ poll, me, close }: { poll: PollResult; me: string; close: () => void }): JSX.Element {
  useOverlay(close);
  const names = (users: string[]): string => new Intl.ListFormat(locale()).format(users.map((user) => (user === me ? t('message-you') : displayName(user))));
  return (
    <FormDialog title={t('poll-voters')} close={close}>
      <p class="dialog-subject" dir="auto">
        {drawable(poll.question)}
      </p>
      <dl class="poll-voters">
        {poll.options.map(({ text, voters }, at) => (
          <div key={at}>
            <dt>
              <bdi>{drawable(text)}</bdi> <span>{t('poll-votes', { count: voters.length })}</span>
            </dt>
            <dd>{names(voters)}</dd>
          </div>
        ))}
      </dl>
    </FormDialog>
  );
}

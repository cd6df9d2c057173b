/** The list of all bots, and the making of one. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../model/words.js';
import { Icon } from '../ui/icons.js';
import { Avatar } from '../ui/parts.js';
import { KeyDialog, type Bot } from './keys.js';
import { Loaded, Warning, useList } from './loading.js';
import { Heading, WorkButton } from './parts.js';
import { ask } from './server.js';

export function Bots(): JSX.Element {
  const [isMaking, setMaking] = useState(false);
  const list = useList(async (after) => {
    const { bots, next, incomplete } = await ask<{ bots: Bot[]; next: string | null; incomplete: boolean }>('bots', { after });
    return { items: bots, next, gap: incomplete ? t('console-bots-incomplete') : undefined };
  });
  return (
    <>
      <Heading title={t('console-bots')} about={t('console-bots-about')}>
        <button type="button" class="button" onClick={() => setMaking(true)}>
          <Icon name="plus" size={18} /> {t('console-bot-new')}
        </button>
      </Heading>
      <Loaded answer={list}>
        {({ items, next, gap }) => (
          <>
            <Warning text={gap} reload={list.reload} />
            {items.length === 0 && gap === undefined && <p class="card empty">{t('console-bots-none')}</p>}
            {items.length > 0 && (
              <ul class="card rows">
                {items.map((bot) => (
                  <BotRow key={bot.user} bot={bot} />
                ))}
              </ul>
            )}
            {next !== null && <WorkButton work={list.more}>{t('show-more')}</WorkButton>}
          </>
        )}
      </Loaded>
      {isMaking && <KeyDialog made={list.reload} close={() => setMaking(false)} />}
    </>
  );
}

function BotRow({ bot }: { bot: Bot }): JSX.Element {
  const count = bot.keys.filter(({ state }) => state === 'valid').length;
  return (
    <li>
      <a class="row" href={`#users/${bot.user}`}>
        <Avatar name={bot.name} size="s" />
        <span class="row-text">
          <strong>{bot.name}</strong>
          <small>
            {bot.user} · {t('console-key-count', { count })}
          </small>
        </span>
        {bot.suspended && <span class="tag tag-suspended">{t('console-suspended')}</span>}
      </a>
    </li>
  );
}

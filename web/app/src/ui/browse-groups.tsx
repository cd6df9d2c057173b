/** The list of the open groups, in which a colleague joins one. */

import type { OpenGroup, OpenGroups } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { harmless } from '../model/hidden.js';
import { isColleague, listOpenGroups } from '../model/open-groups.js';
import { t } from '../model/words.js';
import { Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { Avatar, Dialog } from './parts.js';

/** From so many groups on, the list has a search field. */
const SEARCH_FROM = 7;

export function BrowseButton({ app }: { app: App }): JSX.Element | null {
  if (!isColleague.value) return null;
  return (
    <button type="button" class="button button-quiet" onClick={() => (app.dialog.value = 'browseGroups')}>
      <Icon name="globe" size={18} /> {t('open-groups-browse')}
    </button>
  );
}

export function BrowseGroups({ app, close }: { app: App; close: () => void }): JSX.Element {
  const [list, setList] = useState<OpenGroups>();
  const [typed, setTyped] = useState('');
  const { attempt, problem } = useAttempts();
  const load = (): void => attempt(() => listOpenGroups(app).then(setList));
  useEffect(load, []);
  const enter = async ({ group, relation }: OpenGroup): Promise<void> => {
    if (relation === 'outside' || relation === 'invited') await app.iris.groups.join(group);
    await app.refresh();
    close();
    app.openChat(app.chatIn(group));
  };
  const wanted = typed.trim().toLocaleLowerCase();
  const shown = list?.groups.filter(({ title, description }) => `${title}\n${description}`.toLocaleLowerCase().includes(wanted));
  return (
    <Dialog title={t('open-groups-browse')} close={close}>
      {list && list.groups.length >= SEARCH_FROM && (
        <input class="field" type="search" dir="auto" placeholder={t('open-groups-search')} aria-label={t('open-groups-search')} value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
      )}
      {!list && problem === '' && <span class="spinner spinner-line" role="status" aria-label={t('list-loading')} />}
      {shown?.length === 0 && <p class="open-groups-empty">{t(wanted === '' ? 'open-groups-none' : 'open-groups-no-match')}</p>}
      {shown && shown.length > 0 && (
        <ul class="open-groups">
          {shown.map((group) => (
            <Row key={group.group} group={group} enter={() => attempt(() => enter(group))} />
          ))}
        </ul>
      )}
      {list?.incomplete && <p class="hint">{t('open-groups-incomplete')}</p>}
      <Problem text={problem} />
      {!list && problem !== '' && (
        <button type="button" class="button button-quiet" onClick={load}>
          {t('try-again')}
        </button>
      )}
    </Dialog>
  );
}

function Row({ group, enter }: { group: OpenGroup; enter: () => void }): JSX.Element {
  const { members, room, relation, description } = group;
  const title = harmless(group.title);
  const isIn = relation === 'member' || relation === 'asking';
  const obstacle = relation === 'removed' ? t('open-groups-removed') : relation === 'outside' && room === 0 ? t('open-groups-full') : undefined;
  const note = obstacle ?? (relation === 'asking' ? t('open-groups-asking') : undefined);
  return (
    <li>
      <Avatar name={title} group of={{ group: group.group }} />
      <div>
        <strong dir="auto">{title}</strong>
        {description !== '' && <p dir="auto">{harmless(description.replaceAll('\n', ' '))}</p>}
        <small>{[t('chat-members', { count: members }), note].filter(Boolean).join(' · ')}</small>
      </div>
      {obstacle === undefined && (
        <button type="button" class={isIn ? 'button button-quiet' : 'button'} aria-label={t(isIn ? 'open-groups-show-named' : 'open-groups-join-named', { title })} onClick={enter}>
          {t(isIn ? 'open-groups-show' : 'open-groups-join')}
        </button>
      )}
    </li>
  );
}

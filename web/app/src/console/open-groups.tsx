/** The open groups, and the choice of those that each new colleague joins by default. */

import type { OpenGroup, OpenGroups as Listed } from '@iris/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { addColleagues, declineOffer, setDefault } from '../model/default-groups.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Confirm, type Confirmation } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { Avatar } from '../ui/parts.js';
import { Loaded, Warning, useList } from './loading.js';
import { WithCode, WorkButton } from './parts.js';
import { ask, me } from './server.js';

/** Share of its places from which a group is called nearly full. */
const NEARLY_FULL = 0.9;

export function OpenGroups(): JSX.Element {
  const [providers, setProviders] = useState<string[]>([]);
  const [confirmation, confirm] = useState<Confirmation>();
  const list = useList(async (after) => {
    const page = await ask<Listed & { next: string | null; unlimited_providers: string[] }>('groups/open', { after });
    setProviders(page.unlimited_providers);
    return { items: page.groups, next: page.next, gap: page.incomplete ? t('open-groups-incomplete') : undefined };
  });
  return (
    <>
      <h2 class="section-title">{t('console-open-groups')}</h2>
      {providers.map((provider) => (
        <div key={provider} class="card callout">
          <Icon name="alert" />
          <p>
            <WithCode text={t('console-provider-makes-no-colleagues', { provider })} />
          </p>
        </div>
      ))}
      <Loaded answer={list}>
        {({ items, next, gap }) => (
          <>
            <Warning text={gap} reload={list.reload} />
            <ul class="card rows">
              {next === null && !items.some((group) => group.default) && <Offer />}
              {items.toSorted((one, other) => one.title.localeCompare(other.title)).map((group) => (
                <Row key={group.group} group={group} confirm={confirm} reload={list.reload} />
              ))}
            </ul>
            {next !== null && <WorkButton work={list.more}>{t('console-look-at-more-groups')}</WorkButton>}
          </>
        )}
      </Loaded>
      {confirmation && <Confirm {...confirmation} close={() => confirm(undefined)} />}
    </>
  );
}

/** Leads to the offer in the chats, because the console has no keys with which it could sign a group. */
function Offer(): JSX.Element {
  return (
    <li class="row">
      <div class="row-text">
        <strong>{t('console-no-default-group')}</strong>
        <p>{t('default-group-offer')}</p>
      </div>
      <a class="button" href="/" onClick={() => declineOffer(false)}>
        {t('console-create-default-group')}
      </a>
    </li>
  );
}

interface RowProps {
  group: OpenGroup;
  confirm: (confirmation: Confirmation) => void;
  reload: () => Promise<void>;
}

function Row({ group: { group, title, members, room, default: isDefault }, confirm, reload }: RowProps): JSX.Element {
  const isNearlyFull = members >= NEARLY_FULL * (members + room);
  const toggle = (): void =>
    confirm({
      title: t(isDefault ? 'console-end-default-question' : 'console-make-default-question', { title }),
      text: t(isDefault ? 'console-end-default-text' : 'console-make-default-text'),
      verb: t(isDefault ? 'console-end-default' : 'console-make-default'),
      isHarmless: true,
      work: () => setDefault(me.user, group, !isDefault).then(reload),
    });
  const addAll = (): void =>
    confirm({
      title: t('console-add-colleagues-question', { title }),
      text: t('console-add-colleagues-text'),
      verb: t('console-add-colleagues'),
      isHarmless: true,
      work: async () => {
        const leftOut = await addColleagues(me.user, group);
        await reload();
        say(leftOut.length > 0 ? t('default-group-left-out', { count: leftOut.length }) : t('console-colleagues-added'));
      },
    });
  return (
    <li class="row">
      <Avatar name={title} size="s" group of={{ group }} />
      <div class="row-text">
        <strong>
          {title} {isDefault && <span class="tag tag-role">{t('console-default-group')}</span>}
        </strong>
        <p>{t('console-member-count', { count: members })}</p>
        {isNearlyFull && <p class="is-danger">{t('console-group-room', { count: room })}</p>}
      </div>
      <div class="row-actions">
        <button type="button" class="button button-quiet" onClick={toggle}>
          {t(isDefault ? 'console-end-default' : 'console-make-default')}
          <span class="unseen">: {title}</span>
        </button>
        <button type="button" class="button button-quiet" onClick={addAll}>
          {t('console-add-colleagues')}
          <span class="unseen">: {title}</span>
        </button>
      </div>
    </li>
  );
}

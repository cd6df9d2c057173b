/** The page about groups: the open ones, and those whose owner cannot sign in. The console sees no message of any group. */

import { useState } from 'preact/hooks';
import { displayName } from '../model/directory.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from '../ui/forms.js';
import { Avatar } from '../ui/parts.js';
import { rich } from '../ui/rich.js';
import { Loaded, useList } from './loading.js';
import { OpenGroups } from './open-groups.js';
import { Heading, WorkButton } from './parts.js';
import { ask } from './server.js';

interface Group {
  group: string;
  title: string;
  members: number;
  owner: string | null;
}

export function Groups() {
  const [chosen, choose] = useState<Group>();
  const list = useList(async (after) => {
    const { groups, next } = await ask<{ groups: Group[]; next: string | null }>('groups/ownerless', { after });
    return { items: groups, next };
  });
  return (
    <>
      <Heading title={t('console-groups')} about={t('console-groups-about')} />
      <OpenGroups />
      <h2 class="section-title">{t('console-groups-without-owner')}</h2>
      <p class="section-note">{t('console-when-owner-suspended-member')}</p>
      <Loaded answer={list}>
        {({ items, next }) => (
          <>
            {items.length === 0 && <p class="card empty">{next === null ? t('console-every-group-has-owner') : t('console-all-groups-so-far')}</p>}
            {items.length > 0 && (
              <ul class="card rows">
                {items.map((group) => (
                  <li key={group.group} class="row">
                    <Avatar name={group.title} size="s" group />
                    <div class="row-text">
                      <strong>{group.title}</strong>
                      <p>
                        {t('console-member-count', { count: group.members })}. {group.owner === null ? t('console-it-has-no-owner') : t('console-its-owner-cannot-sign', { owner: group.owner })}
                      </p>
                    </div>
                    <button type="button" class="button button-quiet" onClick={() => choose(group)}>
                      {rich('console-choose-owner', { group: <span class="unseen"> {t('console-for', { title: group.title })}</span> })}
                    </button>
                  </li>
                ))}
              </ul>
            )}
            {next !== null && <WorkButton work={list.more}>{t('console-look-at-more-groups')}</WorkButton>}
          </>
        )}
      </Loaded>
      {chosen && <NewOwner {...chosen} changed={list.reload} close={() => choose(undefined)} />}
    </>
  );
}

function NewOwner({ group, title, owner, changed, close }: Group & { changed: () => Promise<void>; close: () => void }) {
  const attempts = useAttempts();
  const list = useList(async (after) => {
    const { members, next } = await ask<{ members: { user: string }[]; next: string | null }>('groups/members', { group, after });
    return { items: members.map(({ user }) => user).filter((user) => user !== owner), next };
  });
  const setOwner = async (target: string) => {
    await ask('groups/set-owner', { group, target });
    await changed();
    close();
    say(t('console-owns', { name: displayName(target), title }));
  };
  return (
    <FormDialog title={t('console-new-owner-of', { title })} close={close}>
      <Loaded answer={list}>
        {({ items, next }) => (
          <Form attempts={attempts} submit={(value) => setOwner(value('target'))}>
            <p>{t('console-owner-can-remove-members')}</p>
            <label>
              {t('member')}
              <select class="field" name="target" required>
                {items.map((user) => (
                  <option key={user} value={user}>
                    {displayName(user)} ({user})
                  </option>
                ))}
              </select>
            </label>
            {next !== null && <WorkButton work={list.more}>{t('console-list-more-members')}</WorkButton>}
            <button type="submit" class="button">
              {t('console-make-owner')}
            </button>
          </Form>
        )}
      </Loaded>
    </FormDialog>
  );
}

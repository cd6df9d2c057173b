/** Groups whose owner cannot sign in, and the choice of a new one. The console sees no message of any group. */

import { useState } from 'preact/hooks';
import { displayName } from '../model/directory.js';
import { say } from '../model/voice.js';
import { Form, FormDialog, useAttempts } from '../ui/forms.js';
import { Avatar } from '../ui/parts.js';
import { Loaded, useList } from './loading.js';
import { Heading, WorkButton } from './parts.js';
import { ask } from './server.js';
import { count } from './words.js';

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
      <Heading title="Groups without an owner" about="When an owner is suspended, a member normally takes over. Here you choose one if that has not happened." />
      <Loaded answer={list}>
        {({ items, next }) => (
          <>
            {items.length === 0 && <p class="card empty">{next === null ? 'Every group has an owner.' : 'All groups so far have an owner.'}</p>}
            {items.length > 0 && (
              <ul class="card rows">
                {items.map((group) => (
                  <li key={group.group} class="row">
                    <Avatar name={group.title} size="s" group />
                    <div class="row-text">
                      <strong>{group.title}</strong>
                      <p>
                        {count(group.members, 'member')}. {group.owner === null ? 'It has no owner.' : `Its owner, ${group.owner}, cannot sign in.`}
                      </p>
                    </div>
                    <button type="button" class="button button-quiet" onClick={() => choose(group)}>
                      Choose an owner<span class="unseen"> for {group.title}</span>
                    </button>
                  </li>
                ))}
              </ul>
            )}
            {next !== null && <WorkButton work={list.more}>Look at more groups</WorkButton>}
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
    say(`${displayName(target)} owns ${title}`);
  };
  return (
    <FormDialog title={`New owner of ${title}`} close={close}>
      <Loaded answer={list}>
        {({ items, next }) => (
          <Form attempts={attempts} submit={(value) => setOwner(value('target'))}>
            <p>The owner can remove members and change the group. All members see your choice.</p>
            <label>
              Member
              <select class="field" name="target" required>
                {items.map((user) => (
                  <option key={user} value={user}>
                    {displayName(user)} ({user})
                  </option>
                ))}
              </select>
            </label>
            {next !== null && <WorkButton work={list.more}>List more members</WorkButton>}
            <button type="submit" class="button">
              Make owner
            </button>
          </Form>
        )}
      </Loaded>
    </FormDialog>
  );
}

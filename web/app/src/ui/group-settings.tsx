/** The name, description and policies of a group. */

import type { Group, Policy } from '@iris/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { ApiError } from '../model/api.js';
import { say } from '../model/voice.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Switch } from './parts.js';

/** Bytes of a description, as the protocol says. */
const DESCRIPTION_BYTES_MAX = 512;

const POLICIES: { policy: Policy; label: string; hint?: string }[] = [
  { policy: 'open_history', label: 'New members see older messages', hint: 'Turning this off takes nothing from those who are here.' },
  { policy: 'only_admins_write', label: 'Only admins write' },
  { policy: 'members_describe', label: 'All members change name and description' },
  { policy: 'members_invite', label: 'All members invite people' },
  { policy: 'admins_add', label: 'Admins add people without asking them' },
  { policy: 'members_add', label: 'All members add people without asking them' },
];

interface Props {
  app: App;
  about: Group;
  /** Reads the group again. */
  reload: () => Promise<unknown>;
}

export function GroupSettings(props: Props): JSX.Element {
  const { role, policy, description, name } = props.about;
  const [isDescribing, setDescribing] = useState(false);
  const leads = role === 'owner' || role === 'admin';
  const describes = leads || (role === 'member' && policy.includes('members_describe'));
  return (
    <>
      {describes && <Rename key={name} {...props} />}
      <div class="group-description">
        {description !== '' && <p dir="auto">{description}</p>}
        {describes && (
          <button type="button" class="link" onClick={() => setDescribing(true)}>
            {description === '' ? 'Add a description' : 'Change the description'}
          </button>
        )}
      </div>
      <Policies {...props} isFixed={!leads} />
      {isDescribing && <Describe {...props} close={() => setDescribing(false)} />}
    </>
  );
}

function Rename({ app, about, reload }: Props): JSX.Element {
  const [title, setTitle] = useState(about.name);
  return (
    <form
      class="inline-form"
      onSubmit={(event) => {
        event.preventDefault();
        void app.run(() => app.iris.groups.rename(about.group, title.trim()), 'Renamed').then(reload);
      }}
    >
      <input class="field" aria-label="Name of the group" dir="auto" maxLength={100} value={title} onInput={(event) => setTitle(event.currentTarget.value)} />
      <button type="submit" class="button" disabled={title.trim() === '' || title.trim() === about.name}>
        Rename
      </button>
    </form>
  );
}

function Describe({ app, about, reload, close }: Props & { close: () => void }): JSX.Element {
  const save = async (typed: string) => {
    // Of all control characters a description may have only line feeds.
    const text = typed.replace(/\r\n?/g, '\n').replaceAll('\t', ' ').trim();
    const excess = new TextEncoder().encode(text).length - DESCRIPTION_BYTES_MAX;
    if (excess > 0) throw new ApiError('invalid_group', `This is too long: a description has up to ${DESCRIPTION_BYTES_MAX} bytes, and this one has ${excess} more.`);
    await app.iris.groups.describe(about.group, text);
    await reload();
    close();
    say('The description is saved');
  };
  return (
    <FormDialog title="Description of the group" close={close} isKept>
      <Form attempts={useAttempts()} submit={(value) => save(value('description'))}>
        <label>
          Description
          <textarea class="field" name="description" rows={5} autofocus dir="auto" defaultValue={about.description} />
        </label>
        <p class="form-note">Members and invited people see it. Like the name of the group, it is not encrypted.</p>
        <button type="submit" class="button">
          Save
        </button>
      </Form>
    </FormDialog>
  );
}

function Policies({ app, about, reload, isFixed }: Props & { isFixed: boolean }): JSX.Element {
  /** The policies that the server is being asked for. */
  const [wanted, setWanted] = useState<Policy[]>();
  const shown = wanted ?? about.policy;
  const set = async (policy: Policy, on: boolean) => {
    const next = [...shown.filter((other) => other !== policy), ...(on ? [policy] : [])];
    setWanted(next);
    await app.run(() => app.iris.groups.policy(about.group, next));
    await reload();
    setWanted((last) => (last === next ? undefined : last));
  };
  return (
    <details class="group-policies">
      <summary>Permissions</summary>
      {isFixed && <p class="hint">Only admins change these.</p>}
      {POLICIES.map(({ policy, ...words }) => (
        <Switch key={policy} {...words} on={shown.includes(policy)} disabled={isFixed} set={(on) => void set(policy, on)} />
      ))}
    </details>
  );
}

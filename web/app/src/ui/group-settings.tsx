/** The name, description and policies of a group. */

import type { Group, Policy } from '@iris/sdk';
import { Fragment, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { ApiError } from '../model/api.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Openness, ShareHistory } from './openness.js';
import { Switch } from './parts.js';

/** Bytes of a description, as the protocol says. */
const DESCRIPTION_BYTES_MAX = 512;

const POLICIES: { policy: Policy; label: string; hint?: string }[] = [
  { policy: 'open_history', label: t('new-members-see-older'), hint: t('group-settings-turning-off-takes-nothing') },
  { policy: 'only_admins_write', label: t('group-settings-only-admins-write') },
  { policy: 'members_describe', label: t('group-settings-all-members-change-name') },
  { policy: 'members_invite', label: t('group-settings-all-members-invite-people') },
  { policy: 'admins_add', label: t('group-settings-admins-add-people-without') },
  { policy: 'members_add', label: t('group-settings-all-members-add-people') },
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
            {description === '' ? t('group-settings-add-description') : t('group-settings-change-description')}
          </button>
        )}
      </div>
      <Openness {...props} />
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
        void app.run(() => app.iris.groups.rename(about.group, title.trim()), t('renamed')).then(reload);
      }}
    >
      <input class="field" aria-label={t('name-of-group')} dir="auto" maxLength={100} value={title} onInput={(event) => setTitle(event.currentTarget.value)} />
      <button type="submit" class="button" disabled={title.trim() === '' || title.trim() === about.name}>
        {t('rename')}
      </button>
    </form>
  );
}

function Describe({ app, about, reload, close }: Props & { close: () => void }): JSX.Element {
  const save = async (typed: string) => {
    // Of all control characters a description may have only line feeds.
    const text = typed.replace(/\r\n?/g, '\n').replaceAll('\t', ' ').trim();
    const excess = new TextEncoder().encode(text).length - DESCRIPTION_BYTES_MAX;
    if (excess > 0) throw new ApiError('invalid_group', t('group-settings-too-long-description-up', { max: String(DESCRIPTION_BYTES_MAX), excess: String(excess) }));
    await app.iris.groups.describe(about.group, text);
    await reload();
    close();
    say(t('group-settings-description-is-saved'));
  };
  return (
    <FormDialog title={t('group-settings-description-of-group')} close={close} isKept>
      <Form attempts={useAttempts()} submit={(value) => save(value('description'))}>
        <label>
          {t('group-settings-description')}
          <textarea class="field" name="description" rows={5} autofocus dir="auto" defaultValue={about.description} />
        </label>
        <p class="form-note">{t('group-settings-members-invited-people-see')}</p>
        <button type="submit" class="button">
          {t('save')}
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
      <summary>{t('group-settings-permissions')}</summary>
      {isFixed && <p class="hint">{t('group-settings-only-admins-change-these')}</p>}
      {POLICIES.map(({ policy, ...words }) => (
        <Fragment key={policy}>
          <Switch {...words} on={shown.includes(policy)} disabled={isFixed || (policy === 'open_history' && about.open === true)} set={(on) => void set(policy, on)} />
          {policy === 'open_history' && about.policy.includes(policy) && !about.open && !isFixed && <ShareHistory app={app} about={about} />}
        </Fragment>
      ))}
    </details>
  );
}

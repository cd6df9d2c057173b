/** The audit log: who has done what to whom, and from where. */

import { useState } from 'preact/hooks';
import { t } from '../model/words.js';
import { Form, useAttempts } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { download } from './csv.js';
import { Loaded, Warning, aboutUnanswered, useList, type Page } from './loading.js';
import { Heading, WorkButton } from './parts.js';
import { ask } from './server.js';
import { dateAndTime } from './words.js';

/** Pages in one exported file. They stay within the requests that a user may make in a minute. */
const EXPORT_PAGES_MAX = 400;

interface Entry {
  id: string;
  at: number;
  actor: string | null;
  from: string;
  action: string;
  target: string | null;
  detail: string;
  outcome: 'done' | 'refused' | 'unknown';
}

type Filter = Partial<Record<'actor' | 'target' | 'action', string | undefined>>;

/** The names of the actions that the console knows. It shows others as the server names them. */
const ACTIONS: Record<string, string> = {
  invite: t('console-invitation'),
  recover: t('console-recovery-link'),
  rename: t('console-change-of-name'),
  connect: t('provider-connection'),
  role: t('console-change-of-role'),
  suspend: t('console-suspension'),
  resume: t('console-resumption'),
  erase: t('console-erasure'),
  'revoke-device': t('console-lost-or-stolen-device'),
  'retire-device': t('console-sign-out-of-device'),
  'sign-out': t('console-sign-out-everywhere'),
  'create-bot': t('console-bot-new'),
  'add-key': t('console-audit-add-key'),
  'revoke-key': t('console-audit-revoke-key'),
  'keep-key': t('console-audit-keep-key'),
  'remove-webhook': t('console-audit-remove-webhook'),
  'keep-webhook': t('console-audit-keep-webhook'),
  'put-user': t('console-audit-put-user'),
  adopt: t('console-audit-adopt'),
  release: t('console-audit-release'),
  'group-owner': t('console-new-owner-of-group'),
  'default-group': t('console-audit-default-group'),
  'no-default-group': t('console-audit-no-default-group'),
  'add-colleagues': t('console-audit-add-colleagues'),
  colleague: t('console-audit-colleague'),
  guest: t('console-audit-guest'),
  'remove-picture': t('console-audit-remove-picture'),
  'remove-files': t('console-files-removal'),
  settings: t('console-change-of-limits'),
  'back-up': t('console-backup'),
  'revoke-token': t('console-revocation-of-token'),
  'take-over': t('console-take-over'),
  'confirm-clock': t('console-confirm-clock'),
  'rotate-key': t('console-rotation-of-key'),
  plan: t('console-change-of-cluster'),
  lift: t('console-end-of-isolation'),
  home: t('console-move-to-another-region'),
  cells: t('console-change-of-cells'),
  salvage: t('console-salvage-from-lost-region'),
  upgrade: t('console-end-of-upgrade'),
  overload: t('console-drill-of-overload'),
};

const OUTCOMES = { done: '', refused: t('console-refused'), unknown: t('console-result-unknown') };

export function Audit({ target }: { target: string }) {
  const [filter, setFilter] = useState<Filter>({ target: target || undefined });
  const list = useList((before) => read(filter, before), JSON.stringify(filter));
  return (
    <>
      <Heading title={t('console-audit-log')} about={t('console-every-change-by-administrator')}>
        <Export filter={filter} />
      </Heading>
      <Filters target={target} apply={setFilter} />
      <Loaded answer={list}>
        {({ items, next, gap }) => (
          <>
            <Warning text={gap} reload={list.reload} />
            {items.length === 0 && <p class="card empty" role="status">{next === null ? t('console-no-entry-matches') : t('console-no-recent-entry-matches')}</p>}
            {items.length > 0 && <Entries entries={items} />}
            {next !== null && <WorkButton work={list.more}>{t('console-show-older-entries')}</WorkButton>}
          </>
        )}
      </Loaded>
    </>
  );
}

function Filters({ target, apply }: { target: string; apply: (filter: Filter) => void }) {
  const submit = async (value: (name: string) => string) =>
    apply(Object.fromEntries(['actor', 'target', 'action'].map((name) => [name, value(name).trim() || undefined])));
  return (
    <Form class="filters" attempts={useAttempts()} submit={submit}>
      <label>
        {t('console-by')}
        <input class="field" name="actor" placeholder={t('user-name')} autocapitalize="off" autocomplete="off" />
      </label>
      <label>
        {t('console-about')}
        <input class="field" name="target" placeholder={t('user-name')} autocapitalize="off" autocomplete="off" defaultValue={target} />
      </label>
      <label>
        {t('console-action')}
        <select class="field" name="action">
          <option value="">{t('console-all')}</option>
          {Object.entries(ACTIONS).map(([action, name]) => (
            <option key={action} value={action}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <button type="submit" class="button">
        {t('console-filter')}
      </button>
    </Form>
  );
}

function Entries({ entries }: { entries: Entry[] }) {
  return (
    <table class="card table entries">
      <thead>
        <tr>
          {[t('console-action'), t('console-about'), t('console-by'), t('console-time')].map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {entries.map(({ id, at, actor, from, action, target, detail, outcome }) => (
          <tr key={id}>
            <th scope="row">
              {ACTIONS[action] ?? action} {outcome !== 'done' && <span class="tag tag-suspended">{OUTCOMES[outcome]}</span>}
              <small>{detail}</small>
            </th>
            <td>{target}</td>
            <td>
              {actor ?? t('console-a-command')} <small>{from}</small>
            </td>
            <td>
              <time dateTime={new Date(at).toISOString()}>{dateAndTime(at)}</time>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Saves all entries that match. A long log takes several files, and the button then offers the next one. */
function Export({ filter }: { filter: Filter }) {
  const [rest, setRest] = useState<{ filter: Filter; before: string }>();
  const start = rest?.filter === filter ? rest.before : undefined;
  const save = async () => {
    const rows = [['time', 'actor', 'from', 'action', 'target', 'detail', 'outcome']];
    const gaps = new Set<string>();
    let before: string | null | undefined = start;
    for (let pages = 0; before !== null && pages < EXPORT_PAGES_MAX; pages += 1) {
      const page: Page<Entry> = await read(filter, before);
      rows.push(...page.items.map((one) => [new Date(one.at).toISOString(), one.actor ?? '', one.from, one.action, one.target ?? '', one.detail, one.outcome]));
      if (page.gap !== undefined) gaps.add(page.gap);
      before = page.next;
    }
    // The file must not pass for the whole log.
    rows.push(...[...gaps].map((gap) => ['', '', '', 'incomplete', '', gap, '']));
    download('iris-audit-log.csv', rows);
    setRest(before ? { filter, before } : undefined);
  };
  return (
    <WorkButton work={save}>
      <Icon name="download" size={18} /> {start === undefined ? t('console-save-as-csv') : t('console-there-older-entries-save')}
    </WorkButton>
  );
}

async function read(filter: Filter, before: string | undefined): Promise<Page<Entry>> {
  const { entries, next, unanswered } = await ask<{ entries: Entry[]; next: string | null; unanswered?: string[] }>('audit', { ...filter, before });
  return { items: entries, next, gap: aboutUnanswered(unanswered) };
}

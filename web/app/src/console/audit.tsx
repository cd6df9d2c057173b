/** The audit log: who has done what to whom, and from where. */

import { useState } from 'preact/hooks';
import { Form, useAttempts } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { download } from './csv.js';
import { Loaded, useList, type Page } from './loading.js';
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
  invite: 'Invitation',
  recover: 'Recovery link',
  rename: 'Change of name',
  role: 'Change of role',
  suspend: 'Suspension',
  resume: 'Resumption',
  erase: 'Erasure',
  'revoke-device': 'Lost or stolen device',
  'retire-device': 'Sign-out of a device',
  'sign-out': 'Sign-out everywhere',
  'group-owner': 'New owner of a group',
  settings: 'Change of limits',
  'back-up': 'Backup',
  'revoke-token': 'Revocation of a token',
  'rotate-key': 'Rotation of a key',
  plan: 'Change of the cluster',
  lift: 'End of an isolation',
  home: 'Move to another region',
  salvage: 'Salvage from a lost region',
  upgrade: 'End of an upgrade',
  overload: 'Drill of overload',
};

const OUTCOMES = { done: '', refused: 'Refused', unknown: 'Result unknown' };

export function Audit({ target }: { target: string }) {
  const [filter, setFilter] = useState<Filter>({ target: target || undefined });
  const list = useList((before) => read(filter, before), JSON.stringify(filter));
  return (
    <>
      <Heading title="Audit log" about="Every change by an administrator, in the console or on the server. Nobody can edit it.">
        <Export filter={filter} />
      </Heading>
      <Filters target={target} apply={setFilter} />
      <Loaded answer={list}>
        {({ items, next }) => (
          <>
            {items.length === 0 && <p class="card empty" role="status">{next === null ? 'No entry matches.' : 'No recent entry matches.'}</p>}
            {items.length > 0 && <Entries entries={items} />}
            {next !== null && <WorkButton work={list.more}>Show older entries</WorkButton>}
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
        By
        <input class="field" name="actor" placeholder="User name" autocapitalize="off" autocomplete="off" />
      </label>
      <label>
        About
        <input class="field" name="target" placeholder="User name" autocapitalize="off" autocomplete="off" defaultValue={target} />
      </label>
      <label>
        Action
        <select class="field" name="action">
          <option value="">All</option>
          {Object.entries(ACTIONS).map(([action, name]) => (
            <option key={action} value={action}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <button type="submit" class="button">
        Filter
      </button>
    </Form>
  );
}

function Entries({ entries }: { entries: Entry[] }) {
  return (
    <table class="card table entries">
      <thead>
        <tr>
          {['Action', 'About', 'By', 'Time'].map((name) => (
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
              {actor ?? 'A command'} <small>{from}</small>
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
    let before: string | null | undefined = start;
    for (let pages = 0; before !== null && pages < EXPORT_PAGES_MAX; pages += 1) {
      const page: Page<Entry> = await read(filter, before);
      rows.push(...page.items.map((one) => [new Date(one.at).toISOString(), one.actor ?? '', one.from, one.action, one.target ?? '', one.detail, one.outcome]));
      before = page.next;
    }
    download('iris-audit-log.csv', rows);
    setRest(before ? { filter, before } : undefined);
  };
  return (
    <WorkButton work={save}>
      <Icon name="download" size={18} /> {start === undefined ? 'Save as CSV' : 'There are older entries: save them, too'}
    </WorkButton>
  );
}

async function read(filter: Filter, before: string | undefined): Promise<Page<Entry>> {
  const { entries, next } = await ask<{ entries: Entry[]; next: string | null }>('audit', { ...filter, before });
  return { items: entries, next };
}

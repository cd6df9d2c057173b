/** Invitations: a list of names becomes a table of links. */

import { signal } from '@preact/signals';
import { ApiError } from '../model/api.js';
import { say } from '../model/voice.js';
import { Form, useAttempts } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { IconButton } from '../ui/parts.js';
import { download, withoutFormula } from './csv.js';
import { completeLink, newInvitation } from './invitations.js';
import { Heading, LinkField, copy } from './parts.js';
import { addressOf, ask } from './server.js';
import { count, duration } from './words.js';

/** People in one request. With their keys and the longest lines, its body is still within the server's limit. */
const BATCH = 7;
const LINE_CHARACTERS_MAX = 170;

interface Invited {
  name: string;
  user: string;
  address: string;
}

interface Answer {
  people: { name: string; user: string | null; link?: string; code?: string; detail?: string }[];
  expires_in_s: number;
}

// These outlast a visit to another page of the console.
const invited = signal<Invited[]>([]);
const lifeS = signal(0);
/** The lines that have no link yet, and the reasons of those that were refused. */
const text = signal('');
const refusals = signal<string[]>([]);

export function Invite() {
  const attempts = useAttempts();
  return (
    <>
      <Heading title="Invite people" about="Each person gets a link, chooses a passkey or a password with it, and stays signed in." />
      <Form class="card form" attempts={attempts} submit={inviteAll}>
        <label>
          Names, one on each line
          <textarea
            class="field"
            name="names"
            rows={invited.value.length > 0 ? 3 : 8}
            required
            spellcheck={false}
            placeholder={'Anna Schmidt\nBen Weber'}
            aria-describedby="names-hint"
            value={text.value}
            onInput={(event) => (text.value = event.currentTarget.value)}
          />
        </label>
        <p id="names-hint" class="hint">
          Anna Schmidt gets the user name anna.schmidt. To choose another, write <code>Anna Schmidt (anna)</code>. User names never change.
        </p>
        <div class="refusals" role="alert">
          {refusals.value.map((refusal) => (
            <p key={refusal}>{refusal}</p>
          ))}
        </div>
        <button type="submit" class="button">
          {attempts.isBusy && <span class="spinner" aria-hidden="true" />} Make the links
        </button>
      </Form>
      {invited.value.length > 0 && <Links />}
    </>
  );
}

function Links() {
  const rows = invited.value.map(({ name, user, address }) => [name, user, address]);
  return (
    <section aria-label="Links" class="stack">
      <div class="heading">
        <div>
          <h2>{count(rows.length, 'link')}</h2>
          <p>Send each one in a way that only its person reads: it also opens the messages written before their first sign-in. It works once, within {duration(lifeS.value)}. Until then, this browser can show it again under Users.</p>
        </div>
        <div class="row-actions">
          <button type="button" class="button button-quiet" onClick={() => copy(rows.map((row) => row.map(withoutFormula).join('\t')).join('\n'))}>
            <Icon name="copy" size={18} /> Copy all
          </button>
          <button type="button" class="button button-quiet" onClick={() => download('iris-invitations.csv', [['name', 'user', 'link'], ...rows])}>
            <Icon name="download" size={18} /> Save as CSV
          </button>
        </div>
      </div>
      <table class="card table links">
        <thead>
          <tr>
            <th scope="col">Person</th>
            <th scope="col">Link</th>
          </tr>
        </thead>
        <tbody>
          {invited.value.map(({ name, user, address }) => (
            <tr key={user}>
              <th scope="row">
                {name} <small>{user}</small>
              </th>
              <td>
                <div class="with-button">
                  <LinkField label={`Link for ${name}`} address={address} />
                  <IconButton icon="copy" label={`Copy the link for ${name}`} onClick={() => copy(address)} />
                </div>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Invites the people in the field. The lines of those who get no link stay there, also after a failure. */
async function inviteAll(): Promise<void> {
  const linesOf = () => text.value.split('\n').map((line) => line.trim()).filter((line) => line !== '');
  const lines = linesOf();
  if (lines.some((line) => line.length > LINE_CHARACTERS_MAX)) throw new ApiError('bad_request', 'A line is too long for a name. Write one name on each line.');
  refusals.value = [];
  for (let first = 0; first < lines.length; first += BATCH) {
    const batch = lines.slice(first, first + BATCH);
    const keys = await Promise.all(batch.map(newInvitation));
    const { people, expires_in_s } = await ask<Answer>('invite', { people: batch.map((line, at) => ({ ...personOf(line), invitation: keys[at]?.invitation })) });
    lifeS.value = expires_in_s;
    for (const [at, { name, user, link, code, detail }] of people.entries()) {
      const key = keys[at];
      if (link === undefined || user === null || key === undefined) {
        const reason = code === 'exists' ? `The user name ${user} is taken. If this is somebody else, write another one in brackets behind the name.` : detail;
        refusals.value = [...refusals.value, `${batch[at]}: ${reason}`];
        continue;
      }
      invited.value = [...invited.value.filter((one) => one.user !== user), { name, user, address: addressOf(completeLink(user, link, key)) }];
      const left = linesOf();
      text.value = left.filter((_, index) => index !== left.indexOf(batch[at] ?? '')).join('\n');
    }
  }
  say(`${count(lines.length - refusals.value.length, 'link is', 'links are')} made`);
}

/** Reads `Name` or `Name (user)`. Brackets with anything but a possible user name belong to the name. */
function personOf(line: string): { name: string; user?: string } {
  const [, name, user] = /^(.*\S)\s*\(([a-z0-9._@+-]{1,64})\)$/.exec(line) ?? [];
  return name === undefined || user === undefined ? { name: line } : { name, user };
}

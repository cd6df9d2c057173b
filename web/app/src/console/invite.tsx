/** Invitations: a pasted list becomes a preview, and then a table of links. */

import { useEffect } from 'preact/hooks';
import { Form, useAttempts } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { IconButton } from '../ui/parts.js';
import { download, withoutFormula } from './csv.js';
import { change, invitations, keepInHistory, linkOf, preview } from './guests.js';
import { Heading, LinkField, Subheading, copy } from './parts.js';
import { Preview } from './preview.js';
import { addressOf } from './server.js';
import { count, duration } from './words.js';

export function Invite() {
  useEffect(keepInHistory, []);
  return (
    <>
      <Heading title="Invite people" about="Each person gets a link, chooses a passkey or a password with it, and stays signed in." />
      {invitations.value.guests.length > 0 ? <Preview /> : <List />}
      <Links />
    </>
  );
}

function List() {
  const attempts = useAttempts();
  const { text, invited } = invitations.value;
  return (
    <Form class="card form" attempts={attempts} submit={preview}>
      <label>
        Names, one on each line
        <textarea
          class="field"
          name="names"
          rows={invited.length > 0 ? 3 : 8}
          required
          spellcheck={false}
          placeholder={'Anna Schmidt\nBen Weber'}
          aria-describedby="names-hint"
          value={text}
          onInput={(event) => change({ text: event.currentTarget.value })}
        />
      </label>
      <p id="names-hint" class="hint">
        You can also paste the recipients of a mail, or rows of a spreadsheet with or without their header. You see the accounts before they are made.
      </p>
      <button type="submit" class="button">
        {attempts.isBusy && <span class="spinner" aria-hidden="true" />} Check the list
      </button>
    </Form>
  );
}

function Links() {
  const { invited, lifeS, guests } = invitations.value;
  const people = invited.flatMap((person) => {
    const link = linkOf(person.user);
    return link === undefined ? [] : [{ ...person, link: addressOf(link) }];
  });
  if (people.length === 0) return null;
  const hasAddresses = people.some(({ address }) => address !== undefined);
  const titles = ['name', 'user', 'link', ...(hasAddresses ? ['email'] : [])];
  const rows = people.map(({ name, user, link, address = '' }) => [name, user, link, address].slice(0, titles.length));
  return (
    <section aria-label="Links" class="stack">
      <div class="heading">
        <div>
          <Subheading key={guests.length === 0} isQuiet={guests.length > 0}>{count(rows.length, 'link')}</Subheading>
          <p>Send each one in a way that only its person reads: it also opens the messages written before their first sign-in. It works once, within {duration(lifeS)}. Until then, this browser can show it again under Users.</p>
        </div>
        <div class="row-actions">
          <button type="button" class="button button-quiet" onClick={() => copy(rows.map((row) => row.map(withoutFormula).join('\t')).join('\n'))}>
            <Icon name="copy" size={18} /> Copy all
          </button>
          <button type="button" class="button button-quiet" onClick={() => download('iris-invitations.csv', [titles, ...rows])}>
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
          {people.map(({ name, user, link, address }) => (
            <tr key={user}>
              <th scope="row">
                <bdi>{name}</bdi> <small>{user}</small> {address && <small>{address}</small>}
              </th>
              <td>
                <div class="with-button">
                  <LinkField label={`Link for ${name}`} address={link} />
                  <IconButton icon="copy" label={`Copy the link for ${name}`} onClick={() => copy(link)} />
                </div>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

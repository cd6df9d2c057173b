/** Invitations: a pasted list becomes a preview, and then a table of links. */

import { useEffect } from 'preact/hooks';
import { t } from '../model/words.js';
import { Form, useAttempts } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { IconButton } from '../ui/parts.js';
import { download, withoutFormula } from './csv.js';
import { change, invitations, keepInHistory, linkOf, preview } from './guests.js';
import { Heading, LinkField, Subheading, copy } from './parts.js';
import { Preview } from './preview.js';
import { addressOf } from './server.js';
import { duration } from './words.js';

export function Invite() {
  useEffect(keepInHistory, []);
  return (
    <>
      <Heading title={t('invite-people')} about={t('console-each-person-gets-link')} />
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
        {t('console-names-one-on-each')}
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
        {t('console-can-also-paste-recipients')}
      </p>
      <button type="submit" class="button">
        {attempts.isBusy && <span class="spinner" aria-hidden="true" />} {t('console-check-list')}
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
    <section aria-label={t('console-links')} class="stack">
      <div class="heading">
        <div>
          <Subheading key={guests.length === 0} isQuiet={guests.length > 0}>{t('console-link-count', { count: rows.length })}</Subheading>
          <p>{t('console-send-each-one-in', { duration: duration(lifeS) })}</p>
        </div>
        <div class="row-actions">
          <button type="button" class="button button-quiet" onClick={() => copy(rows.map((row) => row.map(withoutFormula).join('\t')).join('\n'))}>
            <Icon name="copy" size={18} /> {t('console-copy-all')}
          </button>
          <button type="button" class="button button-quiet" onClick={() => download('iris-invitations.csv', [titles, ...rows])}>
            <Icon name="download" size={18} /> {t('console-save-as-csv')}
          </button>
        </div>
      </div>
      <table class="card table links">
        <thead>
          <tr>
            <th scope="col">{t('console-person')}</th>
            <th scope="col">{t('console-link')}</th>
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
                  <LinkField label={t('console-link-for', { name })} address={link} />
                  <IconButton icon="copy" label={t('console-copy-link-for', { name })} onClick={() => copy(link)} />
                </div>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

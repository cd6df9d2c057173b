/** The accounts that “Invite people” is about to make. Each can be corrected or left out first. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { NAME_CHARACTERS_MAX } from '../model/pasted-list/person.js';
import { cut, say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from '../ui/forms.js';
import { IconButton, Switch } from '../ui/parts.js';
import { change, correct, type Guest, invitations, inviteAll, leaveOut, problemsOf } from './guests.js';
import { Subheading } from './parts.js';

/** Lines without a person that are shown, and characters of each. */
const LEFT_OUT_SHOWN_MAX = 20;
const LINE_SHOWN_MAX = 120;

export function Preview(): JSX.Element {
  const { guests, leftOut, text, areOutsiders = false } = invitations.value;
  const attempts = useAttempts();
  const [edited, edit] = useState<Guest>();
  const problems = problemsOf(guests);
  const ready = problems.filter((problem) => problem === undefined).length;
  const refused = guests.length - ready;
  const submit = async () => say(t('console-link-is-links-are', { count: await inviteAll() }));
  return (
    <section aria-label={t('console-preview')} class="stack">
      <div class="heading">
        <div>
          <Subheading>{ready === 0 ? t('console-person-people-no-link', { count: refused }) : t('console-account-accounts-will-be', { count: ready })}</Subheading>
          <p>
            {t('console-look-at-user-names', { more: refused > 0 ? t('console-correct-marked', { count: refused }) : '' })}
          </p>
        </div>
      </div>
      <Form attempts={attempts} submit={submit}>
        <div class="row-actions">
          <button type="submit" class="button" disabled={ready === 0}>
            {attempts.isBusy && <span class="spinner" aria-hidden="true" />} {t('console-make-links')}
          </button>
          <button type="button" class="button button-quiet" disabled={attempts.isBusy} onClick={() => change({ guests: [] })}>
            {text === '' ? t('console-leave-them-out') : t('console-back-to-list')}
          </button>
        </div>
      </Form>
      <div class="card form">
        <Switch label={t('console-invite-as-guests')} hint={t('console-invite-as-guests-hint')} on={areOutsiders} disabled={attempts.isBusy} set={(on) => change({ areOutsiders: on })} />
      </div>
      <ul class="card rows">
        {guests.map((guest, at) => (
          <li key={guest} class="row guest">
            <div class="row-text">
              <strong dir="auto">{guest.name}</strong>
              <p>{[guest.user, guest.address].filter(Boolean).join(' · ')}</p>
              {problems[at] !== undefined && <p class="is-danger">{problems[at]}</p>}
            </div>
            <IconButton icon="compose" label={t('console-correct', { name: guest.name })} disabled={attempts.isBusy} onClick={() => edit(guest)} />
            <IconButton icon="close" label={t('leave-out', { name: guest.name })} disabled={attempts.isBusy} onClick={() => leaveOut(guest)} />
          </li>
        ))}
      </ul>
      {leftOut.length > 0 && <LeftOut lines={leftOut} />}
      {edited && <Correction guest={edited} close={() => edit(undefined)} />}
    </section>
  );
}

function LeftOut({ lines }: { lines: readonly string[] }): JSX.Element {
  const shown = lines.slice(0, LEFT_OUT_SHOWN_MAX).map((line) => cut(line, LINE_SHOWN_MAX));
  return (
    <div class="card row">
      <div class="row-text">
        <strong>{t('console-line-lines-not-taken', { count: lines.length })}</strong>
        <p class="left-out">{[...shown, ...(lines.length > shown.length ? ['…'] : [])].join('\n')}</p>
      </div>
    </div>
  );
}

function Correction({ guest, close }: { guest: Guest; close: () => void }): JSX.Element {
  const submit = (value: (name: string) => string) => correct(guest, value('name').trim(), value('user').trim().toLowerCase()).then(close);
  return (
    <FormDialog title={t('console-correct-names')} close={close}>
      <Form attempts={useAttempts()} submit={submit}>
        <label>
          {t('console-name')}
          <input class="field" name="name" required dir="auto" autocomplete="off" maxLength={NAME_CHARACTERS_MAX} defaultValue={guest.name} />
        </label>
        <label>
          {t('user-name')}
          <input class="field" name="user" autocomplete="off" autocapitalize="off" spellcheck={false} aria-describedby="user-hint" defaultValue={guest.user ?? ''} />
        </label>
        <p id="user-hint" class="hint">
          {t('console-small-letters-z-digits')}
        </p>
        <button type="submit" class="button">
          {t('console-use-these-names')}
        </button>
      </Form>
    </FormDialog>
  );
}

/** The accounts that “Invite people” is about to make. Each can be corrected or left out first. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { NAME_CHARACTERS_MAX } from '../model/pasted-list/person.js';
import { cut, say } from '../model/voice.js';
import { Form, FormDialog, useAttempts } from '../ui/forms.js';
import { IconButton } from '../ui/parts.js';
import { change, correct, type Guest, invitations, inviteAll, leaveOut, problemsOf } from './guests.js';
import { Subheading } from './parts.js';
import { count } from './words.js';

/** Lines without a person that are shown, and characters of each. */
const LEFT_OUT_SHOWN_MAX = 20;
const LINE_SHOWN_MAX = 120;

export function Preview(): JSX.Element {
  const { guests, leftOut, text } = invitations.value;
  const attempts = useAttempts();
  const [edited, edit] = useState<Guest>();
  const problems = problemsOf(guests);
  const ready = problems.filter((problem) => problem === undefined).length;
  const refused = guests.length - ready;
  const submit = async () => say(`${count(await inviteAll(), 'link is', 'links are')} made`);
  return (
    <section aria-label="Preview" class="stack">
      <div class="heading">
        <div>
          <Subheading>{ready === 0 ? `${count(refused, 'person has', 'people have')} no link` : `${count(ready, 'account')} will be made`}</Subheading>
          <p>
            Look at the user names: they never change. {refused > 0 && `Correct or leave out the ${refused === 1 ? 'one' : refused} marked in red.`}
          </p>
        </div>
      </div>
      <Form attempts={attempts} submit={submit}>
        <div class="row-actions">
          <button type="submit" class="button" disabled={ready === 0}>
            {attempts.isBusy && <span class="spinner" aria-hidden="true" />} Make the links
          </button>
          <button type="button" class="button button-quiet" disabled={attempts.isBusy} onClick={() => change({ guests: [] })}>
            {text === '' ? 'Leave them out' : 'Back to the list'}
          </button>
        </div>
      </Form>
      <ul class="card rows">
        {guests.map((guest, at) => (
          <li key={guest} class="row guest">
            <div class="row-text">
              <strong dir="auto">{guest.name}</strong>
              <p>{[guest.user, guest.address].filter(Boolean).join(' · ')}</p>
              {problems[at] !== undefined && <p class="is-danger">{problems[at]}</p>}
            </div>
            <IconButton icon="compose" label={`Correct ${guest.name}`} disabled={attempts.isBusy} onClick={() => edit(guest)} />
            <IconButton icon="close" label={`Leave out ${guest.name}`} disabled={attempts.isBusy} onClick={() => leaveOut(guest)} />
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
        <strong>{count(lines.length, 'line is', 'lines are')} not taken for a person</strong>
        <p class="left-out">{[...shown, ...(lines.length > shown.length ? ['…'] : [])].join('\n')}</p>
      </div>
    </div>
  );
}

function Correction({ guest, close }: { guest: Guest; close: () => void }): JSX.Element {
  const submit = (value: (name: string) => string) => correct(guest, value('name').trim(), value('user').trim().toLowerCase()).then(close);
  return (
    <FormDialog title="Correct the names" close={close}>
      <Form attempts={useAttempts()} submit={submit}>
        <label>
          Name
          <input class="field" name="name" required dir="auto" autocomplete="off" maxLength={NAME_CHARACTERS_MAX} defaultValue={guest.name} />
        </label>
        <label>
          User name
          <input class="field" name="user" autocomplete="off" autocapitalize="off" spellcheck={false} aria-describedby="user-hint" defaultValue={guest.user ?? ''} />
        </label>
        <p id="user-hint" class="hint">
          Small letters a to z, digits and . _ @ + -. If this is empty, it follows from the name.
        </p>
        <button type="submit" class="button">
          Use these names
        </button>
      </Form>
    </FormDialog>
  );
}

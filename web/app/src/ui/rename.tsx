/** The dialog that changes a display name, in Settings and in the console. */

import type { JSX } from 'preact';
import { Form, FormDialog, useAttempts } from './forms.js';

interface Props {
  title: string;
  user: string;
  name: string;
  save: (name: string) => Promise<unknown>;
  close: () => void;
}

export function RenameDialog({ title, user, name, save, close }: Props): JSX.Element {
  return (
    <FormDialog title={title} close={close}>
      <Form attempts={useAttempts()} submit={(value) => save(value('name')).then(close)}>
        <label>
          Display name
          <input class="field" name="name" required autofocus dir="auto" autocomplete="off" defaultValue={name} />
        </label>
        <p class="form-note">Everybody sees it, also on earlier messages. The user name {user} stays.</p>
        <button type="submit" class="button">
          Save
        </button>
      </Form>
    </FormDialog>
  );
}

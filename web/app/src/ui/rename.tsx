/** The dialog that changes a display name, in Settings and in the console. */

import type { JSX } from 'preact';
import { t } from '../model/words.js';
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
          {t('rename-display-name')}
          <input class="field" name="name" required autofocus dir="auto" autocomplete="off" defaultValue={name} />
        </label>
        <p class="form-note">{t('rename-everybody-sees-also-on', { user })}</p>
        <button type="submit" class="button">
          {t('save')}
        </button>
      </Form>
    </FormDialog>
  );
}

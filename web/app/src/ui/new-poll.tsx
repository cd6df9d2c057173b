/** The button and the dialog that make a poll. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { t } from '../model/words.js';
import { CancelButton, Form, FormDialog, useAttempts } from './forms.js';
import { useOverlay } from './overlay.js';
import { IconButton, Switch } from './parts.js';

/** The bounds of a poll, as the SDK has them. */
const OPTIONS_MAX = 8;
const QUESTION_LENGTH_MAX = 300;
const OPTION_LENGTH_MAX = 100;

interface Props {
  app: App;
  chat: Chat;
}

/** Is missing where only admins write, because nobody else could vote. */
export function PollButton({ chat, open }: { chat: Chat; open: () => void }): JSX.Element | null {
  const isOffered = chat.isGroup ? chat.about.value?.policy.includes('only_admins_write') !== true : !chat.isNotes;
  return isOffered ? <IconButton icon="poll" label={t('poll-new')} onClick={open} /> : null;
}

export function NewPoll({ app, chat, close }: Props & { close: () => void }): JSX.Element {
  const attempts = useAttempts();
  const [question, setQuestion] = useState('');
  const [options, setOptions] = useState(['', '']);
  const [multiple, setMultiple] = useState(false);
  useOverlay(close);
  // A further field appears when the last one gets a text.
  const shown = options.at(-1) === '' || options.length >= OPTIONS_MAX ? options : [...options, ''];
  const filled = options.map((option) => option.trim()).filter((option) => option !== '');
  const hasTwins = new Set(filled).size < filled.length;
  const send = async (): Promise<void> => {
    await app.iris.send({ ...chat.target, poll: { question, options: filled, multiple } });
    chat.timeline.go({ to: 'end' });
    close();
  };
  return (
    <FormDialog title={t('poll-new')} close={close} isKept>
      <Form class="form new-poll" attempts={attempts} submit={send}>
        <label>
          {t('poll-question')}
          <input class="field" dir="auto" autofocus autocomplete="off" maxLength={QUESTION_LENGTH_MAX} value={question} onInput={(event) => setQuestion(event.currentTarget.value)} />
        </label>
        <fieldset>
          <legend>{t('poll-options')}</legend>
          {shown.map((option, at) => (
            <input
              key={at}
              class="field"
              dir="auto"
              autocomplete="off"
              maxLength={OPTION_LENGTH_MAX}
              aria-label={t('poll-option', { number: at + 1 })}
              placeholder={t('poll-option', { number: at + 1 })}
              value={option}
              onInput={(event) => setOptions(shown.with(at, event.currentTarget.value))}
            />
          ))}
        </fieldset>
        {hasTwins && (
          <p class="hint is-wrong" role="alert">
            {t('poll-twins')}
          </p>
        )}
        <Switch label={t('poll-multiple')} on={multiple} set={setMultiple} />
        <p class="hint">{t('poll-hint')}</p>
        <div class="dialog-buttons">
          <CancelButton attempts={attempts} close={close} />
          <button type="submit" class="button" disabled={question.trim() === '' || filled.length < 2 || hasTwins}>
            {t('poll-send')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

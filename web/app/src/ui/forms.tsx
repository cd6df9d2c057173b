/** Forms that send one request at a time, and say why it has failed. */

import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { sentenceOf } from '../model/api.js';
import { t } from '../model/words.js';
import { Dialog } from './parts.js';
import { rich } from './rich.js';

export interface Attempts {
  isBusy: boolean;
  /** The reason for which the last attempt has failed. */
  problem: string;
  attempt: (work: () => Promise<unknown>) => void;
}

/** Runs one attempt at a time, and keeps the reason of its failure. */
export function useAttempts(): Attempts {
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const attempt = (work: () => Promise<unknown>) => {
    if (isBusy) return;
    setBusy(true);
    setProblem('');
    void work()
      .catch((error: unknown) => setProblem(sentenceOf(error)))
      .finally(() => setBusy(false));
  };
  return { isBusy, problem, attempt };
}

interface FormProps {
  attempts: Attempts;
  /** `value` returns the text of the field with a name. */
  submit: (value: (name: string) => string) => Promise<unknown>;
  class?: string;
  children: ComponentChildren;
}

export function Form({ attempts, submit, class: name = 'form', children }: FormProps) {
  return (
    <form
      class={name}
      aria-busy={attempts.isBusy}
      onSubmit={(event) => {
        event.preventDefault();
        const fields = new FormData(event.currentTarget);
        attempts.attempt(() => submit((field) => String(fields.get(field) ?? '')));
      }}
    >
      {children}
      <Problem text={attempts.problem} />
    </form>
  );
}

/** Is in the page also while it is empty, so that screen readers tell what appears in it. */
export function Problem({ text }: { text: string }) {
  return (
    <p class="hint is-wrong" role="alert">
      {text}
    </p>
  );
}

/** A dialog that gives the focus back also when its work closes it. If the element is gone, the page's heading gets it. */
export function FormDialog(props: { title: string; close: () => void; isKept?: boolean; children: ComponentChildren }) {
  const [before] = useState(document.activeElement);
  // This runs a frame after the dialog has closed, when a quick key may have moved the focus on.
  useEffect(() => () => queueMicrotask(() => document.activeElement === document.body && focus(before)), []);
  return <Dialog {...props} />;
}

/** The button that leaves a form. It is disabled during an attempt, because a request cannot be taken back. */
export function CancelButton({ attempts, close }: { attempts: Attempts; close: () => void }): JSX.Element {
  return (
    <button type="button" class="button button-quiet" disabled={attempts.isBusy} onClick={close}>
      {t('cancel')}
    </button>
  );
}

export interface Confirmation {
  title: string;
  /** The consequences, in sentences. */
  text: string;
  /** The words on the button. */
  verb: string;
  isHarmless?: boolean;
  /** A word that has to be typed, for what cannot be undone. */
  word?: string;
  work: () => Promise<unknown>;
}

export function Confirm({ title, text, verb, isHarmless, word, work, close }: Confirmation & { close: () => void }) {
  const attempts = useAttempts();
  return (
    <FormDialog title={title} close={close}>
      <Form attempts={attempts} submit={() => work().then(close)}>
        <p>{text}</p>
        {word !== undefined && (
          <label>
            <span>
              {rich('forms-type-to-confirm', { word: <strong>{word}</strong> })}
            </span>
            <input class="field" name="word" required autofocus autocomplete="off" autocapitalize="off" pattern={word.replace(/[.+]/g, '\\$&')} />
          </label>
        )}
        <div class="dialog-buttons">
          <CancelButton attempts={attempts} close={close} />
          <button type="submit" class={isHarmless ? 'button' : 'button button-danger'}>
            {verb}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

function focus(element: Element | null): void {
  const target = element?.isConnected && element !== document.body ? element : document.querySelector('h1');
  if (target instanceof HTMLElement) target.focus();
}

/** Parts that several pages of the console use. */

import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Problem, useAttempts } from '../ui/forms.js';

/** The heading of a page. It takes the focus, so that the keyboard and screen readers begin there. */
export function Heading(props: { title: string; about?: string; children?: ComponentChildren }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  useEffect(() => void (document.title = `${props.title} · Iris`), [props.title]);
  return (
    <header class="heading">
      <div>
        <h1 ref={heading} tabIndex={-1}>
          {props.title}
        </h1>
        {props.about && <p>{props.about}</p>}
      </div>
      {props.children}
    </header>
  );
}

/** The heading of a step's result. Unless it `isQuiet`, it takes the focus when it appears, which also brings it into sight. */
export function Subheading({ children, isQuiet }: { children: ComponentChildren; isQuiet?: boolean }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => void (isQuiet || heading.current?.focus()), []);
  return (
    <h2 ref={heading} tabIndex={-1}>
      {children}
    </h2>
  );
}

/** A button for work that needs no confirmation, with the reason of a failure beside it. */
export function WorkButton({ work, children }: { work: () => Promise<unknown>; children: ComponentChildren }) {
  const { isBusy, problem, attempt } = useAttempts();
  return (
    <div class="work">
      <button type="button" class="button button-quiet" aria-busy={isBusy} onClick={() => attempt(work)}>
        {isBusy && <span class="spinner" aria-hidden="true" />}
        {children}
      </button>
      <Problem text={problem} />
    </div>
  );
}

/** A link that opens an account. It is selected as a whole, for browsers that refuse to copy. */
export function LinkField({ label, address }: { label: string; address: string }) {
  return <input class="field field-link" readOnly aria-label={label} value={address} onFocus={(event) => event.currentTarget.select()} />;
}

export function copy(text: string): void {
  navigator.clipboard.writeText(text).then(
    () => say(t('copied')),
    () => say(t('console-browser-refuses-copy-select')),
  );
}

/** A text of the server, in which commands are between backticks. */
export function WithCode({ text }: { text: string }) {
  return <>{text.split('`').map((part, at) => (at % 2 === 1 ? <code key={at}>{part}</code> : part))}</>;
}

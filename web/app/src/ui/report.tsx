/** The dialog that reports a message. It shows what goes to whom, and offers to block the author. */

import { type MessageItem, reportText } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { setBlock } from '../model/actions.js';
import type { App } from '../model/app.js';
import { isBlocked } from '../model/blocks.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { explain } from '../model/errors.js';
import { fullTime } from '../model/format.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { CancelButton, Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Switch } from './parts.js';

const COMMENT_CHARS_MAX = 2_000;

/** Anybody can choose any display name, so the user name comes with it. */
function bothNames(user: string): string {
  return displayName(user) === user ? user : `${displayName(user)} (${user})`;
}

/** Returns `false` if a direct message to one of these users would go in plain text. */
async function encryptsFor(app: App, users: string[]): Promise<boolean> {
  if (!app.keys.isOn) return false;
  const states = await Promise.all(users.map((user) => app.iris.encryption.conversation({ with: user })));
  return states.every((state) => state.encrypted_from !== null || !state.allows_plain);
}

export function Report({ app, chat, item, close }: { app: App; chat: Chat; item: MessageItem; close: () => void }): JSX.Element {
  const attempts = useAttempts();
  const [recipients, setRecipients] = useState<string[] | undefined>(undefined);
  const [isEncrypted, setEncrypted] = useState(true);
  const [problem, setProblem] = useState('');
  const [blocks, setBlocks] = useState(false);
  // The author may edit the message while the dialog is open.
  const [text] = useState(item.file ? `[${item.file.name}] ${item.text}` : item.text);
  const findRecipients = async (): Promise<void> => {
    const users = await app.iris.reportRecipients(item.from);
    setEncrypted(await encryptsFor(app, users));
    setRecipients(users);
  };
  useEffect(() => void findRecipients().catch((error: unknown) => setProblem(explain(error))), []);
  const goesTo = (users: string[]): string => t(isEncrypted ? 'report-goes-to' : 'report-goes-to-plain', { names: users.map(bothNames).join(', ') });
  const origin = [bothNames(item.from), chat.isGroup ? chat.name.value : t('report-direct'), fullTime(item.sent_at)].join('\n');
  const submit = async (comment: string): Promise<void> => {
    // The block can fail and be repeated, while a repeated report would arrive twice.
    if (blocks) await setBlock(app, item.from, true);
    const report = reportText({ heading: t('report-heading'), origin, text, comment });
    for (const to of recipients ?? []) await app.iris.send({ to, text: report });
    close();
    say(t('report-sent'));
  };
  return (
    <FormDialog title={t('report-title')} close={close}>
      <Form attempts={attempts} submit={(value) => submit(value('comment'))}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long text scrolls, also with the keyboard. */}
        <p class="report-copy" dir="auto" tabIndex={0}>
          <small>{origin}</small>
          {text}
        </p>
        <p role="status">
          {recipients && (recipients.length > 0 ? goesTo(recipients) : t('report-nobody'))}
        </p>
        {problem !== '' && <Problem text={problem} />}
        <label>
          {t('report-comment')}
          <textarea class="field" name="comment" rows={2} maxLength={COMMENT_CHARS_MAX} dir="auto" />
        </label>
        {!isBlocked(item.from) && <Switch label={t('panels-block', { name: displayName(item.from) })} on={blocks} set={setBlocks} />}
        <div class="dialog-buttons">
          <CancelButton attempts={attempts} close={close} />
          <button type="submit" class="button" disabled={!recipients?.length}>
            {t('report-send')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

/** The button and the dialog that export a chat, or all of the user's data. */

import type { ExportCounts, ExportProgress } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { saveExport } from '../model/export.js';
import { sizeText } from '../model/files.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { useOverlay } from './overlay.js';

interface Props {
  app: App;
  /** Without a chat, all of the user's data is exported. */
  chat?: Chat;
}

export function ExportButton(props: Props): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const title = props.chat ? t('export-chat') : t('export-all');
  return (
    <>
      <button type="button" class="row-button" onClick={() => setOpen(true)}>
        <Icon name="download" /> {title}
      </button>
      {isOpen && <ExportDialog {...props} title={title} close={() => setOpen(false)} />}
    </>
  );
}

/** Closing the dialog cancels the export. */
function ExportDialog({ app, chat, title, close }: Props & { title: string; close: () => void }): JSX.Element {
  const attempts = useAttempts();
  const [controller] = useState(() => new AbortController());
  const [progress, setProgress] = useState<ExportProgress>();
  const [result, setResult] = useState<ExportProgress>();
  useOverlay(close);
  useEffect(() => () => controller.abort(), []);
  const start = async (): Promise<void> => {
    if (result) return close();
    setProgress(undefined);
    setResult(await saveExport(app, chat, controller.signal, setProgress));
  };
  return (
    <FormDialog title={title} close={close} isKept>
      <Form class="form export" attempts={attempts} submit={start}>
        {!result && (
          <>
            <p>{chat ? t('export-chat-text', { name: chat.name.value }) : t('export-all-text')}</p>
            <p class="export-warning">
              <Icon name="unlocked" size={18} /> <span>{t('export-warning')}</span>
            </p>
          </>
        )}
        {attempts.isBusy && !result && <Progress progress={progress} isOffline={app.state.value.status !== 'live'} />}
        <div role="status">{result && <Result result={result} />}</div>
        <div class="dialog-buttons">
          {!result && (
            <button type="button" class="button button-quiet" onClick={close}>
              {t('cancel')}
            </button>
          )}
          <button key="submit" type="submit" class="button" aria-disabled={attempts.isBusy}>
            {attempts.isBusy && <span class="spinner" aria-hidden="true" />} {result ? t('export-close') : t('export-start')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

function Progress({ progress, isOffline }: { progress: ExportProgress | undefined; isOffline: boolean }): JSX.Element {
  const step = !progress ? t('export-preparing') : progress.fetching ? t('export-fetching') : contentsOf(progress);
  return (
    <span class="file-text">
      <progress value={progress?.done ?? 0} max={Math.max(progress?.total ?? 1, 1)} aria-label={t('export-progress')} />
      <small>{isOffline ? t('export-offline') : step}</small>
    </span>
  );
}

function Result({ result }: { result: ExportProgress }): JSX.Element {
  const lacking = lackingOf(result.counts);
  return (
    <>
      <p>
        <strong>{t('export-done')}</strong>
      </p>
      <p>{contentsOf(result)}</p>
      {lacking.length > 0 && (
        <ul>
          {lacking.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      <p>{t('export-how')}</p>
    </>
  );
}

function contentsOf({ counts, bytes }: ExportProgress): string {
  return [t('export-messages', { count: counts.messages }), t('export-files', { count: counts.files }), sizeText(bytes)].join(' · ');
}

function lackingOf({ timed, unreadable, missing_files, gaps }: ExportCounts): string[] {
  const lacking = [
    timed > 0 && t('export-timed', { count: timed }),
    unreadable > 0 && t('export-unreadable', { count: unreadable }),
    missing_files > 0 && t('export-missing-files', { count: missing_files }),
    gaps > 0 && t('export-gaps'),
  ];
  return lacking.filter((text) => text !== false);
}

/** Sending files: the button that picks them, the dialog that shows them first, and their uploads. */

import type { Transfer } from '@iris/sdk';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { hasPointer } from '../model/attention.js';
import type { Chat } from '../model/chat.js';
import { explainCode } from '../model/errors.js';
import { FILE_BYTES_MAX, sizeText, uploads } from '../model/files.js';
import { harmless } from '../model/hidden.js';
import type { Offered } from '../model/offer.js';
import { t } from '../model/words.js';
import { useAddress } from './blob-address.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { useOverlay } from './overlay.js';
import { IconButton, Switch } from './parts.js';

interface Props {
  app: App;
  chat: Chat;
}

export function AttachButton({ app, chat }: Props): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const picked = ({ currentTarget }: { currentTarget: HTMLInputElement }): void => {
    // The dialog gives the focus back to the element that had it, and people go on typing.
    if (hasPointer()) currentTarget.form?.querySelector('textarea')?.focus();
    void chat.offer.add(app, [...(currentTarget.files ?? [])]);
    // Otherwise the same file could not be picked again.
    currentTarget.value = '';
  };
  return (
    <>
      <IconButton icon="attach" label={t('files-attach')} onClick={() => input.current?.click()} />
      <input ref={input} type="file" multiple hidden onChange={picked} />
    </>
  );
}

/** The uploads of a chat, and the files that are not sent yet. */
export function Uploads({ app, chat }: Props): JSX.Element {
  const own = uploads.value.filter((upload) => ('to' in upload ? upload.to === chat.user : upload.group === chat.group));
  return (
    <>
      {own.length > 0 && (
        <ul class="uploads" aria-label={t('files-uploads')}>
          {own.map((upload) => (
            <Upload key={upload.id} app={app} upload={upload} />
          ))}
        </ul>
      )}
      {chat.offer.files.value.length > 0 && (chat.offer.isOpen.value ? <OfferDialog app={app} chat={chat} /> : <PutAside chat={chat} />)}
    </>
  );
}

function Upload({ app, upload }: { app: App; upload: Transfer }): JSX.Element {
  const { id, name, done, size, state, error } = upload;
  const progress = state === 'waiting' ? t('files-upload-waits') : t('files-progress', { done: sizeText(done), size: sizeText(size) });
  return (
    <li class="upload">
      <span class="file-text">
        <strong dir="auto">{name}</strong>
        {state === 'failed' ? <small role="alert" class="is-wrong">{explainCode(error?.code ?? '')}</small> : <small>{progress}</small>}
        {state !== 'failed' && <progress value={done} max={Math.max(size, 1)} aria-label={name} />}
      </span>
      {state === 'failed' && <IconButton icon="retry" label={t('try-again')} onClick={() => void app.run(() => app.iris.files.resume(id))} />}
      <IconButton icon="close" label={t('files-cancel-upload', { name })} onClick={() => void app.run(() => app.iris.files.cancel(id))} />
    </li>
  );
}

/** Files of the draft whose dialog was closed. Where one can no longer write, they can only be discarded. */
export function PutAside({ chat: { offer }, isWritable = true }: { chat: Chat; isWritable?: boolean }): JSX.Element | null {
  if (offer.files.value.length === 0) return null;
  const names = offer.files.value.map(({ file }) => harmless(file.name));
  const open = (): void => {
    offer.isOpen.value = true;
  };
  return (
    <div class="upload put-aside">
      <span class="file-text">
        <strong dir="auto">{names.join(', ')}</strong>
        <small>{t('files-put-aside', { count: names.length })}</small>
      </span>
      {isWritable && (
        <button type="button" class="link" onClick={open}>
          {t('files-continue')}
        </button>
      )}
      <IconButton icon="trash" label={t('files-discard')} onClick={() => offer.discard()} />
    </div>
  );
}

function OfferDialog({ app, chat }: Props): JSX.Element {
  const { offer } = chat;
  const files = offer.files.value;
  const [isFull, setFull] = useState(false);
  const [asFile, setAsFile] = useState(false);
  const attempts = useAttempts();
  const hasMedia = files.some(({ isDrawn, cleaned }) => isDrawn || cleaned !== undefined);
  const located = files.filter(({ file, keepsLocation }) => keepsLocation && file.size <= FILE_BYTES_MAX).map(({ file }) => harmless(file.name));
  const hasPhoto = files.some(({ file, isDrawn }) => isDrawn && !/png|webp|gif/.test(file.type));
  // Android's Back closes a dialog as Escape does, so only Cancel drops the files.
  const close = (): void => offer.putAside();
  useOverlay(close);
  useLayoutEffect(() => () => offer.putAside(), [offer]);
  const setCaption = (caption: string): void => {
    offer.caption.value = caption;
  };
  const send = (): Promise<void> => offer.send(app, chat, asFile ? 'original' : isFull ? 'full' : 'standard');
  return (
    <FormDialog title={t('files-send-to', { name: chat.name.value })} close={close} isKept>
      <Form attempts={attempts} submit={send}>
        <ul class={`offered${files.length === 1 ? ' is-single' : ''}`}>
          {files.map((offered) => (
            <OfferedFile key={offered} offered={offered} leaveOut={() => offer.leaveOut(offered)} />
          ))}
        </ul>
        {/* The list scrolls, so a file's own warning may be out of sight. */}
        {files.length > 1 && located.length > 0 && <p class="hint is-wrong offered-warning">{t('files-with-location', { names: located.join(', ') })}</p>}
        <input
          class="field"
          dir="auto"
          autofocus
          autocomplete="off"
          maxLength={4000}
          placeholder={t('files-caption')}
          aria-label={t('files-caption')}
          value={offer.caption.value}
          onInput={(event) => setCaption(event.currentTarget.value)}
          onPaste={(event) => void chat.offer.add(app, [...(event.clipboardData?.files ?? [])])}
        />
        {files.some(({ isPicture, isDrawn }) => isPicture && !isDrawn) && <p class="hint">{t('files-no-canvas')}</p>}
        {hasPhoto && <Switch label={t('files-full-quality')} hint={t('files-full-quality-hint')} on={isFull || asFile} set={setFull} disabled={attempts.isBusy || asFile} />}
        {hasMedia && <Switch label={t('files-as-file')} hint={t('files-as-file-hint')} on={asFile} set={setAsFile} disabled={attempts.isBusy} />}
        <div class="dialog-buttons">
          <button type="button" class="button button-quiet" onClick={() => offer.discard()}>
            {t('cancel')}
          </button>
          <button type="submit" class="button" disabled={files.every(({ file }) => file.size > FILE_BYTES_MAX)}>
            {attempts.isBusy && <span class="spinner" aria-hidden="true" />} {t('files-send')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

function OfferedFile({ offered, leaveOut }: { offered: Offered; leaveOut: () => void }): JSX.Element {
  const { file, isPicture, keepsLocation } = offered;
  const isTooLarge = file.size > FILE_BYTES_MAX;
  const address = useAddress(isPicture ? file : undefined);
  const name = harmless(file.name);
  return (
    <li>
      {address === undefined ? (
        <span class="file-icon">
          <Icon name="file" />
        </span>
      ) : (
        <img src={address} alt="" />
      )}
      <span class="file-text">
        <strong dir="auto">{name}</strong>
        <small>{sizeText(file.size)}</small>
        {(isTooLarge || keepsLocation) && (
          <small role="alert" class="is-wrong">
            {isTooLarge ? explainCode('file_too_large') : t('files-keeps-location')}
          </small>
        )}
      </span>
      <IconButton icon="close" label={t('files-leave-out', { name })} onClick={leaveOut} />
    </li>
  );
}

/** Where one writes, replies and edits: grows with the text, keeps a draft per chat, offers emoji and mentions. */

import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { canEdit, canSendRich, saveEdit } from '../model/actions.js';
import type { App } from '../model/app.js';
import { hasPointer } from '../model/attention.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { enterSends } from '../model/enter-key.js';
import { colourOf } from '../model/format.js';
import { lineOf } from '../model/items.js';
import { locale, t } from '../model/words.js';
import { AttachButton, Uploads } from './attach.js';
import { useCompletion } from './completion.js';
import { EmojiPicker } from './emoji-picker.js';
import { Icon } from './icons.js';
import { NewPoll, PollButton } from './new-poll.js';
import { IconButton } from './parts.js';
import { VoiceButton } from './voice-note.js';

/** Bytes of a message, as the protocol says. */
const BODY_BYTES_MAX = 32_768;
/** Milliseconds until one who types no more is told to have stopped. */
const TYPING_MS = 4_000;
const LINE_HEIGHT_MAX = 168;
const SUBJECT_ID = 'composer-subject';

const encoder = new TextEncoder();

interface Props {
  app: App;
  chat: Chat;
}

/** Gives the focus to the field. Returns `false` in a chat that has none. */
export function focusField(): boolean {
  const field = document.querySelector<HTMLElement>('.composer textarea');
  field?.focus();
  return field !== null;
}

export function Composer({ app, chat }: Props): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const [caret, setCaret] = useState(0);
  const [asksPoll, setAsksPoll] = useState(false);
  const showsEmoji = app.tool.value === 'emoji';
  const setShowsEmoji = (on: boolean): void => {
    if (on !== showsEmoji) app.tool.value = on ? 'emoji' : 'none';
  };
  const edit = chat.edit.value;
  const subject = edit?.item ?? chat.replyTo.value;
  const text = edit?.text ?? chat.draft.value;
  const bytes = text.length > BODY_BYTES_MAX / 4 ? encoder.encode(text).length : 0;
  const isTooLong = bytes > BODY_BYTES_MAX;
  const takesFiles = !edit && canSendRich(app, chat);
  const isEmpty = text.trim() === '';
  // The caption of a file may be taken away.
  const canSend = !isTooLong && (!isEmpty || edit?.item.file !== undefined);

  useLayoutEffect(() => {
    // On a phone the keyboard would cover what one came to read.
    if (subject || hasPointer()) field.current?.focus();
    if (edit) field.current?.setSelectionRange(text.length, text.length);
  }, [subject?.key, edit === undefined]);

  useLayoutEffect(() => {
    const box = field.current;
    if (!box) return;
    box.style.height = 'auto';
    box.style.height = `${Math.min(box.scrollHeight, LINE_HEIGHT_MAX)}px`;
  }, [text]);

  useEffect(() => {
    const outside = ({ target }: PointerEvent): void => {
      if (!(target as Element).closest('.composer')) setShowsEmoji(false);
    };
    document.addEventListener('pointerdown', outside);
    return () => document.removeEventListener('pointerdown', outside);
  }, [showsEmoji]);

  const saysTyping = (on: boolean): void => {
    clearTimeout(timer.current);
    if (on) timer.current = setTimeout(() => saysTyping(false), TYPING_MS);
    // Lost without harm: it is of the moment. The client's rules say how often it goes out.
    app.iris.typing(chat.target, on).catch(() => undefined);
  };

  const write = (box: HTMLTextAreaElement): void => {
    setCaret(box.selectionStart);
    if (edit) chat.edit.value = { ...edit, text: box.value };
    else app.setDraft(chat, box.value);
  };

  /** Puts a text in the place of the selection, or of all from `start` to its end. */
  const insert = (inserted: string, start?: number): void => {
    const box = field.current;
    if (!box) return;
    box.focus();
    box.setSelectionRange(start ?? box.selectionStart, box.selectionEnd);
    // Only this command can be undone by Ctrl+Z.
    if (!document.execCommand('insertText', false, inserted)) box.setRangeText(inserted, box.selectionStart, box.selectionEnd, 'end');
    write(box);
  };
  const completion = useCompletion(app, chat, text, caret, (start, mention) => insert(mention, start));

  const send = (): void => {
    if (!canSend) return;
    saysTyping(false);
    setShowsEmoji(false);
    void (edit ? saveEdit(app, chat) : app.send(chat, text));
    field.current?.focus();
  };

  const cancel = (): void => {
    (edit ? chat.edit : chat.replyTo).value = undefined;
  };

  const editLast = (): boolean => {
    const last = chat.timeline.items.findLast((item) => canEdit(app, chat, item));
    if (last?.type !== 'message' || chat.timeline.state.value.has_newer) return false;
    chat.beginEdit(last);
    return true;
  };

  /** Returns `true` if the key has done something. */
  const takeKey = (event: KeyboardEvent): boolean => {
    if (completion.takeKey(event)) return true;
    const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
    if (key === 'ArrowUp' && altKey) return focusMessages();
    if (key === 'ArrowUp' && text === '' && !subject) return editLast();
    const sends = key === 'Enter' && (enterSends(app) ? !shiftKey : ctrlKey || metaKey);
    if (sends) send();
    return sends;
  };

  const escape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !(showsEmoji || subject) || (event.target as Element).closest('dialog')) return;
    event.stopPropagation();
    if (showsEmoji) setShowsEmoji(false);
    else cancel();
    field.current?.focus();
  };

  const paste = (event: ClipboardEvent): void => {
    const files = [...(event.clipboardData?.files ?? [])];
    if (files.length === 0 || !takesFiles || isCopiedText(event.clipboardData)) return;
    event.preventDefault();
    void chat.offer.add(app, files);
  };

  // The picker is outside the form, where no key of its own can send the message.
  return (
    <div class="composer" onKeyDown={escape}>
      <Uploads app={app} chat={chat} />
      {showsEmoji && (
        <div class="composer-popup" role="dialog" aria-label={t('composer-emoji')}>
          <EmojiPicker app={app} pick={insert} />
        </div>
      )}
      {completion.list}
      {asksPoll && <NewPoll app={app} chat={chat} close={() => setAsksPoll(false)} />}
      <form
        class="composer-box"
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        {subject && (
          <div class="composer-subject">
            <div id={SUBJECT_ID} class={`quote ink-${edit ? 0 : colourOf(subject.from)}`}>
              <span class="quote-name">
                <Icon name={edit ? 'compose' : 'reply'} size={14} />{' '}
                {edit ? t('composer-editing') : subject.from === app.user ? t('composer-replying-to-self') : t('composer-replying', { name: displayName(subject.from) })}
              </span>
              <span class="quote-text" dir="auto">
                {lineOf(subject, app.user)}
              </span>
            </div>
            <IconButton icon="close" label={edit ? t('composer-cancel-edit') : t('composer-cancel-reply')} onClick={cancel} />
          </div>
        )}
        {takesFiles && <AttachButton app={app} chat={chat} />}
        <button type="button" class="icon-button" aria-label={t('composer-emoji')} title={t('composer-emoji')} aria-expanded={showsEmoji} onClick={() => setShowsEmoji(!showsEmoji)}>
          <Icon name="smile" />
        </button>
        <textarea
          ref={field}
          rows={1}
          dir="auto"
          enterkeyhint={enterSends(app) ? 'send' : 'enter'}
          placeholder={t('composer-placeholder')}
          aria-label={t('composer-label', { name: chat.name.value })}
          aria-describedby={subject && SUBJECT_ID}
          {...completion.attributes}
          value={text}
          onKeyDown={(event) => {
            if (!takeKey(event)) return;
            event.preventDefault();
            event.stopPropagation();
          }}
          onKeyUp={(event) => setCaret(event.currentTarget.selectionStart)}
          onClick={(event) => setCaret(event.currentTarget.selectionStart)}
          onPaste={paste}
          onInput={({ currentTarget }) => {
            write(currentTarget);
            if (!edit) saysTyping(currentTarget.value !== '');
          }}
        />
        {bytes > 0 && <span class={`composer-count${isTooLong ? ' is-over' : ''}`}>{(BODY_BYTES_MAX - bytes).toLocaleString(locale())}</span>}
        {isEmpty && takesFiles && !subject && <PollButton chat={chat} open={() => setAsksPoll(true)} />}
        {isEmpty && takesFiles ? (
          <VoiceButton app={app} chat={chat} />
        ) : (
          <button type="submit" class="send" aria-label={edit ? t('save') : t('composer-send')} title={edit ? t('save') : t('composer-send')} disabled={!canSend}>
            <Icon name={edit ? 'check' : 'send'} />
          </button>
        )}
      </form>
    </div>
  );
}

/** Returns `true` for a text beside which an office program has put a picture of it. A copied picture has markup without words. */
function isCopiedText(data: DataTransfer | null): boolean {
  if (!data) return false;
  const hasWords = /\S/.test(data.getData('text/html').replace(/<[^<>]*>/g, '')) && /\S/.test(data.getData('text/plain'));
  return hasWords || data.types.includes('text/rtf');
}

/** Gives the focus to the newest message. Returns `false` if there is none. */
function focusMessages(): boolean {
  const message = [...document.querySelectorAll<HTMLElement>('.timeline article')].at(-1);
  message?.focus();
  return message !== undefined;
}

/** Where one writes: grows with the text, keeps a draft per chat, offers emoji. */

import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { EmojiPicker } from './emoji-picker.js';
import { Icon } from './icons.js';

/** Bytes of a message, as the protocol says. */
const BODY_BYTES_MAX = 32_768;
/** Milliseconds until one who types no more is told to have stopped. */
const TYPING_MS = 4_000;
const LINE_HEIGHT_MAX = 168;

const encoder = new TextEncoder();

export function Composer({ app, chat }: { app: App; chat: Chat }) {
  const field = useRef<HTMLTextAreaElement>(null);
  const showsEmoji = app.tool.value === 'emoji';
  const setShowsEmoji = (on: boolean) => {
    if (on !== showsEmoji) app.tool.value = on ? 'emoji' : 'none';
  };
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const text = chat.draft.value;
  const bytes = text.length > BODY_BYTES_MAX / 4 ? encoder.encode(text).length : 0;
  const isTooLong = bytes > BODY_BYTES_MAX;
  const isEmpty = text.trim() === '';

  useEffect(() => {
    // On a phone the keyboard would cover what one came to read.
    if (matchMedia('(hover: hover)').matches) field.current?.focus();
  }, [chat.key]);

  useLayoutEffect(() => {
    const box = field.current;
    if (!box) return;
    box.style.height = 'auto';
    box.style.height = `${Math.min(box.scrollHeight, LINE_HEIGHT_MAX)}px`;
  }, [text, chat.key]);

  const saysTyping = (on: boolean) => {
    clearTimeout(timer.current);
    if (on) timer.current = setTimeout(() => saysTyping(false), TYPING_MS);
    // Lost without harm: it is of the moment. The client's rules say how often it goes out.
    app.iris.typing(chat.target, on).catch(() => undefined);
  };

  const send = () => {
    if (isEmpty || isTooLong) return;
    saysTyping(false);
    setShowsEmoji(false);
    void app.send(chat, text);
    document.dispatchEvent(new Event('iris:end'));
    field.current?.focus();
  };

  const insert = (emoji: string) => {
    const box = field.current;
    const [start, end] = [box?.selectionStart ?? text.length, box?.selectionEnd ?? text.length];
    app.setDraft(chat, text.slice(0, start) + emoji + text.slice(end));
    requestAnimationFrame(() => {
      box?.focus();
      box?.setSelectionRange(start + emoji.length, start + emoji.length);
    });
  };

  const keyDown = (event: KeyboardEvent) => {
    const sends = app.preferences.value.sendWithEnter ? !event.shiftKey : event.ctrlKey || event.metaKey;
    if (event.key === 'Enter' && sends) {
      event.preventDefault();
      send();
    }
  };

  const closeEmoji = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !showsEmoji) return;
    event.stopPropagation();
    setShowsEmoji(false);
    field.current?.focus();
  };

  // The picker is outside the form, where no key of its own can send the message.
  return (
    <div class="composer" onKeyDown={closeEmoji}>
      {showsEmoji && <EmojiPicker pick={insert} close={() => setShowsEmoji(false)} />}
      <form
        class="composer-box"
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        <button
          type="button"
          class="icon-button"
          aria-label="Emoji"
          title="Emoji"
          aria-expanded={showsEmoji}
          onClick={() => setShowsEmoji(!showsEmoji)}
        >
          <Icon name="smile" />
        </button>
        <textarea
          ref={field}
          rows={1}
          dir="auto"
          placeholder="Message"
          aria-label={`Message to ${chat.name.value}`}
          value={text}
          onKeyDown={keyDown}
          onInput={(event) => {
            app.setDraft(chat, event.currentTarget.value);
            saysTyping(event.currentTarget.value !== '');
          }}
        />
        {bytes > 0 && (
          <span class={`composer-count${isTooLong ? ' is-over' : ''}`}>{(BODY_BYTES_MAX - bytes).toLocaleString()}</span>
        )}
        <button type="submit" class="send" aria-label="Send" title="Send" disabled={isEmpty || isTooLong}>
          <Icon name="send" />
        </button>
      </form>
    </div>
  );
}

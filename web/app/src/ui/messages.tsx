/** Messages, lines between them, and those that wait to be sent. */

import type { Entry, Lost as LostMessage, Outgoing } from '@iris/sdk';
import { memo } from './memo.js';
import type { App } from '../model/app.js';
import { changeText } from '../model/change.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { authorOf, placeholderOf } from '../model/entry.js';
import { explainCode } from '../model/errors.js';
import { colourOf, dayName, dayOf, fullTime, shortTime, timeOfDay } from '../model/format.js';
import type { Line } from '../model/lines.js';
import { partsOf } from '../model/links.js';
import { Icon, Ticks } from './icons.js';
import { tickOf } from './sidebar.js';
import { Wait } from './wait.js';

/** Messages of one person within this time stand together. */
const GROUP_MS = 5 * 60_000;

export interface Place {
  /** Begins and ends a run of messages of one person. */
  opens: boolean;
  closes: boolean;
  day: boolean;
  unread: boolean;
}

export function placeOf(entries: readonly Entry[], at: number, unreadFrom: number): Place {
  const [before, entry, after] = [entries[at - 1], entries[at], entries[at + 1]];
  if (!entry) return { opens: true, closes: true, day: false, unread: false };
  const day = !before || dayOf(before.sent_at) !== dayOf(entry.sent_at);
  const unread = entry.seq === unreadFrom;
  return {
    day,
    unread,
    opens: day || unread || !isRun(before, entry),
    closes: !after || !isRun(entry, after) || after.seq === unreadFrom,
  };
}

function isRun(one: Entry | undefined, other: Entry): boolean {
  if (!one || 'change' in one || 'change' in other) return false;
  return one.from === other.from && other.sent_at - one.sent_at < GROUP_MS && dayOf(one.sent_at) === dayOf(other.sent_at);
}

interface Props {
  entry: Entry;
  place: Place;
  own: boolean;
  tick: 'sent' | 'delivered' | 'read' | undefined;
  showsName: boolean;
  found: boolean;
  /** The messages directly before are lost. */
  isAfterLoss: boolean;
  me: string;
}

/** Stands for messages that the server has lost by damage. */
export function Lost() {
  return <div class="change">Messages are missing here: the server cannot read them any more</div>;
}

/** Lines about the encryption of a chat. */
export function Lines({ app, lines = [] }: { app: App; lines: readonly Line[] | undefined }) {
  return (
    <>
      {lines.map(({ text, isAlarm, button }) => (
        <div class={`change about-keys${isAlarm ? ' is-alarm' : ''}`}>
          {text}{' '}
          {button && (
            <button type="button" class="link" onClick={() => (app.panel.value = 'encryption')}>
              {button}
            </button>
          )}
        </div>
      ))}
    </>
  );
}

export const Row = memo(function Row({ entry, place, own, tick, showsName, found, isAfterLoss, me }: Props) {
  return (
    <>
      {isAfterLoss && <Lost />}
      {place.day && (
        <div class="day" role="separator">
          <span>{dayName(entry.sent_at)}</span>
        </div>
      )}
      {place.unread && (
        <div class="unread-line" role="separator">
          <span>New messages</span>
        </div>
      )}
      {'change' in entry ? (
        <div class="change" data-seq={entry.seq}>
          <span title={fullTime(entry.sent_at)}>{changeText(entry, entry.by, me)}</span>
        </div>
      ) : (
        <div
          class={`message${own ? ' is-own' : ''}${place.opens ? ' opens' : ''}${place.closes ? ' closes' : ''}${found ? ' is-found' : ''}`}
          data-seq={entry.seq}
        >
          <div class="bubble">
            {showsName && place.opens && <span class={`bubble-name ink-${colourOf(entry.from)}`}>{displayName(entry.from)}</span>}
            {entry.doubtful && <span class="bubble-doubt">{doubtText(own ? 'you' : displayName(entry.from))}</span>}
            <Content text={entry.text} kind={entry.kind} isOwn={own} />
            <span class="bubble-meta">
              <time title={fullTime(entry.sent_at)}>{timeOfDay(entry.sent_at)}</time>
              {tick && <Ticks state={tick} />}
            </span>
          </div>
        </div>
      )}
    </>
  );
}, ['entry', 'own', 'tick', 'showsName', 'found', 'isAfterLoss', 'place.opens', 'place.closes', 'place.day', 'place.unread']);

function doubtText(author: string): string {
  return `This may not be from ${author}: the device that sent it was reported lost, or could not be verified. Do not rely on it.`;
}

const EMOJI_ONLY = /^(?:\p{Extended_Pictographic}(?:\p{Emoji_Modifier}|\uFE0F|\u200D\p{Extended_Pictographic})*){1,3}$/u;

/** Text is text: links are made of what it says, nothing is read as HTML. */
function Content({ text, kind, isOwn = false }: { text: string | undefined; kind: number | undefined; isOwn?: boolean }) {
  if (text === undefined) return <span class="bubble-other">{placeholderOf(kind, isOwn)}</span>;
  if (EMOJI_ONLY.test(text.trim())) return <span class="bubble-emoji">{text.trim()}</span>;
  return (
    <span class="bubble-text" dir="auto">
      {partsOf(text).map((part) =>
        part.isLink ? (
          <a href={part.text} target="_blank" rel="noopener noreferrer">
            {part.text}
          </a>
        ) : (
          part.text
        ),
      )}
    </span>
  );
}

/** A message that is not at the server yet, or was refused. */
export function Waiting({ app, chat, outgoing, opens }: { app: App; chat: Chat; outgoing: Outgoing; opens: boolean }) {
  const { number, text, kind, queued, failed } = outgoing;
  // The reason is the same for all messages of a chat, so it stands below the last one.
  const waits = chat.waiting.value.filter((one) => !one.failed);
  const wait = waits.at(-1) === outgoing ? waits.map((one) => app.keys.waits.value.get(one.number)).findLast(Boolean) : undefined;
  return (
    <div class={`message is-own is-waiting closes${opens ? ' opens' : ''}${failed ? ' is-failed' : ''}`}>
      <div class="bubble">
        <Content text={text} kind={kind} />
        <span class="bubble-meta">
          {queued && !failed && <span aria-hidden="true">Queued</span>}
          <Ticks state={failed ? 'failed' : queued ? 'queued' : 'waiting'} />
        </span>
      </div>
      {wait && <Wait app={app} chat={chat} wait={wait} />}
      {failed && (
        <div class="failure" role="alert">
          <span>Not sent. {explainCode(failed.name)}</span>
          <button type="button" class="link" onClick={() => void app.resend(number)}>
            <Icon name="retry" size={14} /> Send again
          </button>
          <button type="button" class="link" onClick={() => void app.discard(number)}>
            <Icon name="trash" size={14} /> Delete
          </button>
        </div>
      )}
    </div>
  );
}

/** An own message that the server has lost by a restore. */
export function LostByServer({ app, message }: { app: App; message: LostMessage }) {
  const { outbox_number: number, text, sent_at } = message;
  return (
    <div class="message is-own is-failed opens closes">
      <div class="bubble">
        {text === undefined ? <span class="bubble-other">Your message of {fullTime(sent_at)}</span> : <Content text={text} kind={undefined} />}
        <span class="bubble-meta">
          <time title={fullTime(sent_at)}>{shortTime(sent_at)}</time>
          <Ticks state="failed" />
        </span>
      </div>
      <div class="failure" role="status">
        <span>Lost by the server, which was restored from a backup.</span>
        {text !== undefined && (
          <button type="button" class="link" onClick={() => void app.run(() => app.iris.sendAgain(number))}>
            <Icon name="retry" size={14} /> Send again
          </button>
        )}
        <button type="button" class="link" onClick={() => void app.run(() => app.iris.discardLost(number))}>
          <Icon name="trash" size={14} /> Delete
        </button>
      </div>
    </div>
  );
}

export function tick(app: App, chat: Chat, entry: Entry): Props['tick'] {
  return authorOf(entry) === app.user ? tickOf(chat, entry.seq) : undefined;
}

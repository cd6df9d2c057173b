/** The rows of a chat: messages, the lines between them, and sends that have failed. */

import type { Item, Lost as LostMessage, Outgoing, Refusal } from '@iris/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { changeText, lastSettings, type Settings } from '../model/change.js';
import type { Chat } from '../model/chat.js';
import { explainCode } from '../model/errors.js';
import { dayName, dayOf, fullTime, shortTime } from '../model/format.js';
import { fileLabel } from '../model/gist.js';
import { isLine, lineOf } from '../model/items.js';
import type { Line } from '../model/lines.js';
import { isPastClosed } from '../model/past.js';
import { t } from '../model/words.js';
import { Folded } from './blocks.js';
import { Bubble, type BubbleProps } from './bubble.js';
import { Icon, Ticks } from './icons.js';
import { memo } from './memo.js';
import { WebhookNotice } from './notice.js';
import { PlainText } from './rich-text.js';

/** Messages of one person within this time stand together. */
const GROUP_MS = 5 * 60_000;

export interface Place extends Pick<BubbleProps, 'opens' | 'closes'> {
  /** The line of a new day, or that of the unread messages, stands before the item. */
  day: boolean;
  unread: boolean;
  /** For a change of the group's settings: those that it replaces. */
  replaces: Settings | undefined;
}

export function placeOf(items: readonly Item[], at: number, firstUnread: Item | undefined, me: string): Place {
  const item = items[at];
  const after = items[at + 1];
  // Lost messages have no time.
  const dated = items.slice(0, at).findLast(({ type }) => type !== 'lost');
  const day = item !== undefined && item.type !== 'lost' && (!dated || dayOf(dated.sent_at) !== dayOf(item.sent_at));
  const unread = item === firstUnread;
  const replaces = item?.type === 'change' && item.change === 'policy' ? lastSettings(items.slice(0, at), me) : undefined;
  return { day, unread, replaces, opens: unread || !isRun(items[at - 1], item), closes: after === firstUnread || !isRun(item, after) };
}

function isRun(one: Item | undefined, other: Item | undefined): boolean {
  if (!one || !other || isLine(one) || isLine(other)) return false;
  return one.from === other.from && other.sent_at - one.sent_at < GROUP_MS && dayOf(one.sent_at) === dayOf(other.sent_at);
}

/** Lines about the encryption of a chat. */
export function Lines({ app, chat, lines = [] }: { app: App; chat: Chat; lines: readonly Line[] | undefined }) {
  const [isAgreeing, setAgreeing] = useState(false);
  const agree = async (user: string): Promise<void> => {
    setAgreeing(true);
    await app.run(() => app.iris.encryption.agree(chat.with, user));
    setAgreeing(false);
  };
  return (
    <>
      {lines.map(({ text, isAlarm, button, agreesTo }) => (
        <div class={`change about-keys${isAlarm ? ' is-alarm' : ''}`}>
          {text}{' '}
          {button && (
            <button type="button" class="link" disabled={isAgreeing} onClick={() => void (agreesTo === undefined ? (app.panel.value = 'encryption') : agree(agreesTo))}>
              {button}
            </button>
          )}
        </div>
      ))}
    </>
  );
}

interface Before extends Pick<Place, 'day' | 'unread'> {
  lines: readonly Line[] | undefined;
}

/** The lines that stand before an item. */
export function Separators({ app, chat, item, day, unread, lines }: Pick<BubbleProps, 'app' | 'chat' | 'item'> & Before): JSX.Element {
  return (
    <>
      {day && (
        <div class="day" role="separator">
          <span>{dayName(item.sent_at)}</span>
        </div>
      )}
      {lines && <Lines app={app} chat={chat} lines={lines} />}
      {unread && (
        <div class="unread-line" role="separator">
          <span>{t('chat-unread-line')}</span>
        </div>
      )}
    </>
  );
}

export const Row = memo(
  function Row({ day, unread, lines, replaces, ...props }: BubbleProps & Before & Pick<Place, 'replaces'>): JSX.Element {
    const { app, chat, item } = props;
    return (
      <>
        {!props.isTile && <Separators app={app} chat={chat} item={item} day={day} unread={unread} lines={lines} />}
        {item.type === 'notice' ? (
          <WebhookNotice app={app} chat={chat} item={item} />
        ) : isLine(item) ? (
          <div class="change" data-key={item.key} data-seq={item.seq} title={item.type === 'lost' ? undefined : fullTime(item.sent_at)}>
            {item.type === 'timer' && <Icon name="timer" size={14} />}
            {item.type === 'change' ? changeText(item, item.from, app.user, replaces) : lineOf(item, app.user)}
          </div>
        ) : chat.folds(item.from) && !props.isFound ? (
          <Folded chat={chat} item={item} opens={props.opens} />
        ) : (
          <Bubble {...props} />
        )}
      </>
    );
  },
  ['item', 'opens', 'closes', 'day', 'unread', 'lines', 'replaces', 'isFound', 'hasMenu', 'isTabStop', 'isTile'],
);

/** A message that was refused. It is in no timeline, and waits for the person's decision. */
export function Refused({ app, outgoing, refusal }: { app: App; outgoing: Outgoing; refusal: Refusal }): JSX.Element {
  const { number, file } = outgoing;
  const text = [file && fileLabel(file), outgoing.text, outgoing.poll?.question].filter(Boolean).join(' · ');
  return (
    <div class="message is-own is-waiting is-failed opens closes">
      <div class="bubble">
        <PlainText text={text} />
        <span class="bubble-meta">
          <Ticks state="failed" />
        </span>
      </div>
      <div class="failure" role="alert">
        <span>{t('message-not-sent', { reason: explainCode(refusal.name) })}</span>
        <button type="button" class="link" onClick={() => void app.resend(number)}>
          <Icon name="retry" size={14} /> {t('message-send-again')}
        </button>
        <button type="button" class="link" onClick={() => void app.discard(number)}>
          <Icon name="trash" size={14} /> {t('message-discard')}
        </button>
      </div>
    </div>
  );
}

/** An own message that the server has lost by a restore. */
export function LostByServer({ app, message }: { app: App; message: LostMessage }) {
  const { outbox_number: number, text, sent_at } = message;
  return (
    <div class="message is-own is-failed opens closes">
      <div class="bubble">
        {text ? <PlainText text={text} /> : <span class="bubble-other">{t('message-yours-of', { time: fullTime(sent_at) })}</span>}
        <span class="bubble-meta">
          <time title={fullTime(sent_at)}>{shortTime(sent_at)}</time>
          <Ticks state="failed" />
        </span>
      </div>
      <div class="failure" role="status">
        <span>{t('message-lost-by-restore')}</span>
        {text !== undefined && (
          <button type="button" class="link" onClick={() => void app.run(() => app.iris.sendAgain(number))}>
            <Icon name="retry" size={14} /> {t('message-send-again')}
          </button>
        )}
        <button type="button" class="link" onClick={() => void app.run(() => app.iris.discardLost(number))}>
          <Icon name="trash" size={14} /> {t('message-discard')}
        </button>
      </div>
    </div>
  );
}

/** An own deletion that the server has lost by a restore. The page still shows its target as deleted, so only this can repeat it. */
export function LostDeletion({ app, chat, message }: { app: App; chat: Chat; message: LostMessage }): JSX.Element {
  const { outbox_number: number, sent_at } = message;
  // The server would refuse it, and it could not be tried again.
  const mustWait = isPastClosed(chat, app.user);
  return (
    <div class="message is-own is-failed opens closes">
      <div class="bubble">
        <span class="bubble-other">{t('deletion-yours-of', { time: fullTime(sent_at) })}</span>
      </div>
      <div class="failure" role="status">
        <span>{mustWait ? t('deletion-lost-with-agreement') : t('deletion-lost')}</span>
        {!mustWait && (
          <button type="button" class="link" onClick={() => void app.run(() => app.iris.sendAgain(number))}>
            <Icon name="retry" size={14} /> {t('deletion-again')}
          </button>
        )}
        <button type="button" class="link" onClick={() => void app.run(() => app.iris.discardLost(number))}>
          {t('deletion-leave')}
        </button>
      </div>
    </div>
  );
}

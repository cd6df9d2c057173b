/** A message: its quote, file, text and reactions, and the gestures, keys and buttons that act on it. */

import { isVote, type Item, type MessageItem, type Quote as QuoteOf } from '@iris/sdk';
import type { JSX, TargetedKeyboardEvent, TargetedMouseEvent } from 'preact';
import { useState } from 'preact/hooks';
import { canAnswer, canEdit, toggleReaction } from '../model/actions.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { colourOf, fullTime, timeOfDay } from '../model/format.js';
import { lineOf, quoteText, tickOf } from '../model/items.js';
import { locale, t } from '../model/words.js';
import { Attachment } from './attachment.js';
import { BotMark } from './bots.js';
import { DoubtMark } from './doubt.js';
import { useGestures } from './gestures.js';
import { Icon, Ticks } from './icons.js';
import type { MenuRequest } from './menu.js';
import { Avatar } from './parts.js';
import { Poll } from './poll.js';
import { RichText } from './rich-text.js';

/** Different emoji that are shown below a message, and names that one of them tells. */
const REACTIONS_SHOWN_MAX = 12;
const NAMES_MAX = 10;

export interface BubbleProps {
  app: App;
  chat: Chat;
  item: Item;
  /** Begins and ends a run of messages of one person. */
  opens: boolean;
  closes: boolean;
  /** The search or a click on a quote has led here. */
  isFound: boolean;
  hasMenu: boolean;
  /** The tab key stops at this message and its buttons. The arrow keys lead to the others. */
  isTabStop: boolean;
  /** The message is a picture of an album, which shows its author and its caption. */
  isTile: boolean;
  openMenu: (request: MenuRequest) => void;
}

export function Bubble({ app, chat, item, opens, closes, isFound, hasMenu, isTabStop, isTile, openMenu }: BubbleProps): JSX.Element {
  const [isHovered, setHovered] = useState(false);
  const own = item.from === app.user;
  const name = own ? t('message-you') : displayName(item.from);
  const author = item.type === 'message' && item.forwarded ? `${name}, ${t('message-forwarded')}` : name;
  const tabIndex = isTabStop ? 0 : -1;
  const reply = canAnswer(app, chat, item) ? (): void => chat.beginReply(item) : undefined;
  const menuAt = (x: number, y: number): void => openMenu({ key: item.key, x, y, view: 'menu' });
  const menuBelow = (element: Element, view: MenuRequest['view'] = 'menu'): void => {
    const { left, bottom } = element.getBoundingClientRect();
    openMenu({ key: item.key, x: left, y: bottom, view });
  };
  const gestures = useGestures({ press: menuAt, swipe: reply });

  const onKeyDown = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    const { key, target, currentTarget, ctrlKey, metaKey, altKey, shiftKey } = event;
    if (target !== currentTarget || ctrlKey || metaKey || altKey) return;
    const bubble = currentTarget.querySelector('.bubble') ?? currentTarget;
    if (key === 'Enter' || key === 'ContextMenu' || (key === 'F10' && shiftKey)) menuBelow(bubble);
    else if (key === 'r' && reply) reply();
    else if (key === '+' && reply) menuBelow(bubble, 'emoji');
    else if (key === 'e' && canEdit(app, chat, item)) chat.beginEdit(item);
    else return;
    event.preventDefault();
  };
  const onContextMenu = (event: TargetedMouseEvent<HTMLElement>): void => {
    // The browser's own menu copies a link or a selection.
    const selection = getSelection();
    const isSelected = selection?.isCollapsed === false && selection.containsNode(event.currentTarget, true);
    if (isSelected || (event.target as Element).closest('a, dialog, video')) return;
    event.preventDefault();
    menuAt(event.clientX, event.clientY);
  };

  const states = { 'is-own': own, opens, closes, 'is-found': isFound, 'has-menu': hasMenu, 'is-waiting': item.sending, 'is-deleted': item.type === 'deleted' };
  const classes = Object.entries(states).flatMap(([name, on]) => (on ? name : []));
  return (
    <article
      class={['message', ...classes].join(' ')}
      data-key={item.key}
      data-seq={item.seq}
      tabIndex={tabIndex}
      aria-label={t('message-label', { author, text: lineOf(item, app.user), time: timeOfDay(item.sent_at) })}
      onKeyDown={onKeyDown}
      onContextMenu={onContextMenu}
      onPointerEnter={({ pointerType }) => setHovered(pointerType === 'mouse')}
      onPointerLeave={() => setHovered(false)}
      {...gestures}
    >
      {chat.isGroup && !own && opens && !isTile && <AuthorFace user={item.from} />}
      <div class="bubble">
        {chat.isGroup && !own && opens && !isTile && <AuthorName user={item.from} />}
        {item.doubtful && <DoubtMark item={item} own={own} tabIndex={tabIndex} />}
        {isTile && item.type === 'message' ? <Attachment app={app} chat={chat} item={item} /> : <Content app={app} chat={chat} item={item} tabIndex={tabIndex} />}
        <Meta chat={chat} item={item} own={own} />
        {item.type === 'message' && (
          <span class="message-actions">
            {isHovered && reply && <Action icon="smile" label={t('menu-react')} act={(button) => menuBelow(button, 'reactions')} />}
            {isHovered && reply && <Action icon="reply" label={t('menu-reply')} act={reply} />}
            <Action icon="more" label={t('menu-open')} act={menuBelow} />
          </span>
        )}
      </div>
      {item.type === 'message' && item.reactions.some(({ emoji }) => !isVote(item.poll, emoji)) && <Reactions app={app} chat={chat} item={item} tabIndex={tabIndex} />}
    </article>
  );
}

export function AuthorFace({ user }: { user: string }): JSX.Element {
  return <Avatar name={displayName(user)} of={{ user }} size="xs" />;
}

export function AuthorName({ user }: { user: string }): JSX.Element {
  return (
    <span class={`bubble-name ink-${colourOf(user)}`}>
      {displayName(user)}
      <BotMark user={user} />
    </span>
  );
}

interface PartProps<Shown = MessageItem> {
  app: App;
  chat: Chat;
  item: Shown;
  tabIndex: number;
}

function Content({ app, chat, item, tabIndex }: PartProps<Item>): JSX.Element {
  if (item.type === 'deleted') {
    return (
      <span class="bubble-deleted">
        <Icon name="block" size={15} /> {lineOf(item, app.user)}
      </span>
    );
  }
  if (item.type !== 'message') return <span class="bubble-other">{lineOf(item, app.user)}</span>;
  return (
    <>
      {item.forwarded && (
        <span class="bubble-forwarded">
          <Icon name="forward" size={13} /> {t('message-forwarded')}
        </span>
      )}
      {item.reply_to && <Quote quote={item.reply_to} chat={chat} me={app.user} tabIndex={tabIndex} />}
      {item.file && <Attachment app={app} chat={chat} item={item} />}
      {item.poll && <Poll app={app} chat={chat} item={item} poll={item.poll} tabIndex={tabIndex} />}
      {!item.poll && (item.text !== '' || !item.file) && <RichText item={item} me={app.user} tabIndex={tabIndex} />}
    </>
  );
}

function Meta({ chat, item, own }: { chat: Chat; item: Item; own: boolean }): JSX.Element {
  const ends = item.expires_at === undefined ? undefined : t('message-expires', { time: fullTime(item.expires_at) });
  const tick = own && item.type !== 'deleted' ? tickOf(chat, item) : undefined;
  return (
    <span class="bubble-meta">
      {item.type === 'message' && item.edited && <span class="bubble-edited">{t('message-edited')}</span>}
      {ends && (
        <span class="bubble-timer" role="img" aria-label={ends} title={ends}>
          <Icon name="timer" size={13} />
        </span>
      )}
      {item.sending === 'queued' && <span aria-hidden="true">{t('ticks-queued')}</span>}
      {tick === 'undelivered' && !chat.isGroup && <span aria-hidden="true">{t('ticks-undelivered')}</span>}
      <time title={fullTime(item.sent_at)}>{timeOfDay(item.sent_at)}</time>
      {tick && <Ticks state={tick} />}
    </span>
  );
}

/** A button beside a message. The keyboard has keys for the same, so the tab key passes it. */
function Action({ icon, label, act }: { icon: string; label: string; act: (button: Element) => void }): JSX.Element {
  return (
    <button type="button" tabIndex={-1} aria-label={label} title={label} onClick={(event) => act(event.currentTarget)}>
      <Icon name={icon} size={18} />
    </button>
  );
}

/** The message that a reply answers. A click leads there. */
function Quote({ quote, chat, me, tabIndex }: { quote: QuoteOf; chat: Chat; me: string; tabIndex: number }): JSX.Element {
  const { from, id, key, state, edited } = quote;
  const item = key ?? (id === undefined ? undefined : { from, id });
  const jump = ({ detail }: MouseEvent): void => {
    // A click that the keyboard has made counts no presses.
    if (item !== undefined) chat.timeline.go({ to: 'item', item, takesFocus: detail === 0 });
  };
  return (
    <button type="button" class={`quote ink-${colourOf(from)}${state === 'shown' ? '' : ' is-gone'}`} tabIndex={tabIndex} title={t('quote-jump')} onClick={jump}>
      <span class="quote-name">
        {from === me ? t('message-you') : displayName(from)}
        {edited && <small> · {t('message-edited')}</small>}
      </span>
      <span class="quote-text" dir="auto">
        {chat.folds(from) ? t('blocks-folded') : quoteText(quote)}
      </span>
    </button>
  );
}

function Reactions({ app, chat, item, tabIndex }: PartProps): JSX.Element {
  const isOpen = canAnswer(app, chat, item);
  // A reaction can be any short text, so those of blocked members are left out.
  const reactions = item.reactions
    .map(({ emoji, users }) => ({ emoji, users: users.filter((user) => !chat.folds(user)) }))
    .filter(({ emoji, users }) => users.length > 0 && !isVote(item.poll, emoji));
  const more = reactions.length - REACTIONS_SHOWN_MAX;
  return (
    <div class="reactions">
      {reactions.slice(0, REACTIONS_SHOWN_MAX).map(({ emoji, users }) => {
        const label = t('reaction-by', { emoji, names: namesOf(users, app.user) });
        return (
          <button
            key={emoji}
            type="button"
            class="reaction"
            tabIndex={tabIndex}
            aria-pressed={users.includes(app.user)}
            aria-disabled={!isOpen}
            aria-label={label}
            title={label}
            onClick={() => isOpen && void toggleReaction(app, chat, item, emoji)}
          >
            <bdi>{emoji}</bdi>
            {users.length > 1 && users.length}
          </button>
        );
      })}
      {more > 0 && <span class="reaction">+{more}</span>}
    </div>
  );
}

function namesOf(users: readonly string[], me: string): string {
  const names = users.slice(0, NAMES_MAX).map((user) => (user === me ? t('message-you') : displayName(user)));
  if (users.length > NAMES_MAX) names.push(t('reaction-others', { count: users.length - NAMES_MAX }));
  return new Intl.ListFormat(locale()).format(names);
}

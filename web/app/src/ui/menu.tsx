/** The menu of a message: beside the pointer on a desktop, a sheet at the bottom of a phone. */

import type { MessageItem } from '@iris/sdk';
import type { ComponentChildren, JSX, TargetedKeyboardEvent } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { canAnswer, canDelete, canEdit, copy, ownReactions, toggleReaction } from '../model/actions.js';
import type { App } from '../model/app.js';
import { isBlocked } from '../model/blocks.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { QUICK_REACTIONS } from '../model/emoji.js';
import { saveFile } from '../model/files.js';
import { lineOf } from '../model/items.js';
import { PINS_MAX, setPin } from '../model/pins.js';
import { announce } from '../model/voice.js';
import { t } from '../model/words.js';
import { ConfirmBlock } from './blocks.js';
import { EmojiPicker } from './emoji-picker.js';
import { Confirm } from './forms.js';
import { Forward } from './forward.js';
import { Icon } from './icons.js';
import { MessageInfo } from './message-info.js';
import { useOverlay } from './overlay.js';
import { Report } from './report.js';

/** Pixels that the menu keeps from the edges of the window. */
const MARGIN = 8;
const STEPS: Record<string, number> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

type View = 'menu' | 'reactions' | 'emoji' | 'forward' | 'info' | 'delete' | 'block' | 'report' | 'pin';

/** The message whose menu is open, the point at which it was asked for, and its first view. */
export interface MenuRequest {
  key: string;
  x: number;
  y: number;
  view: View;
}

interface Props {
  app: App;
  chat: Chat;
  item: MessageItem;
  request: MenuRequest;
  close: () => void;
}

interface Entry {
  icon: string;
  label: string;
  /** A further view, or something that is done once the menu has closed. */
  leadsTo: View | (() => void);
}

export function Menu({ app, chat, item, request, close }: Props): JSX.Element {
  const [view, setView] = useState(request.view);
  const dialog = useRef<HTMLDialogElement>(null);
  useOverlay(close);
  const choose = (leadsTo: Entry['leadsTo']): void => {
    // Closing gives the focus back to the message, from where the next dialog or the field takes it.
    if (leadsTo !== 'emoji') dialog.current?.close();
    if (typeof leadsTo === 'string') {
      setView(leadsTo);
      return;
    }
    close();
    leadsTo();
  };
  const react = (emoji: string): void => choose(() => void toggleReaction(app, chat, item, emoji));

  if (view === 'forward') return <Forward app={app} from={chat} item={item} close={close} />;
  if (view === 'info') return <MessageInfo app={app} chat={chat} item={item} close={close} />;
  if (view === 'block') return <ConfirmBlock app={app} user={item.from} close={close} />;
  if (view === 'report') return <Report app={app} chat={chat} item={item} close={close} />;
  if (view === 'pin') {
    return <Confirm title={t('pins-full')} text={t('pins-full-text', { count: PINS_MAX })} verb={t('pins-pin')} isHarmless work={() => setPin(app, chat, item, true)} close={close} />;
  }
  if (view === 'delete') {
    const text = item.from === app.user ? t('delete-own') : t('delete-as-admin', { name: displayName(item.from) });
    const work = (): Promise<void> => app.iris.delete(chat.with, item).then(() => announce(t('message-deleted-by-you')));
    return <Confirm title={t('delete-title')} text={text} verb={t('menu-delete')} work={work} close={close} />;
  }
  const own = ownReactions(item, app.user);
  return (
    <Popup dialog={dialog} at={request} view={view} close={close}>
      {/* Shown only on a phone, where the sheet may cover the message. */}
      <p class="dialog-subject" dir="auto">
        {lineOf(item, app.user)}
      </p>
      {view === 'emoji' ? (
        <EmojiPicker app={app} pick={react} />
      ) : (
        <div role="menu" aria-label={t('menu-open')} onKeyDown={moveFocus}>
          {canAnswer(app, chat, item) && (
            <div class="menu-quick">
              {QUICK_REACTIONS.map((emoji) => (
                <button key={emoji} type="button" role="menuitemcheckbox" aria-checked={own.includes(emoji)} onClick={() => react(emoji)}>
                  {emoji}
                </button>
              ))}
              <button type="button" role="menuitem" aria-label={t('menu-all-emoji')} title={t('menu-all-emoji')} onClick={() => choose('emoji')}>
                <Icon name="plus" />
              </button>
            </div>
          )}
          {view === 'menu' &&
            entriesOf(app, chat, item).map(({ icon, label, leadsTo }) => (
              <button key={icon} type="button" role="menuitem" class={`menu-entry${leadsTo === 'delete' ? ' is-danger' : ''}`} onClick={() => choose(leadsTo)}>
                <Icon name={icon} size={18} /> {label}
              </button>
            ))}
        </div>
      )}
    </Popup>
  );
}

function entriesOf(app: App, chat: Chat, item: MessageItem): Entry[] {
  const hasReaders = chat.isGroup && item.from === app.user && item.seq !== undefined;
  const isPinned = chat.pins.value.some(({ key }) => key === item.key);
  const pin = !isPinned && chat.pins.value.length >= PINS_MAX ? 'pin' : (): void => void app.run(() => setPin(app, chat, item, !isPinned));
  const entries: (Entry | false)[] = [
    canAnswer(app, chat, item) && { icon: 'reply', label: t('menu-reply'), leadsTo: () => chat.beginReply(item) },
    canEdit(app, chat, item) && { icon: 'compose', label: t('menu-edit'), leadsTo: () => chat.beginEdit(item) },
    item.text !== '' && { icon: 'copy', label: t('menu-copy'), leadsTo: () => copy(item.text) },
    item.file !== undefined && { icon: 'download', label: t('menu-save'), leadsTo: () => void saveFile(app, chat, item) },
    { icon: 'forward', label: t('menu-forward'), leadsTo: 'forward' },
    canAnswer(app, chat, item) && chat.mayDescribe && !chat.isAsking && { icon: 'pin', label: t(isPinned ? 'pins-unpin' : 'pins-pin'), leadsTo: pin },
    (hasReaders || item.reactions.length > 0) && { icon: 'info', label: hasReaders ? t('menu-readers') : t('menu-reactions'), leadsTo: 'info' },
    chat.isGroup && item.from !== app.user && !isBlocked(item.from) && { icon: 'block', label: t('panels-block', { name: displayName(item.from) }), leadsTo: 'block' },
    app.keys.isOn && item.from !== app.user && { icon: 'alert', label: t('report-menu'), leadsTo: 'report' },
    canDelete(app, chat, item) && { icon: 'trash', label: t('menu-delete'), leadsTo: 'delete' },
  ];
  return entries.filter((entry) => entry !== false);
}

function moveFocus(event: TargetedKeyboardEvent<HTMLElement>): void {
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const step = STEPS[event.key];
  const end = { Home: 0, End: -1 }[event.key];
  const next = step === undefined ? end : (buttons.indexOf(event.target as HTMLButtonElement) + step) % buttons.length;
  if (next === undefined) return;
  event.preventDefault();
  buttons.at(next)?.focus();
}

interface PopupProps {
  dialog: { current: HTMLDialogElement | null };
  at: { x: number; y: number };
  view: View;
  close: () => void;
  children: ComponentChildren;
}

/** A dialog of the browser at a point, or as near to it as the window allows. Escape and a press beside it close it. */
function Popup({ dialog, at, view, close, children }: PopupProps): JSX.Element {
  useLayoutEffect(() => {
    const box = dialog.current;
    if (!box) return;
    if (!box.open) box.showModal();
    box.querySelector<HTMLElement>('.menu-entry')?.focus();
    const top = at.y + box.offsetHeight + MARGIN > innerHeight ? at.y - box.offsetHeight : at.y;
    box.style.setProperty('--left', `${Math.max(MARGIN, Math.min(at.x, innerWidth - box.offsetWidth - MARGIN))}px`);
    box.style.setProperty('--top', `${Math.max(MARGIN, Math.min(top, innerHeight - box.offsetHeight - MARGIN))}px`);
  }, [dialog, at, view]);
  const dismiss = (event: Event): void => {
    event.preventDefault();
    dialog.current?.close();
    close();
  };
  return (
    <dialog
      ref={dialog}
      class="menu"
      aria-label={t('menu-open')}
      onCancel={dismiss}
      onKeyDown={(event) => event.key === 'Escape' && event.stopPropagation()}
      onClick={(event) => event.target === dialog.current && dismiss(event)}
      onContextMenu={(event) => event.preventDefault()}
    >
      <div class="menu-body">{children}</div>
    </dialog>
  );
}

/** Small parts that many components use. */

import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isBlocked } from '../model/blocks.js';
import type { Chat } from '../model/chat.js';
import { faceOf, type Owner } from '../model/faces.js';
import { colourOf, initials } from '../model/format.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { Voice } from './voice.js';

interface AvatarProps {
  name: string;
  /** Whose picture takes the place of the initials. */
  of?: Owner;
  size?: 'xs' | 's' | 'm' | 'l' | 'xl';
  group?: boolean;
  online?: boolean;
}

export function Avatar({ name, of, size = 'm', group = false, online = false }: AvatarProps) {
  const face = of && !('user' in of && isBlocked(of.user)) ? faceOf(of) : undefined;
  const [broken, setBroken] = useState<string>();
  return (
    <span class={`avatar avatar-${size} colour-${colourOf(name)}${group ? ' avatar-group' : ''}`} data-initials={initials(name)} aria-hidden="true">
      {face !== undefined && face !== broken && <img src={face} alt="" onError={() => setBroken(face)} />}
      {online && <span class="avatar-online" />}
    </span>
  );
}

/** The picture of a chat. */
export function ChatAvatar({ chat, size = 'm' }: { chat: Chat; size?: 's' | 'm' | 'xl' }): JSX.Element {
  if (chat.isNotes) return <NotesAvatar size={size} />;
  return <Avatar name={chat.name.value} of={chat.owner} size={size} group={chat.isGroup} online={chat.online.value} />;
}

export function NotesAvatar({ size = 'm' }: { size?: 's' | 'm' | 'xl' }): JSX.Element {
  return (
    <span class={`avatar avatar-${size} avatar-icon`}>
      <Icon name="note" size={{ s: 18, m: 22, xl: 40 }[size]} />
    </span>
  );
}

interface ButtonProps {
  icon: string;
  label: string;
  onClick: (event: MouseEvent) => void;
  class?: string;
  pressed?: boolean;
  disabled?: boolean;
}

export function IconButton({ icon, label, onClick, class: name = '', pressed, disabled = false }: ButtonProps) {
  return (
    <button
      type="button"
      class={`icon-button ${name}`}
      title={label}
      aria-label={label}
      aria-pressed={pressed}
      disabled={disabled}
      onClick={onClick}
    >
      <Icon name={icon} />
    </button>
  );
}

/** A dialog of the browser: it keeps the focus, closes with Escape and gives the focus back. `isKept`: a click beside it does nothing. */
export function Dialog(props: { title: string; close: () => void; isKept?: boolean; children: ComponentChildren }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      class="dialog"
      aria-label={props.title}
      onClose={props.close}
      onClick={(event) => event.target === dialog.current && !props.isKept && dialog.current?.close()}
    >
      <div class="dialog-body">
        <header class="dialog-head">
          <h2>{props.title}</h2>
          <IconButton icon="close" label={t('parts-close')} onClick={() => dialog.current?.close()} />
        </header>
        {props.children}
      </div>
      <Voice />
    </dialog>
  );
}

/** A panel at the side, or over everything on a phone. */
export function SidePanel(props: { title: string; close: () => void; children: ComponentChildren }) {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => panel.current?.focus(), []);
  return (
    <aside
      ref={panel}
      class="panel"
      tabIndex={-1}
      aria-label={props.title}
      onKeyDown={(event) => {
        // A dialog inside the panel closes first.
        if (event.key !== 'Escape' || panel.current?.querySelector('dialog[open]')) return;
        event.stopPropagation();
        props.close();
      }}
    >
      <header class="bar">
        <IconButton icon="close" label={t('parts-close')} onClick={props.close} />
        <h2>{props.title}</h2>
      </header>
      <div class="panel-body">{props.children}</div>
    </aside>
  );
}

export function Switch(props: { label: string; hint?: string; on: boolean; set: (on: boolean) => void; disabled?: boolean }) {
  return (
    <label class="setting">
      <span class="setting-text">
        <span>{props.label}</span>
        {props.hint && <small>{props.hint}</small>}
      </span>
      <input
        type="checkbox"
        role="switch"
        class="switch"
        checked={props.on}
        disabled={props.disabled ?? false}
        onChange={(event) => props.set(event.currentTarget.checked)}
      />
    </label>
  );
}

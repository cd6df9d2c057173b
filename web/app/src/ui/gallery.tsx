/** The gallery: the pictures and the files of a chat, by month. */

import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { saveFile } from '../model/files.js';
import { shortTime } from '../model/format.js';
import { type FileItem, Gallery } from '../model/gallery.js';
import { kindOf } from '../model/gist.js';
import { locale, t } from '../model/words.js';
import { useAddress } from './blob-address.js';
import { FileCard } from './file-card.js';
import { Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { SidePanel } from './parts.js';
import { useThumbnail } from './picture.js';
import { Viewer } from './viewer.js';

type Tab = 'pictures' | 'files';

interface Props {
  app: App;
  chat: Chat;
}

export function GalleryPanel({ app, chat, close }: Props & { close: () => void }): JSX.Element {
  const gallery = useMemo(() => new Gallery(app.iris, chat.with), [chat]);
  useEffect(() => gallery.follow(), [gallery]);
  const [tab, setTab] = useState<Tab>('pictures');
  const older = useAttempts();
  const state = gallery.state.value;
  const all = state?.items.filter((item) => tabOf(item) === tab) ?? [];
  const shown = all.filter(({ from }) => !chat.folds(from));
  const folded = all.filter(({ from }) => chat.folds(from));
  const unfold = (): void => {
    chat.unfolded.value = new Set([...chat.unfolded.value, ...folded.map(({ from }) => from)]);
  };
  const jump = ({ key }: FileItem): void => {
    chat.timeline.go({ to: 'item', item: key, takesFocus: true });
    close();
  };
  const open = (item: FileItem): void => {
    if (kindOf(item.file) === 'picture') gallery.viewed.value = item.key;
    else jump(item);
  };
  return (
    <SidePanel title={t('gallery-title')} close={close}>
      <div class="segments gallery-tabs" role="radiogroup" aria-label={t('gallery-title')}>
        {(['pictures', 'files'] as const).map((name) => (
          <label key={name} class="segment">
            <input type="radio" name="gallery" checked={tab === name} onChange={() => setTab(name)} />
            <span>{name === 'pictures' ? t('gallery-pictures') : t('gallery-files')}</span>
          </label>
        ))}
      </div>
      {[...byMonth(shown)].map(([name, items]) => (
        <section key={name} aria-label={name}>
          <h3>{name}</h3>
          <ul class={`gallery-${tab}`}>
            {items.map((item) => (
              <li key={`${item.key} ${item.file.id}`}>{tab === 'pictures' ? <Tile app={app} item={item} open={open} /> : <FileRow app={app} chat={chat} item={item} jump={jump} />}</li>
            ))}
          </ul>
        </section>
      ))}
      {folded.length > 0 && (
        <p class="hint gallery-note">
          {t('gallery-folded', { count: folded.length })}{' '}
          <button type="button" class="link" onClick={unfold}>
            {t('gallery-unfold')}
          </button>
        </p>
      )}
      {state && all.length === 0 && <p class="hint gallery-note">{emptyText(tab, state.hasOlder)}</p>}
      {state?.hasOlder && (
        <button type="button" class="button button-quiet gallery-older" onClick={() => older.attempt(() => gallery.showOlder())}>
          {older.isBusy && <span class="spinner" aria-hidden="true" />} {t('gallery-older')}
        </button>
      )}
      <Problem text={gallery.problem.value || older.problem} />
      <Viewer app={app} chat={chat} items={shown} viewed={gallery.viewed} />
    </SidePanel>
  );
}

/** Returns the items by the name of their month. */
function byMonth(items: readonly FileItem[]): Map<string, FileItem[]> {
  const format = new Intl.DateTimeFormat(locale(), { month: 'long', year: 'numeric' });
  const months = new Map<string, FileItem[]>();
  for (const item of items) {
    const name = format.format(item.sent_at);
    months.set(name, [...(months.get(name) ?? []), item]);
  }
  return months;
}

function tabOf({ file }: FileItem): Tab {
  return ['picture', 'video'].includes(kindOf(file)) ? 'pictures' : 'files';
}

function emptyText(tab: Tab, hasOlder: boolean): string {
  if (hasOlder) return t('gallery-none-recent');
  return tab === 'pictures' ? t('gallery-no-pictures') : t('gallery-no-files');
}

/** Returns the author and the time of a file, with the mark if somebody else may have sent it. */
function originOf({ from, sent_at, doubtful }: FileItem, me: string): string {
  const text = `${from === me ? t('message-you') : displayName(from)} · ${shortTime(sent_at)}`;
  return doubtful ? t('message-unverified', { text }) : text;
}

/** A picture or a video as the thumbnail that its message carries, so nothing is downloaded. */
function Tile({ app, item, open }: { app: App; item: FileItem; open: (item: FileItem) => void }): JSX.Element {
  const address = useAddress(useThumbnail(app, item.file));
  const label = `${item.file.name}, ${originOf(item, app.user)}`;
  const isVideo = kindOf(item.file) === 'video';
  return (
    <button type="button" aria-label={label} title={label} onClick={() => open(item)}>
      {address === undefined ? <Icon name="picture" size={28} /> : <img src={address} alt="" draggable={false} />}
      {(isVideo || item.doubtful) && (
        <span class="gallery-marks">
          {isVideo && <Icon name="play" size={16} />}
          {item.doubtful && <Icon name="alert" size={16} />}
        </span>
      )}
    </button>
  );
}

function FileRow({ app, chat, item, jump }: Props & { item: FileItem; jump: (item: FileItem) => void }): JSX.Element {
  const label = t('gallery-show-in-chat', { name: item.file.name });
  return (
    <>
      <FileCard file={item.file} origin={originOf(item, app.user)} save={() => void saveFile(app, chat, item)} />
      <button type="button" class="icon-button" aria-label={label} title={label} onClick={() => jump(item)}>
        <Icon name="bubble" />
      </button>
    </>
  );
}

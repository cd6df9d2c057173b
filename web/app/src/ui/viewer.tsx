/** The viewer: one picture of a chat on the whole screen, with zoom, and a way to its neighbours. */

import type { FileInfo, Item, MessageItem } from '@iris/sdk';
import type { Signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isPicture, type PictureItem } from '../model/albums.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { download } from '../model/downloads.js';
import { explain } from '../model/errors.js';
import { saveFile } from '../model/files.js';
import { shortTime } from '../model/format.js';
import { lineOf } from '../model/items.js';
import { measure, type Size } from '../model/pictures.js';
import { t } from '../model/words.js';
import { type View, Zoom } from '../model/zoom.js';
import { useAddress } from './blob-address.js';
import { useOverlay } from './overlay.js';
import { IconButton } from './parts.js';
import { LoadState, useThumbnail } from './picture.js';
import { type Stage, useViewerGestures } from './viewer-gestures.js';
import { Voice } from './voice.js';

/** The factor of one step of zoom, and the pixels that an arrow key moves the picture. */
const ZOOM_STEP = 1.5;
const ARROW_PIXELS = 120;

interface Props {
  app: App;
  chat: Chat;
}

interface ViewerProps extends Props {
  /** The key of the picture that is shown. */
  viewed: Signal<string | undefined>;
}

/** Shows one of the pictures among `items`. It closes when that is deleted or has expired. */
export function Viewer({ app, chat, viewed, items }: ViewerProps & { items: readonly Item[] }): JSX.Element | null {
  const key = viewed.value;
  const pictures = items.filter(isPicture).filter((item) => item.key === key || !chat.folds(item.from));
  const item = pictures.find((one) => one.key === key);
  return item ? <ViewerDialog app={app} chat={chat} viewed={viewed} item={item} pictures={pictures} /> : null;
}

function ViewerDialog({ app, chat, viewed, item, pictures }: ViewerProps & { item: PictureItem; pictures: readonly PictureItem[] }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const area = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState<Size>({ width: 1, height: 1 });
  // Both belong to one item, and count no more when another is shown.
  const [chosen, setChosen] = useState<{ key: string; view: View }>();
  const [loaded, setLoaded] = useState<{ key: string; size: Size }>();
  const closed = (): void => {
    viewed.value = undefined;
  };
  const close = (): void => dialog.current?.close();
  useOverlay(close);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    const observer = new ResizeObserver(([entry]) => entry && setRoom({ width: entry.contentRect.width, height: entry.contentRect.height }));
    if (area.current) observer.observe(area.current);
    return (): void => observer.disconnect();
  }, []);

  const { key, file } = item;
  const size = loaded?.key === key ? loaded.size : { width: file.width ?? 1, height: file.height ?? 1 };
  const zoom = new Zoom(size, room);
  const viewOf = (state: typeof chosen): View => (state?.key === key ? zoom.within(state.view) : zoom.first);
  const at = pictures.indexOf(item);
  const stage: Stage = {
    zoom,
    view: viewOf(chosen),
    change: (next) => setChosen((former) => ({ key, view: next(viewOf(former)) })),
    step: (by) => {
      viewed.value = pictures[at + by]?.key ?? key;
    },
    close,
  };
  const { x, y, scale } = stage.view;
  const place = { width: `${size.width * scale}px`, height: `${size.height * scale}px`, transform: `translate(${x}px, ${y}px)` };
  const gestures = useViewerGestures(stage);

  return (
    <dialog ref={dialog} class="viewer" aria-label={file.name} onClose={closed} onKeyDown={(event) => takeKey(event, stage)}>
      <header class="viewer-bar">
        <IconButton icon="close" label={t('parts-close')} onClick={close} />
        <Title item={item} me={app.user} position={t('search-position', { at: at + 1, count: pictures.length })} />
        <IconButton icon="minus" label={t('viewer-zoom-out')} onClick={() => scaleBy(stage, 1 / ZOOM_STEP)} />
        <IconButton icon="plus" label={t('viewer-zoom-in')} onClick={() => scaleBy(stage, ZOOM_STEP)} />
        <IconButton icon="download" label={t('save')} onClick={() => void saveFile(app, chat, item)} />
      </header>
      <div class="viewer-middle">
        <div ref={area} class={`viewer-stage${zoom.isWhole(stage.view) ? '' : ' is-zoomed'}`} {...gestures}>
          <Large key={key} app={app} chat={chat} file={file} place={place} measured={(found) => setLoaded({ key, size: found })} />
        </div>
        {/* At the ends they are only dimmed, because a disabled button would lose the focus, and with it the keys. */}
        <IconButton icon="down" label={t('viewer-previous')} class={`viewer-previous${at > 0 ? '' : ' is-end'}`} onClick={() => stage.step(-1)} />
        <IconButton icon="down" label={t('viewer-next')} class={`viewer-next${at + 1 < pictures.length ? '' : ' is-end'}`} onClick={() => stage.step(1)} />
      </div>
      {(item.text !== '' || item.doubtful) && (
        <p class="viewer-caption" dir="auto">
          {lineOf(withoutFile(item), app.user)}
        </p>
      )}
      <Voice />
    </dialog>
  );
}

function withoutFile({ file: _, ...message }: PictureItem): MessageItem {
  return message;
}

function Title({ item, me, position }: { item: MessageItem; me: string; position: string }): JSX.Element {
  return (
    <div class="viewer-title" role="status">
      <h2>{item.from === me ? t('message-you') : displayName(item.from)}</h2>
      <small>
        {shortTime(item.sent_at)} · {position}
      </small>
    </div>
  );
}

interface LargeProps extends Props {
  file: FileInfo;
  place: Record<string, string>;
  /** Called with the true size, which the sender's word need not be. */
  measured: (size: Size) => void;
}

/** The picture itself, and its thumbnail until that has come. */
function Large({ app, chat, file, place, measured }: LargeProps): JSX.Element {
  const thumbnail = useThumbnail(app, file);
  const [whole, setWhole] = useState<Blob | undefined>(undefined);
  const [problem, setProblem] = useState('');
  const address = useAddress(whole ?? thumbnail);
  useEffect(() => {
    let isShown = true;
    const load = async (): Promise<void> => {
      const blob = await download(app, chat, file);
      const size = blob?.type.startsWith('image/') ? await measure(blob) : undefined;
      if (!isShown) return;
      if (!size) return setProblem(t('files-cannot-show'));
      measured(size);
      setWhole(blob);
    };
    load().catch((error: unknown) => setProblem(explain(error)));
    return (): void => {
      isShown = false;
    };
  }, []);
  return (
    <>
      {address !== undefined && <img src={address} alt={t('files-kind-picture')} style={place} draggable={false} />}
      {problem !== '' && (
        <span class="picture-state" role="alert">
          {problem}
        </span>
      )}
      {problem === '' && !whole && <LoadState file={file} icon="download" />}
    </>
  );
}

function scaleBy({ zoom, change }: Stage, factor: number): void {
  change((view) => zoom.scaled(view, factor, zoom.middle));
}

/** The arrow keys move an enlarged picture. Left and right lead to its neighbours while it fits between the edges. */
function takeKey(event: KeyboardEvent, stage: Stage): void {
  const { zoom, view, change, step } = stage;
  const { key, ctrlKey, metaKey, altKey } = event;
  // The page below must not take Escape for itself.
  event.stopPropagation();
  if (ctrlKey || metaKey || altKey) return;
  const across = { ArrowLeft: -1, ArrowRight: 1 }[key] ?? 0;
  const down = { ArrowUp: -1, ArrowDown: 1, PageUp: -4, PageDown: 4 }[key] ?? 0;
  if (key === '+' || key === '=') scaleBy(stage, ZOOM_STEP);
  else if (key === '-') scaleBy(stage, 1 / ZOOM_STEP);
  else if (key === '0') change(() => zoom.whole);
  else if (across !== 0 && zoom.isNarrow(view)) step(across);
  else if (across !== 0 || down !== 0) change((former) => zoom.moved(former, { x: -across * ARROW_PIXELS, y: -down * ARROW_PIXELS }));
  else return;
  event.preventDefault();
}

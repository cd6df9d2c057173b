/** The frame around the pictures of an album, with their author and their caption. */

import type { ComponentChildren, JSX } from 'preact';
import type { PictureItem } from '../model/albums.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { AuthorFace, AuthorName } from './bubble.js';
import { RichText } from './rich-text.js';

interface Props {
  app: App;
  chat: Chat;
  first: PictureItem;
  /** It begins a run of messages of its author. */
  opens: boolean;
  children: ComponentChildren;
}

export function Album({ app, chat, first, opens, children }: Props): JSX.Element {
  const own = first.from === app.user;
  return (
    <div class={`album${own ? ' is-own' : ''}${opens ? ' opens' : ''}`}>
      {chat.isGroup && !own && opens && <AuthorFace user={first.from} />}
      {chat.isGroup && !own && opens && <AuthorName user={first.from} />}
      <div class="album-tiles">{children}</div>
      {first.text !== '' && (
        <div class="album-caption">
          <RichText item={first} me={app.user} tabIndex={-1} />
        </div>
      )}
    </div>
  );
}

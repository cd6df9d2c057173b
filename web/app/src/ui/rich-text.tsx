/** The text of a message with its formatting. Elements come only from the styles of its pieces: nothing in it is read as HTML. */

import type { MessageItem, Piece } from '@iris/sdk';
import type { ComponentChild, JSX } from 'preact';
import { copy } from '../model/actions.js';
import { displayName } from '../model/directory.js';
import { drawable } from '../model/hidden.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';

/** A letter of a script that runs from right to left. */
const RIGHT_TO_LEFT = /[\u05d0-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

const EMOJI_ONLY = /^(?:\p{Extended_Pictographic}(?:\p{Emoji_Modifier}|\uFE0F|\u200D\p{Extended_Pictographic})*){1,3}$/u;

interface Props {
  item: MessageItem;
  me: string;
  /** Of the buttons in the text. */
  tabIndex: number;
}

export function RichText({ item, me, tabIndex }: Props): JSX.Element {
  const { text, pieces } = item;
  if (EMOJI_ONLY.test(text.trim()) && !item.reply_to && !item.file) return <span class="bubble-emoji">{text.trim()}</span>;
  const draw = (piece: Piece): ComponentChild => (piece.block ? <CodeBlock code={piece.text} tabIndex={tabIndex} /> : styled(piece, me));
  return (
    <div class={classOf(text)} dir="auto">
      {withQuotes(pieces, (run) => run.map(draw))}
    </div>
  );
}

/** A text with its markers. */
export function PlainText({ text }: { text: string }): JSX.Element {
  return (
    <div class={classOf(text)} dir="auto">
      {drawable(text)}
    </div>
  );
}

/** Draws pieces, and puts those that are quoted into quotations. */
export function withQuotes(pieces: readonly Piece[], draw: (run: Piece[]) => ComponentChild[]): ComponentChild[] {
  return runsOf(pieces.map(withoutBreakAfterBlock)).map((run) => (run[0]?.quote ? <blockquote>{draw(run)}</blockquote> : draw(run)));
}

/** A text is inline, so that its time fits beside it. But only in a block does a line begin at the right edge. */
function classOf(text: string): string {
  return RIGHT_TO_LEFT.test(text) ? 'bubble-text is-block' : 'bubble-text';
}

/** A block of code or a quotation ends its line, so the line break behind it would be an empty line. */
function withoutBreakAfterBlock(piece: Piece, at: number, pieces: readonly Piece[]): Piece {
  const before = pieces[at - 1];
  const isAfterBlock = before?.block || (before?.quote && !piece.quote);
  return isAfterBlock && !piece.block ? { ...piece, text: piece.text.replace(/^\r?\n/, '') } : piece;
}

/** Returns the pieces in runs that are either all quoted or all not. */
function runsOf(pieces: readonly Piece[]): Piece[][] {
  const runs: Piece[][] = [];
  for (const piece of pieces) {
    const run = runs.at(-1);
    if (run && run[0]?.quote === piece.quote) run.push(piece);
    else runs.push([piece]);
  }
  return runs;
}

export function styled(piece: Piece, me: string): ComponentChild {
  const { bold, italic, strike, code, mention, link } = piece;
  const text = drawable(piece.text);
  let drawn: ComponentChild = code ? <code>{text}</code> : text;
  if (link !== undefined) {
    drawn = (
      <a href={link} target="_blank" rel="noopener noreferrer" dir="ltr">
        {text}
      </a>
    );
  }
  if (mention !== undefined) {
    drawn = (
      <bdi class={`mention${mention === me ? ' is-me' : ''}`} title={`@${mention}`}>
        @{displayName(mention)}
      </bdi>
    );
  }
  if (piece.mentions_all) drawn = <bdi class="mention is-me">{text}</bdi>;
  if (strike) drawn = <s>{drawn}</s>;
  if (italic) drawn = <em>{drawn}</em>;
  return bold ? <strong>{drawn}</strong> : drawn;
}

export function CodeBlock({ code, tabIndex }: { code: string; tabIndex: number }): JSX.Element {
  return (
    <div class="code-block">
      <pre dir="ltr">{drawable(code)}</pre>
      <button type="button" aria-label={t('message-copy-code')} title={t('message-copy-code')} tabIndex={tabIndex} onClick={() => copy(code)}>
        <Icon name="copy" size={16} />
      </button>
    </div>
  );
}

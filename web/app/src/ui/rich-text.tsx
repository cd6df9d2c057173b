/** The text of a message with its formatting. Elements come only from the styles of its pieces: nothing in it is read as HTML. */

import type { MessageItem, Piece } from '@iris/sdk';
import type { ComponentChild, JSX } from 'preact';
import { copy } from '../model/actions.js';
import { displayName } from '../model/directory.js';
import { partsOf } from '../model/links.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';

/** A text with more pieces is shown as it was typed, so that one message cannot fill the page with elements. */
const PIECES_MAX = 400;
/** The most links of a piece. The rest of it is text. */
const LINK_PARTS_MAX = 200;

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
  if (pieces.length > PIECES_MAX) return <PlainText text={text} />;
  const draw = (piece: Piece): ComponentChild => (piece.block ? <CodeBlock code={piece.text} tabIndex={tabIndex} /> : styled(piece, me));
  return (
    <div class="bubble-text" dir="auto">
      {runsOf(pieces.map(withoutBreakAfterBlock)).map((run) => (run[0]?.quote ? <blockquote>{run.map(draw)}</blockquote> : run.map(draw)))}
    </div>
  );
}

/** A text with its markers. Only its links are more than text. */
export function PlainText({ text }: { text: string }): JSX.Element {
  return (
    <div class="bubble-text" dir="auto">
      {withLinks(text)}
    </div>
  );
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

function styled({ text, bold, italic, strike, code, mention }: Piece, me: string): ComponentChild {
  let drawn: ComponentChild = code ? <code>{text}</code> : withLinks(text);
  if (mention !== undefined) {
    drawn = (
      <bdi class={`mention${mention === me ? ' is-me' : ''}`} title={`@${mention}`}>
        @{displayName(mention)}
      </bdi>
    );
  }
  if (strike) drawn = <s>{drawn}</s>;
  if (italic) drawn = <em>{drawn}</em>;
  return bold ? <strong>{drawn}</strong> : drawn;
}

function withLinks(text: string): ComponentChild[] {
  return partsOf(text).map((part, at) =>
    part.isLink && at < LINK_PARTS_MAX ? (
      <a href={part.text} target="_blank" rel="noopener noreferrer">
        {part.text}
      </a>
    ) : (
      part.text
    ),
  );
}

function CodeBlock({ code, tabIndex }: { code: string; tabIndex: number }): JSX.Element {
  return (
    <div class="code-block">
      <pre dir="ltr">{code}</pre>
      <button type="button" aria-label={t('message-copy-code')} title={t('message-copy-code')} tabIndex={tabIndex} onClick={() => copy(code)}>
        <Icon name="copy" size={16} />
      </button>
    </div>
  );
}

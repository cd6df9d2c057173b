/** The mark on a message of which a part may come from somebody else. A click explains it. */

import type { Item } from '@iris/sdk';
import type { JSX } from 'preact';
import { displayName } from '../model/directory.js';
import { t } from '../model/words.js';

interface Words {
  mark: string;
  why: string;
}

export function DoubtMark({ item, own, tabIndex }: { item: Item; own: boolean; tabIndex: number }): JSX.Element {
  const { mark, why } = wordsOf(item, own);
  const earlier = item.type === 'message' ? item.earlier_text : undefined;
  return (
    <details class="bubble-doubt">
      <summary tabIndex={tabIndex}>{mark}</summary>
      <p>{why}</p>
      {earlier !== undefined && earlier !== '' && (
        <>
          <p>{t('doubt-earlier')}</p>
          <blockquote dir="auto">{earlier}</blockquote>
        </>
      )}
    </details>
  );
}

function wordsOf(item: Item, own: boolean): Words {
  if (item.type === 'deleted') return { mark: t('doubt-deletion'), why: t('doubt-why-deleted') };
  const why = own ? t('doubt-why-own') : t('doubt-why', { name: displayName(item.from) });
  switch (item.type === 'message' ? item.doubt : undefined) {
    case 'edit':
      return { mark: t('doubt-edit'), why };
    case 'deletion':
      return { mark: t('doubt-deletion'), why: t('doubt-why-deletion') };
    case 'reaction':
      return { mark: t('doubt-reaction'), why: t('doubt-why-reaction') };
    default:
      return { mark: t('doubt-message'), why };
  }
}

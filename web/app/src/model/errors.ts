/** What went wrong, in sentences for the people who use the page. */

import { hasWords, t } from './words.js';

/** A sentence for a word of the protocol or of the SDK. */
export function explainCode(code: string): string {
  return hasWords(`error-${code}`) ? t(`error-${code}`) : t('error-unknown');
}

/** Returns the stable word of something thrown. Empty for what is not of the protocol or the SDK. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** A sentence for anything thrown. The browser's own words are for the console. */
export function explain(error: unknown): string {
  const code = codeOf(error);
  if (!hasWords(`error-${code}`)) console.error('iris:', error);
  return explainCode(code);
}

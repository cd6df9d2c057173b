/** Names as the source of a mail has them, such as `=?UTF-8?Q?Jos=C3=A9?=` (RFC 2047). */

/** An encoded word, with the blanks that separate it from a further one and are no part of the text. */
const WORD = /=\?([\w-]{1,40})\?([bq])\?([!->@-~]{0,300})\?=(?:\s{1,8}(?==\?))?/gi;

/** Returns the text with each encoded word decoded. One that is damaged, or has an unknown character set, stays. */
export function decodeWords(text: string): string {
  return text.replace(WORD, (word: string, characterSet: string, encoding: string, content: string) => {
    try {
      const bytes = encoding.toLowerCase() === 'b' ? atob(content) : unquote(content);
      return new TextDecoder(characterSet, { fatal: true }).decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
    } catch {
      return word;
    }
  });
}

function unquote(content: string): string {
  return content.replaceAll('_', ' ').replace(/=([\da-f]{2})/gi, (_: string, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}

/** Characters of names and texts that would disturb the page. */

/** More combining marks on one letter than any script needs: Unicode's stream-safe format allows 30. */
const SURPLUS_MARKS = /([\p{M}\p{Join_Control}]{30})[\p{M}\p{Join_Control}]+/gu;

/** Returns a text without surplus marks, because a browser's time to draw a letter grows with the square of their number. */
export function drawable(text: string): string {
  return text.replace(SURPLUS_MARKS, '$1');
}

/** Returns a name without the characters that would reverse or break the text around it. Releases up to 0.2 have stored such names. */
export function harmless(name: string): string {
  return name.replace(/[\u202a-\u202e\u2066-\u2069]/g, '').replace(/[\u2028\u2029]/g, ' ');
}

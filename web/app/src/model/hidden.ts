/** Names and titles that releases up to 0.2 have stored with characters which the server refuses now. */

/** Returns a name without the characters that would reverse or break the text around it. */
export function harmless(name: string): string {
  return name.replace(/[\u202a-\u202e\u2066-\u2069]/g, '').replace(/[\u2028\u2029]/g, ' ');
}

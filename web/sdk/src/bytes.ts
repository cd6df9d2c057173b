/** Conversions between notations of bytes. */

const DIGITS = new TextEncoder().encode('0123456789abcdef');

export function base64ToHexadecimal(base64: string): string {
  return Array.from(atob(base64), (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');
}

export function hexadecimalToBase64(hexadecimal: string): string {
  return btoa(hexadecimal.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16))));
}

// Values have up to some megabytes, so neither direction makes a string for each byte.
export function bytesOf(hexadecimal: string): Uint8Array<ArrayBuffer> {
  const digit = (at: number) => {
    const code = hexadecimal.charCodeAt(at);
    return (code & 15) + 9 * (code >> 6);
  };
  return new Uint8Array(hexadecimal.length / 2).map((_, at) => 16 * digit(2 * at) + digit(2 * at + 1));
}

export function hexadecimalOf(bytes: Uint8Array): string {
  const digit = (at: number) => ((bytes[at >> 1] ?? 0) >> (at % 2 === 0 ? 4 : 0)) & 15;
  return new TextDecoder().decode(new Uint8Array(2 * bytes.length).map((_, at) => DIGITS[digit(at)] ?? 0));
}

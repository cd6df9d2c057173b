/** Conversions between two notations of bytes. Strings in between have one byte in each character. */
export function base64ToHexadecimal(base64) {
    return Array.from(atob(base64), (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');
}
export function hexadecimalToBase64(hexadecimal) {
    return btoa(hexadecimal.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16))));
}

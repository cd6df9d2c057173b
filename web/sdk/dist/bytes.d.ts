/** Conversions between two notations of bytes. Strings in between have one byte in each character. */
export declare function base64ToHexadecimal(base64: string): string;
export declare function hexadecimalToBase64(hexadecimal: string): string;

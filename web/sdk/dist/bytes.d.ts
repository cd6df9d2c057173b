/** Conversions between notations of bytes. */
export declare function base64ToHexadecimal(base64: string): string;
export declare function hexadecimalToBase64(hexadecimal: string): string;
export declare function bytesOf(hexadecimal: string): Uint8Array<ArrayBuffer>;
export declare function hexadecimalOf(bytes: Uint8Array): string;

/** Removal of the location from pictures and videos, by the WebAssembly module. */
/** Returns a cleaned copy of a picture or video, with its name and type. Any other file is returned itself. */
export declare function removeMetadata(blob: Blob): Promise<Blob>;

/** Uploads and downloads, as applications see them. */
export {};

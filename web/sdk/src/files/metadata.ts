/** Removal of the location from pictures and videos, by the WebAssembly module. */

import { IrisError } from '../error.js';
import { fileBytesMax, isMedia, signatureBytes, withoutMetadata } from '../wasm/iris_client_web.js';
import { read } from './cipher.js';

/** Returns a cleaned copy of a picture or video, with its name and type. Any other file is returned itself. */
export async function removeMetadata(blob: Blob): Promise<Blob> {
  if (!isMedia(await read(blob.slice(0, signatureBytes())))) return blob;
  if (blob.size > fileBytesMax()) throw new IrisError('file_too_large', `a file has at most ${fileBytesMax()} bytes`);
  const bytes = withoutMetadata(await read(blob)) as Uint8Array<ArrayBuffer> | undefined;
  if (!bytes) throw new IrisError('metadata_unremovable', 'the picture or video may have a location that cannot be removed: ask before sending it as it is');
  const { name, type } = blob as Blob & Partial<File>;
  return name === undefined ? new Blob([bytes], { type }) : new File([bytes], name, { type });
}

/** Pictures as they are sent: upright, of a moderate size, and without the camera's data, such as the location. */

/** Pixels of a picture that is decoded. A larger one could use up the memory, so it is treated as a file. */
const PIXELS_MAX = 50_000_000;
/** Pixels of the longer side of a picture that is sent. */
const SIDE_MAX = 4096;
const THUMBNAIL_BYTES_MAX = 16_384;
/** Lengths of a thumbnail's longer side. The first one that gives few enough bytes is taken. */
const THUMBNAIL_SIDES = [320, 200, 100];

export interface Size {
  width: number;
  height: number;
}

export interface Picture extends Size {
  blob: Blob;
  name: string;
  thumbnail?: Blob;
}

/** Returns `true` if a file claims to be a picture that a canvas may draw. SVG is none, because it can contain scripts. */
export function mayBePicture({ type }: { type: string }): boolean {
  return /^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(type);
}

/** Returns the size of a picture without decoding it, or `undefined` if the browser cannot read it or it has too many pixels. */
export function measure(blob: Blob): Promise<Size | undefined> {
  return new Promise((resolve) => {
    const image = new Image();
    const address = URL.createObjectURL(blob);
    const finish = (): void => {
      URL.revokeObjectURL(address);
      const pixels = image.naturalWidth * image.naturalHeight;
      resolve(pixels > 0 && pixels <= PIXELS_MAX ? { width: image.naturalWidth, height: image.naturalHeight } : undefined);
    };
    image.onload = finish;
    image.onerror = finish;
    image.src = address;
  });
}

/** Returns `true` if a canvas gives back what was drawn. A protection against fingerprinting can return noise instead. */
export function isCanvasFaithful(): boolean {
  const context = new OffscreenCanvas(16, 16).getContext('2d');
  if (!context) return false;
  const drawn = new ImageData(16, 16);
  drawn.data.set(drawn.data.map((_, at) => (at % 4 === 3 ? 255 : (at * 37) % 256)));
  context.putImageData(drawn, 0, 0);
  // Some browsers change the lowest bits, which nobody sees.
  return context.getImageData(0, 0, 16, 16).data.every((value, at) => Math.abs(value - (drawn.data[at] ?? 0)) <= 2);
}

/** Decodes a picture and encodes it again. A GIF keeps its bytes, so that it still moves. */
export async function preparePicture(file: Blob, fileName: string): Promise<Picture> {
  const bitmap = await createImageBitmap(file);
  try {
    const thumbnail = await thumbnailOf(bitmap);
    const small = thumbnail ? { thumbnail } : {};
    if (await isGif(file)) return { blob: file, name: fileName, width: bitmap.width, height: bitmap.height, ...small };
    // Screenshots and drawings stay sharp and transparent.
    const isLossless = file.type === 'image/png' || file.type === 'image/webp';
    const size = fit(bitmap, SIDE_MAX);
    const blob = await encode(bitmap, size, isLossless ? 'image/png' : 'image/jpeg', 0.85);
    const name = `${fileName.replace(/\.[^.]*$/, '')}.${isLossless ? 'png' : 'jpg'}`;
    return { blob, name, ...size, ...small };
  } finally {
    bitmap.close();
  }
}

export async function isGif(file: Blob): Promise<boolean> {
  return (await file.slice(0, 4).text()) === 'GIF8';
}

async function thumbnailOf(bitmap: ImageBitmap): Promise<Blob | undefined> {
  for (const side of THUMBNAIL_SIDES) {
    const thumbnail = await encode(bitmap, fit(bitmap, side), 'image/jpeg', 0.6);
    if (thumbnail.size <= THUMBNAIL_BYTES_MAX) return thumbnail;
  }
  return undefined;
}

/** Returns the size with the same proportions whose longer side is at most `side`. */
function fit({ width, height }: Size, side: number): Size {
  const scale = Math.min(1, side / Math.max(width, height));
  return { width: Math.max(1, Math.round(width * scale)), height: Math.max(1, Math.round(height * scale)) };
}

function encode(bitmap: ImageBitmap, { width, height }: Size, type: string, quality: number): Promise<Blob> {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d');
  if (!context) throw new Error('the browser gives no canvas');
  if (type === 'image/jpeg') {
    // JPEG has no transparency, which would turn black.
    context.fillStyle = 'white';
    context.fillRect(0, 0, width, height);
  }
  context.imageSmoothingQuality = 'high';
  context.drawImage(bitmap, 0, 0, width, height);
  return canvas.convertToBlob({ type, quality });
}

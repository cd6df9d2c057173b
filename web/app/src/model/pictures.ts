/** Pictures as they are sent: upright, of a moderate size, and without the camera's data, such as the location. */

/** Pixels of a picture that is decoded. A larger one could use up the memory, so it is treated as a file. */
const PIXELS_MAX = 50_000_000;
/** Pixels of the shorter side of a photo that is sent smaller. The longer side is free, so that a long screenshot stays readable. */
const SHORTER_SIDE_MAX = 1_536;
/** Pixels of a canvas, and of its sides, that every phone manages. */
const CANVAS_PIXELS_MAX = 16_000_000;
const CANVAS_SIDE_MAX = 16_384;
const THUMBNAIL_BYTES_MAX = 16_384;
/** Lengths of a thumbnail's longer side. The first one that gives few enough bytes is taken. */
const THUMBNAIL_SIDES = [320, 200, 100];
const FACE_SIDE = 256;
const FACE_BYTES_MAX = 32_768;
/** The first quality that gives few enough bytes is taken. */
const FACE_QUALITIES = [0.85, 0.6, 0.3];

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

/**
 * Returns a picture to send. A photo is encoded again, and smaller unless `isFull`. Screenshots, drawings and animations keep their
 * pixels: `clean` returns their bytes without metadata. Where that fails, they are encoded again, too.
 */
export async function preparePicture(file: File, clean: () => Promise<Blob>, isFull: boolean): Promise<Picture> {
  const format = await formatOf(file);
  const bitmap = await createImageBitmap(file);
  try {
    const { width, height } = bitmap;
    const thumbnail = await thumbnailOf(bitmap);
    const small = thumbnail ? { thumbnail } : {};
    const isLossless = format !== undefined && format !== 'jpeg';
    const cleaned = isLossless || (isFull && format) ? await clean().catch(() => undefined) : undefined;
    if (cleaned) return { blob: cleaned, name: file.name, width, height, ...small };
    const wanted = isFull || isLossless ? 1 : SHORTER_SIDE_MAX / Math.min(width, height);
    const scale = Math.min(wanted, Math.sqrt(CANVAS_PIXELS_MAX / (width * height)));
    const size = fit(bitmap, Math.min(CANVAS_SIDE_MAX, scale * Math.max(width, height)));
    const blob = await encode(bitmap, size, isLossless ? 'image/png' : 'image/jpeg', isFull ? 0.92 : 0.8);
    const name = `${file.name.replace(/\.[^.]*$/, '')}.${isLossless ? 'png' : 'jpg'}`;
    return { blob, name, ...size, ...small };
  } finally {
    bitmap.close();
  }
}

/** Returns the middle of a picture as a square JPEG for a person or a group, `undefined` if the browser cannot make one. */
export async function faceFrom(file: File): Promise<Blob | undefined> {
  const isSafe = ((await formatOf(file)) !== undefined || mayBePicture(file)) && (await measure(file)) !== undefined && isCanvasFaithful();
  const whole = isSafe ? await createImageBitmap(file).catch(() => undefined) : undefined;
  if (!whole) return undefined;
  const side = Math.min(whole.width, whole.height);
  const square = await createImageBitmap(whole, (whole.width - side) / 2, (whole.height - side) / 2, side, side).finally(() => whole.close());
  try {
    for (const quality of FACE_QUALITIES) {
      const face = await encode(square, { width: FACE_SIDE, height: FACE_SIDE }, 'image/jpeg', quality);
      if (face.size <= FACE_BYTES_MAX) return face;
    }
    return undefined;
  } finally {
    square.close();
  }
}

/** Returns the format of a picture by its first bytes, if it is one that every client shows. */
export async function formatOf(file: Blob): Promise<'jpeg' | 'png' | 'webp' | 'gif' | undefined> {
  const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 12).arrayBuffer()));
  if (start.startsWith('\xff\xd8\xff')) return 'jpeg';
  if (start.startsWith('\x89PNG')) return 'png';
  if (start.startsWith('RIFF') && start.endsWith('WEBP')) return 'webp';
  return start.startsWith('GIF8') ? 'gif' : undefined;
}

export async function thumbnailOf(bitmap: ImageBitmap): Promise<Blob | undefined> {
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

/** What a message tells of its video: the size, the length and a poster. */

import type { NewFile } from '@iris/sdk';
import { isVideo } from './gist.js';
import { isCanvasFaithful, thumbnailOf } from './pictures.js';

/** Milliseconds after which a video is sent without them. A phone may decode nothing until the person plays it. */
const DECODE_MS_MAX = 5_000;
/** Second of the poster, because the first frame is often black. */
const POSTER_S = 0.5;

type Description = Pick<NewFile, 'width' | 'height' | 'duration_ms' | 'thumbnail'>;

/** Returns as much as this browser can read of a video, and nothing for other files. */
export async function describeVideo(blob: Blob): Promise<Description> {
  if (!isVideo(blob)) return {};
  const video = document.createElement('video');
  const address = URL.createObjectURL(blob);
  try {
    await seekPoster(video, address);
    const { videoWidth: width, videoHeight: height, duration } = video;
    if (width === 0) return {};
    const thumbnail = isCanvasFaithful() ? await posterOf(video).catch(() => undefined) : undefined;
    // A recorder writes no length into its file.
    return { width, height, ...(Number.isFinite(duration) && { duration_ms: duration * 1_000 }), ...(thumbnail && { thumbnail }) };
  } finally {
    video.removeAttribute('src');
    video.load();
    URL.revokeObjectURL(address);
  }
}

/** Resolves when the video has the frame of its poster, has failed, or has taken too long. */
function seekPoster(video: HTMLVideoElement, address: string): Promise<unknown> {
  return new Promise((resolve) => {
    setTimeout(resolve, DECODE_MS_MAX);
    video.onloadedmetadata = (): void => {
      video.currentTime = Math.min(POSTER_S, video.duration / 2);
    };
    video.onseeked = resolve;
    video.onerror = resolve;
    video.muted = true;
    video.preload = 'auto';
    video.src = address;
  });
}

async function posterOf(video: HTMLVideoElement): Promise<Blob | undefined> {
  const bitmap = await createImageBitmap(video);
  return thumbnailOf(bitmap).finally(() => bitmap.close());
}

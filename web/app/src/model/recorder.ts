/** The recording of a voice note. */

import { signal } from '@preact/signals';

/** Milliseconds after which a recording stops by itself, and waits to be sent. */
const DURATION_MS_MAX = 30 * 60_000;
/** Formats in the order of preference: every browser plays AAC in MP4. */
const TYPES = ['audio/mp4;codecs=mp4a.40.2', 'audio/webm;codecs=opus', 'audio/mp4', 'audio/ogg;codecs=opus'];

export interface VoiceNote {
  blob: Blob;
  name: string;
  duration_ms: number;
}

export function canRecord(): boolean {
  return typeof MediaRecorder !== 'undefined' && navigator.mediaDevices !== undefined;
}

export class Recording {
  /** Milliseconds that are recorded so far. */
  readonly durationMs = signal(0);
  readonly isStopped = signal(false);
  readonly #recorder: MediaRecorder;
  readonly #note: Promise<VoiceNote>;

  /** Asks for the microphone, and begins to record. */
  static async start(): Promise<Recording> {
    return new Recording(await navigator.mediaDevices.getUserMedia({ audio: true }));
  }

  private constructor(stream: MediaStream) {
    const mimeType = TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? '';
    const recorder = new MediaRecorder(stream, { mimeType, audioBitsPerSecond: 48_000 });
    const chunks: Blob[] = [];
    const startedAt = performance.now();
    const tick = (): void => {
      this.durationMs.value = performance.now() - startedAt;
      if (this.durationMs.value >= DURATION_MS_MAX && recorder.state !== 'inactive') recorder.stop();
    };
    const timer = setInterval(tick, 200);
    recorder.ondataavailable = ({ data }) => chunks.push(data);
    this.#recorder = recorder;
    this.#note = new Promise((resolve) => {
      // The recorder also stops by itself, when the microphone goes away.
      recorder.onstop = () => {
        clearInterval(timer);
        tick();
        for (const track of stream.getTracks()) track.stop();
        this.isStopped.value = true;
        const [type = ''] = (chunks[0]?.type || mimeType).split(';');
        const name = `voice.${type === 'audio/mp4' ? 'm4a' : type.replace('audio/', '')}`;
        resolve({ blob: new Blob(chunks, { type }), name, duration_ms: Math.max(1, this.durationMs.value) });
      };
    });
    recorder.start();
  }

  /** Releases the microphone, and returns what was recorded. It can be called again. */
  stop(): Promise<VoiceNote> {
    if (this.#recorder.state !== 'inactive') this.#recorder.stop();
    return this.#note;
  }
}

/** Returns a length of time as a player shows it: 1:05. */
export function clockText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

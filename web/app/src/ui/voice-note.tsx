/** Voice notes: the button and the bar that record one, and the player. */

import type { FileInfo } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { cancelDownload, download, isFinal, progressOf } from '../model/downloads.js';
import { explain } from '../model/errors.js';
import { upload } from '../model/files.js';
import { Recording, canRecord, clockText } from '../model/recorder.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { useAddress } from './blob-address.js';
import { Icon } from './icons.js';
import { IconButton } from './parts.js';
import { playAlone } from './playing.js';

interface Props {
  app: App;
  chat: Chat;
}

export function VoiceButton({ app, chat }: Props): JSX.Element {
  const button = useRef<HTMLButtonElement>(null);
  const isAsking = useRef(false);
  const recording = chat.recording.value;
  const start = async (): Promise<void> => {
    if (isAsking.current) return;
    isAsking.current = true;
    const started = await Recording.start().catch(() => say(t('files-no-microphone')));
    isAsking.current = false;
    // The microphone is never on without the bar that shows it.
    if (started && (app.open.value !== chat || !button.current)) await started.stop();
    else if (started) chat.recording.value = started;
  };
  const end = (): void => {
    chat.recording.value = undefined;
  };
  // The field is hidden behind the bar, and can take the focus only when that is gone.
  const wasRecording = useRef(false);
  useLayoutEffect(() => {
    if (wasRecording.current && !recording) button.current?.form?.querySelector('textarea')?.focus();
    wasRecording.current = recording !== undefined;
  }, [recording]);
  return (
    <>
      <button ref={button} type="button" class="send" aria-label={t('files-record')} title={t('files-record')} disabled={!canRecord() || recording !== undefined} onClick={() => void start()}>
        <Icon name="microphone" />
      </button>
      {recording && <RecordingBar app={app} chat={chat} recording={recording} end={end} />}
    </>
  );
}

function RecordingBar({ app, chat, recording, end }: Props & { recording: Recording; end: () => void }): JSX.Element {
  const sendButton = useRef<HTMLButtonElement>(null);
  const [isSending, setSending] = useState(false);
  const [cancellation] = useState(() => new AbortController());
  useEffect(() => {
    sendButton.current?.focus();
    return () => void recording.stop();
  }, [recording]);
  const send = async (): Promise<void> => {
    if (isSending) return;
    setSending(true);
    const reply_to = chat.replyTo.value;
    try {
      await upload(app, { ...chat.target, ...(await recording.stop()), ...(reply_to && { reply_to }) }, cancellation.signal);
      if (cancellation.signal.aborted) return;
      chat.takeReply();
      app.toEnd(chat);
      end();
    } catch (error) {
      if (!cancellation.signal.aborted) say(explain(error));
      setSending(false);
    }
  };
  const discard = (): void => {
    cancellation.abort();
    end();
  };
  const discardOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    discard();
  };
  return (
    <div class="recording" role="toolbar" aria-label={t('files-kind-voice')} onKeyDown={discardOnEscape}>
      <IconButton icon="trash" label={t('files-discard-recording')} onClick={discard} />
      <span class={`recording-light${recording.isStopped.value ? '' : ' is-on'}`} />
      <span role="timer">{clockText(recording.durationMs.value)}</span>
      <span class="recording-state">{t(recording.isStopped.value ? 'files-recording-stopped' : 'files-recording')}</span>
      <button ref={sendButton} type="button" class="send" aria-label={t('files-send-recording')} title={t('files-send-recording')} onClick={() => void send()}>
        <Icon name="send" />
      </button>
    </div>
  );
}

/** `failed` is called with the reason if the file does not come, or the browser cannot play it. */
export function VoicePlayer({ app, chat, file, failed }: Props & { file: FileInfo; failed: (reason: string) => void }): JSX.Element {
  const audio = useRef<HTMLAudioElement>(null);
  const [blob, setBlob] = useState<Blob | undefined>(undefined);
  const [isPlaying, setPlaying] = useState(false);
  const [positionMs, setPosition] = useState(0);
  const address = useAddress(blob);
  const isLoading = progressOf(file) !== undefined;
  // Recorders write no length into the file, so the one of the message counts.
  const durationMs = file.duration_ms ?? 0;
  const toggle = (): void => {
    if (isLoading) cancelDownload(file);
    else if (!audio.current) download(app, chat, file).then(setBlob, (error: unknown) => (isFinal(error) ? failed : say)(explain(error)));
    else if (isPlaying) audio.current.pause();
    // The event `error` reports a failure.
    else audio.current.play().catch(() => undefined);
  };
  const started = ({ currentTarget }: { currentTarget: HTMLAudioElement }): void => {
    playAlone(currentTarget);
    setPlaying(true);
  };
  const seek = ({ currentTarget }: { currentTarget: HTMLInputElement }): void => {
    if (audio.current) audio.current.currentTime = currentTarget.valueAsNumber;
  };
  return (
    <div class="voice-note">
      <button type="button" class="file-icon" aria-label={t(isLoading ? 'cancel' : isPlaying ? 'files-pause' : 'files-play')} onClick={toggle}>
        {isLoading ? <span class="spinner" aria-hidden="true" /> : <Icon name={isPlaying ? 'pause' : 'play'} />}
      </button>
      <input
        type="range"
        step={durationMs / 20_000}
        max={durationMs / 1000}
        value={positionMs / 1000}
        disabled={address === undefined}
        aria-label={t('files-position')}
        aria-valuetext={clockText(positionMs)}
        onInput={seek}
      />
      <small>{clockText(positionMs > 0 ? positionMs : durationMs)}</small>
      {address !== undefined && (
        // biome-ignore lint/a11y/useMediaCaption: nobody has written down what a voice note says.
        <audio
          ref={audio}
          src={address}
          autoplay
          onPlay={started}
          onPause={() => setPlaying(false)}
          onTimeUpdate={({ currentTarget }) => setPosition(currentTarget.ended ? 0 : currentTarget.currentTime * 1000)}
          onError={() => failed(t('files-cannot-play'))}
        />
      )}
    </div>
  );
}

/** Pauses all other voice notes and videos, so that only one sounds at a time. */
export function playAlone(player: HTMLMediaElement): void {
  for (const other of document.querySelectorAll<HTMLMediaElement>('audio, video')) {
    if (other !== player) other.pause();
  }
}

/** The two ways in which a person ends the page: signing out, and starting again after the browser has lost its storage. */

import { signal } from '@preact/signals';
import { post } from './api.js';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import type { DraftParts } from './draft-parts.js';
import { uploads } from './files.js';
import type { Memory } from './memory.js';
import { forgetFaces } from './faces.js';
import { forgetUser } from './signin.js';

export class Leaving {
  readonly isSigningOut = signal(false);
  readonly #app: App;
  readonly #memory: Memory;
  readonly #draftParts: DraftParts;

  constructor(app: App, memory: Memory, draftParts: DraftParts) {
    this.#app = app;
    this.#memory = memory;
    this.#draftParts = draftParts;
  }

  /** Messages and files that only this browser has. */
  get unsent(): number {
    return this.#chats.reduce((sum, chat) => sum + chat.waiting.value.length, uploads.value.length);
  }

  /** The chats in which the person has begun something, and has not sent it. */
  get unfinished(): Chat[] {
    return this.#chats.filter((chat) => chat.hasDraft || chat.recording.value);
  }

  /** Signs out of this browser, unless messages, drafts or the last keys would be lost by it: then the person is asked. */
  async signOut(isSure = false): Promise<void> {
    const app = this.#app;
    if (!isSure && (this.unsent > 0 || this.unfinished.length > 0 || (await app.recovery.mayHaveLastKeys()))) {
      app.dialog.value = 'signOut';
      return;
    }
    this.isSigningOut.value = true;
    await app.keys.leave();
    // Only the server can end a session and delete its cookie.
    if (app.session.isAccount && !(await app.run(() => post('sign-out', { user: app.user })))) {
      this.isSigningOut.value = false;
      return;
    }
    this.#stopWriting();
    await app.iris.close(0);
    if (await app.run(() => app.profile.signOut(app.session))) this.#leave();
  }

  /** Follows another tab that has signed out. */
  signedOutElsewhere(): void {
    if (!this.isSigningOut.value) this.#leave();
  }

  /** Loads the page again, and keeps what is written although the browser's storage was deleted. */
  async startAgain(): Promise<void> {
    const { profile, session } = this.#app;
    await this.#app.run(async () => {
      // The keys are gone with the storage, so an account signs in again, as a new device.
      if (!session.isAccount) await profile.keep(session);
      const drafts = this.#chats.filter(({ draft }) => draft.value !== '');
      await Promise.all(drafts.map(({ key, draft }) => profile.keepDraft(session.user, key, draft.value)));
      await this.#draftParts.keepAll();
    });
    location.reload();
  }

  get #chats(): Chat[] {
    return [...this.#app.chats.value.values()];
  }

  #stopWriting(): void {
    this.#memory.close();
    this.#draftParts.close();
  }

  /** Leaves this tab to the next person. */
  #leave(): void {
    this.#stopWriting();
    forgetUser();
    // The next sign-in must not open the question about signing out again.
    history.replaceState(null, '');
    void forgetFaces().then(() => location.reload());
  }
}

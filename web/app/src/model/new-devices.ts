/** Finds the user's devices that have got the keys without an approval in this browser, as a sign-in with a password does. */

import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { DeviceKeys } from '@iris/sdk';
import type { App } from './app.js';

export class NewDevices {
  readonly #app: App;
  /** The devices one of which the person is approving right now. */
  readonly #approving = signal<readonly string[]>([]);
  /** The devices that the person has not been told of. They come from the signed device list, so the server cannot hide one. */
  readonly list: ReadonlySignal<readonly DeviceKeys[]> = computed(() => {
    const known = this.#app.preferences.value.knownDevices;
    return this.#approved().filter(({ device }) => known?.includes(device) === false && !this.#approving.value.includes(device));
  });

  constructor(app: App) {
    this.#app = app;
  }

  /** Takes the devices that are there when this browser first has the keys as known. */
  async begin(): Promise<void> {
    const isFirst = this.#app.preferences.value.knownDevices === undefined;
    if (isFirst && this.#app.keys.devices.value?.some(({ current, state }) => current && state === 'approved')) await this.know(this.#names());
  }

  /** Notes that these devices are the person's own, and forgets those that have left the list. */
  know(devices: readonly string[]): Promise<void> {
    return this.#app.prefer({ knownDevices: this.#knownWith(devices) });
  }

  /** Takes the person's word for a device. Its notice goes only once that is stored, because the page may be closed right then. */
  async confirm(device: string): Promise<void> {
    const { profile, user, preferences } = this.#app;
    await this.#app.run(() => profile.prefer(user, { ...preferences.value, knownDevices: this.#knownWith([device]) }));
    await this.know([device]);
  }

  /** Approves the device that shows `code`. */
  async approve(code: string): Promise<void> {
    const { iris, keys } = this.#app;
    await keys.readDevices();
    this.#approving.value = keys.asking.value.map(({ device }) => device);
    try {
      await iris.encryption.approve(code);
      // Another device may have asked, too, and must not count as known.
      const approved = (await iris.encryption.devices().catch(() => [])).filter(({ state }) => state === 'approved');
      await this.know(approved.map(({ device }) => device).filter((device) => this.#approving.value.includes(device)));
      await keys.readDevices();
    } finally {
      this.#approving.value = [];
    }
  }

  #knownWith(devices: readonly string[]): string[] {
    const known = this.#app.preferences.value.knownDevices ?? [];
    return [...this.#names().filter((device) => known.includes(device)), ...devices];
  }

  #approved(): readonly DeviceKeys[] {
    return this.#app.keys.devices.value?.filter(({ state, current }) => state === 'approved' && !current) ?? [];
  }

  #names(): string[] {
    return this.#approved().map(({ device }) => device);
  }
}

/** The groups that every colleague may join. `docs/use/groups.md` describes them. */

import type { OpenGroups } from '@iris/sdk';
import { effect, signal } from '@preact/signals';
import { post } from './api.js';
import type { App } from './app.js';
import { t } from './words.js';

/** `true` if the user may list and join open groups. */
export const isColleague = signal(false);

/**
 * Tells the server once that the user is there, so that a new colleague joins the default groups. That waits for the user's keys,
 * because the history is left for them.
 */
export function announceArrival(app: App): void {
  let isAnnounced = false;
  effect(() => {
    const hasKeys = app.keys.isReady.value || !app.keys.isOn;
    if (app.state.value.status !== 'live' || !hasKeys || isAnnounced) return;
    isAnnounced = true;
    post<{ colleague: boolean }>('groups/arrive', { user: app.user }).then(
      ({ colleague }) => (isColleague.value = colleague),
      // The next change of the connection tries again.
      () => (isAnnounced = false),
    );
  });
}

/** Returns all open groups: the default ones first, and then by their titles. */
export async function listOpenGroups(app: App): Promise<OpenGroups> {
  const all = await app.iris.organisation.openGroups();
  all.groups.sort((one, other) => Number(other.default) - Number(one.default) || one.title.localeCompare(other.title));
  return all;
}

/** Opens a group, and says so in an ordinary message, which clients from before open groups show, too. */
export async function openGroup(app: App, group: string): Promise<void> {
  await app.iris.groups.open(group);
  await app.iris.send({ group, text: t('open-groups-announcement') });
}

/** The room that files take, by the user who has sent them, and their removal. The console sees no name or content of a file. */

import { useState } from 'preact/hooks';
import { displayName } from '../model/directory.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Confirm } from '../ui/forms.js';
import { Avatar } from '../ui/parts.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading } from './parts.js';
import { ask } from './server.js';
import { dateAndTime, size } from './words.js';

/** Users who are shown at first, and with each “Show more”. */
const USERS_AT_ONCE = 50;
const AGES_IN_DAYS = [30, 90, 365];
const DAY_MS = 86_400_000;

interface Room {
  files: number;
  bytes: number;
}

interface Usage {
  total: Room;
  /** The users with files, those with the most bytes first. */
  users: [string, Room][];
  /** The time before which the files were sent. A removal uses the same, so it takes no more than was shown. */
  before: number;
}

export function Files() {
  const [days, setDays] = useState(0);
  return (
    <>
      <Heading title={t('console-files')} about={t('console-files-about')}>
        <div class="filters">
          <select class="field" aria-label={t('console-files-age')} onChange={(event) => setDays(Number(event.currentTarget.value))}>
            <option value={0}>{t('console-files-all')}</option>
            {AGES_IN_DAYS.map((age) => (
              <option key={age} value={age}>
                {t('console-files-older', { days: age })}
              </option>
            ))}
          </select>
        </div>
      </Heading>
      <Senders key={days} days={days} />
    </>
  );
}

function Senders({ days }: { days: number }) {
  const [shown, setShown] = useState(USERS_AT_ONCE);
  const [chosen, choose] = useState<[string, Room]>();
  const answer = useAnswer(() => allPages('files', { before: Date.now() - days * DAY_MS }));
  const remove = async (target: string, before: number) => {
    const { total } = await allPages('files/remove', { target, before });
    await answer.reload();
    say(t('console-files-removed', { room: roomText(total) }));
  };
  return (
    <Loaded answer={answer}>
      {({ total, users, before }) => (
        <>
          <p class={users.length === 0 ? 'card empty' : 'section-title'} role="status">
            {users.length === 0 ? t('console-files-none') : t('console-files-total', { room: roomText(total) })}
          </p>
          {users.length > 0 && (
            <ul class="card rows">
              {users.slice(0, shown).map(([user, room]) => (
                <Sender key={user} user={user} room={room} choose={() => choose([user, room])} />
              ))}
            </ul>
          )}
          {users.length > shown && (
            <button type="button" class="button button-quiet" onClick={() => setShown(shown + USERS_AT_ONCE)}>
              {t('show-more')}
            </button>
          )}
          {chosen && (
            <Confirm
              title={t('console-files-question', { name: displayName(chosen[0]) })}
              text={t('console-files-warning', { room: roomText(chosen[1]), date: dateAndTime(before) })}
              verb={t('console-files-for-ever')}
              word={chosen[0]}
              work={() => remove(chosen[0], before)}
              close={() => choose(undefined)}
            />
          )}
        </>
      )}
    </Loaded>
  );
}

function Sender({ user, room, choose }: { user: string; room: Room; choose: () => void }) {
  return (
    <li class="row file-sender">
      <Avatar name={displayName(user)} of={{ user }} size="s" />
      <div class="row-text">
        <strong>{displayName(user)}</strong>
        <p>
          {user} · {roomText(room)}
        </p>
      </div>
      <button type="button" class="button button-quiet" aria-label={t('console-files-remove-of', { user })} onClick={choose}>
        {t('console-files-remove')}
      </button>
    </li>
  );
}

/** Repeats a request until the server has looked at all files, and adds its answers up. */
async function allPages(path: string, selection: { target?: string; before: number }): Promise<Usage> {
  const users = new Map<string, Room>();
  let total: Room = { files: 0, bytes: 0 };
  let after: string | null = null;
  do {
    const page: { total: Room; users: Record<string, Room>; next: string | null } = await ask(path, { ...selection, after });
    for (const [user, room] of Object.entries(page.users)) users.set(user, sum(room, users.get(user)));
    total = sum(page.total, total);
    after = page.next;
  } while (after !== null);
  return { total, users: [...users].sort(([, one], [, other]) => other.bytes - one.bytes), before: selection.before };
}

function sum(room: Room, more: Room | undefined): Room {
  return { files: room.files + (more?.files ?? 0), bytes: room.bytes + (more?.bytes ?? 0) };
}

function roomText({ files, bytes }: Room): string {
  return t('console-files-room', { count: files, size: bytes < 2 ** 20 ? `${Math.ceil(bytes / 2 ** 10)} KiB` : size(bytes) });
}

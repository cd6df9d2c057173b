/** Members of a group and their administration. */

import { useEffect, useState } from 'preact/hooks';
import type { Policy, Role, RosterItem } from '@iris/sdk';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { people } from '../model/list.js';
import { displayName } from '../model/directory.js';
import { codeOf } from '../model/errors.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { PickEverybody, Picks, useColleagues } from './colleagues.js';
import { Confirm, type Confirmation } from './forms.js';
import { GroupSettings } from './group-settings.js';
import { Icon } from './icons.js';
import { NameHint, PersonName, nameOf, useEnter, usePerson } from './names.js';
import { Avatar } from './parts.js';
import { GroupWebhooks } from './webhooks.js';

/** Members that one look brings. */
const ROSTER_PAGE = 100;

export function GroupInfo({ app, chat }: { app: App; chat: Chat }) {
  const [next, setNext] = useState<string | null>(null);
  const [confirmation, confirm] = useState<Confirmation>();
  const [outsiders, setOutsiders] = useState<string[]>();
  const [askers, setAskers] = useState<string[]>([]);
  const about = chat.about.value;
  const name = chat.group ?? '';
  const members = chat.members.value;
  const load = (after?: string) =>
    app.run(async () => {
      const page = await app.iris.groups.roster(name, ROSTER_PAGE, after);
      chat.members.value = after === undefined ? page.items : [...(chat.members.value ?? []), ...page.items];
      setNext(page.next);
      chat.about.value = await app.iris.groups.get(name);
      setAskers(chat.about.value.open && chat.about.value.invited > 0 ? await app.iris.groups.askers(name) : []);
      // The client compares the roster with the readers, and names those whom it lacks.
      await app.keys.readConversation(chat);
    });
  const isGone = chat.standing.value === 'gone';
  // While everybody is brought in, each addition would load the roster again.
  useEffect(() => void (isGone || outsiders || load()), [name, chat.lastSeq.value, outsiders]);
  const mine = about?.role;
  const leads = mine === 'owner' || mine === 'admin';
  const allows = (policy: Policy) => about?.policy.includes(policy) ?? false;
  const mayAdd = (leads && allows('admins_add')) || allows('members_add');
  const mayInvite = mine !== 'invited' && (leads || allows('members_invite') || mayAdd);
  const isListed = (user: string) => members?.some((member) => member.user === user);
  const unlisted = members && next === null ? (chat.encryption.value?.unconfirmed.filter((user) => !isListed(user)) ?? []) : [];
  if (isGone) return null;
  const act = (work: () => Promise<unknown>, done: string) => void app.run(work, done).then(() => load());
  const admit = (user: string) => (mayAdd ? app.iris.groups.add(name, user) : app.iris.groups.invite(name, user));
  const bring = (user: string) => act(() => admit(user), `${mayAdd ? t('group-added') : t('invited')} ${displayName(user)}`);
  const verb = mayAdd ? t('group-add') : t('group-invite');
  const offerAll = async (colleagues: string[]) => {
    const listed = await wholeRoster(app, name);
    const users = colleagues.filter((user) => !listed.has(user));
    if (users.length === 0) say(t('group-everybody-in-group-already'));
    else setOutsiders(users);
  };
  const leave = () =>
    confirm({
      title: t('group-leave-this-group'),
      text: t(about?.open ? 'open-groups-leave' : 'group-get-no-further-messages', { name: chat.name.value, successor: aboutSuccessor(mine, about?.members) }),
      verb: t('group-leave'),
      work: () => app.iris.groups.leave(name).then(() => say(t('group-you-left-group'))),
    });
  return (
    <>
      {about && <GroupSettings app={app} about={about} reload={load} />}
      {mayInvite && <Newcomer app={app} verb={verb} isListed={isListed} bring={bring} offerAll={offerAll} />}
      <section aria-label={t('members')}>
        <h3>{members && about ? aboutSize(next === null ? members.length + unlisted.length : about.members + about.invited) : t('members')}</h3>
        <ul class="member-list">
          {members?.map((member) => (
            <MemberLine key={member.user} app={app} group={name} member={member} note={noteOf(chat, member.user)} isAsking={askers.includes(member.user)} mine={mine} act={act} confirm={confirm} />
          ))}
          {unlisted.map((user) => (
            <li key={user} class="member">
              <Avatar name={displayName(user)} of={{ user }} size="s" />
              <span class="member-name">
                <PersonName user={user} />
                <small class="member-note is-wrong">{t('group-can-read-along-but')}</small>
              </span>
            </li>
          ))}
        </ul>
        {next !== null && (
          <button type="button" class="link" onClick={() => void load(next)}>
            {t('show-more')}
          </button>
        )}
      </section>
      {about && mine !== 'invited' && <GroupWebhooks key={name} app={app} group={name} isAdmin={leads} lastChange={chat.lastChange.value} />}
      <button type="button" class="row-button is-danger" onClick={leave}>
        <Icon name="leave" /> {t('group-leave-group')}
      </button>
      {confirmation && <Confirm {...confirmation} close={() => confirm(undefined)} />}
      {outsiders && <BringAll users={outsiders} isAdding={mayAdd} admit={admit} close={() => setOutsiders(undefined)} />}
    </>
  );
}

/** Returns all members and invited users of a group. The panel may show only the first of them. */
async function wholeRoster(app: App, group: string): Promise<Set<string>> {
  const users = new Set<string>();
  let after: string | undefined;
  do {
    const page = await app.iris.groups.roster(group, ROSTER_PAGE, after);
    for (const { user } of page.items) users.add(user);
    after = page.next ?? undefined;
  } while (after !== undefined);
  return users;
}

interface BringAllProps {
  users: string[];
  isAdding: boolean;
  admit: (user: string) => Promise<void>;
  close: () => void;
}

/** Asks, and then brings people in one by one. Closing the dialog stops that. After a failure, the button tries those who remain. */
function BringAll({ users, isAdding, admit, close }: BringAllProps) {
  const [waiting] = useState(() => new Set(users));
  const [done, setDone] = useState(0);
  useEffect(() => () => waiting.clear(), []);
  const work = async () => {
    const refused: string[] = [];
    for (const user of waiting) {
      // One person's block must not keep all the others out.
      await admit(user).catch((error: unknown) => (codeOf(error) === 'not_accepted' ? refused.push(user) : Promise.reject(error)));
      waiting.delete(user);
      setDone((before) => before + 1);
    }
    if (refused.length > 0) say(t('blocks-left-out', { count: refused.length }));
  };
  const question = users.length === 1 ? t('group-1-person-not-in') : t('group-people-not-in-group', { count: users.length });
  const text = done === 0 ? t('group-includes-anybody-who-left', { question }) : t('group-of-done', { done, count: users.length });
  return <Confirm title={t(isAdding ? 'group-add-everybody-question' : 'group-invite-everybody-question')} text={text} verb={t(isAdding ? 'group-add-everybody' : 'group-invite-everybody')} isHarmless work={work} close={close} />;
}

function aboutSize(count: number): string {
  return t('group-member-members', { count });
}

function aboutSuccessor(role: RosterItem['role'] | undefined, members = 0): string {
  if (members === 1 && role !== 'invited') return t('group-last-one-so-nobody');
  return role === 'owner' ? t('group-another-member-becomes-owner') : '';
}

interface NewcomerProps {
  app: App;
  verb: string;
  isListed: (user: string) => boolean | undefined;
  bring: (user: string) => void;
  /** Asks if those of the colleagues who are not in the group should be brought in. */
  offerAll: (colleagues: string[]) => Promise<void>;
}

/** The field that brings a person into the group, with the colleagues who are not in it. */
function Newcomer({ app, verb, isListed, bring, offerAll }: NewcomerProps) {
  const [person, setPerson] = useState('');
  const [isListShown, setListShown] = useState(false);
  const { users, hasMore, everybody } = useColleagues(app.user, people(app.chats.value.values()));
  const { typed, matches } = usePerson(person, users);
  const offered = matches.filter((user) => !isListed(user));
  const chosen = nameOf(typed);
  const add = (user: string) => {
    setPerson('');
    bring(user);
  };
  const enter = useEnter(person, typed, add);
  return (
    <>
      <form
        class="inline-form"
        onSubmit={(event) => {
          event.preventDefault();
          enter();
        }}
      >
        <input
          class="field"
          placeholder={t('name-of-person')}
          aria-label={t('group-name-person-bring-in')}
          autocapitalize="off"
          spellcheck={false}
          value={person}
          onFocus={() => setListShown(true)}
          onInput={(event) => setPerson(event.currentTarget.value)}
        />
        <button type="submit" class="button" disabled={chosen === undefined && typed.is !== 'searching'}>
          {verb}
        </button>
      </form>
      {typed.is !== 'nothing' && <NameHint typed={typed} />}
      {isListShown && (
        <div class="pick-list pick-list-short">
          {typed.is === 'nothing' && (offered.length > 1 || hasMore) && <PickEverybody add={() => void app.run(() => everybody().then(offerAll))} />}
          <Picks users={offered} add={add} />
        </div>
      )}
    </>
  );
}

/** Returns the words that say why a member does not read along like the others. */
function noteOf(chat: Chat, user: string): string | undefined {
  const state = chat.encryption.value;
  if (state?.allows_plain) return undefined;
  if (state?.not_admitted.includes(user)) return t('group-not-admitted-so-cannot');
  if (chat.awaited.includes(user)) return t('invited-not-here-yet');
  return state?.without_keys.includes(user) ? t('cannot-read-yet') : undefined;
}

interface LineProps {
  app: App;
  group: string;
  member: RosterItem;
  note: string | undefined;
  /** The user waits to be let into an open group. */
  isAsking: boolean;
  mine: RosterItem['role'] | undefined;
  act: (work: () => Promise<unknown>, done: string) => void;
  confirm: (confirmation: Confirmation) => void;
}

function MemberLine({ app, group, member, note, isAsking, mine, act, confirm }: LineProps) {
  const { user, role } = member;
  const mayRemove = user !== app.user && (mine === 'owner' || (mine === 'admin' && (role === 'member' || role === 'invited')));
  const name = displayName(user);
  const remove = () => app.iris.groups.remove(group, user);
  const give = (wanted: Role) => app.iris.groups.role(group, user, wanted);
  const choose = (select: HTMLSelectElement) => {
    const wanted = select.value;
    if (wanted === 'member' || wanted === 'admin') return act(() => give(wanted), t('group-changed'));
    // The choice shows only once it is made.
    select.value = role ?? '';
    if (wanted === 'remove') confirm({ title: t('group-remove', { name }), text: t('group-gets-no-further-messages', { name }), verb: t('group-remove-text'), work: remove });
    else confirm({ title: t('group-make-owner', { name }), text: t('group-become-admin-only-can', { name }), verb: t('group-hand-over'), work: () => give('owner') });
  };
  return (
    <li class="member">
      <Avatar name={displayName(user)} of={{ user }} size="s" />
      <span class="member-name">
        <PersonName user={user} mark={user === app.user ? t('group-you') : undefined} />
        {role === 'invited' && <small> {t(isAsking ? 'open-groups-asks' : 'group-invited')}</small>}
        {note && <small class="member-note">{note}</small>}
      </span>
      {isAsking && mine !== 'invited' && (
        <button type="button" class="link" onClick={() => act(() => app.iris.groups.add(group, user), `${t('group-added')} ${name}`)}>
          {t('open-groups-let-in')}
        </button>
      )}
      {mayRemove && role === 'invited' ? (
        <button type="button" class="link" onClick={() => act(remove, t('group-removed', { name }))}>
          {t(isAsking ? 'open-groups-refuse' : 'group-withdraw')}
        </button>
      ) : mayRemove ? (
        <select class="field field-small" aria-label={t('group-role-of', { user })} value={role} onChange={(event) => choose(event.currentTarget)}>
          <option value="member">{t('member')}</option>
          {(mine === 'owner' || role === 'admin') && <option value="admin">{t('group-admin')}</option>}
          {(mine === 'owner' || role === 'owner') && <option value="owner">{t('owner')}</option>}
          <option value="remove">{t('group-remove-from-group')}</option>
        </select>
      ) : (
        role !== 'member' && role !== null && <span class="member-role">{t('group-role', { role })}</span>
      )}
    </li>
  );
}

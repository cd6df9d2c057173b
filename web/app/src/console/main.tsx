/** The console for owners and administrators. It is a page of its own, which opens no connection and sees no message. */

import '../load-words.js';
import { signal } from '@preact/signals';
import { render } from 'preact';
import { sentenceOf } from '../model/api.js';
import { followClock } from '../model/clock.js';
import { openDirectory } from '../model/directory.js';
import { question } from '../model/reauthentication.js';
import { t } from '../model/words.js';
import { Icon, Logo } from '../ui/icons.js';
import { Reauthentication } from '../ui/reauthentication.js';
import { followTheme } from '../ui/theme.js';
import { Voice } from '../ui/voice.js';
import { Audit } from './audit.js';
import { Bots } from './bots.js';
import { Files } from './files.js';
import { Groups } from './groups.js';
import { dropUsedLinks } from './invitations.js';
import { Invite } from './invite.js';
import { Limits } from './limits.js';
import { Overview } from './overview.js';
import { Secrets } from './secrets.js';
import { findUser, me } from './server.js';
import { UserPage } from './user.js';
import { Users } from './users.js';
import { ROLES } from './words.js';

const SECTIONS = [
  { name: 'overview', title: t('console-overview'), icon: 'pulse' },
  { name: 'users', title: t('console-users'), icon: 'person' },
  { name: 'bots', title: t('console-bots'), icon: 'bot' },
  { name: 'secrets', title: t('console-secrets'), icon: 'key' },
  { name: 'groups', title: t('console-groups'), icon: 'people' },
  { name: 'files', title: t('console-files'), icon: 'disk' },
  { name: 'limits', title: t('console-limits'), icon: 'settings' },
  { name: 'audit', title: t('console-audit-log'), icon: 'list' },
];

/** The fragment of the address: the name of a page, and sometimes a slash and a user name. */
const place = signal(location.hash);

function Console() {
  const [name = '', user = ''] = place.value.slice(1).split('/');
  const current = name === 'invite' ? 'users' : name || 'overview';
  return (
    <div class="console">
      <header class="console-head">
        <Logo />
        <strong>{t('console')}</strong>
        <a class="link" href="/">
          <Icon name="back" size={16} /> {t('console-chats')}
        </a>
      </header>
      <nav aria-label={t('console')}>
        {SECTIONS.map((section) => (
          <a key={section.name} href={`#${section.name}`} aria-current={section.name === current ? 'page' : undefined}>
            <Icon name={section.icon} /> {section.title}
          </a>
        ))}
        <small>
          {me.user} · {ROLES[me.role]}
        </small>
      </nav>
      <main>
        <div key={place.value} class="stack">
          <Page name={name} user={user} />
        </div>
        <Reauthentication />
        <Voice />
      </main>
    </div>
  );
}

function Page({ name, user }: { name: string; user: string }) {
  switch (name) {
    case 'users':
      return user === '' ? <Users /> : <UserPage target={user} />;
    case 'invite':
      return <Invite />;
    case 'bots':
      return <Bots />;
    case 'secrets':
      return <Secrets />;
    case 'groups':
      return <Groups />;
    case 'files':
      return <Files />;
    case 'limits':
      return <Limits />;
    case 'audit':
      return <Audit target={user} />;
    default:
      return <Overview />;
  }
}

function Closed({ title, text }: { title: string; text: string }) {
  return (
    <main class="screen">
      <Logo size={64} />
      <h1>{title}</h1>
      <p>{text}</p>
      <a class="button" href="/">
        {t('console-go-to-chats')}
      </a>
    </main>
  );
}

async function open() {
  if (!(await findUser())) return <Closed title={t('console-sign-in-first')} text={t('console-console-needs-account-owner')} />;
  if (me.role === 'standard') return <Closed title={t('console-this-page-is-for')} text={t('console-owner-can-give-that', { user: me.user })} />;
  openDirectory(me.user);
  // After a failure the next visit deletes them.
  dropUsedLinks().catch(() => undefined);
  return <Console />;
}

followTheme();
followClock();
addEventListener('hashchange', () => {
  // A change that waits for the password belongs to the page that was left.
  question.value?.answer('closed');
  place.value = location.hash;
  document.querySelector('main')?.scrollTo(0, 0);
});
void open()
  .catch((error: unknown) => <Closed title={t('console-console-cannot-start')} text={sentenceOf(error)} />)
  .then((page) => render(page, document.getElementById('app') ?? document.body));

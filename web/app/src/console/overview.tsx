/** The state of the server in sentences, and each problem with its remedy. */

import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { locale, t } from '../model/words.js';
import { Icon } from '../ui/icons.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading, WithCode, WorkButton } from './parts.js';
import { ask } from './server.js';
import { ago, date, duration, size } from './words.js';

/** Pause between two requests for the state, and that while a requested backup is made. */
const [REFRESH_MS, BACKUP_REFRESH_MS] = [5_000, 500];

interface State {
  version: string;
  now: number;
  phase: string;
  cluster: { node: string; links: number } | null;
  users_online: number | null;
  devices_online: number;
  messages_last_minute: number;
  disk: { free_bytes: number; reserve_bytes: number } | null;
  certificate: { ends_at: number; renews: boolean } | null;
  has_files: boolean;
  backups: { every_s: number; newest_at: number | null; check: { at: number; good: boolean } | null; requested: boolean } | null;
  problems: { subject: string; text: string; remedy: string }[];
}

const PHASES: Record<string, string> = {
  starting: t('console-iris-is-starting'),
  serving: t('console-iris-is-running'),
  read_only: t('console-iris-refuses-new-messages'),
  waiting: t('console-iris-waits-for-its'),
  draining: t('console-iris-is-stopping'),
};

export function Overview() {
  const answer = useAnswer(() => ask<State>('overview'));
  const { value, reload } = answer;
  // A failure ends the requests, or a person who has closed the dialog for the password would be asked again and again.
  useEffect(() => {
    if (!value) return undefined;
    const timer = setTimeout(() => void reload(), value.backups?.requested ? BACKUP_REFRESH_MS : REFRESH_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return (
    <>
      <Heading title={t('console-overview')}>
        <a class="button" href="#invite">
          <Icon name="plus" size={18} /> {t('invite-people')}
        </a>
      </Heading>
      <Loaded answer={answer}>
        {(state) => (
          <>
            <Summary state={state} />
            <Figures state={state} />
            <Facts state={state} backUp={() => ask('back-up').then(reload)} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary({ state: { phase, problems, cluster } }: { state: State }) {
  const isWell = problems.length === 0;
  const none = cluster ? t('console-node-cores-see-no', { node: cluster.node }) : t('console-nothing-needs-your-attention');
  return (
    <section class="card" aria-label={t('console-state')}>
      <div class="summary">
        <span class={`summary-mark ${isWell ? 'is-well' : 'is-unwell'}`}>
          <Icon name={isWell ? 'check' : 'alert'} size={24} />
        </span>
        <div role="status">
          <h2>{PHASES[phase] ?? phase}</h2>
          <p>{isWell ? none : t('console-thing-needs-things-need', { count: problems.length })}</p>
        </div>
      </div>
      {problems.map(({ text, remedy }) => (
        <div key={text} class="problem">
          <strong>
            <WithCode text={text} />
          </strong>
          <p>
            <WithCode text={remedy} />
          </p>
        </div>
      ))}
    </section>
  );
}

function Figures({ state: { users_online, devices_online, messages_last_minute, cluster } }: { state: State }) {
  const here = cluster ? t('console-at', { node: cluster.node }) : '';
  const figure = (number: number, id: string) => (
    <li class="card">
      <strong>{number.toLocaleString(locale())}</strong> {t(id, { count: number })}
      {here}
    </li>
  );
  return (
    <ul class="figures">
      {users_online !== null && figure(users_online, 'console-people-online')}
      {figure(devices_online, 'console-devices-connected')}
      {figure(messages_last_minute, 'console-messages-last-minute')}
    </ul>
  );
}

function Facts({ state, backUp }: { state: State; backUp: () => Promise<void> }) {
  const { disk, certificate, backups, cluster, now } = state;
  return (
    <div class="card rows">
      {cluster && (
        <Fact icon="server" title={t('console-cluster')}>
          {t('console-figures-those-node-which', { node: cluster.node, count: cluster.links })}
        </Fact>
      )}
      <Fact icon="disk" title={t('console-disk')}>
        {disk
          ? t('console-free-below-new-messages', { free: size(disk.free_bytes), reserve: size(disk.reserve_bytes) })
          : t(state.has_files ? 'console-disk-unreadable' : 'console-disk-elsewhere')}
      </Fact>
      {certificate && (
        <Fact icon="lock" title={t('console-certificate')}>
          {certificate.ends_at > now ? t('console-it-is-valid-until') : t('console-it-ended-on')} {date(certificate.ends_at)}.{' '}
          {certificate.renews ? t('console-server-renews-it-by') : t('console-renew-yourself')}
        </Fact>
      )}
      <Fact icon="archive" title={t('console-backups')} action={backups && <WorkButton work={backUp}>{backups.requested ? t('console-backing-up') : t('console-back-up-now')}</WorkButton>}>
        {aboutBackups(state)}
      </Fact>
      <Fact icon="info" title={t('console-version')}>
        {t('console-this-is-iris', { version: state.version })}
      </Fact>
    </div>
  );
}

function Fact(props: { icon: string; title: string; action?: ComponentChildren; children: ComponentChildren }) {
  return (
    <section class="row" aria-label={props.title}>
      <span class="avatar avatar-s avatar-icon">
        <Icon name={props.icon} size={18} />
      </span>
      <div class="row-text">
        <h2>{props.title}</h2>
        <p>{props.children}</p>
      </div>
      {props.action}
    </section>
  );
}

function aboutBackups({ backups, has_files, now }: State): string {
  if (!backups) return has_files ? t('console-none-are-scheduled') : t('console-node-does-not-keep');
  const { every_s, newest_at, check } = backups;
  const made = newest_at === null ? t('console-there-is-none-yet') : t('console-last-one-was-made', { ago: ago(newest_at, now) });
  const checked = check ? t('console-last-check-succeeded-failed', { result: check.good ? 'good' : 'bad', ago: ago(check.at, now) }) : t('console-none-has-been-checked');
  return t('console-one-is-due-every', { every: duration(every_s), made, checked });
}

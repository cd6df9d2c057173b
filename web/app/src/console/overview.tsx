/** The state of the server in sentences, and each problem with its remedy. */

import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { Icon } from '../ui/icons.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading, WithCode, WorkButton } from './parts.js';
import { ask } from './server.js';
import { ago, count, date, duration, size } from './words.js';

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
  starting: 'Iris is starting',
  serving: 'Iris is running',
  read_only: 'Iris refuses new messages',
  waiting: 'Iris waits for its database',
  draining: 'Iris is stopping',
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
      <Heading title="Overview">
        <a class="button" href="#invite">
          <Icon name="plus" size={18} /> Invite people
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
  const none = cluster ? `The node ${cluster.node} and its cores see no problem.` : 'Nothing needs your attention.';
  return (
    <section class="card" aria-label="State">
      <div class="summary">
        <span class={`summary-mark ${isWell ? 'is-well' : 'is-unwell'}`}>
          <Icon name={isWell ? 'check' : 'alert'} size={24} />
        </span>
        <div role="status">
          <h2>{PHASES[phase] ?? phase}</h2>
          <p>{isWell ? none : `${count(problems.length, 'thing needs', 'things need')} your attention.`}</p>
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
  const here = cluster ? ` at ${cluster.node}` : '';
  const figure = (number: number, one: string, several: string) => (
    <li class="card">
      <strong>{number.toLocaleString()}</strong> {number === 1 ? one : several}
      {here}
    </li>
  );
  return (
    <ul class="figures">
      {users_online !== null && figure(users_online, 'person is online', 'people are online')}
      {figure(devices_online, 'device is connected', 'devices are connected')}
      {figure(messages_last_minute, 'message in the last minute', 'messages in the last minute')}
    </ul>
  );
}

function Facts({ state, backUp }: { state: State; backUp: () => Promise<void> }) {
  const { disk, certificate, backups, cluster, now } = state;
  return (
    <div class="card rows">
      {cluster && (
        <Fact icon="server" title="Cluster">
          The figures are those of the node {cluster.node}, which has {count(cluster.links, 'link')} to cores. The problems include those that the cores report.
        </Fact>
      )}
      <Fact icon="disk" title="Disk">
        {disk
          ? `${size(disk.free_bytes)} are free. Below ${size(disk.reserve_bytes)}, new messages are refused.`
          : `This node ${state.has_files ? 'cannot read how much room is left' : 'does not keep the data, so it does not know how much room is left'}.`}
      </Fact>
      {certificate && (
        <Fact icon="lock" title="Certificate">
          {certificate.ends_at > now ? 'It is valid until' : 'It ended on'} {date(certificate.ends_at)}.{' '}
          {certificate.renews ? 'The server renews it by itself.' : 'You have to renew it yourself.'}
        </Fact>
      )}
      <Fact icon="archive" title="Backups" action={backups && <WorkButton work={backUp}>{backups.requested ? 'Backing up…' : 'Back up now'}</WorkButton>}>
        {aboutBackups(state)}
      </Fact>
      <Fact icon="info" title="Version">
        This is Iris {state.version}.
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
  if (!backups) return has_files ? 'None are scheduled.' : 'This node does not keep the data, so it does not know about their backups.';
  const { every_s, newest_at, check } = backups;
  const made = newest_at === null ? 'There is none yet.' : `The last one was made ${ago(newest_at, now)}.`;
  const checked = check ? `The last check ${check.good ? 'succeeded' : 'failed'} ${ago(check.at, now)}.` : 'None has been checked yet.';
  return `One is due every ${duration(every_s).replace(/^1 /, '')}. ${made} ${checked}`;
}

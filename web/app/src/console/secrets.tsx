/** Webhooks and API keys with their makers, who still know them after they have left. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { displayName } from '../model/directory.js';
import { harmless } from '../model/hidden.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Confirm, type Confirmation } from '../ui/forms.js';
import { Loaded, useList, Warning } from './loading.js';
import { Heading, WorkButton } from './parts.js';
import { ask } from './server.js';
import { date } from './words.js';

type SecretName = { group: string; webhook: string } | { bot: string; key: string };

type Secret = SecretName & {
  title: string;
  maker: string | null;
  maker_state: 'active' | 'suspended' | 'erased' | 'left' | 'server' | 'unknown';
  made_at: number;
  ends_with_erasure: boolean;
  taken_over: boolean;
  left_behind: boolean;
};

interface Listed {
  secrets: Secret[];
  next: string | null;
  gap: 'upgrading' | 'unread' | null;
}

export function Secrets(): JSX.Element {
  return (
    <>
      <Heading title={t('console-secrets')} about={t('console-secrets-about')} />
      <SecretList />
    </>
  );
}

/** The secrets that `maker` may know, or all. */
export function SecretList({ maker }: { maker?: string }): JSX.Element {
  const [confirmation, confirm] = useState<Confirmation>();
  const list = useList(async (after) => {
    const { secrets, next, gap } = await ask<Listed>('secrets', { target: maker, after });
    return { items: secrets, next, gap: gap === null ? undefined : t(`console-secrets-gap-${gap}`) };
  });
  const change = (path: string, secret: Secret, done: string) => async (): Promise<void> => {
    await ask(path, 'group' in secret ? { group: secret.group, webhook: secret.webhook } : { bot: secret.bot, key: secret.key });
    await list.reload();
    say(done);
  };
  const end = (secret: Secret): void =>
    confirm({
      title: t('console-secret-end-title', { secret: nameOf(secret) }),
      text: 'group' in secret ? t('console-secret-end-webhook') : t('console-secret-end-key'),
      verb: t('console-secret-end'),
      work: change('secrets/end', secret, t('console-secret-ended')),
    });
  const keep = (secret: Secret): void =>
    confirm({
      title: t('console-secret-take-over-title', { secret: nameOf(secret) }),
      text: t('console-secret-take-over-text'),
      verb: t('console-secret-take-over'),
      isHarmless: true,
      work: change('secrets/take-over', secret, t('console-secret-taken-over')),
    });
  return (
    <>
      <Loaded answer={list}>
        {({ items, next, gap }) => (
          <>
            <Warning text={gap} reload={list.reload} />
            {items.length === 0 && gap === undefined && <p class="card empty">{next === null ? t('console-secrets-none') : t('console-secrets-none-so-far')}</p>}
            {items.length > 0 && (
              <ul class="card rows">
                {[...items].sort((one, other) => Number(other.left_behind) - Number(one.left_behind)).map((secret) => (
                  <Row key={'group' in secret ? secret.group + secret.webhook : secret.key} secret={secret} end={end} keep={keep} />
                ))}
              </ul>
            )}
            {next !== null && <WorkButton work={list.more}>{t('console-look-at-more-groups')}</WorkButton>}
          </>
        )}
      </Loaded>
      {confirmation && <Confirm {...confirmation} close={() => confirm(undefined)} />}
    </>
  );
}

function Row({ secret, end, keep }: { secret: Secret; end: (secret: Secret) => void; keep: (secret: Secret) => void }): JSX.Element {
  const name = nameOf(secret);
  const origin = t(`console-secret-maker-${secret.maker_state}`, { name: secret.maker === null ? '' : makerOf(secret.maker), date: date(secret.made_at) });
  return (
    <li class="row">
      <div class="row-text">
        <strong>{name}</strong>
        <p class={secret.left_behind ? 'hint is-wrong' : undefined}>
          {origin} {secret.taken_over && t('console-secret-is-taken-over')}
        </p>
      </div>
      <div class="row-actions">
        {secret.left_behind && (
          <button type="button" class="button button-quiet" aria-label={`${t('console-secret-take-over')}: ${name}`} onClick={() => keep(secret)}>
            {t('console-secret-take-over')}
          </button>
        )}
        <button type="button" class="button button-quiet is-danger" aria-label={`${t('console-secret-end')}: ${name}`} onClick={() => end(secret)}>
          {t('console-secret-end')}
        </button>
      </div>
    </li>
  );
}

function nameOf(secret: Secret): string {
  const { title } = secret;
  return 'group' in secret ? t('console-secret-webhook', { webhook: harmless(secret.webhook), title }) : t('console-secret-key', { key: secret.key, title });
}

/** Returns the names of a maker. An erased one has only the user name left. */
function makerOf(user: string): string {
  const name = displayName(user);
  return name === user ? user : `${name} (${user})`;
}

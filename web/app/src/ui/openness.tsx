/** Opens and closes a group, and says who can read an open one. */

import type { Group } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { isColleague, openGroup } from '../model/open-groups.js';
import { readOrganisation } from '../model/organisation.js';
import { t } from '../model/words.js';
import { Confirm } from './forms.js';
import { Switch } from './parts.js';

/** Returns the sentences about the readers of an open group. */
export function useReadersText(): string {
  const [name, setName] = useState<string | null>(null);
  // Without an answer, the text says "the organisation".
  useEffect(() => void readOrganisation().then((organisation) => setName(organisation.name), () => undefined), []);
  return name === null ? t('open-groups-readers') : t('open-groups-readers-named', { organisation: name });
}

export function Readers({ class: name = 'hint' }: { class?: string }): JSX.Element {
  return <p class={name}>{useReadersText()}</p>;
}

interface Props {
  app: App;
  about: Group;
  reload: () => Promise<unknown>;
}

export function Openness({ app, about, reload }: Props): JSX.Element | null {
  const [isAsking, setAsking] = useState(false);
  const isOpen = about.open === true;
  const isAdmin = about.role === 'owner' || about.role === 'admin';
  if (!isOpen && !(isAdmin && isColleague.value)) return null;
  const set = (on: boolean): void => (on ? setAsking(true) : void app.run(() => app.iris.groups.close(about.group), t('open-groups-closed')).then(reload));
  return (
    <>
      <Switch label={t('open-groups-switch')} hint={t(isOpen ? 'open-groups-switch-on' : 'open-groups-switch-off')} on={isOpen || isAsking} disabled={!isAdmin} set={set} />
      {isAsking && <Question app={app} about={about} reload={reload} close={() => setAsking(false)} />}
    </>
  );
}

function Question({ app, about, reload, close }: Props & { close: () => void }): JSX.Element {
  const text = `${useReadersText()} ${t('open-groups-whole-history')}`;
  const work = (): Promise<unknown> => openGroup(app, about.group).then(reload);
  return <Confirm title={t('open-groups-question', { title: about.name })} text={text} verb={t('open-groups-open')} isHarmless work={work} close={close} />;
}

/** Offers an admin to give the history to the present members, too. */
export function ShareHistory({ app, about }: Omit<Props, 'reload'>): JSX.Element {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <button type="button" class="link" onClick={() => setAsking(true)}>
        {t('open-groups-share')}
      </button>
      {isAsking && (
        <Confirm
          title={t('open-groups-share-question')}
          text={t('open-groups-share-text')}
          verb={t('open-groups-share-verb')}
          isHarmless
          work={() => app.iris.groups.shareHistory(about.group)}
          close={() => setAsking(false)}
        />
      )}
    </>
  );
}

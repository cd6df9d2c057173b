/** Offers an administrator to create the first default group. None can appear by itself, because a member has to sign it. */

import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { addColleagues, declineOffer, isOfferDeclined, setDefault } from '../model/default-groups.js';
import { isColleague, listOpenGroups, openGroup } from '../model/open-groups.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { isAdministrator } from './administration.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Readers } from './openness.js';

export function DefaultGroupOffer({ app }: { app: App }): JSX.Element | null {
  const [state, setState] = useState<'none' | 'offered' | 'asking'>('none');
  const mayOffer = isAdministrator.value && isColleague.value;
  useEffect(() => {
    if (!mayOffer || isOfferDeclined()) return;
    // After a failure the next visit asks again.
    listOpenGroups(app).then(({ groups, incomplete }) => !incomplete && !groups.some((group) => group.default) && setState('offered'), () => undefined);
  }, [mayOffer]);
  if (state === 'none') return null;
  const decline = (): void => {
    declineOffer(true);
    setState('none');
  };
  return (
    <section class="banner offer" aria-label={t('default-group-title')}>
      <p>{t('default-group-offer')}</p>
      <button type="button" class="button" onClick={() => setState('asking')}>
        {t('default-group-create')}
      </button>
      <button type="button" class="link" onClick={decline}>
        {t('default-group-decline')}
      </button>
      {state === 'asking' && <NewDefaultGroup app={app} done={() => setState('none')} close={() => setState((now) => (now === 'asking' ? 'offered' : now))} />}
    </section>
  );
}

function NewDefaultGroup({ app, done, close }: { app: App; done: () => void; close: () => void }): JSX.Element {
  // A second attempt goes on with the group of the first.
  const made = useRef<{ group?: string; isOpen?: boolean }>({}).current;
  const create = async (name: string): Promise<void> => {
    made.group ??= await app.iris.groups.create({ name, policy: ['admins_add'] });
    const { group } = made;
    if (!made.isOpen) await openGroup(app, group);
    made.isOpen = true;
    await setDefault(app.user, group, true);
    const leftOut = await addColleagues(app.user, group);
    if (leftOut.length > 0) say(t('default-group-left-out', { count: leftOut.length }));
    await app.refresh();
    done();
    app.openChat(app.chatIn(group));
  };
  return (
    <FormDialog title={t('default-group-title')} close={close}>
      <Form attempts={useAttempts()} submit={(value) => create(value('name').trim())}>
        <p>{t('default-group-text')}</p>
        <label>
          {t('name-of-group')}
          <input class="field" name="name" required autofocus dir="auto" maxLength={100} pattern=".*\S.*" defaultValue={t('colleagues-everybody')} />
        </label>
        <Readers class="form-note" />
        <button type="submit" class="button">
          {t('dialogs-create-group')}
        </button>
      </Form>
    </FormDialog>
  );
}

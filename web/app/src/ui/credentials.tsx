/** The section of the settings in which people change their password and their passkeys. */

import { useEffect, useState } from 'preact/hooks';
import { displayName } from '../model/directory.js';
import { createPasskey, hasPasskeys } from '../model/passkeys.js';
import { makeFresh, postFresh, readAccount, type OwnAccount } from '../model/reauthentication.js';
import { say } from '../model/voice.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { IconButton } from './parts.js';

export function Credentials({ user }: { user: string }) {
  const [account, setAccount] = useState<OwnAccount>();
  const [isChanging, setChanging] = useState(false);
  const [removed, setRemoved] = useState<string>();
  const { problem, attempt } = useAttempts();
  const load = async () => setAccount(await readAccount(user));
  useEffect(() => attempt(load), []);
  const change = async (path: string, body: object, done: string) => {
    await postFresh(user, `account/${path}`, body);
    say(done);
    await load();
  };
  const addPasskey = async () => {
    // The proof comes first, or the device would keep a passkey that the server has refused.
    await makeFresh(user);
    await change('add-passkey', { passkey: await createPasskey(user, displayName(user), account?.passkeys) }, 'The passkey is added');
  };
  const setPassword = (password: string) => change('password', { password }, 'The password is set').then(() => setChanging(false));
  const remove = () => change('remove-passkey', { id: removed }, 'The passkey is removed').then(() => setRemoved(undefined));
  return (
    <section aria-label="Signing in">
      <h3>Signing in</h3>
      {account?.passkeys.map((id, at) => (
        <div key={id} class="setting">
          <span class="setting-text">
            <span>Passkey {at + 1}</span>
            <small>{id.slice(0, 8)}</small>
          </span>
          <IconButton icon="trash" label={`Remove passkey ${at + 1}`} onClick={() => setRemoved(id)} />
        </div>
      ))}
      {account && hasPasskeys() && (
        <button type="button" class="row-button" onClick={() => attempt(addPasskey)}>
          <Icon name="plus" /> Add a passkey
        </button>
      )}
      {account && (
        <button type="button" class="row-button" onClick={() => attempt(() => makeFresh(user).then(() => setChanging(true)))}>
          <Icon name="key" /> {account.password ? 'Change the password' : 'Choose a password'}
        </button>
      )}
      <Problem text={problem} />
      {isChanging && <NewPassword user={user} save={setPassword} close={() => setChanging(false)} />}
      {removed !== undefined && <Removal remove={remove} close={() => setRemoved(undefined)} />}
    </section>
  );
}

function NewPassword({ user, save, close }: { user: string; save: (password: string) => Promise<void>; close: () => void }) {
  return (
    <FormDialog title="New password" close={close}>
      <Form attempts={useAttempts()} submit={(value) => save(value('password'))}>
        <p class="form-note">Your other devices are signed out. Your passkeys keep working.</p>
        <input hidden readOnly autocomplete="username" value={user} />
        <label>
          New password, at least 12 characters
          <input class="field" name="password" type="password" required autofocus autocomplete="new-password" />
        </label>
        <button type="submit" class="button">
          Use this password
        </button>
      </Form>
    </FormDialog>
  );
}

function Removal({ remove, close }: { remove: () => Promise<void>; close: () => void }) {
  return (
    <FormDialog title="Remove this passkey?" close={close}>
      <Form attempts={useAttempts()} submit={remove}>
        <p>It cannot sign in any more. To sign out a device that is lost, revoke it under Devices.</p>
        <button type="submit" class="button button-danger">
          Remove the passkey
        </button>
      </Form>
    </FormDialog>
  );
}

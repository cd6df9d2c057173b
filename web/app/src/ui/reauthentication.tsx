/** The dialog that asks for the password or a passkey again. */

import { post } from '../model/api.js';
import { hasPasskeys, signWithPasskey } from '../model/passkeys.js';
import { provePassword } from '../model/password.js';
import { PASSWORD, type Proved } from '../model/proofs.js';
import { question, type Question } from '../model/reauthentication.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';

const REASON = 'Somebody else may be at this browser. After this, you are not asked for 30 minutes.';

export function Reauthentication() {
  return question.value ? <Proof key={question.value.credentials?.join()} {...question.value} /> : null;
}

function Proof({ user, account, credentials, reason = REASON, skip, answer }: Question) {
  const attempts = useAttempts();
  const isWanted = (credential: string) => credentials?.includes(credential) ?? true;
  const passkeys = account.passkeys.filter(isWanted);
  const send = (fields: object) => post<Proved>('reauthenticate', { user, ...fields });
  const withPassword = async (typed: string) => answer(await provePassword(user, typed, !account.password_is_derived, send));
  const withPasskey = async () => {
    const { passkey, proof } = await signWithPasskey(passkeys);
    answer({ ...proof, wrap: (await send({ passkey })).wrap });
  };
  const canUsePasskey = hasPasskeys() && passkeys.length > 0;
  const canUsePassword = account.password && isWanted(PASSWORD);
  return (
    <FormDialog title="Confirm that it is you" close={() => answer('closed')}>
      <Form attempts={attempts} submit={(value) => withPassword(value('password'))}>
        <p class="form-note">{reason}</p>
        {canUsePasskey && (
          <button type="button" class="button" autofocus onClick={() => attempts.attempt(withPasskey)}>
            <Icon name="key" size={18} /> Confirm with a passkey
          </button>
        )}
        {canUsePassword && (
          <>
            <input hidden readOnly autocomplete="username" value={user} />
            <label>
              Password of {user}
              <input class="field" name="password" type="password" required autofocus={!canUsePasskey} autocomplete="current-password" />
            </label>
            <button type="submit" class={canUsePasskey ? 'button button-quiet' : 'button'}>
              Confirm with the password
            </button>
          </>
        )}
        {!canUsePassword && !canUsePasskey && <p>This needs a passkey that does not work here.{skip === undefined && ' Use another browser, or ask for a recovery link.'}</p>}
        {skip !== undefined && (
          <button type="button" class="link" onClick={() => answer('skipped')}>
            {skip}
          </button>
        )}
      </Form>
    </FormDialog>
  );
}

/** The dialog that asks for the password or a passkey again. */

import { post } from '../model/api.js';
import { hasPasskeys, signWithPasskey } from '../model/passkeys.js';
import { question, type Question } from '../model/reauthentication.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';

export function Reauthentication() {
  return question.value ? <Proof {...question.value} /> : null;
}

function Proof({ user, account, answer }: Question) {
  const attempts = useAttempts();
  const prove = (proof: object) => post('reauthenticate', { user, ...proof }).then(() => answer(true));
  const withPasskey = async () => prove({ passkey: (await signWithPasskey(account.passkeys)).passkey });
  const canUsePasskey = hasPasskeys() && account.passkeys.length > 0;
  return (
    <FormDialog title="Confirm that it is you" close={() => answer(false)}>
      <Form attempts={attempts} submit={(value) => prove({ password: value('password') })}>
        <p class="form-note">Somebody else may be at this browser. After this, you are not asked for 30 minutes.</p>
        {canUsePasskey && (
          <button type="button" class="button" autofocus onClick={() => attempts.attempt(withPasskey)}>
            <Icon name="key" size={18} /> Confirm with a passkey
          </button>
        )}
        {account.password && (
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
        {!account.password && !canUsePasskey && <p>You have no password, and no passkey that works here. Ask for a recovery link.</p>}
      </Form>
    </FormDialog>
  );
}

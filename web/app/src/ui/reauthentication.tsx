/** The dialog that asks again for the password, a passkey, or a sign-in at the provider. */

import { useEffect } from 'preact/hooks';
import { post } from '../model/api.js';
import { hasPasskeys, signWithPasskey } from '../model/passkeys.js';
import { provePassword } from '../model/password.js';
import { PASSWORD, type Proved } from '../model/proofs.js';
import { onReauthenticated, reauthenticateAtProvider } from '../model/provider.js';
import { question, type Question } from '../model/reauthentication.js';
import { t } from '../model/words.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { rich } from './rich.js';

const REASON = t('reauthentication-somebody-else-may-be');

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
  const provider = credentials === undefined ? account.provider : undefined;
  useEffect(() => provider && onReauthenticated(user, () => answer('confirmed_by_provider')), [provider, user, answer]);
  return (
    <FormDialog title={t('reauthentication-confirm-that-it-is')} close={() => answer('closed')}>
      <Form attempts={attempts} submit={(value) => withPassword(value('password'))}>
        <p class="form-note">{reason}</p>
        {provider && (
          <button type="button" class="button" autofocus={!canUsePasskey && !canUsePassword} onClick={() => attempts.attempt(() => reauthenticateAtProvider(user))}>
            {t('provider-confirm-with', { provider: provider.name })}
          </button>
        )}
        {canUsePasskey && (
          <button type="button" class="button" autofocus onClick={() => attempts.attempt(withPasskey)}>
            <Icon name="key" size={18} /> {t('reauthentication-confirm-with-passkey')}
          </button>
        )}
        {canUsePassword && (
          <>
            <input hidden readOnly autocomplete="username" value={user} />
            <label>
              {t('reauthentication-password-of', { user })}
              <input class="field" name="password" type="password" required autofocus={!canUsePasskey} autocomplete="current-password" />
            </label>
            <button type="submit" class={canUsePasskey ? 'button button-quiet' : 'button'}>
              {t('reauthentication-confirm-with-password')}
            </button>
          </>
        )}
        {!canUsePassword && !canUsePasskey && !provider && <p>{rich('reauthentication-needs-passkey-does-not', { advice: skip === undefined && t('reauthentication-use-another-browser-or') })}</p>}
        {skip !== undefined && (
          <button type="button" class="link" onClick={() => answer('skipped')}>
            {skip}
          </button>
        )}
      </Form>
    </FormDialog>
  );
}

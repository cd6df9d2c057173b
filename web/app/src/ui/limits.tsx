/** The limits of `docs/reference/security.md` in plain words, folded away until somebody asks. */

import type { JSX } from 'preact';
import { t } from '../model/words.js';

export function Limits(): JSX.Element {
  return (
    <details class="limits-of-encryption">
      <summary>{t('limits-what-encryption-does-not')}</summary>
      <section aria-label={t('limits-what-server-still-sees')}>
        <h3>{t('limits-what-server-still-sees')}</h3>
        <ul class="facts">
          <li>{t('limits-who-talks-whom-when')}</li>
          <li>{t('limits-roughly-how-long-each')}</li>
          <li>{t('limits-names-descriptions-groups-their')}</li>
          <li>{t('limits-name-names-devices')}</li>
          <li>{t('limits-what-received-read')}</li>
          <li>{t('limits-when-online-or-typing')}</li>
          <li>{t('limits-your-network-addresses')}</li>
        </ul>
        <p class="hint">
          {t('limits-does-not-see-what')}
        </p>
      </section>
      <section aria-label={t('limits-your-devices-and-your')}>
        <h3>{t('limits-your-devices-and-your')}</h3>
        <p class="hint">
          {t('limits-anybody-who-one-devices')}
        </p>
      </section>
      <section aria-label={t('limits-administrator')}>
        <h3>{t('limits-administrator')}</h3>
        <p class="hint">{t('limits-administrator-takes-over')}</p>
      </section>
      <section aria-label={t('limits-dishonest-server')}>
        <h3>{t('limits-dishonest-server')}</h3>
        <ul class="facts">
          <li>{t('limits-could-pretend-be-somebody')}</li>
          <li>{t('limits-could-hold-back-messages')}</li>
          <li>{t('limits-could-hide-member-or')}</li>
          <li>{t('limits-could-deliver-changed-version')}</li>
        </ul>
      </section>
      <section aria-label={t('limits-also-good-to-know')}>
        <h3>{t('limits-also-good-to-know')}</h3>
        <ul class="facts">
          <li>{t('limits-reader-can-prove-others')}</li>
          <li>{t('limits-protection-from-future-quantum')}</li>
          <li>{t('limits-no-independent-experts-reviewed')}</li>
        </ul>
      </section>
    </details>
  );
}

/** The setting for the language of the page. */

import type { JSX } from 'preact';
import { type LanguageChoice, chooseLanguage, languageChoice } from '../model/language.js';
import { LANGUAGES, language, t } from '../model/words.js';

export function LanguageSetting(): JSX.Element {
  return (
    <label class="setting">
      <span class="setting-text">
        <span>{t('panels-language')}</span>
        {language() !== 'en' && <small>{t('panels-translation-note')}</small>}
      </span>
      <select class="field field-small" value={languageChoice()} onChange={(event) => chooseLanguage(event.currentTarget.value as LanguageChoice)}>
        <option value="system">{t('panels-language-of-browser')}</option>
        {Object.entries(LANGUAGES).map(([tag, name]) => (
          <option key={tag} value={tag} lang={tag}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}

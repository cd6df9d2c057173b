/** Loads the catalogue. A page imports this first, so that all other modules can use `t` while they load. */

import { wantedLanguage } from './model/language.js';
import { language, loadLanguage } from './model/words.js';

await loadLanguage(wantedLanguage());
document.documentElement.lang = language();

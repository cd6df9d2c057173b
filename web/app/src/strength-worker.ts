/** The worker that estimates how many guesses a password takes. Its dictionaries are large, so the page loads it only when it needs it. */

import { ZxcvbnFactory } from '@zxcvbn-ts/core';
import * as common from '@zxcvbn-ts/language-common';
import * as german from '@zxcvbn-ts/language-de';
import * as english from '@zxcvbn-ts/language-en';
import type { StrengthJob } from './model/password-strength.js';

const estimator = new ZxcvbnFactory({
  graphs: common.adjacencyGraphs,
  dictionary: { ...common.dictionary, ...english.dictionary, ...german.dictionary },
});

addEventListener('message', ({ data }: MessageEvent<StrengthJob>) => postMessage(estimator.check(data.password, data.words).guesses));

/** Jobs about a password. Each runs in a worker of its own, whose memory is freed afterwards. */

import { ApiError } from './api.js';
import { t } from './words.js';

export function runWorker<Result>(script: URL, job: object): Promise<Result> {
  const worker = new Worker(script, { type: 'module' });
  return new Promise<Result>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<Result>) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new ApiError('no_derivation', t('password-browser-could-not-check')));
    };
    worker.postMessage(job);
  }).finally(() => worker.terminate());
}

// Headless Chromium and the pages of the app, for the browser tests and the screenshots.
import { existsSync } from 'node:fs';
import { chromium } from 'playwright-core';

const PLACES = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'];
/** Chromium without the browser's own user interface. It takes far less processor time, but has no notifications. */
const SHELL = '/usr/bin/chromium-headless-shell';

/** Starts Chromium. With `directory` it is the whole browser with one lasting profile there, and no private window. */
export function launch(directory, flags = []) {
  const places = [process.env.CHROMIUM, directory === undefined && SHELL, ...PLACES];
  const executablePath = places.find((place) => place && existsSync(place));
  if (!executablePath) throw new Error('Chromium is missing: sudo apt-get install --yes chromium');
  const options = {
    executablePath,
    headless: true,
    args: [
      '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
      '--disable-component-update', '--disable-sync', '--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream',
      ...flags,
    ],
  };
  return directory === undefined ? chromium.launch(options) : chromium.launchPersistentContext(directory, options);
}

/** A link that signs in. With a recovery key it also approves the browser, as the links of `iris dev` do. */
export function link(origin, user, token, recovery) {
  return `${origin}/#${new URLSearchParams({ user, token, ...(recovery && { recovery }) })}`;
}

/** Gives a page a device for passkeys, on which the fingerprint is always right. */
export async function addAuthenticator(page, { hasPrf = true } = {}) {
  const protocol = await page.context().newCDPSession(page);
  await protocol.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true, hasPrf };
  await protocol.send('WebAuthn.addVirtualAuthenticator', { options });
}

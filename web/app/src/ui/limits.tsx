/** The limits of `docs/security.md` in plain words, folded away until somebody asks. */

import type { JSX } from 'preact';

export function Limits(): JSX.Element {
  return (
    <details class="limits-of-encryption">
      <summary>What encryption does not protect</summary>
      <section aria-label="What the server still sees">
        <h3>What the server still sees</h3>
        <ul class="facts">
          <li>Who talks to whom, and when</li>
          <li>Roughly how long each message is</li>
          <li>Names and descriptions of groups, their members and roles</li>
          <li>Your name, and the names of your devices</li>
          <li>What you have received and read</li>
          <li>When you are online or typing</li>
          <li>Your network addresses</li>
        </ul>
        <p class="hint">
          It does not see what you write. That is why the search looks only at loaded messages, and notifications show no text while Iris is closed.
        </p>
      </section>
      <section aria-label="Your devices and your password">
        <h3>Your devices and your password</h3>
        <p class="hint">
          Anybody who has one of your devices or your recovery key can read all your messages. So can anybody who has your password or passkey, unless
          recovery with it is turned off. If you lose a device, remove it as lost under Devices.
        </p>
      </section>
      <section aria-label="A dishonest server">
        <h3>A dishonest server</h3>
        <ul class="facts">
          <li>It could pretend to be somebody you have not written to before. Comparing safety numbers shows that.</li>
          <li>It could hold back messages, or leave some out of the history.</li>
          <li>It could hide that a member or a device was removed. They could then still read what you write.</li>
          <li>It could deliver a changed version of this page that gives your messages away. If you fear that, use the terminal client from a source that you trust.</li>
        </ul>
      </section>
      <section aria-label="Also good to know">
        <h3>Also good to know</h3>
        <ul class="facts">
          <li>A reader can prove to others that you wrote a message.</li>
          <li>Protection from future quantum computers is not complete.</li>
          <li>No independent experts have reviewed this encryption yet.</li>
        </ul>
      </section>
    </details>
  );
}

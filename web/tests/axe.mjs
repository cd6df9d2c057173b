// Checks of accessibility with axe. A page needs `AXE` as a script before it is checked.
import { readFileSync } from 'node:fs';

export const AXE = readFileSync(new URL('../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');

/** What axe finds, in both themes. If IRIS_SCREENSHOTS names a directory, it gets a picture of each. */
export async function faults(page, name) {
  const found = [];
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.waitForFunction((theme) => document.documentElement.dataset.theme === theme, colorScheme);
    const violations = await page.evaluate(async (isFirst) => {
      // Colours are looked at once they have arrived. An inherited one takes a transition for each level of elements.
      const moving = () => document.getAnimations().filter(({ effect }) => effect.getTiming().iterations !== Infinity);
      for (let stillFrames = 0; stillFrames < 2; ) {
        await new Promise((resolve) => requestAnimationFrame(resolve));
        const running = moving().filter(({ playState }) => playState === 'running');
        stillFrames = running.length === 0 ? stillFrames + 1 : 0;
        await Promise.allSettled(running.map(({ finished }) => finished));
      }
      // Themes differ in their colours alone.
      const runOnly = isFirst ? ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] : ['color-contrast'];
      return (await window.axe.run(document, { runOnly, resultTypes: ['violations'] })).violations.map(({ id, nodes }) => [
        id,
        nodes.map(({ html, any }) => `${html.slice(0, 120)} (${any[0]?.message})`),
      ]);
    }, colorScheme === 'light');
    if (process.env.IRIS_SCREENSHOTS) await page.screenshot({ path: `${process.env.IRIS_SCREENSHOTS}/${name}, ${colorScheme}.png` });
    found.push(...violations.map(([id, nodes]) => `${name}, ${colorScheme}: ${id}: ${nodes.join(' | ')}`));
  }
  return found;
}

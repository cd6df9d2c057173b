/** Rules for keys that hold on the whole page. */

/** What browsers report for a key that an input method takes; Safari also for the Enter that ends a composition. */
const INPUT_METHOD_KEY = 229;

/**
 * While Japanese, Chinese or Korean is composed, Enter, Escape and the arrows belong to the input method: no handler of
 * the page hears of them.
 */
export function leaveKeysToInputMethods(): void {
  const filter = (event: KeyboardEvent) => {
    if (event.isComposing || event.keyCode === INPUT_METHOD_KEY) event.stopImmediatePropagation();
  };
  addEventListener('keydown', filter, { capture: true });
}

/**
 * Lets an arrow key open a closed `<select>`, as on macOS. On Linux and Windows it would choose the next option at once, so each
 * option on the way would take effect: a timer for everybody, a role, a language.
 */
export function openSelectsByArrows(): void {
  addEventListener('keydown', (event) => {
    const { target, key, altKey } = event;
    if (!(target instanceof HTMLSelectElement) || !key.startsWith('Arrow') || altKey || !('showPicker' in target)) return;
    event.preventDefault();
    target.showPicker();
  });
}

/**
 * The keys that turn a slide while the focus is inside a cluster or a figure on it.
 * Untranslated: key names.
 */

const TURNS: ReadonlyMap<string, 1 | -1> = new Map([
  ['PageDown', 1],
  ['ArrowRight', 1],
  [' ', 1],
  ['PageUp', -1],
  ['ArrowLeft', -1],
]);

/** A remote's keys always turn. The arrows and Space do unless the speaker is typing or using a control. */
export function onTurnKeys(turn: (by: 1 | -1) => void): void {
  let isTyping = false;
  const listen = (press: KeyboardEvent) => {
    const { key, target } = press;
    const by = TURNS.get(key);
    const isIn = (selector: string) =>
      target instanceof Element && target.closest(selector) !== null;
    // A mere click in a terminal doesn't take the keys.
    const isTaken = isIn('.xterm') ? isTyping : isIn('input, textarea, select, [role=menu]');
    if (by === undefined || (isTaken && !key.startsWith('Page')) || press.altKey) {
      isTyping ||= isIn('.xterm');
      return;
    }
    isTyping = false;
    press.preventDefault();
    press.stopPropagation();
    turn(by);
  };
  addEventListener('keydown', listen, true);
}

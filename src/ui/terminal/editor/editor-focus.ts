/**
 * The editor's claim to the keyboard. The editor appears some time after it is opened, and takes the focus only if
 * the user asked for it and hasn't turned to something else since.
 * Untranslated: selectors.
 */
let isClaimed = false;

export const claimKeyboard = (): void => void (isClaimed = true);
export const mayTakeKeyboard = (): boolean => isClaimed;

/** Follows the user's keys and clicks while the editor is open. Returns a function that stops that. */
export function followKeyboard(): () => void {
  const note = (event: Event) => {
    const isInside = event.target instanceof Element && event.target.closest('.editor') !== null;
    // A terminal that is mounted takes the focus by itself, and the Return after `edit` may still be held.
    const isOwnMove = event.type !== 'focusin' && !(event as KeyboardEvent).repeat;
    if (isInside || isOwnMove) isClaimed = isInside;
  };
  const types = ['keydown', 'pointerdown', 'focusin'];
  for (const type of types) addEventListener(type, note, true);
  return () => {
    for (const type of types) removeEventListener(type, note, true);
    isClaimed = false;
  };
}

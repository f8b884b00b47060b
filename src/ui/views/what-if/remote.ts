/** Next and back in an open what-if, for the stage and the gallery. */

/** The open what-if's answers to a remote. */
export const remote: {
  close?: (() => void) | undefined;
  /** Set while its playback hasn't reached the end. */
  finish?: (() => void) | undefined;
} = {};

// untranslated: values of KeyboardEvent.key
const TURNS = new Map(Object.entries({ ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }));

/**
 * Next skips to the result, and then leaves. Back leaves. Returns the direction if the key closed the what-if, and
 * otherwise 0.
 */
export function turnWhatIf(event: KeyboardEvent): number {
  const { key, target } = event;
  const isIn = (selector: string) => target instanceof Element && target.matches(selector);
  const by = key === ' ' && !isIn('button') ? 1 : TURNS.get(key);
  // Sliders and choices need the arrow keys, but not a remote's. Nothing may discard a script that is being
  // edited.
  // untranslated: CSS selectors
  if (!by || isIn(key.startsWith('Page') ? 'textarea' : 'textarea, input')) return 0;
  event.preventDefault();
  event.stopPropagation();
  const isSkip = by > 0 && remote.finish !== undefined;
  (isSkip ? remote.finish : remote.close)?.();
  return isSkip ? 0 : by;
}

/**
 * The page's key handler, and moving the focus between the page's regions.
 * Untranslated: selectors.
 */
import { useEffect } from 'react';
import { runShortcut, type Action } from '../kit/controls/action.ts';

export const isMac = /^(Mac|iP)/.test(navigator.platform);

/** The element that takes the focus in each region, in the order that F6 visits them. */
const PARTS = [
  '.bar-views [role="tab"][tabindex="0"], .bar-end > button',
  '.file-tree [role="treeitem"][tabindex="0"]',
  '.editor-file:not([hidden]) .cm-content',
  '[data-picture]',
  '.web input',
  '.inspector',
  '.timeline :is(button:enabled, [tabindex="0"])',
  '.terminal-screen textarea',
  '.guide-body',
];

const REGIONS =
  '.guide, .file-tree, .editor, [data-picture], .web, .timeline, .inspector, .terminals, .bar';

export function usePageKeys(actions: Readonly<Record<string, Action>>): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (!runShortcut(Object.values(actions), event) && startsCommand(event)) {
        document.querySelector<HTMLElement>(FRONT_TERMINAL)?.focus();
      }
    };
    addEventListener('keydown', listen, true);
    return () => removeEventListener('keydown', listen, true);
  }, [actions]);
}

const TAKES_TEXT =
  'input:not([type="radio"], [type="checkbox"]), textarea, select, [contenteditable]';
const FRONT_TERMINAL =
  '.app-terminals .terminal-pane-inside:not(:has([data-front="false"])) textarea';

/**
 * Whether a key is the start of a command, typed after a click in the guide or a bar. It belongs in the terminal:
 * otherwise it would be lost, and the command's first space would press the focused button again.
 */
function startsCommand({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (!/^[a-z./]$/i.test(key) || ctrlKey || metaKey || altKey) return false;
  if (!(target instanceof Element) || document.querySelector('dialog[open], [role="menu"]'))
    return false;
  const isIdle = target === document.body || target.closest('.guide, .timeline, .bar') !== null;
  return isIdle && !target.closest(TAKES_TEXT);
}

/** Whether the focus is in a terminal or a text field. */
export const canType = (): boolean => !!document.activeElement?.closest(TAKES_TEXT);

/** The pane beside the editor hides all of its parts but one. */
const isShown = (part: Element) =>
  part.getClientRects().length > 0 && getComputedStyle(part).visibility !== 'hidden';

export function focusNextRegion(step: 1 | -1): void {
  const parts = PARTS.flatMap((part) => document.querySelector<HTMLElement>(part) ?? []).filter(
    isShown,
  );
  const here = parts.findIndex(
    (part) => part.closest(REGIONS) === document.activeElement?.closest(REGIONS),
  );
  const start = here < 0 && step < 0 ? 0 : here;
  parts[(start + step + parts.length) % parts.length]?.focus();
}

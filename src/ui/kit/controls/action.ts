/**
 * User actions. Menus, buttons, Search, key handlers and lists of shortcuts are all made from these objects.
 * Untranslated: key names.
 */

export type KeyPress = Pick<
  KeyboardEvent,
  'code' | 'ctrlKey' | 'shiftKey' | 'metaKey' | 'altKey'
> & { readonly key?: string };

export interface Shortcut {
  /** The keys as they are shown: "Ctrl Shift K". */
  readonly text: string;
  readonly matches: (press: KeyPress) => boolean;
}

export interface Action {
  /** A getter if it depends on the state. */
  readonly label: string;
  readonly shortcut?: Shortcut;
  /** The command that has the same effect in a terminal. */
  readonly command?: string;
  /** More words by which Search finds it. */
  readonly keywords?: string;
  /** By default, an action always applies. */
  readonly applies?: () => boolean;
  /** `press` is set if the shortcut was used. */
  readonly run: (press?: KeyPress) => void;
}

export const applicable = <T extends Action>(actions: readonly T[]): T[] =>
  actions.filter(({ applies }) => applies?.() ?? true);

export const hintOf = ({ command, shortcut }: Pick<Action, 'command' | 'shortcut'>) =>
  command ?? shortcut?.text;

/** Any of these values of `KeyboardEvent.key`, with or without Shift. */
export function plainKeys(text: string, keys: readonly string[] = [text]): Shortcut {
  return {
    text,
    matches: ({ key, ctrlKey, metaKey, altKey }) =>
      !ctrlKey &&
      !metaKey &&
      !altKey &&
      keys.some((one) => one.toLowerCase() === key?.toLowerCase()),
  };
}

/** A letter with modifiers that no shell uses. `name` is the spelling of `aria-keyshortcuts`. */
export function chord(
  modifiers: 'Meta' | 'Control+Shift',
  letter: string,
): Shortcut & { readonly name: string } {
  const isMeta = modifiers === 'Meta';
  return {
    name: `${modifiers}+${letter}`,
    text: `${isMeta ? '⌘' : 'Ctrl Shift'} ${letter}`,
    matches: ({ code, ctrlKey, shiftKey, metaKey, altKey }) =>
      code === `Key${letter}` &&
      !altKey &&
      (isMeta ? metaKey && !ctrlKey && !shiftKey : ctrlKey && shiftKey && !metaKey),
  };
}

/**
 * Runs the action whose shortcut was pressed, and keeps the key from a terminal. Returns false if there is none.
 */
export function runShortcut(actions: readonly Action[], event: KeyboardEvent): boolean {
  const [action] = applicable(actions.filter(({ shortcut }) => shortcut?.matches(event)));
  if (!action) return false;
  event.preventDefault();
  event.stopPropagation();
  action.run(event);
  return true;
}

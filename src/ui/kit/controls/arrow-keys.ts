/** Keyboard navigation in tab lists and menus. */
const ARROWS = {
  horizontal: ['ArrowLeft', 'ArrowRight'],
  vertical: ['ArrowUp', 'ArrowDown'],
} as const;

type Key = Pick<KeyboardEvent, 'key'> & Partial<Pick<KeyboardEvent, 'altKey' | 'metaKey'>>;

/** Returns the index that a key moves to, or undefined for other keys. `from` is -1 if no item has the focus. */
export function indexAfterKey(
  { key, altKey, metaKey }: Key,
  direction: keyof typeof ARROWS,
  from: number,
  count: number,
): number | undefined {
  // With these modifiers, arrow keys go through the browser's history.
  if (count === 0 || altKey || metaKey) return undefined;
  const [previous, next] = ARROWS[direction];
  if (key === next) return (from + 1) % count;
  if (key === previous) return from <= 0 ? count - 1 : from - 1;
  if (key === 'Home') return 0;
  return key === 'End' ? count - 1 : undefined;
}

/** The key handler of a row whose items share one tab stop. */
export function moveFocus(
  event: React.KeyboardEvent<HTMLElement>,
  selector = 'button',
  direction: keyof typeof ARROWS = 'horizontal',
): void {
  const items = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)];
  const to = indexAfterKey(
    event,
    direction,
    items.indexOf(event.target as HTMLElement),
    items.length,
  );
  if (to === undefined) return;
  event.preventDefault();
  items[to]?.focus();
}

import { expect, test, vi } from 'vitest';
import { chord, plainKeys, runShortcut } from './action.ts';

test.each([
  [{ key: 'k' }, ['crash']],
  [{ key: 'K', shiftKey: true }, ['crash']],
  [{ key: 'K', ctrlKey: true, shiftKey: true }, ['search']],
  [{ key: 'k', ctrlKey: true }, []],
  [{ key: 'r' }, []],
])('%o runs %o, and other keys reach the terminal', (press, expected) => {
  const ran: string[] = [];
  const actions = [
    { label: 'crash', shortcut: plainKeys('K') },
    { label: 'search', shortcut: chord('Control+Shift', 'K') },
    { label: 'replay', shortcut: plainKeys('R'), applies: () => false },
  ].map((action) => ({ ...action, run: () => ran.push(action.label) }));
  const event = {
    ...press,
    code: `Key${press.key.toUpperCase()}`,
    preventDefault: vi.fn(),
    stopPropagation: vi.fn(),
  };
  runShortcut(actions, event as unknown as KeyboardEvent);
  expect(ran).toEqual(expected);
  expect(event.preventDefault).toHaveBeenCalledTimes(expected.length);
});

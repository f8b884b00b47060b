import { expect, test } from 'vitest';
import { linesOf, playOf, playUntil } from './play.ts';

const said = (text: string) => [{ kind: 'said', text } as const];
const told = (cause: number, text: string) => ({
  at: 0,
  node: '',
  cause,
  record: { kind: 'demo', name: 'leader-crash', lines: said(text), state: 'running' } as const,
});

test('a scenario collects lines until another one starts', () => {
  const first = playOf(undefined, [told(1, 'One'), told(1, 'Crash')]);
  expect(first?.parts).toHaveLength(2);
  expect(playOf(first, [told(2, 'Again')])?.parts).toEqual([{ at: 0, lines: said('Again') }]);
});

test('empty lines are left out, and tokens cut short', () => {
  const lines = [
    { kind: 'answer', text: '' },
    {
      kind: 'typed',
      node: 'node2',
      text: 'docker swarm join --token SWMTKN-1-3pu6hszj',
      until: '',
    },
  ] as const;
  const text = 'docker swarm join --token SWMTKN-1-3pu6hs…';
  expect(linesOf({ parts: [{ at: 0, lines }] })).toEqual([{ ...lines[1], text }]);
});

test('a rewind drops later lines', () => {
  const play = playOf(undefined, [told(1, 'One'), { ...told(1, 'Two'), at: 9 }]);
  expect(playUntil(play, 5)?.parts).toHaveLength(1);
  expect(playUntil(play, 0)).toBeUndefined();
});

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { play, puzzleNamed } from '../../sim/experiments/puzzles/index.ts';
import { parseLab } from '../format/read-lab.ts';
import { puzzleIn } from '../lab/lab.ts';

const golden = (name: string) => readFileSync(`e2e/golden/samples/${name}`, 'utf8');
const LAB = golden('puzzle-lab.md');

it.each(golden('puzzle-links.txt').trim().split('\n'))('%s still wins', (link) => {
  const query = new URLSearchParams(link);
  const { isWon, error } = play(puzzleNamed(query.get('puzzle')!)!, query.get('moves')!);
  expect([isWon, error]).toEqual([true, undefined]);
});

it('reads a puzzle, and leaves the same line in another question as text', () => {
  expect(puzzleIn(parseLab('', LAB).steps[1])).toEqual({ name: 'double-vote', at: 1 });
  const [, step] = parseLab('', LAB.replace('double-vote', '$&\n= yes')).steps;
  expect(puzzleIn(step)).toBeUndefined();
  expect(step!.parts[1]).toMatchObject({ question: { ask: 'puzzle: double-vote' } });
});

it.each([
  ['double-vote', 'constructor', 'is not a puzzle with a goal'],
  ['double-vote', 'every-rule', 'is not a puzzle with a goal'],
  ['## Back to Docker', '', 'can have only text'],
  ['format: 2', '', 'has no correct answer'],
])('refuses a lab with "%s" changed to "%s"', (from, to, message) => {
  expect(() => parseLab('', LAB.replace(from, to))).toThrow(message);
});

import { expect, test } from 'vitest';
import { parseCondition } from './parse.ts';
import type { LabView } from './view.ts';

test.each([
  ['node1 runs 1 container of redis', true],
  ['node1 runs 2 containers of redis', false],
  ['node1 has 2 containers of redis', true],
  ['node1 runs 1 stopped container', true],
])('with one running and one stopped container, "%s" is %s', (sentence, done) => {
  const containers = ['running', 'exited'].map((State) => ({ State, Image: 'redis' }));
  const view = { screens: { node1: { containers } } } as unknown as LabView;
  expect(parseCondition(sentence)!(view).done).toBe(done);
});

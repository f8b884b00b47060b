import { expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { holdInput, whenInputIsOpen } from './input-gate.ts';

test('held input arrives once, in order, when the gate opens', () => {
  let sent = '';
  const type = (key: string) => whenInputIsOpen(() => (sent += key));
  type('a');
  for (const key of 'bc') {
    holdInput('The lab is being set up.');
    type(key);
  }
  expect(sent).toBe('a');
  holdInput('');
  holdInput('');
  type('d');
  expect(sent).toBe('abcd');
});

test("the default lab starts without a setup, because input doesn't wait for its text", () => {
  const { setup, steps, run } = ownLab('01-swarm');
  expect([setup, steps[0]!.setup, run]).toEqual([[], [], undefined]);
});

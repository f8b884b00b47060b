import { expect, it } from 'vitest';
import { isEmulated } from './emulated-host.ts';
import { verdictOn } from './escapes.ts';

it('recognizes the emulated host by its name and its lack of outside connectivity', () => {
  expect(isEmulated({ product: 'drydock-emulated-host', cards: [] })).toBe(true);
  expect(isEmulated({ product: 'drydock-emulated-host', cards: ['eth0'] })).toBe(false);
  expect(isEmulated({ product: 'Standard PC (i440FX + PIIX, 1996)', cards: [] })).toBe(false);
  expect(isEmulated({ product: '', cards: [] })).toBe(false);
});

it('does not treat silence or a missing tool as a refusal', () => {
  const verdicts = [
    '',
    'bash: insmod: command not found\nnot permitted',
    'not permitted\nREACHED',
    'not permitted',
  ].map((output) => verdictOn(output, /not permitted/));
  expect(verdicts).toEqual(['not tried', 'not tried', 'reached', 'contained']);
});

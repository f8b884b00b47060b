import { expect, test } from 'vitest';
import { translatorOf } from './catalog.ts';
import { VALUE } from './keys.ts';

test('a saved cause is translated by its most specific message', () => {
  const translator = translatorOf({
    language: 'es',
    stored: [],
    messages: {
      [`\`${VALUE}\` is full.`]: ['`', ['text0'], '` está lleno.'],
      [`The disk of \`${VALUE}\` is full.`]: ['El disco de `', ['text0'], '` está lleno.'],
    },
  });
  expect(translator.sentence!('The disk of node1 is full.')).toBe('El disco de node1 está lleno.');
  expect(translator.sentence!('An older wording.')).toBe('An older wording.');
});

/** Hashes that htpasswd and openssl made. */
import { expect, test } from 'vitest';
import { passwordFits } from './password-hashes.ts';

test.each([
  ['hello', '$apr1$abcdefgh$cy3DSYyOwfhsyu7QOMQzd.'],
  ['x', '$apr1$ab$eIePjsejfBGR8ITtu2z0U1'],
  ['a-long-password-of-more-than-sixteen', '$1$12345678$LXbHU8v8rp0FKK1YLaPVU/'],
  ['password', '{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g='],
  ['gordon', '$2y$05$Geu2Z4LN0QDpUJBHvP5JVOsKOLH/XPoJBqISv1D8Aeh6LVGvjWWVC'],
  ['päss', '$2b$04$abcdefghijklmnopqrstuuF7KK/SfP9IRGj0pPJMr8GdtCS8xpmpC'],
  ['secret', '{PLAIN}secret'],
])('%s', (word, hash) => {
  expect(passwordFits(word, hash)).toBe(true);
  expect(passwordFits(`${word}x`, hash)).toBe(false);
});

test('other hashes are not judged', () => {
  expect(passwordFits('a', '$2y$05$abc')).toBeUndefined();
});

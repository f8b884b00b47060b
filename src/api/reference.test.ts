import { expect, test } from 'vitest';
import { parseReference } from './reference';

test('a long name with an invalid ending is rejected quickly', () => {
  const refused = { referenceError: 'invalid reference format' };
  expect(parseReference(`${'x'.repeat(250)}!`)).toEqual(refused);
  expect(parseReference(`a${'--b'.repeat(60)}_`)).toEqual(refused);
  expect(parseReference('my--app__x/y.z-1')).toMatchObject({ path: 'my--app__x/y.z-1' });
});

import { expect, it } from 'vitest';
import { ownLab } from '../testing/own-labs';
import { REAL_LIMITS } from './real-limits';

it.each([...REAL_LIMITS])('names a step that exists in %s', (id, { step }) => {
  expect(ownLab(id).steps.map((each) => each.id)).toContain(step);
});

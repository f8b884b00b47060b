import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { REAL_LIMITS } from './real-limits';

it.each([...REAL_LIMITS])('names a step that exists in %s', (id, { step }) => {
  const text = readFileSync(new URL(`content/${id}/lab.md`, import.meta.url), 'utf8');
  expect(text.split('\n')).toContain(`## ${step}`);
});

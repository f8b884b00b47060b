import { expect, test } from 'vitest';
import { parseContentPolicy } from './content-policy.ts';

test.each([
  ['', true],
  ["frame-ancestors 'self'", true],
  ["default-src 'self'", false],
  ["default-src 'self' data:", true],
  ["default-src 'self';  IMG-SRC 'self' data:;", true],
  ["default-src data:; img-src 'self'", false],
  ["img-src data:, default-src 'self'", false],
])('whether the policy "%s" allows data: images', (header, isAllowed) => {
  expect(parseContentPolicy(header)('img-src', 'data:')).toBe(isAllowed);
});

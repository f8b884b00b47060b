/**
 * Tests that the list of what is not simulated matches the code. `npx vitest run scripts/limits -u`
 * regenerates the list, both for `chaos limits` and for `docs/not-simulated.md`.
 */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { limits } from './list';
import { docsPage, terminalText } from './render';
import { WORDING } from './wording';

const SOURCES = fileURLToPath(new URL('../..', import.meta.url));

const SUBJECTS = limits(SOURCES);

test('the list that terminals print is up to date', async () => {
  const text = terminalText(SUBJECTS);
  expect(text).not.toMatch(/`|\$\{/);
  const file = `/** Features that are not simulated. Do not edit: \`npx vitest run scripts/limits -u\` generates this file. */
export const LIMITS = \`
${text.replaceAll('\\', '\\\\')}\`;
`;
  await expect(file).toMatchFileSnapshot('../../sim/node/limits/list.ts');
});

test('the list in the docs is up to date', async () => {
  await expect(docsPage(SUBJECTS)).toMatchFileSnapshot('../../../docs/not-simulated.md');
});

test('wording.ts rewords only messages that the source still has', () => {
  const stale = Object.entries(WORDING).flatMap(([name, wording]) => {
    const items = SUBJECTS.find((subject) => subject.name === name)?.items ?? [];
    return Object.keys(wording)
      .filter((message) => !items.includes(message))
      .map((message) => `${name}: ${message}`);
  });
  expect(stale).toEqual([]);
});

test('no part of the list is empty', () => {
  expect(SUBJECTS.length).toBeGreaterThan(20);
  expect(SUBJECTS.filter(({ items }) => items.length === 0)).toEqual([]);
});

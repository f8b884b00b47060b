/** Tests that the list of what is not simulated matches the code. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { staleMessages } from '../committed/generator.ts';
import { limitsFiles } from '../committed/limits.ts';
import { limits } from './list.ts';
import { terminalText } from './render.ts';
import { WORDING } from './wording.ts';

const SOURCES = fileURLToPath(new URL('../../src', import.meta.url));

const SUBJECTS = limits(SOURCES);

test('the lists for terminals and for the manual are up to date', () => {
  expect(terminalText(SUBJECTS)).not.toMatch(/`|\$\{/);
  expect(staleMessages('limits', limitsFiles(SUBJECTS))).toEqual([]);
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

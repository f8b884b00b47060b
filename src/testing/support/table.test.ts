/** Tests that the support table is complete. */
import { expect, test } from 'vitest';
import { NOTICES } from '../../api/index.ts';
import { readSuites } from './cases.ts';
import { entriesOf, missingFrom } from './table.ts';

const entries = entriesOf(readSuites().flatMap(({ cases }) => cases));

test('every flag and key has a case in e2e/support', () => {
  expect(missingFrom(entries)).toEqual([]);
});

test('a flag or a nested key without a case is reported', () => {
  const gone = ['--cidfile', 'services.*.volumes.tmpfs.mode'];
  expect(missingFrom(entries.filter(({ name }) => !gone.includes(name)))).toEqual([
    `docker run: ${gone[0]}`,
    `Compose file: ${gone[1]}`,
  ]);
});

test('every notice has a case', () => {
  expect(new Set(entries.flatMap(({ notice }) => notice ?? []))).toEqual(
    new Set(Object.keys(NOTICES)),
  );
});

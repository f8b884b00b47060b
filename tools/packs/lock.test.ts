import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { recipesOf, specOf } from './lock.ts';
import { LIST, LOCK, packagesIn, withoutDigest } from './paths.ts';

test('the lock file gives each pack the packages that the index lists', () => {
  const planned = [...recipesOf(readFileSync(LOCK, 'utf8'))]
    .filter(([title]) => title !== 'cpython')
    .flatMap(([title, packages]) => packages.map((each) => `${title} ${specOf(each)}`));
  const listed = packagesIn(readFileSync(LIST, 'utf8')).map(
    (each) => `${withoutDigest(each.pack)} ${specOf(each)}`,
  );
  expect(planned.sort()).toEqual(listed.sort());
});

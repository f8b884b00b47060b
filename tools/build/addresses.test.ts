import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { addressesIn, bugFormOf, packageLinksOf } from './addresses.ts';

const REPOSITORY = 'https://git.example/school/drydock';

test.each([{}, { DRYDOCK_REPOSITORY: '', DRYDOCK_SITE: ' ' }])('no link comes from %j', (env) => {
  expect(bugFormOf(addressesIn(env))).toBeUndefined();
  expect(JSON.stringify(packageLinksOf(addressesIn(env)))).toBe('{}');
});

test.each(['', '/', '.git'])('the links come from the addresses, ending in "%s"', (end) => {
  const addresses = addressesIn({
    DRYDOCK_REPOSITORY: REPOSITORY + end,
    DRYDOCK_SITE: 'https://school.example/drydock/',
  });
  expect(bugFormOf(addresses)).toBe(`${REPOSITORY}/issues/new?template=bug.yml`);
  expect(existsSync('.github/ISSUE_TEMPLATE/bug.yml')).toBe(true);
  expect(packageLinksOf(addresses)).toEqual({
    repository: { type: 'git', url: `git+${REPOSITORY}.git` },
    homepage: 'https://school.example/drydock/',
    bugs: { url: `${REPOSITORY}/issues` },
  });
});

test.each([
  'school/drydock',
  'git@git.example:school/drydock.git',
  'javascript:void 0',
  'https://ann:secret@git.example/school/drydock',
  `${REPOSITORY}?tab=readme`,
])('%s is refused', (DRYDOCK_REPOSITORY) => {
  expect(() => addressesIn({ DRYDOCK_REPOSITORY })).toThrow(/^DRYDOCK_REPOSITORY must be an http/);
});

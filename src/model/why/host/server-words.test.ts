/** Tests that sentences with several values put each in its place. */
import { expect, test } from 'vitest';
import { SERVER_WORDS } from './server-words.ts';

const VALUES = {
  subject: '16',
  other: '17',
  name: 'db',
  user: 'ada',
  database: 'shop',
  table: 'orders',
  path: '/conf',
  line: '3',
  message: 'bad',
  variable: 'USER',
  value: 'bob',
  source: 'data',
  client: 'web',
};

test.each([
  ['data-version', /written by version 16.*image's version 17/],
  ['config-file', /`\/conf` is invalid: `bad`/],
  ['config-line', /Line 3 of `\/conf`.*`bad`/],
  ['login-password', /`db` refused.*password for `ada`/],
  ['login-user', /`db` has no user named `ada`/],
  ['login-database', /`db` has no database named `shop`/],
  ['table-missing', /`db` has no table named `orders`/],
  ['configured-name', /`USER=bob`/],
  ['old-data', /`USER` applies.*`data` already had/],
  ['init-skipped', /`db` skipped.*`data` already had/],
  ['passwords-differ', /`USER` of `web` differs from `17` of `db`/],
] as const)('%s', (kind, sentence) => {
  expect(SERVER_WORDS[kind](VALUES)).toMatch(sentence);
});

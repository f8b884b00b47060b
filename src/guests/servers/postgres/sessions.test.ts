/**
 * What PostgreSQL 15 answered to the statements of courses, one after the other, each typed as `psql -c`. A line
 * that begins with `> ` is typed, the others are the answer.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sample } from '../../../testing/sample.ts';
import { DatabaseMachine } from '../testdata/database-machine.ts';

const folder = fileURLToPath(new URL('./testdata/sessions/', import.meta.url));

const typedIn = (text: string) =>
  text.split('\n').flatMap((line) => (line.startsWith('> ') ? [line.slice(2)] : []));

const SESSIONS = readdirSync(folder).filter((name) => !name.startsWith('.'));

test.each(sample(SESSIONS, 3))('%s', (name) => {
  const text = readFileSync(folder + name, 'utf8');
  const env = { PG_VERSION: '15.18-0+deb12u1' };
  const databases = ['postgres', 'template0', 'template1', 'lab'];
  const own = new DatabaseMachine('postgres', '/var/lib/postgresql/data', env, databases);
  const said = typedIn(text)
    .map((sql) => {
      const { out, err } = own.run('psql', ['-U', 'postgres', '-X', '-d', 'lab', '-c', sql]);
      return `> ${sql}\n${out}${err}`;
    })
    .join('');
  expect(said).toBe(text);
});

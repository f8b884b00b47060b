/**
 * What Redis 7 answered to the commands of courses, typed at one redis-cli each. A line that begins with `> ` is
 * typed, the others are the answer.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';

const folder = fileURLToPath(new URL('./testdata/sessions/', import.meta.url));

const typedIn = (text: string) =>
  text.split('\n').flatMap((line) => (line.startsWith('> ') ? [line.slice(2)] : []));

test.each(readdirSync(folder).filter((name) => !name.startsWith('.')))('%s', (name) => {
  const text = readFileSync(folder + name, 'utf8');
  const own = new DatabaseMachine('redis-server', '/data', { REDIS_VERSION: '7.0.15' }, []);
  // A quote that stays open is answered by the client alone, and tells where an answer ends.
  const lines = typedIn(text);
  const marked = lines.map((line) => `${line}\n"\n`).join('');
  const { out } = own.run('redis-cli', ['--no-raw'], marked);
  const answers = out.split('Invalid argument(s)\n');
  const said = lines.map((line, i) => `> ${line}\n${answers[i] ?? ''}`).join('');
  expect(said).toBe(text);
});

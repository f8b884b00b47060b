/** What people type at mongosh, as it shows the answers: a line after a prompt is typed. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';

const path = fileURLToPath(new URL('./testdata/lesson.txt', import.meta.url));

test('a lesson', () => {
  const text = readFileSync(path, 'utf8');
  const own = new DatabaseMachine('mongod', '/data/db', { MONGO_VERSION: '7.0.3', HOME: '/' }, []);
  const typed = [...text.matchAll(/^> (.*)$/gm)].map(([, line]) => line!);
  const { out } = own.run(
    'mongosh',
    ['--quiet'],
    typed.map((line) => `${line}\nprint('---')\n`).join(''),
  );
  const said = out.split(/(?:\w+> )*---\n/).map((part) => part.replace(/^\w+> /, ''));
  const shown = typed.map((line, i) => `> ${line}\n${said[i] ?? ''}`).join('');
  // Their time is that of the machine.
  const result = shown.replace(/[0-9a-f]{8}a1b2c3d4e5/g, '65f0c0dea1b2c3d4e5');
  expect(result).toBe(text);
});

test('says what is not simulated, and what it cannot reach', () => {
  const own = new DatabaseMachine('mongod', '/data/db', { HOME: '/' }, []);
  expect(own.run('mongosh', ['--eval', 'db.runCommand("ping").ok'])).toMatchObject({ out: '1\n' });
  expect(own.run('mongosh', ['--eval', 'rs.initiate()'])).toMatchObject({
    err: 'Error: not simulated: replica sets (rs.initiate)\n',
    code: 1,
  });
  expect(own.run('mongosh', ['--port', '1', '--eval', '1'])).toMatchObject({ code: 1 });
});

/** What PostgreSQL 15 and its psql answered: statements of a command line, scripts, and a dump. */
import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';
import { NO_PROTOCOL, takeMessage } from './protocol.ts';
import recorded from './testdata/psql.json' with { type: 'json' };
import scripts from './testdata/scripts.json' with { type: 'json' };

const machine = () =>
  new DatabaseMachine('postgres', '/var/lib/postgresql/data', { PG_VERSION: '15.5' }, ['postgres']);

test('psql says what the real one said', () => {
  const own = machine();
  const answers = recorded.map(({ sql }) => {
    const args = sql.split(' ;; ').flatMap((part) => ['-c', part]);
    return { sql, ...own.run('psql', ['-U', 'postgres', ...args]) };
  });
  expect(answers).toEqual(recorded);
});

test.each(scripts)('script: $name', ({ args, text, out, err, code }) => {
  const own = machine();
  own.write('/s.sql', text);
  own.run('psql', ['-U', 'postgres', '-c', 'create database lab']);
  const input = args.includes('-f') ? '' : text;
  const said = own.run('psql', ['-U', 'postgres', '-d', 'lab', ...args], input);
  expect(said).toEqual({ out, err, code });
});

test('blanks that are none, and what is no message', () => {
  const own = machine();
  const said = own.run('psql', ['-U', 'postgres'], '\\echo a\vb\u00a0c\n\\echo end\n');
  expect(said).toEqual({ out: 'a b\u00a0c\nend\n', err: '', code: 0 });
  const length = String.fromCharCode(255, 255, 255, 0);
  expect(takeMessage(`Q${length}`)?.message.type).toBe(NO_PROTOCOL);
  expect(takeMessage(length, true)?.message.type).toBe(NO_PROTOCOL);
});

test('results go into files, variables and statements', () => {
  const own = machine();
  const said = own.run(
    'psql',
    ['-U', 'postgres', '-At'],
    String.raw`
select 1 as one, 'x' as "two" \gset a_
\echo :a_one :'a_two'
select 'select ' || n from generate_series(1, 2) n \gexec
\if :a_one
  \echo yes
  \if off
    select 'never';
  \else
    select 'inner';
  \endif
\elif on
  \echo never
\else
  \i nowhere
\endif
\o /kept.txt
select 'in a file';
\o
select 'shown' \g
select 'also there' \g /other.txt
\! cat /kept.txt
select 1 where false \gset
`.replaceAll('\\\\', '\\'),
  );
  expect(said.out).toBe("1 'x'\n1\n2\nyes\ninner\nshown\n");
  expect(said.err).toContain('no rows returned for \\gset');
  const read = own.run('psql', ['-U', 'postgres', '-At'], '\\i /kept.txt\n');
  expect(read.err).toContain('in a file');
});

test('rules do something instead of a change, or along with it', () => {
  const own = machine();
  const { out, err } = own.run(
    'psql',
    ['-U', 'postgres', '-At'],
    `create table pets (id int, name text);
create table log (what text);
create rule keep as on delete to pets where old.id = 1 do instead nothing;
create rule noted as on insert to pets do also insert into log values ('new ' || new.name);
insert into pets values (1, 'cat'), (2, 'dog');
delete from pets;
select * from pets;
select * from log;
create view names as select name from pets;
create rule added as on insert to names do instead insert into pets values (3, new.name);
insert into names values ('eel');
select name from names order by 1;
drop rule keep on pets;
delete from pets;
select count(*) from pets;
`,
  );
  expect(err).toBe('');
  const rows = out.split('\n').filter((line) => /^[a-z\d]/.test(line));
  expect(rows).toEqual(['1|cat', 'new cat', 'new dog', 'cat', 'eel', '0']);
});

/** What MariaDB 10.11 and its client answered: scripts, mistakes, and a dump. */
import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';
import scripts from './testdata/scripts.json' with { type: 'json' };

test.each(scripts)('script: $name', ({ args, text, out, err, code }) => {
  const env = { MARIADB_VERSION: '1:10.11.19+maria~deb12' };
  const own = new DatabaseMachine('mysqld', '/var/lib/mysql', env, ['mysql']);
  own.run('mysql', ['-e', 'create database lab']);
  expect(own.run('mysql', [...args, 'lab'], text)).toEqual({ out, err, code });
});

test('sums of sums, and variables that are set on the way', () => {
  const own = new DatabaseMachine('mysqld', '/var/lib/mysql', {}, ['mysql', 'lab']);
  const text = `create table s (y int, p varchar(9), n int);
insert into s values (2001,'b',1),(2000,'b',5),(2000,'a',2),(2000,'a',3);
select y, p, sum(n) from s group by y, p with rollup;
set @n := 0;
select @n := @n + 1 as i, p from s order by n limit 2;
select p, (@r := @r + n) as total from s, (select @r := 0) as start order by n;
select @r;`;
  expect(own.run('mysql', ['-N', 'lab'], text).out).toBe(
    `2000	a	5
2000	b	5
2000	NULL	10
2001	b	1
2001	NULL	1
NULL	NULL	11
1	b
2	a
b	1
a	3
a	6
b	11
11
`,
  );
});

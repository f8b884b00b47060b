import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';
import { pgDump, pgDumpAll } from './dump-programs.ts';
import { pgRestore } from './restore.ts';
import scripts from './testdata/scripts.json' with { type: 'json' };

const VERSION = '15.18-0+deb12u1';
const PROGRAMS = [
  ['pg_dump', pgDump],
  ['pg_dumpall', pgDumpAll],
  ['pg_restore', pgRestore],
] as const;
const machine = () =>
  new DatabaseMachine(
    'postgres',
    '/var/lib/postgresql/data',
    { PG_VERSION: VERSION },
    ['postgres'],
    PROGRAMS,
  );

/** Keys are made anew for each dump. */
const plain = (text: string) => text.replace(/restrict \w+/g, 'restrict KEY');

/** Recorded texts begin with a dump of the real program, and go on with questions. */
function recorded(name: string): string {
  const { text } = scripts.find((script) => script.name === name)!;
  const end = text.indexOf('\\unrestrict');
  return text.slice(0, text.indexOf('\n', end) + 2);
}

test.each([
  ['a dump', []],
  ['a dump of inserts', ['--inserts', '--no-owner']],
])('%s is dumped again as the real program wrote it', (name, args) => {
  const own = machine();
  const dump = recorded(name);
  own.run('psql', ['-U', 'postgres', '-q'], dump);
  const said = own.run('pg_dump', ['-U', 'postgres', ...args]);
  expect(said.err).toBe('');
  expect(plain(said.out)).toBe(plain(dump));
});

const MORE = `
create schema sales;
create table sales.regions (id int generated always as identity primary key, name text unique);
create table parts (id bigint, made date not null) partition by range (made);
create table parts_old partition of parts for values from ('2020-01-01') to ('2021-01-01');
create table logs (note text, size int default 3, twice int generated always as (size * 2) stored);
create function noted() returns trigger language plpgsql as
  $$ begin new.note := upper(new.note); return new; end $$;
create trigger note before insert on logs for each row execute function noted();
create unique index on logs (lower(note)) where size > 1;
create materialized view a_sum as select size, count(*) as how_many from logs group by size;
create view a_view as select * from z_view;
`.replace(
  'create view a_view',
  'create view z_view as select name from sales.regions;\ncreate view a_view',
);

test('what a dump holds is the same when it was read in', () => {
  const own = machine();
  own.run('psql', ['-U', 'postgres', '-q', '-c', 'create database copy']);
  const made = own.run('psql', ['-U', 'postgres', '-q', '-v', 'ON_ERROR_STOP=1'], MORE);
  expect(made).toEqual({ out: '', err: '', code: 0 });
  own.run('psql', ['-U', 'postgres', '-q', '-c', "insert into logs values ('x'), (null)"]);
  own.run('psql', ['-U', 'postgres', '-q', '-c', "insert into parts values (1, '2020-05-05')"]);
  own.run('psql', ['-U', 'postgres', '-q', '-c', "insert into sales.regions (name) values ('N')"]);
  const first = own.run('pg_dump', ['-U', 'postgres', '-Fc', '-f', '/own.dump']);
  expect(first).toEqual({ out: '', err: '', code: 0 });
  const read = own.run('pg_restore', ['-U', 'postgres', '-d', 'copy', '/own.dump']);
  expect(read).toEqual({ out: '', err: '', code: 0 });
  const [before, after] = ['postgres', 'copy'].map(
    (name) => own.run('pg_dump', ['-U', 'postgres', name]).out,
  );
  expect(plain(after!)).toBe(plain(before!));
  expect(before).toContain('X\t3');
});

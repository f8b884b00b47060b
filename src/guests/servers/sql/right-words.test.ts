/** What the real servers read is read here too, or is not simulated; it is never a syntax error. */
import { expect, test } from 'vitest';
import { SqlError } from './errors.ts';
import type { Dialect } from './lexeme.ts';
import { parseStatement } from './parser.ts';

const RIGHT = {
  mysql: `
insert into t (id) values (1) as n on duplicate key update a=n.a
insert low_priority into t values (1)
insert into t partition (p0) values (1)
insert into t table u
insert into t value (1)
select sql_calc_found_rows a from t
select sql_no_cache a from t
select high_priority straight_join a from t
select distinctrow a from t
select a from t use index (i)
select a from t force index (i) where a=1
select a from t ignore index (i)
select a from t straight_join u
select a from t group by a with rollup
select a from t into outfile '/tmp/a'
select a into @x from t
select a from t for update skip locked
select a from t lock in share mode
select a from t limit 1, 2
select binary 'a', _utf8mb4'a', n'a', b'1', 0x1f, 'a' collate utf8mb4_bin
select convert('a' using utf8), convert(1, char), cast(1 as unsigned integer), cast(1 as signed)
select 1 xor 0, 5 mod 2, !1, 1 && 1, 'a' rlike 'a', 'a' sounds like 'a'
select 1 member of ('[1]')
select timestampdiff(day, now(), now()), extract(year_month from now()), now() + interval '1:1' hour_minute
select trim(leading 'a' from 'ab'), position('a' in 'a'), substring('ab' from 1 for 1), char(65 using utf8)
select * from json_table('[1]', '$[*]' columns (a int path '$')) j
select @a := 1
values row(1,2)
table t
alter table t change a b int after id
alter table t change column a b int first
alter table t modify a int not null after id
alter table t add column c int after a, algorithm=inplace, lock=none
alter table t add unique key k (a), add index (a)
alter table t drop index k, drop primary key, drop foreign key f
alter table t auto_increment = 5
alter table t engine=InnoDB
alter table t convert to character set utf8mb4
alter table t disable keys
alter table t alter a set default 1
alter table t rename index a to b
alter table t add (x int, y int)
alter database d character set utf8
alter user 'a'@'%' identified with mysql_native_password by 'x' password expire never
create table x (a int zerofill, b set('a'), c year, d bit(1), e int as (a+1) stored, f point, g int invisible, h datetime(6), i double precision, key (a) using btree) partition by hash(a)
create table y like t
create temporary table z select * from t
create unique index i using btree on t (a(5) desc)
create algorithm=merge definer=\`root\`@\`%\` sql security definer view v as select 1 with check option
create user if not exists a@localhost identified by 'x' require ssl with max_user_connections 1
drop index i on t
drop temporary table if exists z
delete t from t join u on t.a=u.a
delete from t order by a limit 1
delete ignore from t using t, u
update t join u on t.a=u.a set t.a=1
update ignore t set a=1 order by a limit 1
update t, u set t.a=1
load data local infile 'a' into table t fields terminated by ','
start slave
start replica
stop slave
start group_replication
start transaction with consistent snapshot
start transaction read only
reset master
set global max_connections=5
set session transaction isolation level read committed
set names utf8mb4 collate utf8mb4_bin
set character set utf8
set password for a@localhost = 'x'
set default role all to a@localhost
set persist a=1
show slave status
show full columns from t
show table status like 't'
show engine innodb status
show index from t
show binary logs
show warnings limit 1
show full tables where Table_type='VIEW'
describe t a
explain format=json select 1
explain analyze select 1
analyze table t
check table t
kill query 5
do sleep(0)
prepare s from 'select 1'
grant replication slave on *.* to a@localhost with grant option
revoke all privileges, grant option from a@localhost
rename user a@localhost to b@localhost
truncate t
flush tables with read lock
commit and chain
rollback work
begin work
xa start 'a'
`,
  postgres: `
select a from t for no key update nowait
select a from only t
select a into temp u2 from t
select a from t order by a using <
select * from t cross join lateral generate_series(1,2) with ordinality g(n,o)
select * from t group by grouping sets ((a),()), cube(id)
select sum(a) over (rows between 1 preceding and current row exclude ties) from t
select a from t offset 1 rows fetch next 1 rows with ties
select 'a' collate "C", U&'a', E'a', B'1', interval '1' day to hour, 'a' ilike any(array['a']), 1 isnull
select overlay('a' placing 'b' from 1), xmlelement(name a)
select (row(1,2)).*, (array[1])[1:1], f(a => 1)
select '{}'::jsonb ? 'a', '{}'::jsonb #>> '{a}', '{}'::jsonb @? '$', |/ 4
with x as materialized (delete from t returning *) select * from x
insert into t overriding system value values (1,1) on conflict on constraint k do nothing
insert into t default values
update only t set (a,id) = (1,2) from u where current of c
delete from t using u where t.a=u.a
create unlogged table x (like t including all, exclude using gist (a with =))
create table x (a int) inherits (u) with (fillfactor=70) tablespace pg_default
create temp table y (a int) on commit drop
create table z (a int references t deferrable initially deferred)
create table z (b int generated always as (a*2) stored, unique nulls not distinct (a))
create index concurrently if not exists i on t using gin (a jsonb_path_ops) include (id) where a > 1
create sequence s as int increment by 2 no cycle owned by t.a
create database d with owner postgres template template0 encoding 'UTF8' connection limit 5
create role r with login replication password 'x' valid until 'infinity' in role postgres
create function g(variadic a int[], out b int) returns setof int language sql immutable security definer as 'select 1'
create procedure pr() language sql as 'select 1'
alter table t alter a type bigint using a::bigint, alter a set statistics 5
alter table t add constraint c check (a>0) not valid
alter table t validate constraint c
alter table t set schema public
alter table t replica identity full
alter table t disable trigger all
alter table t alter a add generated by default as identity
alter system set a = 1
alter type m add value 'x'
alter role postgres set search_path = a
begin isolation level serializable read only deferrable
set constraints all deferred
set local role postgres
set time zone 'UTC'
reset all
discard all
truncate t restart identity cascade
copy (select 1) to stdout with (format csv, header)
explain (analyze, buffers, format json) select 1
vacuum (full, verbose) t
reassign owned by a to b
grant select (a) on t to public
grant all on all sequences in schema public to postgres
drop owned by a
import foreign schema a from server b into c
`,
};

function isMistake(text: string, dialect: Dialect): boolean {
  try {
    parseStatement(text, dialect);
    return false;
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    return error.kind === 'syntax';
  }
}

test.each(['mysql', 'postgres'] as const)('%s calls no right statement a mistake', (dialect) => {
  const statements = RIGHT[dialect].trim().split('\n');
  expect(statements.filter((text) => isMistake(text, dialect))).toEqual([]);
  for (const wrong of ['selec 1', 'select a from t where', 'insert into t (a) (1)'])
    expect(isMistake(wrong, dialect)).toBe(true);
});

/** Whatever is typed, a statement is carried out or refused; nothing else comes of it. */
import { fc } from '../../../testing/properties.ts';
import { expect, test } from 'vitest';
import { EMPTY_DATABASE, type Database } from './database.ts';
import { SqlError } from './errors.ts';
import { execute } from './execute.ts';
import type { Dialect } from './lexeme.ts';
import { splitStatements } from './lexer.ts';
import { parseStatement } from './parser.ts';
import type { Surroundings } from './work.ts';

const WORDS =
  "select insert into update delete from t u where a b = < ( ) , ; * 1 2.5 'x' null not and or in as is " +
  'group by order limit count sum values set create table drop if exists int text primary key join on using ' +
  'returning - / % || between like constructor __proto__ distinct having case when then else end union all ' +
  'with recursive cast interval date :: [ ] array any over partition row_number generate_series alter add column ' +
  'references check default view index 10000000000 repeat lpad offset e\' $$ ` " # -- /* */ @@sql_mode @x := ~ ! & ^ ' +
  'now extract year coalesce max min avg string_agg rename to begin rollback truncate replace ignore left right 1e300 -1 0 1.5 ^ %';

const around = (dialect: Dialect): Surroundings => ({
  dialect,
  now: '2026-01-15 09:00:00',
  user: 'u',
  database: 'd',
  version: 'v',
  collation: 'dictionary',
  variables: {},
  seed: 1,
});

function begin(dialect: Dialect): Database {
  let database = EMPTY_DATABASE;
  for (const text of [
    'create table t (a int primary key, b text)',
    "insert into t values (1, 'x'), (2, null)",
  ])
    ({ database } = execute(database, parseStatement(text, dialect), around(dialect)));
  return database;
}

function run(typed: string, dialect: Dialect): void {
  let database = begin(dialect);
  for (const part of splitStatements(typed, dialect)) {
    try {
      ({ database } = execute(database, parseStatement(part.text, dialect), around(dialect)));
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
    }
  }
  expect(Object.getPrototypeOf(database.tables)).toBe(Object.prototype);
}

const RUNS = Number(process.env['FUZZ_RUNS'] ?? 300);

test.each(['postgres', 'mysql', 'sqlite'] as const)('random statements of %s', async (dialect) => {
  const text = fc
    .array(fc.constantFrom(...WORDS.split(' ')), { maxLength: 16 })
    .map((words) => words.join(' '));
  const typed = fc.oneof(
    text,
    text.map((rest) => `select ${rest}`),
    text.map((rest) => `select a from t where ${rest}`),
    fc.string({ unit: 'binary', maxLength: 40 }),
  );
  const seed = process.env['FUZZ_SEED'];
  await fc.assert(
    fc.property(typed, (one) => run(one, dialect)),
    { numRuns: RUNS, ...(seed !== undefined && { seed: Number(seed) }) },
  );
});

const deep = (count: number) => [
  `select ${'('.repeat(count)}`,
  `select ${'- '.repeat(count)}1`,
  `select ${'1 + '.repeat(count)}1`,
  `select ${'not '.repeat(count)}true`,
  `select ${'case when true then '.repeat(count)}1`,
  `select ${'(select '.repeat(count)}1`,
  `select ${'abs('.repeat(count)}1${')'.repeat(count)}`,
  `select 1 ${'union select 1 '.repeat(count)}`,
  `select * from t ${'cross join t '.repeat(count)}`,
  `${'explain '.repeat(count)}select 1`,
];

test.each(['postgres', 'mysql', 'sqlite'] as const)('deep statements of %s', (dialect) => {
  for (const count of [150, 5000]) for (const text of deep(count)) run(text, dialect);
});

/** What PostgreSQL says of itself, and its sequences. */
import { LOCK_FUNCTIONS } from './advisory-locks.ts';
import { entry, withEntry } from './database.ts';
import { instantOf } from './dates.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { ofTexts, type Functions, type SqlFunction } from './function-kinds.ts';
import { indexDefinition, indexes } from './information-schema.ts';
import { oidOf } from './oids.ts';
import { sizeOfRelation, type Part } from './relation-size.ts';
import type { SqlValue } from './statements.ts';
import { shownText, textOf } from './text-of.ts';
import type { Work } from './work.ts';

const bare = (name: string) => name.replace(/^public\./, '').replaceAll('"', '');

function sequenceNamed(work: Work, given: string) {
  const name = bare(given);
  const sequence = entry(work.database.sequences, name);
  if (!sequence) throw new SqlError('no-table', name, { at: -1 });
  return { name, sequence };
}

export function nextValue(work: Work, given: string): number {
  const { name, sequence } = sequenceNamed(work, given);
  const { next, step, least = 1, most = Infinity, cycles = false } = sequence;
  let value = next;
  if (value > most || value < least) {
    const [word, limit] = value > most ? ['maximum', most] : ['minimum', least];
    if (!cycles)
      throw said('2200H', `nextval: reached ${word} value of sequence "${name}" (${limit})`);
    value = value > most ? least : most;
  }
  const gone = { ...sequence, next: value + step, last: value };
  work.database = { ...work.database, sequences: withEntry(work.database.sequences, name, gone) };
  work.given.set(name, value);
  return value;
}

function setValue(
  [given = null, value = 0, isCalled = true]: readonly SqlValue[],
  work: Work,
): SqlValue {
  const { name, sequence } = sequenceNamed(work, textOf(given));
  const last = Number(value);
  const { least = 1, most = Infinity } = sequence;
  if (last < least || last > most)
    throw said(
      '22003',
      `setval: value ${last} is out of bounds for sequence "${name}" (${least}..${most === Infinity ? '9223372036854775807' : most})`,
    );
  const next = isCalled === true ? last + sequence.step : last;
  const set = { ...sequence, next, last: isCalled === true ? last : null };
  work.database = { ...work.database, sequences: withEntry(work.database.sequences, name, set) };
  if (isCalled === true) work.given.set(name, last);
  return last;
}

/** Random, but for the hexadecimal digits that `prefix` gives. */
const uuidOf = (prefix = (_work: Work) => ''): SqlFunction => ({
  args: [0, 0],
  type: 'uuid',
  run(_, work) {
    const digits = Array.from({ length: 32 }, () => Math.floor(work.random() * 16).toString(16));
    digits[12] = '4';
    digits[16] = '89ab'[Math.floor(work.random() * 4)]!;
    const fixed = prefix(work).split('');
    digits.splice(0, fixed.length, ...fixed);
    return digits.join('').replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, '$1-$2-$3-$4-$5');
  },
});
const uuid = uuidOf();

/** Milliseconds and their fraction. A count follows, so that the values of one statement ascend too. */
function timePrefix(work: Work): string {
  const us = instantOf(work.around.now)!;
  const hex = (value: number, length: number) =>
    Math.floor(value).toString(16).padStart(length, '0');
  return `${hex(us / 1000, 12)}7${hex((us % 1000) * 4.096, 3)}8${hex(work.uuids++, 5)}`;
}

/** Whether the server is older than one of these functions. */
export const isTooNew = (name: string, { around }: Work): boolean =>
  /^uuidv[47]$/.test(name) && Number(/\d+/.exec(around.version)) < 18;

const own = (run: (work: Work) => SqlValue, type = 'text'): SqlFunction => ({
  args: [0, 0],
  type,
  run: (_: readonly SqlValue[], work: Work) => run(work),
});

/** `1234 kB`: halves are rounded up, and a unit is left only at ten thousand of it. */
export function prettySize(given: number): string {
  const units = ['bytes', 'kB', 'MB', 'GB', 'TB', 'PB'];
  const sign = given < 0 ? -1 : 1;
  let value = Math.abs(given);
  let at = 0;
  while (value >= 10_240 && at < units.length - 1) [value, at] = [value / 1024, at + 1];
  return `${sign * Math.round(value)} ${units[at]}`;
}

const size = (part: Part): SqlFunction => ({
  args: [1, 2],
  type: 'bigint',
  run: ([name = null], { database }) => sizeOfRelation(bare(textOf(name)), part, database),
});

const yes: SqlFunction = { args: [1, 3], type: 'boolean', run: () => true };
const noText: SqlFunction = { args: [1, 3], type: 'text', run: () => null };

export const SYSTEM_FUNCTIONS: Functions = {
  nextval: {
    args: [1, 1],
    type: 'bigint',
    run: ([name = null], work) => nextValue(work, textOf(name)),
  },
  setval: { args: [2, 3], type: 'bigint', run: setValue },
  currval: {
    args: [1, 1],
    type: 'bigint',
    run([given = null], work) {
      const { name } = sequenceNamed(work, textOf(given));
      const last = work.given.get(name);
      if (last !== undefined) return last;
      throw said('55000', `currval of sequence "${name}" is not yet defined in this session`);
    },
  },
  lastval: own((work) => {
    const last = [...work.given.values()].at(-1);
    if (last !== undefined) return last;
    throw said('55000', 'lastval is not yet defined in this session');
  }, 'bigint'),
  pg_get_serial_sequence: ofTexts(2, 2, ([table = '', column = ''], work) => {
    const found = Object.entries(work.database.sequences).find(
      ([, sequence]) => sequence.owner === `${bare(table)}.${column}`,
    );
    return found ? `public.${found[0]}` : null;
  }),
  ...LOCK_FUNCTIONS,
  set_config: ofTexts(3, 3, ([name = '', value = ''], work) => {
    // Dumps empty the search path. They name every schema, so they don't depend on that.
    if (name !== 'search_path' || value !== '') work.set.set(name.toLowerCase(), value);
    return value;
  }),
  current_setting: {
    args: [1, 2],
    type: 'text',
    run([given = null, isOptional], { set, around }) {
      const name = textOf(given);
      const value = set.get(name.toLowerCase()) ?? around.setting?.(name) ?? null;
      if (value !== null || isOptional === true) return value;
      throw said('42704', `unrecognized configuration parameter "${name}"`);
    },
  },
  pg_get_indexdef: ofTexts(1, 1, ([oid], { database }) => {
    const found = indexes(database).find(
      ({ index }) => index.name === oid || oidOf(index.name, database) === Number(oid),
    );
    return found ? indexDefinition(found.table, found.index) : null;
  }),
  current_schema: own(() => 'public'),
  current_schemas: {
    args: [1, 1],
    type: 'name[]',
    run: ([all]) => (all === true ? '{pg_catalog,public}' : '{public}'),
  },
  current_role: own((work) => work.around.user),
  pg_typeof: {
    args: [1, 1],
    type: 'regtype',
    takesNull: true,
    run: (_, __, [type = '']) => type.replace(/\(.*\)/, ''),
  },
  gen_random_uuid: uuid,
  uuid_generate_v4: uuid,
  uuidv4: uuid,
  uuidv7: uuidOf(timePrefix),
  pg_size_pretty: ofTexts(1, 1, ([bytes]) => prettySize(Number(bytes))),
  pg_relation_size: size('main'),
  pg_table_size: size('table'),
  pg_indexes_size: size('indexes'),
  pg_total_relation_size: size('all'),
  pg_database_size: { args: [1, 1], type: 'bigint', run: () => 7_672_611 },
  pg_backend_pid: own(() => 68, 'integer'),
  pg_is_in_recovery: own(() => false, 'boolean'),
  pg_postmaster_start_time: own((work) => `${work.around.now}+00`, 'timestamp with time zone'),
  pg_table_is_visible: yes,
  pg_type_is_visible: yes,
  has_table_privilege: yes,
  has_schema_privilege: yes,
  has_database_privilege: yes,
  obj_description: noText,
  col_description: noText,
  shobj_description: noText,
  to_regclass: ofTexts(
    1,
    1,
    ([name = ''], { database }) =>
      [database.tables, database.views, database.sequences].some((all) =>
        Object.hasOwn(all, bare(name)),
      )
        ? bare(name)
        : null,
    'regclass',
  ),
  format_type: noText,
  pg_get_userbyid: ofTexts(1, 1, () => 'postgres'),
  txid_current: own(() => 734, 'bigint'),
  num_nulls: {
    args: [1, 100],
    type: 'integer',
    takesNull: true,
    run: (args) => args.filter((arg) => arg === null).length,
  },
  num_nonnulls: {
    args: [1, 100],
    type: 'integer',
    takesNull: true,
    run: (args) => args.filter((arg) => arg !== null).length,
  },
  concat: {
    args: [1, 100],
    type: 'text',
    takesNull: true,
    run(args, work, types) {
      const texts = args.map((arg, i) => shownText(arg, types[i]!));
      work.write(texts.reduce((sum, text) => sum + text.length, 0));
      return texts.join('');
    },
  },
  pg_sleep: {
    args: [1, 1],
    type: 'void',
    run: ([seconds = 0], work) => {
      if (!(Number(seconds) >= 0)) throw notSimulated('pg_sleep with a negative duration');
      work.sleep(Number(seconds));
      return '';
    },
  },
};

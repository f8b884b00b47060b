/** The native part of sqlite3: databases of the SQL engine that the servers share, by their numbers. */
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { splitStatements, tokensOf } from '../../servers/sql/lexer.ts';
import {
  EMPTY_SQLITE,
  parametersOf,
  runSqlite,
  type Parameter,
  type SqliteState,
} from '../../servers/sql/sqlite-run.ts';
import { blobOf, bytesOfBlob, isBlob } from '../../servers/sql/sqlite-values.ts';
import type { SqlValue } from '../../servers/sql/statements.ts';
import { timeText } from '../../servers/time-text.ts';
import { natives } from '../builtins.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { int, float, PyFloat, PyList, PyTuple, tuple, type Native, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

/** As every file of SQLite begins; what follows is the engine's own data. */
const MAGIC = 'SQLite format 3\0';

function databasesOf(vm: Vm): Map<number, SqliteState> {
  let found = vm.held.get('sqlite') as Map<number, SqliteState> | undefined;
  if (!found) vm.held.set('sqlite', (found = new Map()));
  return found;
}
const stateOf = (vm: Vm, id: Value | undefined) => databasesOf(vm).get(id as number)!;
/** Frozen, so that copies of the machine share it: the engine never changes data in place. */
const keep = (vm: Vm, id: Value | undefined, state: SqliteState) =>
  void databasesOf(vm).set(id as number, Object.freeze(state));

/** Temporary tables are the connection's own; the others are in the file. */
const ofKind = ({ tables }: SqliteState['database'], isTemporary: boolean) =>
  Object.fromEntries(
    Object.entries(tables).filter(([, table]) => (table.session !== undefined) === isTemporary),
  );

function parameterOf(value: Value): Parameter | undefined {
  if (value === null) return { value, type: 'unknown' };
  if (typeof value === 'boolean') return { value: Number(value), type: 'bigint' };
  if (typeof value === 'number') return { value, type: 'bigint' };
  if (typeof value === 'bigint') return { value: String(value), type: 'bigint' };
  if (typeof value === 'string') return { value, type: 'text' };
  if (value instanceof PyFloat)
    return { value: Number.isNaN(value.value) ? null : value.value, type: 'double precision' };
  return value instanceof Uint8Array ? { value: blobOf(value), type: 'unknown' } : undefined;
}

const isTooLarge = ({ value, type }: Parameter) =>
  type === 'bigint' &&
  typeof value === 'string' &&
  BigInt.asIntN(64, BigInt(value)) !== BigInt(value);

function shown(value: SqlValue, type: string): Value {
  if (value === null) return value;
  if (typeof value === 'boolean') return Number(value);
  if (typeof value === 'string') {
    if (isBlob(value)) return bytesOfBlob(value);
    return type === 'bigint' && /^-?\d{16,19}$/.test(value) ? int(BigInt(value)) : value;
  }
  // What is more than 64 bits hold became a floating number.
  const isReal =
    /^(real|double precision)$/.test(type) ||
    !Number.isInteger(value) ||
    Math.abs(value) >= 2 ** 63;
  return isReal ? float(value) : Number.isSafeInteger(value) ? value : int(BigInt(value));
}

/** Texts that were looked at already, which programs repeat. */
const LOOKED = new Map<string, PyTuple>();
const LOOKED_MAX = 200;

const FUNCTIONS: Record<string, Native> = {
  /** A database from the bytes of its file; None for what is none. */
  load(vm, [id, data]) {
    const bytes = data as Uint8Array;
    if (bytes.length === 0) {
      keep(vm, id, EMPTY_SQLITE);
      return true;
    }
    const text = decodeUtf8(bytes);
    if (!text.startsWith(MAGIC)) return null;
    try {
      const database = JSON.parse(text.slice(MAGIC.length)) as SqliteState['database'];
      const before = databasesOf(vm).get(id as number) ?? EMPTY_SQLITE;
      const tables = { ...database.tables, ...ofKind(before.database, true) };
      const whole = { ...EMPTY_SQLITE.database, ...database, tables };
      keep(vm, id, { ...before, database: whole });
      return true;
    } catch {
      return false;
    }
  },
  dump(vm, [id]) {
    const { database } = stateOf(vm, id);
    return encodeUtf8(MAGIC + JSON.stringify({ ...database, tables: ofKind(database, false) }));
  },
  /** Whether anything was ever made in it. */
  holds: (vm, [id]) => stateOf(vm, id).database !== EMPTY_SQLITE.database,
  /** Keeps what is there under another number: the way back of a transaction. */
  copy(vm, [from, to]) {
    keep(vm, to, stateOf(vm, from));
    return null;
  },
  drop(vm, [id]) {
    databasesOf(vm).delete(id as number);
    return null;
  },
  /** How many statements there are, the first words of the first one, and its parameters. */
  look(_vm, [text]) {
    const known = LOOKED.get(text as string);
    if (known) return known;
    const parts = splitStatements(text as string, 'sqlite');
    const first = parts[0]?.text ?? '';
    const words = tokensOf(first, 'sqlite')
      .filter(({ kind }) => kind === 'word' || kind === 'name')
      .slice(0, 4)
      .map((token) => token.name.toUpperCase());
    const found = tuple(parts.length, new PyTuple(words), new PyTuple(parametersOf(first)));
    if (LOOKED.size >= LOOKED_MAX) LOOKED.clear();
    LOOKED.set(text as string, found);
    return found;
  },
  split: (_vm, [text]) =>
    new PyList(splitStatements(text as string, 'sqlite').map((part) => part.text)),
  /** Columns, rows, how many changed, the last rowid, declared types; or the exception's name and text. */
  run(vm, [id, text, names, values, now, seed, counts]) {
    const parameters = new Map<string, Parameter>();
    for (const [i, name] of (names as PyTuple).items.entries()) {
      const parameter = parameterOf((values as PyList | PyTuple).items[i]!);
      if (!parameter) return tuple('binding', i);
      if (isTooLarge(parameter)) return tuple('overflow', i);
      parameters.set(name as string, parameter);
    }
    const done = runSqlite(stateOf(vm, id), text as string, parameters, {
      now: timeText((now as PyFloat).value * 1e6),
      seed: seed as number,
      counts: (counts as PyTuple).items as [number, number, number],
    });
    if (!('state' in done)) return tuple(done.type, done.text);
    keep(vm, id, done.state);
    const { result, changed, rowid = null } = done;
    if (!result) return tuple(null, null, changed, rowid);
    const types = result.columns.map((column) => column.type);
    const rows = result.rows.map((row) => new PyTuple(row.map((own, i) => shown(own, types[i]!))));
    const columns = new PyTuple(result.columns.map((column) => column.name));
    const declared = result.columns.map((column) => column.declared ?? null);
    return tuple(columns, new PyList(rows), changed, rowid, new PyTuple(declared));
  },
};
NATIVE_MODULES.set('_sqlite', () => new Map<string, Value>(natives(FUNCTIONS)));

/**
 * Carries statements out on a database of plain data, which is never changed in place. Each statement is a
 * transaction.
 */
import { alterTable } from './alter-table.ts';
import { changeRows } from './change-rows.ts';
import { valuesOfDomain } from './domains.ts';
import { createTable, isTaken } from './define-table.ts';
import {
  entry,
  keyOf,
  tableNamed,
  withEntry,
  withSequences,
  withTable,
  type Database,
} from './database.ts';
import { drop } from './drop.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { explained } from './explain.ts';
import {
  alterEnum,
  comment,
  createExtension,
  createIndex,
  createView,
  refreshView,
  skipped,
} from './objects.ts';
import { outermost, runQuery, withCommon } from './query.ts';
import { alterObject } from './rename-object.ts';
import { callProcedure, createRoutine, dropRoutine, routineHooks, runBlock } from './routines.ts';
import type { Plan, ResultSet } from './scope.ts';
import { alterSequence, newSequence, restartSequences } from './sequences.ts';
import type { Of, SqlValue, Statement, TableName } from './statements.ts';
import { createRule, dropRule } from './rules.ts';
import { createTrigger, dropTrigger } from './triggers.ts';
import { Work, type Notice, type Surroundings } from './work.ts';

export type { Notice } from './work.ts';

export interface Outcome {
  readonly database: Database;
  /** `INSERT 0 1`, as PostgreSQL names it. */
  readonly tag: string;
  readonly changed: number;
  readonly result?: ResultSet;
  /** What is said beside the result. */
  readonly notices?: readonly Notice[];
  readonly id?: number;
  /** What sequences gave, and how long it takes. */
  readonly given?: readonly (readonly [string, number])[];
  readonly sleptUs?: number;
  readonly advisory?: Pick<Work, 'locks' | 'waitsFor'>;
  /** Variables that the statement has set on its way. */
  readonly variables?: Readonly<Record<string, SqlValue>>;
}

/** A statement that failed leaves nothing behind but numbers that were given. */
export interface FailedStatement {
  readonly error: SqlError;
  readonly database: Database;
  readonly notices: readonly Notice[];
}

export function execute(
  begun: Database,
  statement: Statement,
  around: Surroundings,
): Outcome | FailedStatement {
  const work = newWork(begun, around);
  try {
    const outcome = carryOut(statement, work);
    const notices = [...work.notices, ...(outcome.notices ?? [])];
    const { sleptUs, set, locks, waitsFor } = work;
    return {
      ...outcome,
      notices,
      given: [...work.given],
      advisory: { locks, waitsFor },
      ...(sleptUs > 0 && { sleptUs }),
      ...(set.size > 0 && { variables: Object.fromEntries(set) }),
    };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    const { notices } = work;
    return { error, database: withSequences(begun, work.database), notices };
  }
}

/** With what lies above expressions: functions that somebody made, and statements in them. */
export function newWork(database: Database, around: Surroundings): Work {
  const work = new Work(database, around);
  work.hooks = {
    ...routineHooks(work, (statement) => carryOut(statement, work)),
    checkDomain: (type, value) => valuesOfDomain(type, value, work),
    carryOut(statement, common) {
      const outside = work.common;
      work.common = common;
      const { result } = carryOut(statement, work);
      work.common = outside;
      return result;
    },
  };
  return work;
}

type Carried = Omit<Outcome, 'given' | 'sleptUs' | 'variables'>;

function carryOut(statement: Statement, work: Work): Carried {
  const done = (tag: string, changed = 0, more: Partial<Outcome> = {}): Carried => ({
    database: work.database,
    tag,
    changed,
    ...more,
  });
  switch (statement.kind) {
    case 'select': {
      const result = runQuery(statement.query, work);
      return done(`SELECT ${result.rows.length}`, result.rows.length, { result });
    }
    case 'insert':
    case 'update':
    case 'delete':
      return changed(statement, work);
    case 'create-table': {
      refuseSchema(statement.table, work);
      const isNew = createTable(statement, work);
      const { name } = statement.table;
      const notices = isNew ? [] : skipped('relation', name);
      const rows = entry(work.database.tables, keyOf(statement.table))?.rows.length ?? 0;
      if (isNew) own(work, keyOf(statement.table));
      const isFilled = statement.query && isNew && statement.isEmpty !== true;
      const isEmpty = statement.query && isNew && !isFilled;
      const tag = isFilled ? `SELECT ${rows}` : isEmpty ? 'CREATE TABLE AS' : 'CREATE TABLE';
      return done(tag, 0, { notices });
    }
    case 'alter-table':
      refuseOthers([statement.table], work);
      alterTable(statement, work);
      return done('ALTER TABLE');
    case 'truncate':
      return done('TRUNCATE TABLE', 0, { notices: truncate(statement, work) });
    case 'drop': {
      if (statement.what === 'TABLE') refuseOthers(statement.names, work);
      const notices = drop(statement, work);
      return done(`DROP ${statement.what}`, 0, { notices });
    }
    case 'plain':
      return done(statement.tag);
    case 'explain': {
      const isRun = statement.options?.['analyze'] === 'on';
      const begun = work.database;
      const count = isRun ? carryOut(statement.statement, work).changed : undefined;
      const result = explained(statement, work, begun, count);
      return done('EXPLAIN', 0, { result });
    }
    default:
      return carryOutOther(statement, work);
  }
}

/** INSERT, UPDATE and DELETE, with what WITH names before them. */
function changed(statement: Of<'insert' | 'update' | 'delete'>, work: Work): Carried {
  const outside = work.common;
  let common: ReadonlyMap<string, Plan> = outside;
  for (const table of statement.with ?? [])
    common = withCommon(table, { ...outermost(work), common });
  work.common = common;
  const { count, result, id } = changeRows(statement, work);
  work.common = outside;
  const word = statement.kind.toUpperCase();
  return {
    database: work.database,
    changed: count,
    tag: statement.kind === 'insert' ? `INSERT 0 ${count}` : `${word} ${count}`,
    ...(result && { result }),
    ...(id !== undefined && { id }),
  };
}

function refuseSchema({ schema = 'public', at }: TableName, { around }: Work): void {
  if (!schema.startsWith('pg_temp_')) around.check?.('CREATE', 'schema', schema, at);
}

function refuseOthers(names: readonly TableName[], { around, database }: Work): void {
  for (const name of names)
    if (Object.hasOwn(database.tables, keyOf(name))) around.check?.('OWNER', 'table', keyOf(name));
}

/** Whoever makes an object owns it. */
function own(work: Work, name: string): void {
  const { user, isSuper = true } = work.around;
  if (isSuper) return;
  work.database = { ...work.database, owners: withEntry(work.database.owners, name, user) };
}

function createSchema({ name, isLax }: Of<'create-schema'>, work: Work): Notice[] {
  const { database } = work;
  const isThere = database.schemas.includes(name);
  if (isThere && !isLax) throw said('42P06', `schema "${name}" already exists`);
  if (!isThere) work.database = { ...database, schemas: [...database.schemas, name] };
  return isThere ? skipped('schema', name) : [];
}

function carryOutOther(statement: Statement, work: Work): Carried {
  const done = (tag: string, notices: readonly Notice[] = [], result?: ResultSet): Carried => ({
    database: work.database,
    tag,
    changed: 0,
    notices,
    ...(result && { result }),
  });
  switch (statement.kind) {
    case 'create-view': {
      const notices = createView(statement, work);
      own(work, keyOf(statement.view));
      const view = entry(work.database.views, keyOf(statement.view));
      return done(view?.rows ? `SELECT ${view.rows.length}` : 'CREATE VIEW', notices);
    }
    case 'refresh':
      refreshView(statement, work);
      return done('REFRESH MATERIALIZED VIEW');
    case 'create-index':
      return done('CREATE INDEX', createIndex(statement, work));
    case 'create-sequence':
      return done('CREATE SEQUENCE', createSequence(statement, work));
    case 'alter-sequence':
      alterSequence(statement.name, statement.options, statement.isLax, work);
      return done('ALTER SEQUENCE');
    case 'create-enum':
    case 'create-type':
      createType(statement, work);
      return done(
        statement.kind === 'create-type' && statement.type.kind === 'domain'
          ? 'CREATE DOMAIN'
          : 'CREATE TYPE',
      );
    case 'alter-enum':
      return done('ALTER TYPE', alterEnum(statement, work));
    case 'create-schema':
      return done('CREATE SCHEMA', createSchema(statement, work));
    case 'create-routine':
      createRoutine(statement, work);
      return done(`CREATE ${statement.routine.kind.toUpperCase()}`);
    case 'drop-routine':
      return done(`DROP ${statement.what}`, dropRoutine(statement, work));
    case 'create-trigger':
      createTrigger(statement, work);
      return done('CREATE TRIGGER');
    case 'create-rule':
      createRule(statement, work);
      return done('CREATE RULE');
    case 'drop-rule':
      return done('DROP RULE', dropRule(statement, work));
    case 'drop-trigger':
      return done('DROP TRIGGER', dropTrigger(statement, work));
    case 'call':
      return done('CALL', [], callProcedure(statement.call, work));
    case 'do':
      runBlock(statement, work);
      return done('DO');
    case 'comment':
      comment(statement, work);
      return done('COMMENT');
    case 'create-extension':
      return done('CREATE EXTENSION', createExtension(statement, work));
    case 'alter-object':
      return done(`ALTER ${statement.what}`, alterObject(statement, work));
    default:
      throw notSimulated(statement.kind.replace('-', ' ').toUpperCase());
  }
}

function createSequence(statement: Of<'create-sequence'>, work: Work): readonly Notice[] {
  const { database } = work;
  const name = keyOf(statement.name);
  if (isTaken(database, name)) {
    if (statement.isLax) return skipped('relation', name);
    throw new SqlError('table-exists', statement.name.name);
  }
  const made = newSequence(statement.options);
  work.database = { ...database, sequences: withEntry(database.sequences, name, made) };
  own(work, name);
  return [];
}

function createType(statement: Of<'create-enum' | 'create-type'>, work: Work): void {
  const { database } = work;
  const name = keyOf(statement.name);
  if (entry(database.enums, name) || entry(database.types, name))
    throw said('42710', `type "${statement.name.name}" already exists`);
  work.database =
    statement.kind === 'create-enum'
      ? { ...database, enums: withEntry(database.enums, name, statement.labels) }
      : { ...database, types: withEntry(database.types, name, statement.type) };
}

function truncate({ tables, restarts, isCascade }: Of<'truncate'>, work: Work): Notice[] {
  const notices: Notice[] = [];
  const isMysql = work.around.dialect === 'mysql';
  const names = tables.map(keyOf);
  for (const of of tables) tableNamed(work.database, { ...of, at: -1 });
  for (const name of names) {
    const table = entry(work.database.tables, name)!;
    for (const [other, own] of Object.entries(work.database.tables)) {
      const isReferring = own.foreign.some((key) => key.table === name) && !names.includes(other);
      const isPart = own.parent?.table === name && !names.includes(other);
      if (isPart) names.push(other);
      if (!isReferring || work.around.variables['@@foreign_key_checks'] === 0) continue;
      if (!isCascade) throw referred(name, other, isMysql);
      names.push(other);
      notices.push({ text: `truncate cascades to table "${other}"` });
    }
    const next = isMysql ? 1 : table.next;
    work.database = withTable(work.database, name, { ...table, rows: [], next });
    if (restarts) restartSequences(work, name);
  }
  return notices;
}

const referred = (name: string, other: string, isMysql: boolean) =>
  said(
    isMysql ? '1701' : '0A000',
    isMysql
      ? 'Cannot truncate a table referenced in a foreign key constraint'
      : 'cannot truncate a table referenced in a foreign key constraint',
    {
      detail: `Table "${other}" references "${name}".`,
      hint: `Truncate table "${other}" at the same time, or use TRUNCATE ... CASCADE.`,
    },
  );

/** Functions and procedures that somebody made: found by their arguments, and called. */
import { Nesting } from '../../../lib/base/index.ts';
import { castTo } from './conversion.ts';
import { fieldsOfType } from './compile.ts';
import { entry, keyOf, withEntry, without, type Row, type Routine } from './database.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { isNumber, kindOf } from './kinds.ts';
import { splitStatements } from './lexer.ts';
import { rowItems, rowText } from './lists.ts';
import { parseExpression, parseStatement } from './parser.ts';
import { Runner } from './plpgsql.ts';
import { parseBody, type Block } from './plpgsql-parser.ts';
import { Variables, rowOfTable } from './plpgsql-variables.ts';
import { outermost, valueOf } from './query.ts';
import type { ResultColumn, ResultSet } from './scope.ts';
import type { Call, Of, SqlValue, Statement, Trigger } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Fired } from './triggers.ts';
import type { Hooks, Notice, Routine as Callable, Work } from './work.ts';

type CarryOut = (statement: Statement) => {
  readonly result?: ResultSet;
  readonly changed: number;
};

/** Functions that call functions: each level needs much of the host's stack. */
const CALLS_MAX = 40;

const carriers = new WeakMap<Work, { readonly carryOut: CarryOut; readonly calls: Nesting }>();
/** Bodies are read once. */
const bodies = new WeakMap<Routine, Block>();

const isIn = ({ mode }: Routine['args'][number]) => mode !== 'OUT';
const argsOf = (routine: Routine) => routine.args.filter(isIn);

export const signatureOf = (name: string, routine: Routine) =>
  `${name}(${argsOf(routine)
    .map((arg) => arg.type.replace(/\(.*?\)/, ''))
    .join(',')})`;

/** Whether a value goes there without a cast, and how well. */
function fit(from: string, to: string): number {
  if (from === to) return 3;
  const a = kindOf(from);
  const b = kindOf(to);
  if (a === 'unknown') return 2;
  if (isNumber(from) && isNumber(to)) return widthOf(from) <= widthOf(to) ? 1 : 0;
  if (a === 'instant' && b === 'instant') return from === 'date' || to.includes('with') ? 1 : 0;
  if (from === 'record') return 1;
  return a === b && a !== 'other' ? 1 : 0;
}
const WIDTH = ['smallint', 'integer', 'bigint', 'numeric', 'real', 'double precision'];
const widthOf = (type: string) => WIDTH.indexOf(type.replace(/\(.*/, ''));

function chosen(call: Call, types: readonly string[], work: Work): Routine | undefined {
  const all = entry(work.database.routines, call.name) ?? [];
  const scored = all.flatMap((routine) => {
    const args = argsOf(routine);
    const least = args.filter((arg) => arg.initial === undefined).length;
    if (types.length > args.length || types.length < least) return [];
    const fits = types.map((type, i) => fit(type, (placeOf(call, i, args) ?? args[i]!).type));
    return fits.includes(0) ? [] : [{ routine, score: fits.reduce((sum, one) => sum + one, 0) }];
  });
  return scored.sort((a, b) => b.score - a.score)[0]?.routine;
}

const placeOf = ({ names }: Call, i: number, args: Routine['args']) =>
  names?.[i] === undefined ? args[i] : args.find((arg) => arg.name === names[i]);

export function routineHooks(work: Work, carryOut: CarryOut): Pick<Hooks, 'routine' | 'isSet'> {
  const calls = new Nesting(CALLS_MAX, () => new SqlError('too-deep', ''));
  carriers.set(work, { carryOut, calls });
  return {
    routine(call, types) {
      const routine = chosen(call, types, work);
      if (!routine) return undefined;
      if (routine.kind === 'procedure')
        throw said('42809', `${signatureOf(call.name, routine)} is a procedure`, {
          at: call.at,
          hint: 'To call a procedure, use CALL.',
        });
      if (routine.returns === 'trigger')
        throw said('0A000', 'trigger functions can only be called as triggers');
      return callable(call, routine, work);
    },
    isSet: (name) => entry(work.database.routines, name)?.some((own) => own.isSet) === true,
  };
}

/** What comes out of it, if that is more than one value. */
function fieldsOf(routine: Routine, work: Work): readonly ResultColumn[] | undefined {
  const out = routine.args.filter((arg) => arg.mode !== 'IN' && arg.mode !== 'VARIADIC');
  if (out.length > 1 || routine.isTable)
    return out.map(({ name = '', type }, i) => ({ name: name || `column${i + 1}`, type }));
  const { tables } = work.database;
  if (entry(tables, routine.returns)) return rowOfTable(routine.returns, work).fields;
  return fieldsOfType(routine.returns, work);
}

function callable(call: Call, routine: Routine, work: Work): Callable {
  const args = argsOf(routine);
  const fields = fieldsOf(routine, work);
  const types = call.args.map((_, i) => placeOf(call, i, args)!.type);
  const complete = (given: readonly SqlValue[]) => {
    const values: (SqlValue | undefined)[] = args.map(() => undefined);
    for (const [i, value] of given.entries()) values[args.indexOf(placeOf(call, i, args)!)] = value;
    return values.map((value, i) => {
      if (value !== undefined) return value;
      return valueOf(parseExpression(args[i]!.initial!, 'postgres'), work);
    });
  };
  const rows = (given: readonly SqlValue[]): ResultSet => {
    const values = complete(given);
    const isNothing = routine.isStrict && values.includes(null);
    const columns = fields ?? [{ name: call.name, type: routine.returns }];
    return isNothing
      ? { columns, rows: [] }
      : { columns, rows: called(call.name, routine, values, work) };
  };
  const run = (given: readonly SqlValue[]): SqlValue => {
    const [row] = rows(given).rows;
    if (!row) return null;
    return fields && fields.length > 1 ? rowText(row) : (row[0] ?? null);
  };
  const isOne = fields?.length === 1;
  const type = fields ? (isOne ? fields[0]!.type : routine.returns) : routine.returns;
  return {
    type,
    types,
    run,
    rows,
    ...(fields && (!isOne || routine.isTable) && { fields }),
  };
}

function called(
  name: string,
  routine: Routine,
  values: readonly SqlValue[],
  work: Work,
): readonly Row[] {
  const { carryOut, calls } = carriers.get(work)!;
  return calls.within(() => {
    work.spend(50);
    const outer = work.variables;
    work.variables = undefined;
    try {
      return routine.language === 'sql'
        ? bySql(routine, values, work, carryOut)
        : byPlpgsql(name, routine, values, work, carryOut);
    } finally {
      work.variables = outer;
    }
  });
}

function withArguments(variables: Variables, routine: Routine, values: readonly SqlValue[]): void {
  const args = argsOf(routine);
  for (const [i, { name, type }] of args.entries()) {
    const variable = { type, value: values[i] ?? null };
    variables.declare(`$${i + 1}`, variable);
    if (name !== undefined) variables.declare(name, variable);
  }
  for (const { name, type, mode } of routine.args)
    if (mode === 'OUT' && name !== undefined) variables.declare(name, { type, value: null });
}

function bySql(
  routine: Routine,
  values: readonly SqlValue[],
  work: Work,
  carryOut: CarryOut,
): readonly Row[] {
  const variables = new Variables(work, undefined, false);
  withArguments(variables, { ...routine, args: argsOf(routine) }, values);
  work.variables = variables.toScope();
  let result: ResultSet | undefined;
  for (const part of splitStatements(routine.body, 'postgres'))
    ({ result } = carryOut(parseStatement(part.text, 'postgres')));
  if (routine.returns === 'void' || !result) return [['']];
  const rows = routine.isSet ? result.rows : result.rows.slice(0, 1);
  const types = fieldsOf(routine, work)?.map((field) => field.type) ?? [routine.returns];
  return rows.map((row) =>
    row.map((value, i) => castTo(value, result.columns[i]!.type, types[i] ?? 'text', work)),
  );
}

function blockOf(routine: Routine): Block {
  if (routine.language !== 'plpgsql')
    throw notSimulated(`functions in the language ${routine.language}`);
  const block = bodies.get(routine) ?? parseBody(routine.body);
  bodies.set(routine, block);
  return block;
}

function byPlpgsql(
  name: string,
  routine: Routine,
  values: readonly SqlValue[],
  work: Work,
  carryOut: CarryOut,
): readonly Row[] {
  const variables = new Variables(work);
  variables.declare('found', { type: 'boolean', value: false });
  withArguments(variables, routine, values);
  const signature = signatureOf(name, routine);
  const runner = new Runner(work, carryOut, signature, variables);
  const fields = fieldsOf(routine, work);
  if (routine.isTable && fields) runner.columns = fields;
  work.variables = variables.toScope();
  runner.run(blockOf(routine));
  if (routine.isSet) return runner.rows;
  const out = routine.args.filter(({ mode }) => mode === 'OUT' || mode === 'INOUT');
  if (out.length > 0) return [out.map((arg) => variables.find(arg.name ?? '')?.value ?? null)];
  if (routine.returns === 'void' || routine.kind === 'procedure') return [['']];
  const { returned } = runner;
  if (!returned)
    throw said('2F005', 'control reached end of function without RETURN', {
      context: `PL/pgSQL function ${signature}`,
    });
  if (fields) return returned.value === null ? [] : [rowItems(textOf(returned.value))];
  return [[castTo(returned.value, returned.type, routine.returns, work)]];
}

export function createRoutine(
  { name: of, routine, replaces }: Of<'create-routine'>,
  work: Work,
): void {
  const name = keyOf(of);
  if (!/^(sql|plpgsql)$/.test(routine.language)) {
    if (/^(c|internal)$/.test(routine.language)) throw notSimulated('functions written in C');
    throw said('42704', `language "${routine.language}" does not exist`, {
      ...(routine.language.startsWith('pl') && {
        hint: 'Use CREATE EXTENSION to load the language into the database.',
      }),
    });
  }
  if (routine.language === 'plpgsql') blockOf(routine);
  const all = entry(work.database.routines, name) ?? [];
  const own = signatureOf(name, routine);
  const others = all.filter((other) => signatureOf(name, other) !== own);
  const old = all.find((other) => signatureOf(name, other) === own);
  if (old && !replaces)
    throw said('42723', `function "${of.name}" already exists with same argument types`);
  if (old && old.returns !== routine.returns)
    throw said('42P13', 'cannot change return type of existing function', {
      hint: `Use DROP FUNCTION ${own} first.`,
    });
  if (routine.language === 'sql' && routine.args.length === 0) checkBody(routine, work);
  work.database = {
    ...work.database,
    routines: withEntry(work.database.routines, name, [...others, routine]),
  };
}

/** Mistakes in SQL are found when the function is made. */
function checkBody({ body }: Routine, work: Work): void {
  for (const part of splitStatements(body, 'postgres')) {
    const statement = parseStatement(part.text, 'postgres');
    if (statement.kind === 'select') outermost(work).plan(statement.query, outermost(work));
  }
}

export function dropRoutine({ what, names, isLax }: Of<'drop-routine'>, work: Work): Notice[] {
  const notices: Notice[] = [];
  for (const of of names) {
    const name = keyOf(of);
    const all = entry(work.database.routines, name) ?? [];
    const word = what.toLowerCase();
    const shown = of.types ? `${name}(${of.types.join(',')})` : `${name}()`;
    const fits = (routine: Routine) =>
      of.types === undefined || signatureOf(name, routine) === `${name}(${of.types.join(',')})`;
    const found = all.filter(fits);
    if (found.length > 1)
      throw said('42725', `${word} name "${name}" is not unique`, {
        hint: `Specify the argument list to select the ${word} unambiguously.`,
      });
    if (found.length === 0) {
      if (isLax) {
        notices.push({ text: `${word} ${shown} does not exist, skipping` });
        continue;
      }
      throw of.types
        ? said('42883', `${word} ${shown} does not exist`)
        : said('42883', `could not find a ${word} named "${name}"`);
    }
    refuseUsed(work, name, found[0]!);
    const left = all.filter((routine) => routine !== found[0]);
    const { routines } = work.database;
    work.database = {
      ...work.database,
      routines: left.length > 0 ? withEntry(routines, name, left) : without(routines, name),
    };
  }
  return notices;
}

function refuseUsed(work: Work, name: string, routine: Routine): void {
  if (routine.returns !== 'trigger') return;
  for (const [table, { triggers = [] }] of Object.entries(work.database.tables)) {
    const user = triggers.find((trigger) => trigger.routine === name);
    if (!user) continue;
    throw said('2BP01', `cannot drop function ${name}() because other objects depend on it`, {
      detail: `trigger ${user.name} on table ${table} depends on function ${name}()`,
      hint: 'Use DROP ... CASCADE to drop the dependent objects too.',
    });
  }
}

export function callProcedure(call: Call, work: Work): ResultSet | undefined {
  const args = call.args.map((arg) => scopeValue(arg, work));
  const types = args.map((arg) => arg.type);
  const routine = chosen(call, types, work);
  if (!routine) {
    const text = `procedure ${call.name}(${types.join(', ')}) does not exist`;
    throw said('42883', text, {
      at: call.at,
      hint: 'No procedure matches the given name and argument types. You might need to add explicit type casts.',
    });
  }
  if (routine.kind === 'function')
    throw said('42809', `${signatureOf(call.name, routine)} is not a procedure`, {
      at: call.at,
      hint: 'To call a function, use SELECT.',
    });
  const { rows, types: wanted } = callable(call, routine, work);
  const result = rows!(args.map(({ value, type }, i) => castTo(value, type, wanted[i]!, work)));
  const hasResult = routine.args.some(({ mode }) => mode === 'OUT' || mode === 'INOUT');
  if (!hasResult) return undefined;
  const out = routine.args.filter(({ mode }) => mode === 'OUT' || mode === 'INOUT');
  return { ...result, columns: out.map(({ name = '', type }) => ({ name, type })) };
}

function scopeValue(arg: Call['args'][number], work: Work) {
  const scope = outermost(work);
  const plan = scope.plan(
    {
      with: [],
      orderBy: [],
      body: { op: 'values', rows: [[arg]] },
    },
    scope,
  );
  return { value: plan.run()[0]![0]!, type: plan.columns[0]!.type };
}

/** DO $$ ... $$ */
export function runBlock({ body, language }: Of<'do'>, work: Work): void {
  if (language !== 'plpgsql') throw said('42704', `language "${language}" does not exist`);
  const { carryOut } = carriers.get(work)!;
  const variables = new Variables(work);
  variables.declare('found', { type: 'boolean', value: false });
  const outer = work.variables;
  work.variables = variables.toScope();
  new Runner(work, carryOut, 'inline_code_block', variables).run(parseBody(body));
  work.variables = outer;
}

/** `new` and `old` as they are for triggers and rules. */
function declareRows(variables: Variables, table: string, { old, now }: Fired, work: Work): void {
  const { fields } = rowOfTable(table, work);
  for (const [name, values] of [
    ['new', now],
    ['old', old],
  ] as const)
    variables.declare(name, {
      type: table,
      value: null,
      fields,
      values: values ?? fields.map(() => null),
    });
}

/** The statements of a rule, for one row. */
export function runRule(actions: readonly string[], table: string, fired: Fired, work: Work): void {
  const { carryOut, calls } = carriers.get(work)!;
  const variables = new Variables(work);
  declareRows(variables, table, fired, work);
  calls.within(() => {
    const outer = work.variables;
    work.variables = variables.toScope();
    try {
      for (const action of actions) carryOut(parseStatement(action, 'postgres'));
    } finally {
      work.variables = outer;
    }
  });
}

/** The row that a trigger function gives back; undefined for NULL. */
export function runTrigger(
  trigger: Trigger,
  table: string,
  { event, old, now }: Fired,
  work: Work,
): Row | undefined {
  const routine = entry(work.database.routines, trigger.routine)?.[0];
  if (!routine) throw said('42883', `function ${trigger.routine}() does not exist`);
  const { carryOut, calls } = carriers.get(work)!;
  const variables = new Variables(work);
  const { fields } = rowOfTable(table, work);
  const text = (name: string, value: SqlValue) => variables.declare(name, { type: 'text', value });
  variables.declare('found', { type: 'boolean', value: false });
  declareRows(variables, table, { event, ...(old && { old }), ...(now && { now }) }, work);
  text('tg_op', event);
  text('tg_table_name', table);
  text('tg_relname', table);
  text('tg_table_schema', 'public');
  text('tg_when', trigger.when);
  text('tg_name', trigger.name);
  text('tg_level', trigger.isRow ? 'ROW' : 'STATEMENT');
  variables.declare('tg_nargs', { type: 'integer', value: trigger.args.length });
  const args = `{${trigger.args.join(',')}}`;
  variables.declare('tg_argv', { type: 'text[]', value: args });
  const runner = new Runner(work, carryOut, `${trigger.routine}()`, variables);
  calls.within(() => {
    const outer = work.variables;
    work.variables = variables.toScope();
    try {
      runner.run(blockOf(routine));
    } finally {
      work.variables = outer;
    }
  });
  const { returned } = runner;
  if (!returned)
    throw said('2F005', 'control reached end of trigger procedure without RETURN', {
      context: `PL/pgSQL function ${trigger.routine}()`,
    });
  if (returned.value === null) return undefined;
  const items = rowItems(textOf(returned.value));
  return fields.map(({ type }, i) => castTo(items[i] ?? null, 'unknown', type, work));
}

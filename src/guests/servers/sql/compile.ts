/**
 * Understands expressions: what their names mean and of which type they are. Mistakes are found here, also
 * where no row ever comes. Three-valued logic: null is "unknown".
 */
import { betweenRows, binary, quantified } from './binary.ts';
import { comparerOf, isTrue, numberOf } from './comparison.ts';
import { compileCall } from './compile-call.ts';
import { element, field, membership, subquery } from './compile-query.ts';
import { alike, castTo, meantAs } from './conversion.ts';
import { entry } from './database.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { functionNamed } from './functions.ts';
import { isNumber, kindOf } from './kinds.ts';
import { listText, rowText } from './lists.ts';
import { isOtherType } from './other-types.ts';
import { likePattern, patternOf } from './regular-expressions.ts';
import { rowOf } from './rows.ts';
import {
  columnIndex,
  expressionKey,
  unknownColumn,
  type Frame,
  type Scope,
  type Typed,
} from './scope.ts';
import type { Expression, SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

type Op<K extends Expression['op']> = Extract<Expression, { op: K }>;

export function compile(expression: Expression, scope: Scope): Typed {
  return scope.work.nesting.within(() => {
    const isGroup =
      scope.grouped &&
      scope.grouped.keys.size > 0 &&
      scope.grouped.keys.has(expressionKey(expression));
    return understand(expression, isGroup === true ? { ...scope, grouped: undefined } : scope);
  });
}

function understand(expression: Expression, scope: Scope): Typed {
  switch (expression.op) {
    case 'value': {
      const { value, type, at } = expression;
      return {
        type:
          type === 'unknown' && scope.work.around.dialect !== 'postgres' && value !== null
            ? 'text'
            : type,
        run: () => value,
        at,
      };
    }
    case 'column':
      return column(expression, scope);
    case 'operator':
      return operator(expression, scope);
    case 'call':
      return compileCall(expression, scope, compile);
    case 'case':
      return choice(expression, scope);
    case 'cast':
      return cast(expression, scope);
    case 'in':
      return membership(expression, scope, compile);
    case 'query':
      return subquery(expression, scope, compile);
    case 'array': {
      const { type, values } = alike(
        expression.items.map((item) => compile(item, scope)),
        'ARRAY',
        scope.work,
      );
      const isNested = type.endsWith('[]');
      return {
        type: isNested ? type : `${type}[]`,
        run: (frame) =>
          listText(
            values.map((value) => value.run(frame)),
            isNested,
          ),
      };
    }
    case 'row':
      return rowOf(expression.items.map((item) => compile(item, scope)));
    case 'element':
    case 'slice':
      return element(expression, scope, compile);
    case 'field':
      return field(expression, scope, compile);
    case 'assign':
      return assigned(expression, scope);
    case 'variable':
      return variable(expression, scope);
    case 'default':
      throw said('42601', 'DEFAULT is not allowed in this context', { at: expression.at });
  }
}

function cast(expression: Op<'cast'>, scope: Scope): Typed {
  const operand = compile(expression.operand, scope);
  const { type, at } = expression;
  const { work } = scope;
  const isPlain = kindOf(type) !== 'other' || !Object.hasOwn(work.database.types, type);
  if (operand.type === 'unknown' && operand.at !== undefined && isPlain) {
    const kept = castTo(operand.run({ row: [] }), 'text', type, work, operand.at);
    return { type, run: () => kept };
  }
  // A type that there is not is found even if no value ever comes.
  if (kindOf(type) === 'other' && work.around.dialect === 'postgres') knownType(type, scope, at);
  const fields = fieldsOfType(type, work);
  const isMade = kindOf(type) === 'other' && Object.hasOwn(work.database.types, type);
  const run = (frame: Frame) => {
    const value = castTo(operand.run(frame), operand.type, type, work, at);
    if (isMade) work.hooks.checkDomain(type, value);
    return value;
  };
  return { type, run, ...(fields && { fields }) };
}

export function knownType(type: string, { work }: Scope, at?: number): void {
  const { enums, types } = work.database;
  if (isOtherType(type) || type.startsWith('bit')) return;
  if (Object.hasOwn(enums, type) || Object.hasOwn(types, type)) return;
  throw said('42704', `type "${type}" does not exist`, { at });
}

function column(expression: Op<'column'>, begin: Scope): Typed {
  let level = 0;
  for (let scope: Scope | undefined = begin; scope; scope = scope.outer, level++) {
    const index = columnIndex(scope, expression);
    if (index < 0) continue;
    const { type, read, fields: own } = scope.columns[index]!;
    if (read) return { type, run: read, ...(own && { fields: own }) };
    refuseVariable(begin, expression);
    refuseUngrouped(scope, index, expression);
    const fields = fieldsOfType(type, begin.work);
    if (level === 0)
      return { type, run: (frame) => frame.row[index] ?? null, ...(fields && { fields }) };
    // All queries on the way up are asked anew for each row out there.
    for (let own: Scope | undefined = begin.outer, i = 0; own && i < level; i++, own = own.outer)
      own.reach.isOutside = true;
    const up = level;
    const run = (frame: Frame) => {
      let around: Frame | undefined = frame;
      for (let i = 0; i < up; i++) around = around?.outer;
      return around?.row[index] ?? null;
    };
    return { type, run, ...(fields && { fields }) };
  }
  const whole = begin.work.around.dialect === 'postgres' && wholeRow(expression, begin);
  if (whole) return whole;
  const rowid = begin.work.around.dialect === 'sqlite' && rowidOf(expression, begin);
  if (rowid) return rowid;
  // SQLite takes a name in double quotes that nothing has for a text.
  if (expression.isQuoted === true) return { type: 'text', run: () => expression.name };
  throw unknownColumn(begin, expression);
}

/** Another name of an INTEGER PRIMARY KEY. */
function rowidOf(expression: Op<'column'>, scope: Scope): Typed | undefined {
  const { name, table } = expression;
  if (!/^(rowid|oid|_rowid_)$/i.test(name)) return undefined;
  const key = scope.columns.find(
    (own) =>
      (table === undefined || own.table.toLowerCase() === table.toLowerCase()) &&
      own.isKey === true &&
      own.type === 'bigint',
  );
  if (!key) throw notSimulated('rowid in a table without INTEGER PRIMARY KEY');
  return column({ ...expression, name: key.name, table: key.table }, scope);
}

/** In a function a name may mean a variable as well. */
function refuseVariable({ work }: Scope, { name, table, at }: Op<'column'>): void {
  if (table !== undefined || !work.variables) return;
  for (let scope: Scope | undefined = work.variables; scope; scope = scope.outer)
    if (scope.columns.some((own) => own.name === name && own.isVariable === true))
      throw said('42702', `column reference "${name}" is ambiguous`, {
        at,
        detail: 'It could refer to either a PL/pgSQL variable or a table column.',
      });
}

/** A table's name stands for all of its row. */
function wholeRow({ name, table }: Op<'column'>, scope: Scope): Typed | undefined {
  const columns = scope.columns.flatMap((column, index) =>
    column.table === name && column.isSystem !== true ? [{ ...column, index }] : [],
  );
  if (table !== undefined || columns.length === 0) return undefined;
  const fields = columns.map(({ name: own, type }) => ({ name: own, type }));
  const run = ({ row }: Frame) =>
    columns.every(({ index }) => row[index] === null)
      ? null
      : rowText(columns.map(({ index }) => row[index]!));
  return { type: scope.work.database.tables[name] ? name : 'record', run, fields };
}

export const fieldsOfType = (type: string, { database }: Work) => {
  const made = kindOf(type) === 'other' ? entry(database.types, type) : undefined;
  return made?.kind === 'row' ? made.fields : undefined;
};

function refuseUngrouped(scope: Scope, index: number, { at }: Op<'column'>): void {
  const { grouped, columns } = scope;
  if (!grouped || grouped.columns.has(index)) return;
  const { table, name } = columns[index]!;
  // Whoever knows the primary key knows the row.
  const isKnown = [...grouped.columns].some(
    (own) => columns[own]!.isKey === true && columns[own]!.table === table,
  );
  const { dialect, version } = scope.work.around;
  const isLax = dialect === 'sqlite' || /MariaDB/.test(version);
  if (!isKnown && !isLax) throw new SqlError('not-grouped', `${table}.${name}`, { at });
}

/** What WHERE and its like want. */
export function condition(expression: Expression, scope: Scope, word: string): Typed {
  const { work } = scope;
  const found = meantAs(compile(expression, scope), 'boolean', work);
  if (work.around.dialect === 'postgres' && !/^(boolean|unknown)$/.test(found.type))
    throw said('42804', `argument of ${word} must be type boolean, not type ${found.type}`, {
      at: placeOf(expression),
    });
  return found;
}

const placeOf = (expression: Expression): number | undefined =>
  'at' in expression && expression.at >= 0 ? expression.at : undefined;

function operator(expression: Op<'operator'>, scope: Scope): Typed {
  const { operator: sign, at, args } = expression;
  const { work } = scope;
  if (sign === 'and' || sign === 'or') return logic(expression, scope);
  if (sign === 'not') {
    const value = condition(args[0]!, scope, 'NOT');
    const run = (frame: Frame) => {
      const own = value.run(frame);
      return own === null ? null : !isTrue(own);
    };
    return { type: 'boolean', run };
  }
  const values = args.map((arg) => compile(arg, scope));
  const [first] = values as [Typed];
  if (sign.startsWith('is ')) return identity(sign, values, scope);
  if (values.length === 1) return signed(sign, first, at, scope);
  if (first.parts && values[1]!.parts)
    return betweenRows(sign, first.parts, values[1]!.parts, at, scope);
  if (sign === 'xor') {
    const run = (frame: Frame) => {
      const [a, b] = values.map((value) => value.run(frame));
      return a === null || b === null ? null : isTrue(a!) !== isTrue(b!);
    };
    return { type: 'boolean', run };
  }
  if (sign === '<=>') return { ...identity('is distinct', values, scope, true) };
  if (sign === 'between') {
    const low = binary('>=', [first, values[1]!], at, scope);
    const high = binary('<=', [first, values[2]!], at, scope);
    return { type: 'boolean', run: (frame) => both(low.run(frame), high.run(frame)) };
  }
  if (/ (any|all)$/.test(sign)) return quantified(sign, [first, values[1]!], at, scope);
  if (values.length === 3) return escaped(values, sign);
  const isEmpty =
    sign === '=' &&
    values.some(
      (value) =>
        value.at !== undefined && value.type === 'unknown' && value.run({ row: [] }) === null,
    );
  if (isEmpty) return { type: 'boolean', run: () => null };
  work.spend();
  return binary(sign, [first, values[1]!], at, scope);
}

const both = (a: SqlValue, b: SqlValue): SqlValue => {
  if ((a !== null && !isTrue(a)) || (b !== null && !isTrue(b))) return false;
  return a === null || b === null ? null : true;
};

function logic({ operator: sign, args }: Op<'operator'>, scope: Scope): Typed {
  const word = sign.toUpperCase();
  const values = args.map((arg) => condition(arg, scope, word));
  const decisive = sign === 'or';
  const run = (frame: Frame): SqlValue => {
    let isUnknown = false;
    for (const value of values) {
      const own = value.run(frame);
      if (own === null) isUnknown = true;
      else if (isTrue(own) === decisive) return decisive;
    }
    return isUnknown ? null : !decisive;
  };
  return { type: 'boolean', run };
}

function signed(sign: string, operand: Typed, at: number, scope: Scope): Typed {
  const { type } = operand;
  if (sign === '-' || sign === '+') {
    const isMinus = sign === '-';
    const run = (frame: Frame): SqlValue => {
      const value = operand.run(frame);
      if (value === null || !isMinus) return value;
      if (typeof value !== 'string' || !isNumber(type)) return -numberOf(value);
      return value.startsWith('-') ? value.slice(1) : `-${value}`;
    };
    return { type: type === 'unknown' || type === 'text' ? 'double precision' : type, run };
  }
  if (sign === '|/' || sign === '||/' || sign === '@') {
    const name = { '|/': 'sqrt', '||/': 'cbrt', '@': 'abs' }[sign];
    const isFloat = sign !== '@';
    const found = functionNamed(name, 'postgres')!;
    const as = isFloat ? 'double precision' : type;
    const run = (frame: Frame): SqlValue => {
      const value = operand.run(frame);
      return value === null ? null : found.run([value], scope.work, [as]);
    };
    return { type: as, run };
  }
  if (sign === '~') {
    const run = (frame: Frame) => {
      const value = operand.run(frame);
      return value === null ? null : ~numberOf(value);
    };
    return { type, run };
  }
  throw new SqlError('no-operator', `${sign} ${type}`, { at });
}

function identity(sign: string, values: readonly Typed[], scope: Scope, isSame = false): Typed {
  const [left, right] = values as [Typed, Typed?];
  const run = (frame: Frame): SqlValue => {
    const value = left.run(frame);
    if (sign === 'is null') return value === null;
    if (sign === 'is true') return value !== null && isTrue(value);
    if (sign === 'is false') return value !== null && !isTrue(value);
    const other = right!.run(frame);
    if (value === null || other === null) return (value === other) === isSame;
    return (comparerOf(left.type, right!.type, scope.work)(value, other) === 0) === isSame;
  };
  return { type: 'boolean', run };
}

function escaped([value, pattern, escape]: readonly Typed[], sign: string): Typed {
  const run = (frame: Frame): SqlValue => {
    const [a, b, c] = [value!, pattern!, escape!].map((one) => one.run(frame));
    if (a === null || b === null || c === null) return null;
    const source = likePattern(textOf(b!), textOf(c!));
    return patternOf(source, sign === 'ilike' ? 'is' : 's').test(textOf(a!));
  };
  return { type: 'boolean', run };
}

function choice({ operand, cases, otherwise }: Op<'case'>, scope: Scope): Typed {
  const subject = operand && compile(operand, scope);
  const whens = cases.map(([when]) =>
    subject
      ? binary('=', [subject, compile(when, scope)], 0, scope)
      : condition(when, scope, 'CASE/WHEN'),
  );
  const results = [...cases.map(([, then]) => then), ...(otherwise ? [otherwise] : [])];
  const { type, values } = alike(
    results.map((result) => compile(result, scope)),
    'CASE',
    scope.work,
  );
  const run = (frame: Frame): SqlValue => {
    const found = whens.findIndex((when) => isTrue(when.run(frame)));
    const chosen = found < 0 ? (otherwise ? values.at(-1) : undefined) : values[found];
    return chosen?.run(frame) ?? null;
  };
  return { type, run };
}

function variable({ name, at }: Op<'variable'>, { work }: Scope): Typed {
  if (work.around.dialect === 'postgres') throw new SqlError('no-parameter', name, { at });
  const given = work.around.parameters?.get(name);
  if (given) return { type: given.type, run: () => given.value };
  const { variables } = work.around;
  const plain = name.replace(/^@@(global|session|local)\./, '@@');
  const value = Object.hasOwn(variables, plain) ? variables[plain]! : null;
  if (value === null && plain.startsWith('@@') && !Object.hasOwn(variables, plain))
    throw said('1193', `Unknown system variable '${plain.slice(2)}'`);
  const { set } = work;
  return {
    type: typeof value === 'number' ? 'bigint' : 'text',
    run: () => (set.has(plain) ? set.get(plain)! : value),
  };
}

/** Whatever reads the variable later in the statement, also in its next row, has the new value. */
function assigned({ name, value }: Op<'assign'>, scope: Scope): Typed {
  const { work } = scope;
  const { type, run } = compile(value, scope);
  return {
    type,
    run(frame) {
      const next = run(frame);
      work.set.set(name, next);
      return next;
    },
  };
}

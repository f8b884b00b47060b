/** Runs PL/pgSQL: one statement after the other, with the words that errors in them have. */
import { Nesting, wordTable } from '../../../lib/base/index.ts';
import { errorFields } from '../postgres/words.ts';
import { isTrue } from './comparison.ts';
import { compile } from './compile.ts';
import { withSequences } from './database.ts';
import { SqlError, said } from './errors.ts';
import { listItems } from './lists.ts';
import { parseExpression, parseStatement } from './parser.ts';
import type { Block, Into, PlStatement, Text } from './plpgsql-parser.ts';
import { Variables, declaredType } from './plpgsql-variables.ts';
import { outermost } from './query.ts';
import type { ResultColumn, ResultSet } from './scope.ts';
import type { Expression, SqlValue, Statement } from './statements.ts';
import { shownText, textOf } from './text-of.ts';
import type { Work } from './work.ts';

export interface Value {
  readonly value: SqlValue;
  readonly type: string;
  readonly fields?: readonly ResultColumn[];
}
type CarryOut = (statement: Statement) => {
  readonly result?: ResultSet;
  readonly changed: number;
};
/** How a list of statements ended: at its end, by RETURN, or on the way to a loop. */
type End = 'next' | 'return' | { readonly to: 'exit' | 'continue'; readonly label?: string };

/** What errors are called that functions catch. */
const CONDITIONS: Readonly<Record<string, string>> = wordTable({
  division_by_zero: '22012',
  unique_violation: '23505',
  not_null_violation: '23502',
  foreign_key_violation: '23503',
  check_violation: '23514',
  raise_exception: 'P0001',
  no_data_found: 'P0002',
  too_many_rows: 'P0003',
  invalid_text_representation: '22P02',
  undefined_table: '42P01',
  undefined_column: '42703',
  undefined_function: '42883',
  numeric_value_out_of_range: '22003',
  string_data_right_truncation: '22001',
  duplicate_table: '42P07',
  invalid_parameter_value: '22023',
  datetime_field_overflow: '22008',
  insufficient_privilege: '42501',
  assert_failure: 'P0004',
  feature_not_supported: '0A000',
  integrity_constraint_violation: '23000',
});

/** Texts are understood once, however often they run. */
const expressions = new Map<string, Expression>();
const TEXTS_MAX = 2000;

export class Runner {
  private readonly work: Work;
  private readonly carryOut: CarryOut;
  /** `fact(integer)`, for what is said of errors. */
  private readonly name: string;
  readonly rows: (readonly SqlValue[])[] = [];
  columns: readonly ResultColumn[] = [];
  returned: Value | undefined;
  private variables: Variables;
  private count = 0;
  private isFound = false;
  private failure: SqlError | undefined;
  private readonly nesting = new Nesting(60, () => new SqlError('too-deep', ''));

  constructor(work: Work, carryOut: CarryOut, name: string, variables: Variables) {
    this.work = work;
    this.carryOut = carryOut;
    this.name = name;
    this.variables = variables;
  }

  run(block: Block): void {
    const end = this.block(block, 1);
    if (typeof end === 'object')
      throw said('42601', `${end.to.toUpperCase()} cannot be used outside a loop`);
  }

  private within<T>(variables: Variables, act: () => T): T {
    const { variables: outer, work } = this;
    const scope = work.variables;
    this.variables = variables;
    work.variables = variables.toScope();
    try {
      return act();
    } finally {
      this.variables = outer;
      work.variables = scope;
    }
  }

  private block({ declared, body, handlers, label }: Block, line: number): End {
    const variables = new Variables(this.work, this.variables);
    return this.within(variables, () => {
      for (const { name, type, initial, isConstant, isRequired } of declared)
        this.at(line, 'during statement block local variable initialization', () => {
          const known = declaredType(type, this.work);
          const values = known.fields?.map(() => null);
          variables.declare(name, { ...known, value: null, values });
          this.work.variables = variables.toScope();
          if (initial === undefined) return;
          const { value, type: from } = this.evaluate(initial);
          variables.assign(name, value, from);
          variables.declare(name, { ...variables.find(name)!, isConstant, isRequired });
          this.work.variables = variables.toScope();
        });
      const before = this.work.database;
      try {
        return this.forLabel(this.statements(body), label);
      } catch (error) {
        if (!(error instanceof SqlError) || error.kind === 'not-simulated') throw error;
        const { C: code = '' } = errorFields(error);
        const handler = handlers.find(({ conditions }) =>
          conditions.some((condition) => isMeant(condition, code)),
        );
        if (!handler) throw error;
        this.work.database = withSequences(before, this.work.database);
        return this.handle(handler.body, error);
      }
    });
  }

  private handle(body: readonly PlStatement[], error: SqlError): End {
    const { M: message = '', C: code = '' } = errorFields(error);
    const variables = new Variables(this.work, this.variables);
    variables.declare('sqlerrm', { type: 'text', value: message });
    variables.declare('sqlstate', { type: 'text', value: code });
    const outer = this.failure;
    this.failure = error;
    const end = this.within(variables, () => this.statements(body));
    this.failure = outer;
    return end;
  }

  /** EXIT may leave a block that has a name. */
  private forLabel(end: End, label: string | undefined): End {
    const isOwn = typeof end === 'object' && end.label !== undefined && end.label === label;
    return isOwn && end.to === 'exit' ? 'next' : end;
  }

  private statements(body: readonly PlStatement[]): End {
    return this.nesting.within(() => {
      for (const statement of body) {
        this.work.spend(10);
        const end = this.statement(statement);
        if (end !== 'next') return end;
      }
      return 'next';
    });
  }

  /** What goes wrong there says so. */
  private at<T>(line: number, what: string, act: () => T): T {
    try {
      return act();
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const { context, at: _at, ...facts } = error.facts;
      const place = error.facts.inner === undefined && _at !== undefined ? { at: _at } : {};
      const own = `PL/pgSQL function ${this.name} line ${line} ${what}`;
      const whole = context === undefined ? own : `${context}\n${own}`;
      throw new SqlError(error.kind, error.subject, { ...facts, ...place, context: whole });
    }
  }

  /** A value of SQL, whose mistakes are shown in its own text. */
  private evaluate(text: Text): Value {
    const query = `SELECT ${text}`;
    try {
      const key = text;
      const expression = expressions.get(key) ?? parseExpression(text, 'postgres');
      if (expressions.size < TEXTS_MAX) expressions.set(key, expression);
      const typed = compile(expression, outermost(this.work));
      const value = typed.run({ row: [] });
      return { value, type: typed.type, ...(typed.fields && { fields: typed.fields }) };
    } catch (error) {
      throw inside(error, query, 7);
    }
  }

  private isSo(text: Text): boolean {
    const { value } = this.evaluate(text);
    return value !== null && isTrue(value);
  }

  private sql(text: Text): ReturnType<CarryOut> {
    try {
      const statement = parseStatement(text, 'postgres');
      if (statement.kind === 'transaction') throw said('2D000', 'invalid transaction termination');
      return this.carryOut(statement);
    } catch (error) {
      throw inside(error, text, 0, true);
    }
  }

  /** With `$1` and its like. */
  private dynamic(text: Text, using: readonly Text[]): ReturnType<CarryOut> {
    const { value } = this.evaluate(text);
    if (value === null) throw said('22004', 'query string argument of EXECUTE is null');
    const args = using.map((one) => this.evaluate(one));
    const variables = new Variables(this.work, this.variables);
    for (const [i, arg] of args.entries()) variables.declare(`$${i + 1}`, { ...arg });
    return this.within(variables, () => this.sql(textOf(value)));
  }

  private into({ names, isStrict }: Into, { result, changed }: ReturnType<CarryOut>): void {
    const rows = result?.rows ?? [];
    if (isStrict && rows.length === 0) throw said('P0002', 'query returned no rows');
    if (isStrict && rows.length > 1) throw said('P0003', 'query returned more than one row');
    const [row] = rows;
    this.isFound = row !== undefined;
    this.count = rows.length > 0 ? 1 : changed && 0;
    this.variables.assignRow(names, row ?? [], result?.columns ?? []);
    this.work.variables = this.variables.toScope();
  }

  private statement(statement: PlStatement): End {
    const { line } = statement;
    switch (statement.op) {
      case 'block':
        return this.block(statement, line);
      case 'assign':
        return this.at(line, 'at assignment', () => {
          const { value, type } = this.evaluate(statement.value);
          const index = statement.index && Number(this.evaluate(statement.index).value);
          this.variables.assign(
            statement.target,
            value,
            type,
            typeof index === 'number' ? index : undefined,
          );
          return 'next';
        });
      case 'if': {
        const branch = this.at(line, 'at IF', () =>
          statement.branches.find(([condition]) => this.isSo(condition)),
        );
        return this.statements(branch?.[1] ?? statement.otherwise ?? []);
      }
      case 'case': {
        const { operand, branches, otherwise } = statement;
        const branch = this.at(line, 'at CASE', () =>
          branches.find(([text]) =>
            this.isSo(operand === undefined ? text : `(${operand}) IN (${text})`),
          ),
        );
        if (!branch && !otherwise)
          return this.at(line, 'at CASE', () => {
            throw said('20000', 'case not found', { hint: 'CASE statement is missing ELSE part.' });
          });
        return this.statements(branch?.[1] ?? otherwise!);
      }
      case 'loop':
      case 'for':
      case 'rows':
      case 'foreach':
        return this.loop(statement);
      case 'exit':
      case 'continue': {
        const isNow = statement.when === undefined || this.isSo(statement.when);
        const { op: to, label } = statement;
        return isNow ? { to, ...(label !== undefined && { label }) } : 'next';
      }
      default:
        return this.plain(statement);
    }
  }

  private plain(statement: PlStatement): End {
    const { line } = statement;
    switch (statement.op) {
      case 'return':
        return this.at(line, 'at RETURN', () => {
          if (statement.value !== undefined) this.returned = this.evaluate(statement.value);
          return 'return';
        });
      case 'return-next':
        return this.at(line, 'at RETURN NEXT', () => {
          this.next(statement.value);
          return 'next';
        });
      case 'return-query':
        return this.at(line, 'at RETURN QUERY', () => {
          const { query, isText, using } = statement;
          const { result } = isText ? this.dynamic(query, using) : this.sql(query);
          this.columns = result?.columns ?? [];
          for (const row of result?.rows ?? []) this.rows.push(row);
          this.isFound = (result?.rows.length ?? 0) > 0;
          return 'next';
        });
      case 'raise':
        return this.at(line, 'at RAISE', () => this.raise(statement));
      case 'perform':
        return this.at(line, 'at PERFORM', () => {
          const { result } = this.sql(`SELECT ${statement.query}`);
          this.found(result?.rows.length ?? 0);
          return 'next';
        });
      case 'execute':
        return this.at(line, 'at EXECUTE', () => {
          const done = this.dynamic(statement.text, statement.using);
          if (statement.into) this.into(statement.into, done);
          else this.count = done.changed;
          return 'next';
        });
      case 'sql':
        return this.at(line, 'at SQL statement', () => {
          const done = this.sql(statement.text);
          if (statement.into) this.into(statement.into, done);
          else if (done.result && /^\s*(select|with|values|table)\b/i.test(statement.text))
            throw said('42601', 'query has no destination for result data', {
              hint: 'If you want to discard the results of a SELECT, use PERFORM instead.',
            });
          else this.found(done.changed);
          return 'next';
        });
      case 'diagnostics':
        for (const [target, item] of statement.items)
          this.variables.assign(target, this.diagnostic(item), 'unknown');
        return 'next';
      case 'assert':
        return this.at(line, 'at ASSERT', () => {
          if (this.isSo(statement.condition)) return 'next';
          const { message } = statement;
          const text =
            message === undefined ? 'assertion failed' : textOf(this.evaluate(message).value);
          throw said('P0004', text);
        });
      default:
        return 'next';
    }
  }

  private found(count: number): void {
    this.count = count;
    this.isFound = count > 0;
    const found = this.variables.find('found');
    if (found) found.value = this.isFound;
  }

  private diagnostic(item: string): SqlValue {
    if (item === 'row_count') return this.count;
    const fields = this.failure ? errorFields(this.failure) : {};
    const letters: Readonly<Record<string, string>> = {
      message_text: 'M',
      returned_sqlstate: 'C',
      pg_exception_detail: 'D',
      pg_exception_hint: 'H',
      pg_exception_context: 'W',
    };
    return fields[letters[item] ?? ''] ?? '';
  }

  /** RETURN NEXT: without a value the columns of RETURNS TABLE as they are. */
  private next(text: Text | undefined): void {
    this.work.keep();
    if (text !== undefined) {
      const { value, fields, type } = this.evaluate(text);
      const record = this.variables.find(text.toLowerCase());
      this.columns = fields ?? [{ name: 'value', type }];
      this.rows.push(record?.fields ? (record.values ?? []) : [value]);
      return;
    }
    this.rows.push(this.columns.map(({ name }) => this.variables.find(name)?.value ?? null));
  }

  private raise(statement: PlStatement & { readonly op: 'raise' }): End {
    const { level, format, condition, args, options } = statement;
    if (format === undefined && condition === undefined && options.length === 0) {
      if (this.failure) throw this.failure;
      throw said('0Z002', 'RAISE without parameters cannot be used outside an exception handler');
    }
    const values = args.map((arg) => this.evaluate(arg));
    const text = formatted(format ?? condition ?? '', values);
    const given = new Map(
      options.map(([name, value]) => [name, textOf(this.evaluate(value).value)]),
    );
    const code = given.get('errcode') ?? condition;
    const facts = {
      ...(given.has('detail') && { detail: given.get('detail')! }),
      ...(given.has('hint') && { hint: given.get('hint')! }),
    };
    const message = given.get('message') ?? text;
    if (level === 'EXCEPTION')
      throw said(code === undefined ? 'P0001' : (CONDITIONS[code] ?? code), message, facts);
    const isShown = level !== 'DEBUG' && level !== 'LOG';
    if (isShown) this.work.notices.push({ text: message, level, ...facts });
    return 'next';
  }

  private loop(statement: PlStatement & { readonly op: 'loop' | 'for' | 'rows' | 'foreach' }): End {
    const { body, label } = statement;
    let hasRun = false;
    for (const step of this.steps(statement)) {
      this.work.spend(10);
      hasRun = true;
      const end =
        step === undefined ? this.statements(body) : this.within(step, () => this.statements(body));
      if (end === 'return') return end;
      if (end === 'next') continue;
      const isOwn = end.label === undefined || end.label === label;
      if (!isOwn) return end;
      if (end.to === 'exit') break;
    }
    if (statement.op !== 'loop') this.found(Number(hasRun));
    return 'next';
  }

  /** The variables of each round; undefined where a loop has none of its own. */
  private *steps(
    statement: PlStatement & { readonly op: 'loop' | 'for' | 'rows' | 'foreach' },
  ): Generator<Variables | undefined> {
    const { line } = statement;
    if (statement.op === 'loop') {
      const { while: condition } = statement;
      const isOn = () =>
        condition === undefined || this.at(line, 'at WHILE', () => this.isSo(condition));
      while (isOn()) yield undefined;
      return;
    }
    if (statement.op === 'foreach') {
      const { value, type } = this.at(line, 'at FOREACH over array', () =>
        this.evaluate(statement.list),
      );
      if (value === null) throw said('22004', 'FOREACH expression must not be null');
      for (const item of listItems(textOf(value))) {
        this.variables.assign(
          statement.name,
          item,
          type.slice(0, -2) === 'text' ? 'text' : 'unknown',
        );
        yield undefined;
      }
      return;
    }
    if (statement.op === 'rows') {
      const { query, isText, using, names } = statement;
      const { result } = this.at(line, 'at FOR over SELECT rows', () =>
        isText ? this.dynamic(query, using) : this.sql(query),
      );
      const variables = new Variables(this.work, this.variables);
      const isNew = names.length === 1 && !this.variables.find(names[0]!);
      if (isNew) variables.declare(names[0]!, { type: 'record', value: null });
      for (const row of result?.rows ?? []) {
        variables.assignRow(names, row, result!.columns);
        yield variables;
      }
      return;
    }
    const [from, to, by] = this.at(line, 'at FOR with integer loop variable', () =>
      [statement.from, statement.to, statement.by ?? '1'].map((text) => {
        const { value } = this.evaluate(text);
        if (value === null) throw said('22004', 'lower bound of FOR loop cannot be null');
        return Math.round(Number(value));
      }),
    ) as [number, number, number];
    if (by <= 0) throw said('22023', 'BY value of FOR loop must be greater than zero');
    const sign = statement.isDown ? -1 : 1;
    for (let i = from; sign * (to - i) >= 0; i += sign * by) {
      const variables = new Variables(this.work, this.variables);
      variables.declare(statement.name, { type: 'integer', value: i });
      yield variables;
    }
  }
}

function isMeant(condition: string, code: string): boolean {
  const name = condition.trim();
  if (name === 'others') return true;
  const own = /^sqlstate\s+'(\w+)'$/.exec(name)?.[1] ?? CONDITIONS[name];
  if (own === undefined) throw said('42704', `unrecognized exception condition "${name}"`);
  return own === code || (own.endsWith('000') && code.startsWith(own.slice(0, 2)));
}

/** `%` stands for the next value. */
function formatted(format: string, values: readonly Value[]): string {
  let next = 0;
  const text = format.replace(/%%|%/g, (mark) => {
    if (mark === '%%') return '%';
    const value = values[next++];
    if (!value) throw said('42601', 'too few parameters specified for RAISE');
    return value.value === null ? '<NULL>' : shownText(value.value, value.type);
  });
  if (next < values.length) throw said('42601', 'too many parameters specified for RAISE');
  return text;
}

/** An error in a piece of SQL is shown in that piece. */
function inside(error: unknown, query: string, shift: number, isStatement = false): unknown {
  if (!(error instanceof SqlError) || error.facts.context !== undefined) return error;
  const { at, ...facts } = error.facts;
  const hasPlace = at !== undefined && at >= 0;
  const place = hasPlace ? { at: at + shift, inner: query } : {};
  const context = isStatement && !hasPlace ? { context: `SQL statement "${query}"` } : {};
  return new SqlError(error.kind, error.subject, { ...facts, ...place, ...context });
}

/** The variables of a function that runs, and how expressions see them. */
import { coerce } from './coercion.ts';
import { fieldsOfType, knownType } from './compile.ts';
import { entry } from './database.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { listItems, listText, rowItems, rowText } from './lists.ts';
import { kindOf } from './kinds.ts';
import { parseType } from './parser.ts';
import { outermost } from './query.ts';
import type { ResultColumn, Scope, ScopeColumn } from './scope.ts';
import type { SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

export interface Variable {
  readonly type: string;
  value: SqlValue;
  readonly isConstant?: boolean;
  readonly isRequired?: boolean;
  /** Of a record: its fields, which an assignment may change. */
  fields?: readonly ResultColumn[] | undefined;
  values?: readonly SqlValue[] | undefined;
}

export class Variables {
  private readonly work: Work;
  private readonly outer: Variables | undefined;
  /** A name that means a column as well is refused. */
  private readonly isStrict: boolean;
  private readonly own = new Map<string, Variable>();
  private scope: Scope | undefined;

  constructor(work: Work, outer?: Variables, isStrict = true) {
    this.work = work;
    this.outer = outer;
    this.isStrict = isStrict;
  }

  declare(name: string, variable: Variable): void {
    this.own.set(name, variable);
    this.scope = undefined;
  }

  find(name: string): Variable | undefined {
    return this.own.get(name) ?? this.outer?.find(name);
  }

  /** As a scope around everything that is compiled meanwhile. */
  toScope(): Scope {
    if (this.scope) return this.scope;
    const columns = [...this.own].flatMap(([name, variable]) => this.columnsOf(name, variable));
    const isRecord = [...this.own.values()].some((variable) => variable.type === 'record');
    const outer = this.outer?.toScope();
    const base = { ...outermost(this.work), columns, outer };
    // What a record has changes when it is assigned.
    if (!isRecord) this.scope = base;
    return base;
  }

  private columnsOf(name: string, variable: Variable): ScopeColumn[] {
    const strict = this.isStrict ? { isVariable: true } : {};
    const { fields, type } = variable;
    const whole: ScopeColumn = {
      name,
      table: '',
      type,
      ...strict,
      read: () => (variable.fields ? rowText(variable.values ?? []) : variable.value),
      ...(fields && { fields }),
    };
    const parts = (fields ?? []).map((field, i): ScopeColumn => {
      return { ...field, table: name, isHidden: true, read: () => variable.values?.[i] ?? null };
    });
    return [whole, ...parts];
  }

  assign(target: string, value: SqlValue, from: string, index?: number): void {
    const { work } = this;
    const [name = '', field] = target.split('.');
    const variable = this.find(name);
    if (!variable) throw said('42601', `"${target}" is not a known variable`);
    if (variable.isConstant === true)
      throw said('22005', `variable "${name}" is declared CONSTANT`);
    if (field !== undefined) {
      this.assignField(variable, name, field, value);
      return;
    }
    if (index !== undefined) {
      const items = variable.value === null ? [] : listItems(textOf(variable.value));
      while (items.length < index) items.push(null);
      items[index - 1] = value === null ? null : textOf(value);
      variable.value = listText(items);
      return;
    }
    if (variable.fields) {
      this.assignRow(name, value === null ? [] : rowItems(textOf(value)), variable.fields);
      return;
    }
    const kept = variable.type === from ? value : coerce(value, variable.type, work);
    if (kept === null && variable.isRequired === true)
      throw said('22004', `null value cannot be assigned to variable "${name}" declared NOT NULL`);
    variable.value = kept;
  }

  private assignField(variable: Variable, name: string, field: string, value: SqlValue): void {
    const at = variable.fields?.findIndex((own) => own.name === field) ?? -1;
    if (at < 0) throw said('42703', `record "${name}" has no field "${field}"`);
    const { type } = variable.fields![at]!;
    const kept = coerce(value, type, this.work);
    variable.values = (variable.values ?? []).map((own, i) => (i === at ? kept : own));
  }

  /** A row of a query, into a record or into as many variables. */
  assignRow(
    targets: string | readonly string[],
    values: readonly SqlValue[],
    columns: readonly ResultColumn[],
  ): void {
    const names = typeof targets === 'string' ? [targets] : targets;
    const first = this.find(names[0]!);
    const isRecord = names.length === 1 && first && (first.fields ?? first.type === 'record');
    if (isRecord !== undefined && isRecord !== false && first) {
      if (first.type === 'record') first.fields = columns;
      const fields = first.fields!;
      first.values = fields.map(({ type }, i) => {
        const value = values[i] ?? null;
        return value === null || columns[i]?.type === type ? value : coerce(value, type, this.work);
      });
      return;
    }
    for (const [i, name] of names.entries())
      this.assign(name, values[i] ?? null, columns[i]?.type ?? 'unknown');
  }
}

/** `people%ROWTYPE`, `people.age%TYPE`, `record`, or a type. */
export function declaredType(
  text: string,
  work: Work,
): { readonly type: string; readonly fields?: readonly ResultColumn[] } {
  const [, name = '', kind = ''] = /^(.*?)\s*%\s*(type|rowtype)$/is.exec(text) ?? [];
  const parts = name.toLowerCase().replaceAll('"', '').split('.');
  if (kind.toLowerCase() === 'rowtype') return rowOfTable(parts.at(-1)!, work);
  if (kind.toLowerCase() === 'type') {
    const [column = '', table] = [...parts].reverse();
    if (table === undefined) throw notSimulated('%TYPE of a variable');
    const found = entry(work.database.tables, table)?.columns.find((own) => own.name === column);
    if (!found) throw new SqlError('no-table', table, {});
    return { type: found.type };
  }
  const type = parseType(text);
  if (entry(work.database.tables, type)) return rowOfTable(type, work);
  if (kindOf(type) === 'other' && type !== 'record') knownType(type, outermost(work));
  const fields = fieldsOfType(type, work);
  return fields ? { type, fields } : { type };
}

export function rowOfTable(name: string, work: Work) {
  const table = entry(work.database.tables, name);
  if (!table) throw new SqlError('no-table', name, {});
  return { type: name, fields: table.columns.map(({ name: own, type }) => ({ name: own, type })) };
}

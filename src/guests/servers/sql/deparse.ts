/**
 * Expressions as PostgreSQL's ruleutils.c writes them: with the casts that were left to the server. In
 * definitions few parentheses are set, in plans all.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { compile } from './compile.ts';
import { SqlError } from './errors.ts';
import { quoteName } from './functions-text.ts';
import { isNumber, kindOf } from './kinds.ts';
import { columnIndex, type Scope } from './scope.ts';
import type { Call, Expression, Order, Query } from './statements.ts';
import { textOf } from './text-of.ts';

export interface Style {
  readonly scope: Scope;
  /** Columns with their tables before them. */
  readonly isQualified?: boolean;
  /** As EXPLAIN writes them. */
  readonly isPlan?: boolean;
  readonly query?: (query: Query, scope: Scope, indent: number) => string;
  readonly indent?: number;
}
interface Shown {
  readonly text: string;
  /** What binds it: an operator, AND, OR, NOT; nothing for what needs no parentheses. */
  readonly by?: string;
}

const bare = (type: string) => type.replace(/\(.*?\)/, '');

/** Definitions that are read in again have all their parentheses, as plans have. */
const isFull = ({ isPlan, scope }: Style) =>
  isPlan === true || scope.work.around.isPathless === true;

/** A name that somebody gave, with its schema where nobody looks for it. */
const placed = (name: string, isOwn: boolean, { scope }: Style) =>
  isOwn && scope.work.around.isPathless === true && !name.includes('.') ? `public.${name}` : name;

/** Types that people made are looked for like tables. */
export function placedType(type: string, style: Style): string {
  const { enums, types } = style.scope.work.database;
  const name = type.replace(/(\[\])+$/, '');
  return placed(type, Object.hasOwn(enums, name) || Object.hasOwn(types, name), style);
}

function typeOf(value: Expression, { scope }: Style): string {
  try {
    return bare(
      compile(value, { ...scope, windows: scope.windows ?? [], sets: scope.sets ?? [] }).type,
    );
  } catch (error) {
    if (error instanceof SqlError) return 'unknown';
    throw error;
  }
}

export const deparsed = (value: Expression, style: Style): string => {
  const shown = show(value, style);
  return isFull(style) && shown.by !== undefined ? `(${shown.text})` : shown.text;
};

const quoted = (text: string) => `'${text.replaceAll("'", "''")}'`;

/** A value in the type that it is taken as. */
function as(value: Expression, type: string, style: Style): Shown {
  if (value.op === 'value') return constant(value, type, style);
  const own = typeOf(value, style);
  const shown = show(value, style);
  return own === type || own === 'unknown' || type === 'unknown' ? shown : cast(shown, type, style);
}

function cast(shown: Shown, type: string, style: Style): Shown {
  const needs = shown.by !== undefined || (isFull(style) && !shown.text.startsWith("'"));
  return { text: `${needs ? `(${shown.text})` : shown.text}::${placedType(type, style)}` };
}

function constant(
  { value, type }: Expression & { readonly op: 'value' },
  wanted: string,
  style: Style,
): Shown {
  const { isPlan = false } = style;
  const to = placedType(
    wanted === 'unknown' ? (type === 'unknown' ? 'text' : type) : wanted,
    style,
  );
  if (value === null) return { text: `NULL::${to}` };
  if (typeof value === 'boolean') return { text: String(value) };
  if (type === 'unknown' || type === 'text') return { text: `${quoted(textOf(value))}::${to}` };
  const text = textOf(value);
  const isSame = to === type || !isNumber(to);
  if (isSame && !text.startsWith('-')) return { text };
  if (isSame) return { text: `${quoted(text)}::${to}` };
  if (isPlan || text.startsWith('-')) return { text: `${quoted(text)}::${to}` };
  return { text: `${isFull(style) ? `(${text})` : text}::${to}` };
}

const SIMPLE = /^[-+*/%]$/;
const isLow = (operator: string) => /^[-+]$/.test(operator);

/** An operand of an operator, in parentheses if it needs them. */
function operand(shown: Shown, parent: string, isLeft: boolean, style: Style): string {
  const { by, text } = shown;
  if (by === undefined) return text;
  const isKept =
    !isFull(style) &&
    SIMPLE.test(by) &&
    SIMPLE.test(parent) &&
    (isLow(by) === isLow(parent) ? isLeft : isLow(parent));
  return isKept ? text : `(${text})`;
}

function show(value: Expression, style: Style): Shown {
  const part = (inner: Expression) => show(inner, style);
  switch (value.op) {
    case 'value':
      return constant(value, 'unknown', style);
    case 'column':
      return { text: columnText(value, style) };
    case 'cast': {
      const { operand: inner, type } = value;
      if (inner.op === 'value' && inner.type === 'unknown' && inner.value !== null) {
        const given = textOf(inner.value);
        const text =
          type === 'regclass' ? placed(given.replace(/^public\./, ''), true, style) : given;
        return { text: `${quoted(text)}::${placedType(type, style)}` };
      }
      return cast(part(inner), type, style);
    }
    case 'call':
      return call(value, style);
    case 'operator':
      return operator(value, style);
    case 'case':
      return { text: choice(value, style) };
    case 'in':
      return among(value.operand, value.list, style);
    case 'array': {
      const type = typeOf(value, style).slice(0, -2);
      return { text: `ARRAY[${value.items.map((item) => as(item, type, style).text).join(', ')}]` };
    }
    case 'element':
      return { text: `${part(value.operand).text}[${part(value.index).text}]` };
    case 'row':
      return { text: `ROW(${value.items.map((item) => part(item).text).join(', ')})` };
    case 'query':
      return { text: subquery(value, style) };
    case 'field':
      return { text: `(${part(value.operand).text}).${quoteName(value.name)}` };
    default:
      return { text: '...' };
  }
}

function columnText(value: Expression & { readonly op: 'column' }, style: Style): string {
  const { name, table } = value;
  if (style.isQualified !== true) return quoteName(name);
  for (let scope: Scope | undefined = style.scope; scope; scope = scope.outer) {
    const index = columnIndex(scope, value);
    if (index < 0) continue;
    const own = scope.columns[index]!;
    return own.table === '' ? quoteName(name) : `${quoteName(own.table)}.${quoteName(own.name)}`;
  }
  return table === undefined ? quoteName(name) : `${quoteName(table)}.${quoteName(name)}`;
}

function subquery(value: Expression & { readonly op: 'query' }, style: Style): string {
  const { use, query, operand: inner, operator: sign } = value;
  const text = style.query?.(query, style.scope, (style.indent ?? 0) + 8) ?? 'SELECT ...';
  const body = `( ${text.trimStart()})`;
  if (use === 'exists') return `(EXISTS ${body})`;
  if (use === 'value') return body;
  if (use === 'array') return `ARRAY${body}`;
  const left = show(inner!, style);
  if (sign === '=' && use === 'any') return `(${operand(left, 'in', true, style)} IN ${body})`;
  return `(${operand(left, sign!, true, style)} ${sign} ${use.toUpperCase()} ${body})`;
}

/** Words that stand without parentheses. */
const BARE = /^(current_\w+|localtime(stamp)?|session_user|user)$/;
const TEXTS =
  /^(upper|lower|length|char_length|character_length|trim|btrim|ltrim|rtrim|replace|substring|substr|concat_ws|left|right|initcap|reverse|position|strpos|split_part|string_agg|md5|to_date|to_char|date_trunc|regexp_replace|lpad|rpad)$/;

function call(value: Call, style: Style): Shown {
  const { name, args, isStar, isDistinct, orderBy, filter, over, within = false } = value;
  if (BARE.test(name) && args.length === 0) return { text: name.toUpperCase() };
  if (name === 'extract')
    return {
      text: `EXTRACT(${textOf((args[0] as { value: string }).value)} FROM ${show(args[1]!, style).text})`,
    };
  const isChoice = /^(coalesce|greatest|least|nullif)$/.test(name);
  const type = isChoice ? typeOf(value, style) : '';
  const shown = args.map((arg) => {
    if (isChoice) return as(arg, type, style).text;
    const own = typeOf(arg, style);
    const isText = kindOf(own) === 'text' || own === 'unknown';
    if (name === 'to_char' && own === 'date')
      return cast(show(arg, style), 'timestamp with time zone', style).text;
    return TEXTS.test(name) && isText ? as(arg, 'text', style).text : show(arg, style).text;
  });
  const order = orderBy ? ` ORDER BY ${orders(orderBy, style)}` : '';
  const inner = isStar ? '*' : `${isDistinct ? 'DISTINCT ' : ''}${shown.join(', ')}`;
  const isOwn = Object.hasOwn(style.scope.work.database.routines, name);
  const called = isChoice ? name.toUpperCase() : placed(quoteName(name), isOwn, style);
  let text = `${called}(${inner}${within ? '' : order})`;
  if (within) text += ` WITHIN GROUP (${order.trimStart()})`;
  if (filter) text += ` FILTER (WHERE ${deparsed(filter, style)})`;
  if (!over) return { text };
  const parts = [
    over.base ? quoteName(over.base.name) : '',
    over.partitionBy.length > 0
      ? `PARTITION BY ${over.partitionBy.map((one) => show(one, style).text).join(', ')}`
      : '',
    over.orderBy.length > 0 ? `ORDER BY ${orders(over.orderBy, style)}` : '',
  ];
  return { text: `${text} OVER (${parts.filter((one) => one !== '').join(' ')})` };
}

export function orders(orderBy: readonly Order[], style: Style): string {
  return orderBy
    .map(({ value, isDown, nullsFirst }) => {
      const shown = show(value, style);
      const type = typeOf(value, style);
      const isCast =
        type === 'character varying' && value.op === 'column' && style.scope.place === 'agg';
      const text = shown.by === undefined && !isCast ? shown.text : `(${shown.text})`;
      const nulls =
        nullsFirst === undefined || nullsFirst === isDown
          ? ''
          : ` NULLS ${nullsFirst ? 'FIRST' : 'LAST'}`;
      return `${text}${isDown ? ' DESC' : ''}${nulls}`;
    })
    .join(', ');
}

function choice(
  { operand: subject, cases, otherwise }: Expression & { readonly op: 'case' },
  style: Style,
): string {
  const type = typeOf({ op: 'case', cases, ...(otherwise && { otherwise }) }, style);
  const isPlan = style.isPlan === true;
  const then = (value: Expression) => as(value, type, style).text;
  const head = subject ? `CASE ${show(subject, style).text}` : 'CASE';
  const whens = cases.map(([when, value]) => `WHEN ${deparsed(when, style)} THEN ${then(value)}`);
  const last = `ELSE ${otherwise ? then(otherwise) : `NULL::${type}`}`;
  if (isPlan) return [head, ...whens, last, 'END'].join(' ');
  const pad = ' '.repeat(style.indent ?? 0);
  const lines = [...whens, last].map((line) => `${pad}    ${line}`);
  return `\n${[pad + head, ...lines, `${pad}END`].join('\n')}`;
}

/** `x = ANY (ARRAY[...])` */
function among(value: Expression, list: readonly Expression[], style: Style): Shown {
  const own = typeOf(value, style);
  const isLetters = own === 'character varying';
  const type = own === 'unknown' ? 'text' : own;
  const left = isLetters ? as(value, 'text', style) : show(value, style);
  const items = list.map((item) => as(item, type, style).text);
  if (list.length === 1)
    return operator({ op: 'operator', operator: '=', args: [value, list[0]!], at: 0 }, style);
  const isWritten = list.every((item) => item.op === 'value');
  const array = `ARRAY[${items.join(', ')}]`;
  const folded = `'{${list.map((item) => textOf((item as { value: string }).value)).join(',')}}'::${isLetters ? 'text' : type}[]`;
  const right =
    style.isPlan === true && isWritten ? folded : isLetters ? `${array}::text[]` : array;
  return { text: `${operand(left, '=', true, style)} = ANY (${right})`, by: '=' };
}

const SIGNS: Readonly<Record<string, string>> = wordTable({
  like: '~~',
  ilike: '~~*',
  '<>': '<>',
});

function operator(value: Expression & { readonly op: 'operator' }, style: Style): Shown {
  const { operator: name, args } = value;
  const { isPlan = false } = style;
  const [first, second, third] = args as [Expression, Expression?, Expression?];
  if (name === 'and' || name === 'or') {
    const parts = args.map((arg) => {
      const shown = show(arg, style);
      const isKept = !isPlan && shown.by !== 'or';
      const isFree =
        shown.by === undefined || (isKept && shown.by !== undefined) || (!isPlan && name === 'or');
      return isFree ? shown.text : `(${shown.text})`;
    });
    return { text: parts.join(` ${name.toUpperCase()} `), by: name };
  }
  if (name === 'not') return negated(first, style);
  if (name === 'is null' || name === 'is true' || name === 'is false') {
    const shown = show(first, style);
    return { text: `${operand(shown, 'is', true, style)} ${name.toUpperCase()}`, by: 'is' };
  }
  if (name === 'is distinct')
    return {
      text: `${show(first, style).text} IS DISTINCT FROM ${show(second!, style).text}`,
      by: 'is',
    };
  if (!second)
    return {
      text: `${name} ${operand(show(first, style), name, false, style)}`.replace(/^- /, '- '),
      by: name,
    };
  if (name === 'between') {
    const side = (sign: string, limit: Expression) =>
      operator({ op: 'operator', operator: sign, args: [first, limit], at: 0 }, style).text;
    const low = side('>=', second);
    const high = side('<=', third!);
    return { text: isPlan ? `(${low}) AND (${high})` : `${low} AND ${high}`, by: 'and' };
  }
  const [left, right] = sides(name, first, second, style);
  const sign = SIGNS[name] ?? name;
  if (/ (any|all)$/.test(name)) {
    const [own, use = ''] = name.split(' ');
    return {
      text: `${operand(left, own!, true, style)} ${own} ${use.toUpperCase()} (${right.text})`,
      by: own!,
    };
  }
  return {
    text: `${operand(left, name, true, style)} ${sign} ${operand(right, name, false, style)}`,
    by: name,
  };
}

/** NOT of a comparison is another comparison, when it is written with a word. */
function negated(value: Expression, style: Style): Shown {
  if (value.op === 'operator') {
    const { operator: name } = value;
    const sign = { like: '!~~', ilike: '!~~*' }[name];
    if (sign !== undefined) {
      const [left, right] = sides(name, value.args[0]!, value.args[1]!, style);
      return { text: `${left.text} ${sign} ${right.text}`, by: sign };
    }
    if (name === 'is null')
      return {
        text: `${operand(show(value.args[0]!, style), 'is', true, style)} IS NOT NULL`,
        by: 'is',
      };
  }
  if (value.op === 'in') {
    const { text } = among(value.operand, value.list, style);
    return { text: text.replace(' = ANY (', ' <> ALL ('), by: '<>' };
  }
  const shown = show(value, style);
  const isFree = shown.by === undefined;
  return { text: `NOT ${isFree ? shown.text : `(${shown.text})`}`, by: 'not' };
}

/** Both sides in the types that the operator takes. */
function sides(name: string, a: Expression, b: Expression, style: Style): readonly [Shown, Shown] {
  const left = typeOf(a, style);
  const right = typeOf(b, style);
  const plain = [show(a, style), show(b, style)] as const;
  const isText = (type: string) => kindOf(type) === 'text' || type === 'unknown';
  if (/^(->>?|#>>?)$/.test(name)) {
    const isPath = name.startsWith('#');
    return [
      plain[0],
      b.op === 'value' && right === 'unknown'
        ? constant(b, isPath ? 'text[]' : 'text', style)
        : plain[1],
    ];
  }
  if (isText(left) && isText(right)) return [as(a, 'text', style), as(b, 'text', style)];
  if (name === '||')
    return [
      isText(left) ? as(a, 'text', style) : plain[0],
      isText(right) ? as(b, 'text', style) : plain[1],
    ];
  if (left === 'unknown') return [as(a, right, style), plain[1]];
  if (right === 'unknown') {
    const isSpan = kindOf(left) === 'instant' && name === '+';
    return [plain[0], as(b, isSpan ? 'interval' : left, style)];
  }
  if (!isNumber(left) || !isNumber(right) || left === right) return plain;
  const p = kindOf(left);
  const q = kindOf(right);
  if (p === 'whole' && q === 'whole') return plain;
  const common = p === 'float' || q === 'float' ? 'double precision' : 'numeric';
  return [as(a, common, style), as(b, common, style)];
}

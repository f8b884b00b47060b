/** What SQLite's operators make of two values: each is taken for what the operator wants. */
import { SqlError } from './errors.ts';
import { jsonElement } from './json.ts';
import { kindOf } from './kinds.ts';
import type { Operation, Sides } from './operators.ts';
import { likePattern, patternOf } from './regular-expressions.ts';
import { sqliteNumber, sqliteText } from './sqlite-values.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

export function sqliteOperation({ operator, left, right, at }: Sides, work: Work): Operation {
  if (operator === '||') {
    const run = (a: SqlValue, b: SqlValue) => {
      const x = sqliteText(a, left);
      const y = sqliteText(b, right);
      work.write(x.length + y.length);
      return x + y;
    };
    return { type: 'text', run };
  }
  if (operator === 'like' || operator === 'glob') return matching(operator);
  if (operator === '->' || operator === '->>') {
    const isText = operator === '->>';
    return { type: 'text', run: (a, b) => jsonElement(sqliteText(a), b, isText) };
  }
  if (/^(&|\||<<|>>)$/.test(operator)) return { type: 'bigint', run: bits(operator) };
  if (!/^[-+*/%]$/.test(operator)) throw new SqlError('syntax', operator, { at });
  return arithmetic(operator, [left, right]);
}

/** LIKE does not tell capitals of ASCII; GLOB does, and has the signs of a shell. */
function matching(operator: 'like' | 'glob'): Operation {
  let last: { readonly text: string; readonly pattern: RegExp } | undefined;
  const run = (a: SqlValue, b: SqlValue) => {
    const text = sqliteText(b);
    if (last?.text !== text) {
      const source = operator === 'like' ? likePattern(text) : globPattern(text);
      last = { text, pattern: patternOf(source, operator === 'like' ? 'is' : 's') };
    }
    return last.pattern.test(sqliteText(a));
  };
  return { type: 'boolean', run };
}

const globPattern = (text: string) =>
  `^${text.replace(/\[\^?\]?[^\]]*\]|[\s\S]/g, (part) => {
    if (part.length > 1) return part.replace(/\\/g, '\\\\');
    if (part === '*') return '.*';
    return part === '?' ? '.' : part.replace(/[\\^$.|+()[\]{}]/, '\\$&');
  })}$`;

function bits(operator: string) {
  return (a: SqlValue, b: SqlValue): SqlValue => {
    const [x, y] = [a, b].map((value) => BigInt(Math.trunc(sqliteNumber(value)))) as [
      bigint,
      bigint,
    ];
    const by = y > 63n ? 63n : y;
    const made =
      operator === '&' ? x & y : operator === '|' ? x | y : operator === '<<' ? x << by : x >> by;
    return Number(BigInt.asIntN(64, made));
  };
}

/** Two whole numbers make a whole one; what cannot be divided makes null. */
function arithmetic(operator: string, types: readonly string[]): Operation {
  const isFloat = types.some((type) => kindOf(type) === 'float');
  const run = (a: SqlValue, b: SqlValue): SqlValue => {
    const x = sqliteNumber(a);
    const y = sqliteNumber(b);
    const isWhole = !isFloat && Number.isInteger(x) && Number.isInteger(y);
    if (operator === '+') return x + y;
    if (operator === '-') return x - y;
    if (operator === '*') return x * y;
    if (operator === '%') {
      const by = Math.trunc(y);
      return by === 0 ? null : (Math.trunc(x) % by) + 0;
    }
    if (y === 0) return null;
    return isWhole ? Math.trunc(x / y) + 0 : x / y;
  };
  return { type: isFloat ? 'double precision' : 'bigint', run };
}

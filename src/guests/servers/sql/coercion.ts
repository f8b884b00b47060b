/** Values of a type: how they are read from text. */
import { wordTable } from '../../../lib/base/index.ts';
import { instantOf, instantText, dateText, spanOf, spanText } from './dates.ts';
import { compareDecimals, decimalOf, isDecimal, rounded } from './decimal.ts';
import { SqlError, said, type SqlErrorFacts } from './errors.ts';
import { jsonbText, parseJson } from './json.ts';
import { kindOf } from './kinds.ts';
import { readList } from './lists.ts';
import { otherOf } from './other-types.ts';
import { sqliteStored } from './sqlite-values.ts';
import { shortReal, textOf } from './text-of.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

const LIMITS: Readonly<Record<string, number>> = wordTable({
  smallint: 32_767,
  integer: 2_147_483_647,
  bigint: 2 ** 63,
  oid: 2 ** 32 - 1,
});

/** A value as that type keeps it. `from`: what it is about, should it be refused. */
export function coerce(
  value: SqlValue,
  type: string,
  work: Work,
  from: SqlErrorFacts = {},
): SqlValue {
  if (value === null) return null;
  if (work.around.dialect === 'sqlite') return sqliteStored(value, type);
  const text = textOf(value);
  const facts = { type: type.replace(/\(.*/, ''), value: text, ...from };
  const wrong = () => new SqlError('bad-value', text, facts);
  const isMysql = work.around.dialect === 'mysql';
  switch (kindOf(type)) {
    case 'whole':
      return wholeOf(isMysql && typeof value === 'boolean' ? Number(value) : text, type, facts);
    case 'exact':
      return exactOf(isMysql && typeof value === 'boolean' ? Number(value) : text, type, facts);
    case 'float': {
      const number = /^\s*[-+]?(inf(inity)?|nan)\s*$/i.test(text)
        ? Number(
            text
              .toLowerCase()
              .replace(/inf(inity)?/, 'Infinity')
              .replace('nan', 'NaN'),
          )
        : text.trim() === ''
          ? NaN
          : Number(text);
      if (Number.isNaN(number) && !/nan/i.test(text)) throw wrong();
      return type === 'real' ? shortReal(number) : number;
    }
    case 'truth':
      if (/^\s*(t|tr|tru|true|y|yes|on|1)\s*$/i.test(text)) return true;
      if (/^\s*(f|fa|fal|fals|false|n|no|off|0)\s*$/i.test(text)) return false;
      throw wrong();
    case 'text':
      return shortened(text, type, facts);
    case 'instant': {
      const us = instantOf(isMysql ? text : meantDay(text, work));
      if (us === undefined) throw datesWrong(text, facts);
      if (type === 'date') return dateText(us);
      return instantText(us) + (type.includes('with time zone') ? '+00' : '');
    }
    case 'time': {
      const found = /^\s*(?:\d+-\d+-\d+ )?(\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?/.exec(text);
      if (!found || Number(found[1]) > 838) throw wrong();
      return `${found[1]!.padStart(2, '0')}:${found[2]}:${found[3] ?? '00'}`;
    }
    case 'span': {
      const span = spanOf(text);
      if (!span) throw wrong();
      return spanText(span);
    }
    case 'json':
      return isMysql ? mysqlJson(text, facts) : jsonOf(text, type, facts);
    case 'list': {
      const item = type.slice(0, -2);
      return readList(text, (own) => coerce(own, item, work, from), from.at);
    }
    default:
      return otherOf(text, type, work, facts, coerce);
  }
}

/** `today` and its like. */
function meantDay(text: string, { around }: Work): string {
  const word = text.trim().toLowerCase();
  if (word === 'now') return around.now;
  if (word === 'epoch') return '1970-01-01';
  const days = { today: 0, yesterday: -1, tomorrow: 1 }[word];
  if (days === undefined) return text;
  return dateText(instantOf(around.now.slice(0, 10))! + days * 86_400_000_000);
}

function wholeOf(given: string | number, type: string, facts: SqlErrorFacts): SqlValue {
  const text = String(given).trim();
  if (!isDecimal(text)) throw new SqlError('bad-value', String(given), facts);
  const whole = rounded(text, 0);
  const limit = LIMITS[type]!;
  const number = Number(whole);
  if (number > limit || number < -limit - 1)
    throw new SqlError('out-of-range', whole, { ...facts, type });
  return Number.isSafeInteger(number) ? number : whole;
}

function exactOf(given: string | number, type: string, facts: SqlErrorFacts): SqlValue {
  const text = String(given).trim();
  if (/^nan$/i.test(text)) return 'NaN';
  if (/^[-+]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? '-Infinity' : 'Infinity';
  if (!isDecimal(text)) {
    const number = Number(text);
    if (text === '' || !Number.isFinite(number))
      throw new SqlError('bad-value', String(given), facts);
    return exactOf(number.toFixed(10).replace(/\.?0+$/, ''), type, facts);
  }
  const size = /\((\d+),(-?\d+)\)/.exec(type);
  if (!size) return decimalOf(text);
  const precision = Number(size[1]);
  const scale = Math.min(100, Number(size[2]));
  const value = rounded(decimalOf(text), scale);
  if (
    compareDecimals(value.replace('-', ''), `1${'0'.repeat(Math.max(0, precision - scale))}`) >= 0
  )
    throw new SqlError('out-of-range', value, {
      ...facts,
      type: 'numeric',
      row: `${precision},${scale}`,
    });
  return value;
}

function shortened(text: string, type: string, facts: SqlErrorFacts): string {
  if (/^(enum|set)\(/.test(type)) {
    const labels = type.slice(type.indexOf('(') + 1, -1).match(/'(?:[^']|'')*'/g) ?? [];
    const has = (one: string) =>
      labels.find((label) => label.slice(1, -1).toLowerCase() === one.toLowerCase())?.slice(1, -1);
    const parts = type.startsWith('set') && text !== '' ? text.split(',').map(has) : [has(text)];
    if (parts.includes(undefined) && text !== '')
      throw new SqlError('too-long', text, { ...facts, hint: 'enum' });
    return parts.join(',');
  }
  const limit = Number(/\((\d+)\)/.exec(type)?.[1] ?? Infinity);
  const letters = text.length > limit ? [...text] : undefined;
  if (letters && letters.length > limit) {
    // Blanks too many at the end do not count.
    const rest = letters.slice(limit).join('');
    if (rest.trim() !== '') throw new SqlError('too-long', text, { ...facts, type });
    return letters.slice(0, limit).join('');
  }
  return type.startsWith('character(') ? text.padEnd(limit) : text;
}

function datesWrong(text: string, facts: SqlErrorFacts): SqlError {
  const parts = /^\s*\d+-(\d+)-(\d+)/.exec(text);
  if (parts) {
    const isOdd = Number(parts[1]) > 12 || Number(parts[2]) > 31;
    const hint = isOdd ? 'Perhaps you need a different "datestyle" setting.' : '';
    return said('22008', `date/time field value out of range: "${text}"`, { ...facts, hint });
  }
  const type = facts.type!.replace(/ without time zone/, '');
  return new SqlError('bad-value', text, { ...facts, type });
}

function jsonOf(text: string, type: string, facts: SqlErrorFacts): string {
  const node = parseJson(text, facts.at);
  return type === 'json' ? text : jsonbText(node);
}

function mysqlJson(text: string, facts: SqlErrorFacts): string {
  try {
    JSON.parse(text);
    return text;
  } catch {
    throw new SqlError('bad-value', text, { ...facts, type: 'json' });
  }
}

/** `to_char`, `to_date` and `to_timestamp`: dates and times by a picture of them. */
import { wordTable } from '../../../lib/base/index.ts';
import { fieldOf, instantOf } from './dates.ts';
import { notSimulated, said } from './errors.ts';
import { ordinal, roman } from './number-formats.ts';

const MONTHS =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

const WORDS = [
  'HH24',
  'HH12',
  'HH',
  'MI',
  'SSSSS',
  'SSSS',
  'SS',
  'MS',
  'US',
  'FF[1-6]',
  'AM',
  'PM',
  'A\\.M\\.',
  'P\\.M\\.',
  'Y,YYY',
  'YYYY',
  'YYY',
  'YY',
  'Y',
  'IYYY',
  'IYY',
  'IY',
  'MONTH',
  'MON',
  'MM',
  'DAY',
  'DY',
  'IDDD',
  'DDD',
  'DD',
  'ID',
  'D',
  'IW',
  'WW',
  'W',
  'CC',
  'J',
  'Q',
  'RM',
  'TZH',
  'TZM',
  'TZ',
  'OF',
  'BC',
  'AD',
  'B\\.C\\.',
  'A\\.D\\.',
  'I',
].join('|');
const TOKEN = new RegExp(`"[^"]*"|(FM)?(?:(${WORDS})(TH)?)|[^]`, 'gi');

/** A name in the case of its pattern. */
const cased = (name: string, word: string) =>
  /^[A-Z][A-Z]/.test(word) ? name.toUpperCase() : /^[a-z]/.test(word) ? name.toLowerCase() : name;

/** Numbers with how wide they are shown. */
function numberIn(word: string, at: number): readonly [value: number, width: number] | undefined {
  const get = (name: string) => fieldOf(name, at) ?? 0;
  const year = get('year');
  const half = get('hour') % 12 || 12;
  const second = Math.floor(get('second'));
  const us = ((at % 1e6) + 1e6) % 1e6;
  const numbers: Readonly<Record<string, () => readonly [number, number]>> = {
    HH24: () => [get('hour'), 2],
    HH12: () => [half, 2],
    HH: () => [half, 2],
    MI: () => [get('minute'), 2],
    SS: () => [second, 2],
    MS: () => [Math.floor(us / 1000), 3],
    US: () => [us, 6],
    SSSS: () => [get('hour') * 3600 + get('minute') * 60 + second, 0],
    SSSSS: () => [get('hour') * 3600 + get('minute') * 60 + second, 0],
    YYYY: () => [year, 4],
    YYY: () => [year % 1000, 3],
    YY: () => [year % 100, 2],
    Y: () => [year % 10, 1],
    MM: () => [get('month'), 2],
    DD: () => [get('day'), 2],
    IYYY: () => [get('isoyear'), 4],
    IYY: () => [get('isoyear') % 1000, 3],
    IY: () => [get('isoyear') % 100, 2],
    I: () => [get('isoyear') % 10, 1],
    DDD: () => [get('doy'), 3],
    D: () => [get('dow') + 1, 1],
    ID: () => [get('isodow'), 1],
    IDDD: () => [(get('week') - 1) * 7 + get('isodow'), 3],
    IW: () => [get('week'), 2],
    WW: () => [Math.floor((get('doy') - 1) / 7) + 1, 2],
    W: () => [Math.floor((get('day') - 1) / 7) + 1, 1],
    CC: () => [get('century'), 2],
    Q: () => [get('quarter'), 1],
    J: () => [Math.floor(at / 86_400_000_000) + 2_440_588, 0],
  };
  return Object.hasOwn(numbers, word) ? numbers[word]!() : undefined;
}

function nameIn(word: string, at: number, isTight: boolean): string | undefined {
  const get = (name: string) => fieldOf(name, at) ?? 0;
  const month = MONTHS[get('month') - 1] ?? '';
  const day = DAYS[get('dow')] ?? '';
  const wide = (name: string, width = 9) => cased(isTight ? name : name.padEnd(width), word);
  const isMorning = get('hour') < 12;
  switch (word.toUpperCase()) {
    case 'MONTH':
      return wide(month);
    case 'MON':
      return cased(month.slice(0, 3), word);
    case 'DAY':
      return wide(day);
    case 'DY':
      return cased(day.slice(0, 3), word);
    case 'AM':
    case 'PM':
      return cased(isMorning ? 'AM' : 'PM', word);
    case 'A.M.':
    case 'P.M.':
      return word === word.toLowerCase()
        ? isMorning
          ? 'a.m.'
          : 'p.m.'
        : isMorning
          ? 'A.M.'
          : 'P.M.';
    case 'RM':
      return wide(roman(get('month')), 4);
    case 'TZ':
      return cased('UTC', word);
    case 'OF':
    case 'TZH':
      return '+00';
    case 'TZM':
      return '00';
    case 'BC':
    case 'AD':
      return cased('AD', word);
    case 'B.C.':
    case 'A.D.':
      return 'A.D.';
    case 'Y,YYY':
      return String(get('year')).replace(/(?=\d{3}$)/, ',');
    default:
      return undefined;
  }
}

export function shownInstant(at: number, format: string): string {
  return format.replace(
    TOKEN,
    (all, tight: string | undefined, word: string | undefined, th: string | undefined) => {
      if (word === undefined) return /^"./.test(all) ? all.slice(1, -1) : all;
      const isTight = tight !== undefined;
      const name = nameIn(word, at, isTight);
      if (name !== undefined) return name;
      if (/^FF/i.test(word))
        return String(((at % 1e6) + 1e6) % 1e6)
          .padStart(6, '0')
          .slice(0, Number(word[2]));
      const found = numberIn(word.toUpperCase(), at);
      if (!found) throw notSimulated(`${word} in a format`);
      const [value, width] = found;
      const text = isTight ? String(value) : String(value).padStart(width, '0');
      if (th === undefined) return text;
      const ending = ordinal(text);
      return text + (th === 'TH' ? ending.toUpperCase() : ending);
    },
  );
}

interface Parts {
  year: number;
  month: number;
  day: number;
  hour: number;
  minute: number;
  second: number;
  us: number;
  half?: 'am' | 'pm';
  doy?: number;
}

const FIELDS: Readonly<Record<string, readonly [field: keyof Parts, width: number]>> = wordTable({
  YYYY: ['year', 4],
  MM: ['month', 2],
  DD: ['day', 2],
  DDD: ['doy', 3],
  HH24: ['hour', 2],
  HH12: ['hour', 2],
  HH: ['hour', 2],
  MI: ['minute', 2],
  SS: ['second', 2],
  MS: ['us', 3],
  US: ['us', 6],
  YY: ['year', 2],
  YYY: ['year', 3],
  Y: ['year', 1],
});

/** Microseconds since 1970 of what a text says in that picture. */
export function readInstant(text: string, format: string): number {
  const parts: Parts = { year: 0, month: 1, day: 1, hour: 0, minute: 0, second: 0, us: 0 };
  let rest = text;
  const tokens = [...format.matchAll(TOKEN)];
  for (const [i, [all, , word]] of tokens.entries()) {
    if (word === undefined) {
      if (/^\s$/.test(all)) rest = rest.trimStart();
      else rest = rest.slice(/^"./.test(all) ? all.length - 2 : Number(!/^\w/.test(rest)));
      continue;
    }
    rest = rest.trimStart();
    const isNextDigits = /^[A-Z]/i.test(tokens[i + 1]?.[2] ?? '');
    rest = readPart(parts, word.toUpperCase(), word, rest, isNextDigits);
  }
  return instantFrom(parts, text);
}

function readPart(parts: Parts, word: string, raw: string, rest: string, isTight: boolean): string {
  const named = { MONTH: MONTHS, MON: MONTHS, DAY: DAYS, DY: DAYS }[word];
  if (named) {
    const isShort = word.length < 4 && word !== 'DAY';
    const at = named.findIndex((name) =>
      rest.toLowerCase().startsWith((isShort ? name.slice(0, 3) : name).toLowerCase()),
    );
    if (at < 0)
      throw said('22007', `invalid value "${rest.split(/\s/)[0]}" for "${raw}"`, {
        detail: 'The given value did not match any of the allowed values for this field.',
      });
    if (named === MONTHS) parts.month = at + 1;
    return rest.slice(isShort ? 3 : named[at]!.length);
  }
  if (/^([AP]M|[AP]\.M\.)$/.test(word)) {
    parts.half = /^a/i.test(rest) ? 'am' : 'pm';
    return rest.slice(word.length);
  }
  const field = Object.hasOwn(FIELDS, word) ? FIELDS[word] : undefined;
  if (!field) {
    if (/^(TZ|TZH|TZM|OF|Q|ID|D|W|WW|IW)$/.test(word)) return rest.replace(/^[-+]?\w+/, '');
    throw notSimulated(`${raw} when parsing a date`);
  }
  const [name, width] = field;
  const digits = new RegExp(isTight || word === 'MS' ? `^[-+]?\\d{1,${width}}` : '^[-+]?\\d+').exec(
    rest,
  )?.[0];
  if (digits === undefined)
    throw said('22007', `invalid value "${rest.slice(0, width)}" for "${raw}"`, {
      detail: 'Value must be an integer.',
    });
  const value = Number(digits);
  if (name === 'us') parts.us = Number(digits.padEnd(width, '0')) * (word === 'MS' ? 1000 : 1);
  else if (word === 'YY')
    parts.year = value < 70 ? 2000 + value : value < 100 ? 1900 + value : value;
  else if (word === 'YYY' || word === 'Y') parts.year = 2000 + value;
  else (parts as unknown as Record<string, number>)[name] = value;
  return rest.slice(digits.length);
}

function instantFrom(parts: Parts, text: string): number {
  const { year, month, day, minute, second, half, doy } = parts;
  const hour = half === undefined ? parts.hour : (parts.hour % 12) + (half === 'pm' ? 12 : 0);
  const date = `${String(year).padStart(4, '0')}-${month}-${doy === undefined ? day : 1}`;
  const at = instantOf(`${date} ${hour}:${minute}:${second}`);
  if (at === undefined) throw said('22008', `date/time field value out of range: "${text}"`);
  return at + parts.us + (doy === undefined ? 0 : (doy - 1) * 86_400_000_000);
}

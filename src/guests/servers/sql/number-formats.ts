/** `to_char` and `to_number`: numbers by a picture of them, as formatting.c draws it. */
import { calculate, rounded } from './decimal.ts';
import { notSimulated, said } from './errors.ts';
import type { SqlValue } from './statements.ts';
import { shownText } from './text-of.ts';

const PATTERN = /"[^"]*"|FM|EEEE|MI|PL|SG|PR|TH|RN|[90.,DGSLV$B]|[^]/gi;
const ORDINAL = /^-?(?:\d*[^1])?([123])$/;

const ROMAN: readonly (readonly [number, string])[] = [
  ...([
    [1000, 'M'],
    [900, 'CM'],
    [500, 'D'],
    [400, 'CD'],
    [100, 'C'],
    [90, 'XC'],
  ] as const),
  ...([
    [50, 'L'],
    [40, 'XL'],
    [10, 'X'],
    [9, 'IX'],
    [5, 'V'],
    [4, 'IV'],
    [1, 'I'],
  ] as const),
];

export function roman(value: number): string {
  let rest = value;
  let text = '';
  for (const [size, letters] of ROMAN) for (; rest >= size; rest -= size) text += letters;
  return text;
}

/** `th`, `st`, `nd`, `rd` */
export function ordinal(digits: string): string {
  const last = ORDINAL.exec(digits)?.[1];
  return last === undefined ? 'th' : { 1: 'st', 2: 'nd', 3: 'rd' }[last]!;
}

interface Picture {
  readonly tokens: readonly string[];
  readonly isTight: boolean;
  /** Places before and behind the point; the first that is a zero always shows. */
  readonly before: string;
  readonly behind: string;
  readonly has: (token: string) => boolean;
}

function pictureOf(format: string): Picture {
  const tokens = (format.match(PATTERN) ?? []).map((token) =>
    token.length > 1 && token.startsWith('"') ? token : (KNOWN.get(token.toUpperCase()) ?? token),
  );
  const point = tokens.findIndex((token) => /^[.V]$/.test(token));
  const places = (part: readonly string[]) => part.filter((token) => /^[09]$/.test(token)).join('');
  return {
    tokens: tokens.filter((token) => token !== 'FM'),
    isTight: tokens.includes('FM'),
    before: places(point < 0 ? tokens : tokens.slice(0, point)),
    behind: point < 0 ? '' : places(tokens.slice(point)),
    has: (token) => tokens.includes(token),
  };
}
const KNOWN = new Map(
  'FM EEEE MI PL SG PR TH RN 9 0 . , S L V $ B'.split(' ').map((token) => [token, token]),
)
  .set('D', '.')
  .set('G', ',')
  .set('L', '$');

export function shownNumber(value: SqlValue, type: string, format: string): string {
  const picture = pictureOf(format);
  const given = shownText(value, type);
  if (!Number.isFinite(Number(given)))
    throw notSimulated('to_char with a numeric format and a non-numeric value');
  if (picture.has('RN')) {
    const text =
      Number(given) >= 1 && Number(given) < 4000
        ? roman(Math.round(Number(given)))
        : '#'.repeat(15);
    return picture.isTight ? text : text.padStart(15);
  }
  if (picture.has('EEEE')) {
    const [digits = '', power = ''] = Number(given).toExponential(picture.behind.length).split('e');
    const shown = `${digits}e${power[0]}${power.slice(1).padStart(2, '0')}`;
    return shown.startsWith('-') || picture.isTight ? shown : ` ${shown}`;
  }
  const scaled = picture.has('V')
    ? calculate('*', given, `1${'0'.repeat(picture.behind.length)}`, () => 0)!
    : given;
  return drawn(picture, rounded(scaled, picture.has('V') ? 0 : picture.behind.length));
}

function drawn(picture: Picture, text: string): string {
  const { isTight, before, behind, has } = picture;
  const isMinus = text.startsWith('-') && /[1-9]/.test(text);
  const [whole = '', fraction = ''] = text.replace('-', '').split('.');
  const all = has('V') ? before + behind : before;
  const isOver = whole.length > all.length && whole !== '0';
  const isBlank = whole === '0' && (behind !== '' || all === '') && !has('V');
  const firstZero = all.indexOf('0') < 0 ? all.length : all.indexOf('0');
  const digits = (isBlank ? '' : whole).padStart(all.length);
  const begin = isOver ? 0 : Math.min(firstZero, digits.search(/\d|$/));
  const kept = isTight ? fraction.slice(0, keptPlaces(fraction, behind)) : fraction;
  const hasOwnSign = has('MI') || has('SG') || has('PR') || has('S');
  let result = '';
  let at = 0;
  let isOpen = false;
  let isBehind = false;
  let place = 0;
  const open = () => {
    if (isOpen) return;
    isOpen = true;
    if (has('S') && picture.tokens.indexOf('S') < firstPlace(picture))
      result += isMinus ? '-' : '+';
    else if (has('PR')) result += isMinus ? '<' : isTight ? '' : ' ';
    else if (!hasOwnSign) result += isMinus ? '-' : isTight ? '' : ' ';
  };
  for (const [i, token] of picture.tokens.entries()) {
    if (/^[09]$/.test(token) && isBehind) {
      result += isOver ? '#' : (kept[place++] ?? '');
    } else if (/^[09]$/.test(token)) {
      if (at >= begin) {
        open();
        result += isOver ? '#' : digits[at] === ' ' ? '0' : digits[at]!;
      } else if (!isTight) result += ' ';
      at++;
    } else if (token === '.') {
      open();
      isBehind = true;
      result += '.';
    } else if (token === ',') result += isOpen ? (isOver ? '#' : ',') : isTight ? '' : ' ';
    else if (token === 'MI') result += isMinus ? '-' : isTight ? '' : ' ';
    else if (token === 'SG') result += isMinus ? '-' : '+';
    else if (token === 'PL') result += isMinus ? (isTight ? '' : ' ') : '+';
    else if (token === 'S') result += i > firstPlace(picture) ? (isMinus ? '-' : '+') : '';
    else if (token === 'PR') result += isMinus ? '>' : isTight ? '' : ' ';
    else if (token === 'TH') result += isMinus ? '' : ordinal(whole);
    else if (token !== 'V' && token !== 'B')
      result += /^"./.test(token) ? token.slice(1, -1) : token;
  }
  return result;
}
const firstPlace = ({ tokens }: Picture) => tokens.findIndex((token) => /^[09]$/.test(token));

/** Zeros at the end go where the picture has a nine. */
function keptPlaces(fraction: string, behind: string): number {
  let kept = fraction.length;
  while (
    kept > 0 &&
    fraction[kept - 1] === '0' &&
    behind[kept - 1] === '9' &&
    !behind.slice(kept).includes('0')
  )
    kept--;
  return kept;
}

export function readNumber(text: string, format: string): string {
  const picture = pictureOf(format);
  const isMinus = /^\s*[-<(]|-\s*$/.test(text);
  const digits = text.replace(/[^0-9.]/g, '');
  if (!/\d/.test(digits)) throw said('22P02', 'invalid input syntax for type numeric: " "');
  const [whole = '', fraction = ''] = digits.split('.');
  const shown = whole.slice(0, Math.max(1, picture.before.length));
  const kept = fraction.slice(0, picture.behind.length);
  return `${isMinus ? '-' : ''}${shown}${kept === '' ? '' : `.${kept}`}`;
}

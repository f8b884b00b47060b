/** The order of texts: of letters as a dictionary has them, by code points, or without regard to case. */
import { wordTable } from '../../../lib/base/index.ts';

export type Collation = 'dictionary' | 'bytes' | 'any-case';

/** Letters with their marks taken off. */
const MARKED: Readonly<Record<string, string>> = Object.fromEntries(
  [
    'aàáâãäåā',
    'cçćč',
    'dďđ',
    'eèéêëēėę',
    'gğ',
    'iìíîïīı',
    'lł',
    'nñńň',
    'oòóôõöøō',
    'rř',
    'sśšş',
    'tťţ',
    'uùúûüūů',
    'yýÿ',
    'zźżž',
  ].flatMap((letters) => [...letters].slice(1).map((letter) => [letter, letters[0]!] as const)),
);
const SPECIAL: Readonly<Record<string, string>> = wordTable({ ß: 'ss', æ: 'ae', œ: 'oe' });

/** Marks before digits before letters. */
function plainKey(text: string): string {
  let key = '';
  for (const letter of text.toLowerCase()) {
    const base = SPECIAL[letter] ?? MARKED[letter] ?? letter;
    const rank = /\d/.test(base) ? '1' : /[a-z\u0080-\uffff]/.test(base) ? '2' : '0';
    for (const part of base) key += rank + part;
  }
  return key;
}

const order = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

export function compareTexts(a: string, b: string, collation: Collation): number {
  if (a === b) return 0;
  if (collation === 'bytes') return order(a, b);
  const plain = order(plainKey(a), plainKey(b));
  if (plain !== 0 || collation === 'any-case') return plain;
  // Equal but for marks, then but for capitals, which come last.
  const marks = order(a.toLowerCase(), b.toLowerCase());
  return marks === 0 ? -order(a, b) : marks;
}

/** A text that is the same for all that are equal. */
export const equalityKey = (text: string, collation: Collation) =>
  collation === 'any-case' ? plainKey(text) : text;

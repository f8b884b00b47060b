/**
 * The meaning of a typed answer, apart from the words around it: "It's 5 per second" means 5.
 * Untranslated: answers are checked against the English lab.
 */
import { wordTable } from '../../lib/base/index.ts';

/** Words that leave an answer as it is. */
const FILLERS = new Set(
  'a about an answer approximately are around at each exactly i in is it its just of on only ok per roughly the there they think'.split(
    ' ',
  ),
);
/** Words that change an answer, even if the question has them too. */
const HEDGES = /^(not?|n?or|and|than|more|less|fewer|over|under|least|most|but|to|half|twice)$/;
const NUMBERS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');

/** The units of measure, each with its spellings in the singular. */
const UNITS = [
  'millisecond ms msec',
  'second s sec',
  'minute min',
  'hour h',
  'byte b',
  'kilobyte kb',
  'megabyte mb',
  'gigabyte gb',
  'percent %',
].map((spellings) => spellings.split(' '));

const SYNONYMS = wordTable<Record<string, string>>({
  req: 'request',
  task: 'replica',
  copy: 'replica',
  copie: 'replica',
});

function stem(word: string): string {
  const singular = word.length > 2 ? word.replace(/s$/, '') : word;
  return UNITS.find((unit) => unit.includes(singular))?.[0] ?? SYNONYMS[singular] ?? singular;
}

const isUnit = (word: string) => UNITS.some(([name]) => name === word);

/** Splits "5req/s" too. Quotes and punctuation go, unless they are inside a word such as an address. */
const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .replace(/['’]s\b/g, '')
    .replace(/(?<![a-z])rps\b/g, 'req/s')
    .replace(/(?<=^|\s)(\d+(?:\.\d+)?)(?=[a-z%]+([\s/]|$))/g, '$1 ')
    .replace(/ ?\/ ?(?=(s|sec|second|min|minute)$)/, ' per ')
    .split(/\s+/)
    .map((word) => word.replace(/^[`'"“‘(*~≈=]+|[`'"”’)*.,:;!?]+$/g, ''))
    .filter(Boolean);

function numberOf(word: string): number | undefined {
  if (/^(0|[1-9]\d{0,14})(\.\d+)?$/.test(word) && !/\.\d+0$/.test(word)) return Number(word);
  return NUMBERS.includes(word) ? NUMBERS.indexOf(word) : undefined;
}

/** The only number in a text, and the other words. */
function quantityOf(text: string) {
  const words = wordsOf(text);
  const [value, ...others] = words.flatMap((word) => numberOf(word) ?? []);
  const rest = words.filter((word) => numberOf(word) === undefined).map(stem);
  return value === undefined || others.length > 0 ? undefined : { value, rest };
}

/** A number may come with its unit, and with the question's words for what it counts. */
function isSameQuantity(given: string, answer: string, ask: string): boolean {
  const own = quantityOf(given);
  const right = quantityOf(answer);
  if (!own || own.value !== right?.value || !right.rest.every(isUnit)) return false;
  const stems = (text: string) => (text.toLowerCase().match(/[a-z]+|%/g) ?? []).map(stem);
  // The facts before the question may be in other units than its answer.
  const asking = ask.split(/(?<=[.?]) /).findLast((sentence) => sentence.includes('?')) ?? ask;
  const units = right.rest.length > 0 ? right.rest : stems(asking);
  const fits = (word: string) =>
    isUnit(word) ? units.includes(word) : FILLERS.has(word) || stems(ask).includes(word);
  return own.rest.every((word) => fits(word) && !HEDGES.test(word));
}

export function meansSame(given: string, answer: string, ask: string): boolean {
  const own = wordsOf(given);
  const right = wordsOf(answer);
  const core = own.filter((word) => right.includes(word) || !FILLERS.has(word));
  // In an answer such as `.` or `*.log`, punctuation is the point.
  const isPlain = right.join(' ') === answer;
  return (
    (isPlain && core.length > 0 && core.join(' ') === answer) || isSameQuantity(given, answer, ask)
  );
}

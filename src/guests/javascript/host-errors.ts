/**
 * What the host's JavaScript throws where it does a program's own work: `Number(value)` of a symbol, an
 * array that grows too long. Each browser has words of its own for it; programs get V8's. All else that the
 * host throws is a mistake of ours, which no program may see or catch.
 */
import { HUGE_INTEGERS, isIntegerTooLarge } from '../../lib/base/index.ts';
import { Fault, NotSimulated, type ErrorName } from './fault.ts';
import { JsSyntaxError } from './syntax-error.ts';

/** V8's, SpiderMonkey's and JavaScriptCore's words, and what Node says. */
const WORDS: readonly (readonly [RegExp, ErrorName, string])[] = [
  [
    /^(?:can't|cannot) convert a? ?symbol( value)? to a? ?number/i,
    'TypeError',
    'Cannot convert a Symbol value to a number',
  ],
  [
    /^(?:can't|cannot) convert a? ?symbol( value)? to a? ?string/i,
    'TypeError',
    'Cannot convert a Symbol value to a string',
  ],
  [
    /BigInt( value)? to a? ?number|from 'BigInt' to 'number'/i,
    'TypeError',
    'Cannot convert a BigInt value to a number',
  ],
  [
    /mix (?:of )?BigInt/i,
    'TypeError',
    'Cannot mix BigInt and other types, use explicit conversions',
  ],
  [
    /^invalid (?:typed )?array length|^array size is not|^length out of range of/i,
    'RangeError',
    'Invalid array length',
  ],
  [
    /^invalid string length|resulting string too large|^out of memory|allocation size overflow/i,
    'RangeError',
    'Invalid string length',
  ],
];

/** V8 has another name for the text of `eval` here than in traces. */
const evaluated = (arrow: string) => arrow.replace(/^<anonymous>:/, '<anonymous_script>:');

/** Undefined for what is no program's affair. */
export function faultOfHost(error: unknown): Fault | undefined {
  if (error instanceof JsSyntaxError)
    return new Fault('SyntaxError', error.message, undefined, {}, [], evaluated(error.arrow));
  if (isIntegerTooLarge(error)) throw new NotSimulated(HUGE_INTEGERS);
  if (!(error instanceof Error)) return undefined;
  const found = WORDS.find(([words]) => words.test(error.message));
  return found && new Fault(found[1], found[2]);
}

/**
 * Tests our replacements for operations that differ between JavaScript engines against Node's built-in
 * versions.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { integerPower, isIntegerTooLarge, parseBigInt, shiftLeft } from './big-integers.ts';
import { faultMessage } from './faults.ts';
import { parseDate } from './parse-date.ts';
import { fromRadix, toRadix } from './radix.ts';
import { LinearRegExp } from './regexp/index.ts';

const RUNS = { seed: 1, numRuns: 2000 };
const radixes = fc.integer({ min: 2, max: 36 });

test('numbers are formatted with the same digits as in Node', async () => {
  expect(toRadix(0.123456789, 36)).toBe('0.4fzzzxjylrx');
  const numbers = fc.oneof(fc.double(), fc.double({ min: 1e-3, max: 1e30 }));
  await fc.assert(
    fc.property(numbers, radixes, (n, radix) => toRadix(n, radix) === n.toString(radix)),
    RUNS,
  );
});

test('long numbers are parsed as Node parses them', async () => {
  await fc.assert(
    fc.property(fc.bigInt(), radixes, (n, radix) => {
      const text = ` ${n.toString(radix)}!`;
      expect(fromRadix(text, radix)).toBe(parseInt(text, radix));
    }),
    RUNS,
  );
});

test.each([
  ['0001-01-01T00:00:00Z', '0001-01-01T00:00:00.000Z'],
  ['2026-05-07T21:09:36.123456789+02:00', '2026-05-07T19:09:36.123Z'],
  ['2026-05-07 21:09', '2026-05-07T21:09:00.000Z'],
  ['Wed, 21 Oct 2015 07:28:00 GMT', '2015-10-21T07:28:00.000Z'],
  ['Wed, 21-Oct-2015 07:28:00 GMT', '2015-10-21T07:28:00.000Z'],
  ['Wednesday, 21-Oct-15 07:28:00 GMT', '2015-10-21T07:28:00.000Z'],
  ['Wed Oct 21 07:28:00 2015', '2015-10-21T07:28:00.000Z'],
  ['Wed Oct 21 2015 07:28:00 GMT-0130 (Somewhere)', '2015-10-21T08:58:00.000Z'],
  ['10/21/2015 7:28 PM', '2015-10-21T19:28:00.000Z'],
  ['2026-00-10', null],
  ['2026-01-10T24:30:00Z', null],
  ['soon', null],
  ['', null],
])('the date "%s" is %s', (text, iso) => {
  expect(new Date(parseDate(text)).toJSON()).toBe(iso);
});

test('integers are limited to a million bits', () => {
  expect(integerPower(2n, 999_999n) % 1000n).toBe(688n);
  expect(integerPower(-1n, (1n << 80n) + 1n)).toBe(-1n);
  const tooLarge = [
    () => integerPower(2n, 1_000_000n),
    () => integerPower(3n, 640_000n),
    () => shiftLeft(-1n, 1_000_000n),
    () => parseBigInt('9'.repeat(302_000)),
    () => 1n << (1n << 40n),
  ];
  for (const work of tooLarge) expect(work).toThrow(expect.toSatisfy(isIntegerTooLarge));
});

test("a fault does not expose the JavaScript engine's error message", () => {
  expect(faultMessage(new TypeError('x is undefined'))).toBe('TypeError');
  const firefox = Object.assign(new Error('too much recursion'), { name: 'InternalError' });
  expect(faultMessage(firefox)).toBe('nested too deeply');
  expect(faultMessage(new Error('our own words'))).toBe('our own words');
});

test('patterns that only newer engines accept are rejected before the engine sees them', () => {
  for (const source of ['(?i:a)', '(?-s:.)', '(?<a>x)|(?<a>y)'])
    expect(() => new LinearRegExp(source)).toThrow(`/${source}/: Invalid group`);
  expect(new LinearRegExp('[(?i:]\\(?i:').test('?i:')).toBe(true);
});

/**
 * Examples from Go's documentation (pkg.go.dev: path, strconv, time, tabwriter) and observed behavior of Go
 * 1.19.
 */
import { expect, test } from 'vitest';
import {
  baseOf,
  cleanPath,
  decodeWholeJson,
  dirOf,
  formatDuration,
  formatFloat,
  goJson,
  goQuote,
  goQuoteRune,
  goUnquote,
  isSpace,
  joinPath,
  parseAtoi,
  parseBoolean,
  parseDuration,
  parseFloat64,
  parseInteger,
  parseUnsigned,
  tabulate,
  trimSpace,
} from './index.ts';

const syntax = (parser: string, text: string) => ({
  message: `strconv.${parser}: parsing ${text}: invalid syntax`,
});
const range = (parser: string, text: string) => ({
  message: `strconv.${parser}: parsing ${text}: value out of range`,
});

test('path.Clean, Join, Dir and Base', () => {
  for (const path of ['a/c', 'a//c', 'a/c/.', 'a/c/b/..', 'a/../a/c'])
    expect(cleanPath(path)).toBe('a/c');
  for (const path of ['/../a/c', '/../a/b/../././/c']) expect(cleanPath(path)).toBe('/a/c');
  expect(cleanPath('')).toBe('.');
  expect(cleanPath('../../a/..')).toBe('../..');
  expect(joinPath('a', 'b', 'c')).toBe('a/b/c');
  expect(joinPath('a/b', '../../../xyz')).toBe('../xyz');
  expect([joinPath('', ''), joinPath('a', ''), joinPath('', 'a')]).toEqual(['', 'a', 'a']);
  expect(['/a/b/c', 'a/b/c', '/a/', 'a/', '/', ''].map(dirOf)).toEqual([
    '/a/b',
    'a/b',
    '/a',
    'a',
    '/',
    '.',
  ]);
  expect(['/a/b', '/', ''].map(baseOf)).toEqual(['b', '/', '.']);
});

test('%q', () => {
  expect(goQuote('"Fran & Freddie\'s Diner\t☺"')).toBe('"\\"Fran & Freddie\'s Diner\\t☺\\""');
  expect(goQuote('\u0001\u007f\u0007\v\\')).toBe('"\\x01\\x7f\\a\\v\\\\"');
  expect(goQuote('a\u00a0b\u200b\ufeff😀\u{e0001}')).toBe('"a\\u00a0b\\u200b\\ufeff😀\\U000e0001"');
  expect(goQuoteRune(0x263a)).toBe("'☺'");
  expect([39, 34, 10].map(goQuoteRune)).toEqual(["'\\''", "'\"'", "'\\n'"]);
});

test('strconv.Unquote', () => {
  expect(goUnquote('"The string must be either double-quoted"')).toBe(
    'The string must be either double-quoted',
  );
  expect(goUnquote('`or backquoted.`')).toBe('or backquoted.');
  expect(goUnquote("'\\u263a'")).toBe('☺');
  expect(goUnquote("'\\u2639\\u2639'")).toBeUndefined();
  expect(goUnquote('"\\U99999999"')).toBeUndefined();
  expect(goUnquote('"\\q"')).toBeUndefined();
});

test('strconv parses numbers and reports errors for invalid ones', () => {
  expect(parseInteger('-354634382', 10, 32)).toBe(-354634382);
  expect(parseInteger('-3546343826724305832', 10)).toBe(Number(-3546343826724305832n));
  expect(parseInteger('0x1_F', 0)).toBe(31);
  expect([parseInteger('0b101', 0), parseInteger('017', 0), parseInteger('0o17', 0)]).toEqual([
    5, 15, 15,
  ]);
  expect(parseInteger('017', 10)).toBe(17);
  expect(parseInteger('1_000', 10)).toEqual(syntax('ParseInt', '"1_000"'));
  expect(parseUnsigned('-1', 0)).toEqual(syntax('ParseUint', '"-1"'));
  expect(parseUnsigned('65536', 10, 16)).toEqual(range('ParseUint', '"65536"'));
  expect(parseUnsigned('18446744073709551616', 10)).toEqual(
    range('ParseUint', '"18446744073709551616"'),
  );
  expect(parseAtoi('10')).toBe(10);
  expect(parseAtoi('a\n')).toEqual(syntax('Atoi', '"a\\n"'));
  expect(parseBoolean('T')).toBe(true);
  expect(parseBoolean('yes')).toEqual(syntax('ParseBool', '"yes"'));
  expect(parseFloat64('3.1415926535')).toBe(3.1415926535);
  expect(parseFloat64('1e999')).toEqual(range('ParseFloat', '"1e999"'));
  expect(parseFloat64('1x')).toEqual(syntax('ParseFloat', '"1x"'));
});

test('%v of a float64', () => {
  const shown = [1, 1e5, 1e6, 123456789.123, 1e-7, 0.0001, -2.5, Infinity, NaN].map(formatFloat);
  const wanted = '1 100000 1e+06 1.23456789123e+08 1e-07 0.0001 -2.5 +Inf NaN';
  expect(shown.join(' ')).toBe(wanted);
});

test('time.Duration', () => {
  expect(formatDuration(3600e9 + 15 * 60e9 + 30.918273645e9)).toBe('1h15m30.918273645s');
  expect([0, 1, 1100, 2.2e6, 3.3e9].map(formatDuration)).toEqual([
    '0s',
    '1ns',
    '1.1µs',
    '2.2ms',
    '3.3s',
  ]);
  expect(parseDuration('1h10m10s')).toBe(4210e9);
  expect(parseDuration('1µs')).toBe(1000);
  expect(parseDuration('3')).toEqual({ error: 'time: missing unit in duration "3"' });
  expect(parseDuration('1x')).toEqual({ error: 'time: unknown unit "x" in duration "1x"' });
});

test('encoding/json', () => {
  expect(goJson('<&>\b\f\\b\u2028')).toBe('"\\u003c\\u0026\\u003e\\u0008\\u000c\\\\b\\u2028"');
  const wrong = (text: string) => (decodeWholeJson(text) as { message: string }).message;
  expect(wrong('{"a":1,}')).toBe(
    "invalid character '}' looking for beginning of object key string",
  );
  expect(wrong('ü')).toBe("invalid character 'Ã' looking for beginning of value");
  expect(wrong('[1')).toBe('unexpected end of JSON input');
  expect(wrong('[] x')).toBe("invalid character 'x' after top-level value");
  expect(wrong('['.repeat(100_000))).toBe("invalid character '[' exceeded max depth");
});

test('text/tabwriter', () => {
  expect(tabulate('a\tb\tc\naaa\tbbbb\tc\n', 0, 1)).toBe('a   b    c\naaa bbbb c\n');
});

test("unicode.IsSpace differs from JavaScript's whitespace", () => {
  expect([isSpace('\u0085'), isSpace('\ufeff')]).toEqual([true, false]);
  expect(trimSpace(' \u0085\ufeffa \n')).toBe('\ufeffa');
});

/** Tests of YAML parsing in stack files. Expected values and errors come from docker client 20.10.24. */
import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { CliError } from '../errors.ts';
import { yamlText } from '../compose/index.ts';
import { loadCompose, parseCompose, type Dict } from './index.ts';

const HEAD = 'version: "3.8"\nservices:\n  w:\n    image: alpine\n';

function load(text: string | Uint8Array): Dict {
  const bytes = typeof text === 'string' ? encodeUtf8(text) : text;
  const config = parseCompose(yamlText(bytes));
  return loadCompose([{ folder: '/root', config }], {}).services['w']!;
}
function problem(text: string | Uint8Array): string {
  try {
    return JSON.stringify(load(text));
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    return error.message;
  }
}

test('numbers follow YAML 1.1 and print as in Go', () => {
  const written =
    '100000000.0 0b101 0XFF 1_000 12345678901234567890 123456789.123 1e-7 0o17 017 1.50 .5 +5 -0 ' +
    '1__0 2001-01-01 12:30:45 1e3 0.1e+2 123456789012345678901234567890 -0x10 0x 08 1. 1_0.5';
  const shown =
    '1e+08 5 255 1000 12345678901234567890 1.23456789123e+08 1e-07 15 15 1.5 0.5 5 0 ' +
    '10 2001-01-01 12:30:45 1000 10 1.2345678901234568e+29 -16 0x 8 1 10.5';
  const lines = written.split(' ').map((text, i) => `      K${i}: ${text}\n`);
  const { environment } = load(`${HEAD}    environment:\n${lines.join('')}`);
  expect(Object.values(environment as Dict).join(' ')).toBe(shown);
});

test('tags, merges and aliases', () => {
  const { environment, labels } = load(
    'x-a: &a {A: merged, B: 0x1F}\nx-b: &b {A: second, Z: second}\n' +
      `${HEAD}    environment: {A: own, <<: *a, C: !!str 5, D: !!binary aGVsbG8=, E: !foo 5}\n` +
      '    labels: {<<: [*a, *b], Z: 1.0}\n',
  );
  expect(environment).toEqual({ A: 'merged', B: '31', C: '5', D: 'hello', E: '5' });
  expect(labels).toEqual({ A: 'merged', B: '31', Z: '1' });
});

const laughs = Array.from({ length: 8 }, (_, i) => {
  const item = i === 0 ? 'ha' : `*a${i - 1}`;
  return `x-a${i}: &a${i} [${Array<string>(10).fill(item).join(', ')}]\n`;
});

test.each([
  ['services.w.environment.A must be a string, number or null', `${HEAD}    environment: {A: y}\n`],
  ['yaml: cannot decode !!str `abc` as a !!int', `${HEAD}    environment: {A: !!int abc}\n`],
  ['json: unsupported value: +Inf', `${HEAD}    environment: {A: .inf}\n`],
  ["yaml: anchor 'x' value contains itself", `${HEAD}    environment: &x {A: *x}\n`],
  ['yaml: invalid map key: []interface {}{"a"}', `${HEAD}    ? [a]\n    : 5\n`],
  [
    'yaml: invalid map key: map[interface {}]interface {}{19:interface {}(nil)}',
    `${HEAD}    ? {19}\n    : 5\n`,
  ],
  ['yaml: map merge requires map or sequence of maps as the value', `${HEAD}    <<: 5\n`],
  ['yaml: line 5: found unknown escape character', `${HEAD}    command: "\\/"\n`],
  ["yaml: line 6: could not find expected ':'", `${HEAD}    hostname\n    user: b\n`],
  ['yaml: line 4: did not find expected key', `${HEAD}    - a\n`],
  ['yaml: found incompatible YAML document', `%YAML 1.2\n---\n${HEAD}`],
  ['yaml: document contains excessive aliasing', `${laughs.join('')}${HEAD}`],
  ['yaml: line 5: exceeded max depth of 10000', `${HEAD}x-a: ${'['.repeat(10_001)}\n`],
  ['yaml: line 5: exceeded max depth of 10000', `${HEAD}x-a: ${'{a: '.repeat(10_001)}\n`],
  [/^yaml: /, `${HEAD}x-a: ${'- '.repeat(10_001)}\n`],
] as const)('%s', (expected, text) => {
  expect(problem(text)).toMatch(expected);
});

test('files saved on Windows', () => {
  const text = `${HEAD}    hostname: kö\n    command: |\n      a\n      b\n`;
  const wanted = { image: 'alpine', hostname: 'kö', command: 'a\nb\n' };
  const wide = new Uint8Array(new Uint16Array([0xfeff, ...Buffer.from(text, 'utf16le')]).buffer);
  wide.set(Buffer.from(text, 'utf16le'), 2);
  for (const bytes of [
    wide.subarray(0, 2 + text.length * 2),
    encodeUtf8(`\ufeff${text}`),
    encodeUtf8(text.replaceAll('\n', '\r\n')),
    encodeUtf8(text.replaceAll('\n', '\r')),
  ])
    expect(load(bytes)).toEqual(wanted);
  expect(problem(wide.subarray(2, 2 + text.length * 2))).toBe(
    'yaml: control characters are not allowed',
  );
  const latin = Buffer.from(`${HEAD}    hostname: Köln\n`, 'latin1');
  expect(problem(latin)).toBe('yaml: invalid trailing UTF-8 octet');
});

test('names that are special in JavaScript are treated like any other', () => {
  const names = '{__proto__: a, constructor: $constructor, toString: b}';
  const { labels } = load(`${HEAD}    labels: ${names}\n`);
  expect(JSON.stringify(labels)).toBe('{"__proto__":"a","constructor":"","toString":"b"}');
});

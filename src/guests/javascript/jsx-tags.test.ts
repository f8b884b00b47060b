import { expect, test } from 'vitest';
import { withoutTypes } from './typescript.ts';

const compile = (text: string) =>
  withoutTypes(text, 'a.tsx', { isCommon: false, jsx: 'automatic' });

test.each([
  ['<h1>a</h2>', 'closing "h2" tag does not match opening "h1" tag'],
  ['<a.b c={<i />}>\n</a.c>', 'closing "a.c" tag does not match opening "a.b" tag'],
  ['<>a</p>', 'closing "p" tag does not match opening fragment tag'],
])('%j is refused', (text, message) => {
  expect(() => compile(`x = ${text}`)).toThrow(message);
});

test('matching tags pass, whatever is between them', () => {
  const text =
    'x = <List<T> a={<i/>} b="</p>">\r\n1:2-3 jsxTagStart\n<>{a < b ? <br /> : 4 / 2}</><my-tag></ my-tag>\n</List>';
  expect(compile(text)).toContain('List');
});

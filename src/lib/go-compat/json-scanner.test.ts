import { expect, it } from 'vitest';
import { decodeWholeJson, isJsonFailure } from './json-scanner.ts';

const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);

it('accepts exactly as many nesting levels as Go', () => {
  expect(isJsonFailure(decodeWholeJson(nested(10_000)))).toBe(false);
  expect(decodeWholeJson(nested(10_001))).toEqual({
    failure: 'syntax',
    message: "invalid character '[' exceeded max depth",
  });
  const objects = '{"a":'.repeat(10_001);
  expect(decodeWholeJson(objects)).toEqual({
    failure: 'syntax',
    message: "invalid character '{' exceeded max depth",
  });
});

it('parses nested values, empty values and keys that every object inherits', () => {
  const text = ' { "a": [1, {"b": []}, {}], "__proto__": {"c": null} } ';
  expect(decodeWholeJson(text)).toMatchObject({ value: JSON.parse(text) as unknown });
});

it("reports invalid values with Go's error messages", () => {
  const told = (text: string) => {
    const read = decodeWholeJson(text);
    return isJsonFailure(read) ? read.message : 'fine';
  };
  expect(told('{"a":1,}')).toBe(`invalid character '}' looking for beginning of object key string`);
  expect(told('[1,]')).toBe(`invalid character ']' looking for beginning of value`);
  expect(told('{"a" 1}')).toBe(`invalid character '1' after object key`);
  expect(told('[1 2]')).toBe(`invalid character '2' after array element`);
  expect(told('{"a":[')).toBe('unexpected end of JSON input');
});

import { expect, it } from 'vitest';
import { decodeWholeJson, isJsonFailure } from './json-scanner';

const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);

it('takes as many levels as Go does and no more', () => {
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

it('reads nested values, empty ones and what every object has', () => {
  const text = ' { "a": [1, {"b": []}, {}], "__proto__": {"c": null} } ';
  expect(decodeWholeJson(text)).toMatchObject({ value: JSON.parse(text) as unknown });
});

it('says where a value is wrong in the words of Go', () => {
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

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeUtf8, deepClone, encodeUtf8, omittedIn, sizeStub } from '../../../lib/base/index.ts';
import { FileContent } from './content.ts';

const textOf = (content: FileContent) => decodeUtf8(content.read(0, content.size));

function appended(content: FileContent, ...parts: readonly string[]): FileContent {
  for (const part of parts) content.write(content.size, encodeUtf8(part));
  return content;
}

describe('file content', () => {
  it("reserves a size stub's space for as long as its line is intact", async () => {
    const stub = sizeStub(5e6);
    const position = fc.oneof(fc.constant(0), fc.nat(90));
    const edit = fc.tuple(position, fc.constantFrom('stub', '7', 'truncate'));
    const property = fc.property(fc.array(edit), (edits) => {
      const content = new FileContent(encodeUtf8(stub));
      let charged = 5e6;
      for (const [at, kind] of edits) {
        const data = encodeUtf8(kind === 'stub' ? stub.slice(at) : kind);
        if (kind === 'truncate') {
          charged += content.reservedToTruncate(at);
          content.truncate(at);
        } else {
          charged += content.reservedToWrite(at, data);
          content.write(at, data);
        }
        expect(omittedIn(content.read(0, content.size)).bytes).toBe(charged);
        expect(deepClone(content).reserved()).toBe(charged);
      }
    });
    await fc.assert(property, { seed: 1 });
  });

  it('grows independently in a clone that shares the last chunk', () => {
    const content = appended(new FileContent(), 'one ', 'two ', 'three ');
    const copy = deepClone(content);
    appended(content, 'here ', 'too');
    appended(copy, 'there ', 'as well');
    expect([textOf(content), textOf(copy)]).toEqual([
      'one two three here too',
      'one two three there as well',
    ]);
  });

  it('leaves previously read data unchanged, even after truncating and appending', () => {
    const content = appended(new FileContent(), 'one ', 'two ', 'three');
    const before = content.read(0, 100);
    content.truncate(4);
    appended(content, 'zwei ', 'drei');
    expect([decodeUtf8(before), textOf(content)]).toEqual(['one two three', 'one zwei drei']);
  });

  it('uses no space for holes', () => {
    const content = appended(new FileContent(), 'begin');
    content.truncate(10e9);
    content.write(5e9, encodeUtf8('middle'));
    expect([content.size, content.stored()]).toEqual([10e9, 11]);
    expect(decodeUtf8(content.read(5e9 - 1, 8))).toBe('\0middle\0');
    expect(content.spaceToWrite(5e9 + 3, 10)).toBe(7);
    expect(() => content.spaceToTruncate(2 ** 60)).toThrow('EFBIG');
  });

  it('can be overwritten in the middle', () => {
    const content = appended(new FileContent(), 'one two three');
    const before = content.read(0, 100);
    content.write(4, encodeUtf8('TWO'));
    expect([textOf(content), decodeUtf8(before)]).toEqual(['one TWO three', 'one two three']);
  });
});

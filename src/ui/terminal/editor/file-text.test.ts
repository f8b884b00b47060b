import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { bytesOf, textOf } from './file-text.ts';

test('an editable file that is saved unchanged keeps every byte', async () => {
  const piece = fc.constantFrom('a', 'é', '\r', '\n', '\r\n', '\ufeff', '\u2028');
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const data = encodeUtf8(pieces.join(''));
      const file = textOf(data);
      expect([file.readOnly, bytesOf(file.text, file)]).toEqual([undefined, data]);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('a new line gets the file’s line ending, unless the endings are mixed', () => {
  const appended = (text: string) => {
    const file = textOf(encodeUtf8(text));
    return bytesOf(`${file.text}new\n`, file);
  };
  expect(appended('\ufeffa\r\n')).toEqual(encodeUtf8('\ufeffa\r\nnew\r\n'));
  expect(appended('a\r\nb\n')).toEqual(encodeUtf8('a\r\nb\nnew\n'));
});

test.each([
  ['Latin-1', [0x63, 0xe9, 0x0d, 0x0a], 'c\ufffd\n', /isn’t UTF-8/],
  ['UTF-16', [0xff, 0xfe, 0xe9, 0], 'é', /isn’t UTF-8/],
  ['binary', [0x7f, 0x45, 0, 0], '', /isn’t a text file/],
])('a %s file is read-only, and says why', (_kind, bytes, text, why) => {
  expect(textOf(Uint8Array.from(bytes))).toMatchObject({
    text,
    readOnly: expect.stringMatching(why),
  });
});

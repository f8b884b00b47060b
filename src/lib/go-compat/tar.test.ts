/** Tests that GNU tar archives are read correctly and written byte for byte as GNU tar writes them. */
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { ArchiveError, TarReader, isTar, readTar, writeTar, type TarEntry } from './index.ts';
import { decodeUtf8, encodeUtf8 } from '../base/index.ts';
import recorded from './testdata/gnu-tar.json' with { type: 'json' };

const archive = (name: keyof typeof recorded) =>
  new Uint8Array(gunzipSync(Buffer.from(recorded[name], 'base64')));
const refusal = (bytes: Uint8Array) => {
  try {
    return readTar(bytes).length;
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    return error.message;
  }
};
const file = (name: string, text = ''): TarEntry => ({
  name,
  type: 'file',
  mode: 0o644,
  uid: 0,
  gid: 0,
  mtimeSeconds: 0,
  data: encodeUtf8(text),
});

test.each(['gnu', '0.0', '0.1', '1.0'] as const)(
  'a sparse file in format %s keeps its holes',
  (name) => {
    const [entry, ...others] = readTar(archive(name));
    expect(others).toEqual([]);
    expect(entry).toMatchObject({ name: 'holes', type: 'file', mtimeSeconds: 1_700_000_000 });
    expect(entry!.unusual).toBe(name === 'gnu' ? 'S' : undefined);
    const wanted = new Uint8Array(60_000);
    for (let i = 0; i < 6; i++) wanted.set(encodeUtf8(`part ${i}`), i * 8192);
    expect(Buffer.compare(entry!.data, wanted)).toBe(0);
  },
);

test('sparse files that reference missing data are rejected', () => {
  const bytes = archive('gnu');
  // Offsets of the first fragment's length and of the file size, both in octal.
  for (const at of [386 + 12, 483]) {
    const wrong = bytes.slice();
    wrong.set(encodeUtf8('77777777777'), at);
    wrong.set(encodeUtf8('0'.repeat(8)), 148);
    const sum = wrong.subarray(0, 512).reduce((total, byte) => total + byte, 0) - 8 * 48 + 8 * 32;
    wrong.set(encodeUtf8(`${sum.toString(8).padStart(6, '0')}\0 `), 148);
    expect(refusal(wrong)).toMatch(
      /^archive\/tar: invalid tar header$|^not simulated: a sparse file/,
    );
  }
});

test('long names and links are read and written as GNU tar does', () => {
  const bytes = archive('long');
  const entries = readTar(bytes);
  const long = 'n'.repeat(120);
  expect(entries.map(({ name, linkname }) => [name, linkname])).toEqual([
    ['l', long],
    [long, ''],
  ]);
  const again = writeTar(entries, 'gnu');
  expect(Buffer.compare(again, bytes.subarray(0, again.length))).toBe(0);
});

test('values that do not fit the plain header round-trip in both formats', () => {
  const entry: TarEntry = {
    ...file(`${'ä'.repeat(80)}/ü`, 'text'),
    uid: 3_000_000,
    gid: 2 ** 31,
    uname: 'jürgen',
    mtimeSeconds: -5,
  };
  for (const format of ['pax', 'gnu'] as const)
    expect(readTar(writeTar([entry], format))[0]).toMatchObject(entry);
});

test('an archive may end early, but not within an entry', () => {
  const bytes = writeTar([file('a', 'text'), file('b', 'more')]);
  expect(bytes.length).toBe(6 * 512);
  expect(refusal(bytes.subarray(0, 4 * 512))).toBe(2);
  expect(refusal(bytes.subarray(0, 3 * 512 + 4))).toBe(2);
  expect(refusal(bytes.subarray(0, 3 * 512 + 3))).toBe('unexpected EOF');
  expect(refusal(bytes.subarray(0, 700))).toBe(1);
  const reader = new TarReader(bytes.subarray(0, 2 * 512 + 100));
  expect(() => reader.readAll()).toThrow('unexpected EOF');
  expect(reader.entries.map(({ data }) => decodeUtf8(data))).toEqual(['text']);
});

test('old headers: no magic, directories marked by a slash, and zeros before digits', () => {
  const bytes = writeTar([file('old/')]);
  bytes[156] = 0;
  bytes.fill(0, 257, 265);
  bytes.set(encodeUtf8('\0\0 644 \0'), 100);
  bytes.fill(32, 148, 156);
  const sum = bytes.subarray(0, 512).reduce((total, byte) => total + byte, 0);
  bytes.set(encodeUtf8(`${sum.toString(8)}\0`), 148);
  expect(isTar(bytes)).toBe(true);
  expect(readTar(bytes)[0]).toMatchObject({ name: 'old/', type: 'dir', mode: 0o644 });
});

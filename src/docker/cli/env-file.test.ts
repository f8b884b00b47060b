/** Tests of how docker client 20.10.24 handles `--env-file`. */
import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { envLines } from './env-file.ts';

const read = (text: string) => envLines(encodeUtf8(text), { KNOWN: 'own' });

test('parses the lines of an env file', () => {
  expect(read('\ufeffA=1\r\n# no\n\n  B= x \nKNOWN\nUNKNOWN\nconstructor\nC=a=b')).toEqual([
    'A=1',
    'B= x ',
    'KNOWN=own',
    'C=a=b',
  ]);
});

test('rejects a line that is not a valid variable', () => {
  expect(() => read('export A=1')).toThrow("variable 'export A' contains whitespaces");
  expect(() => read('=1')).toThrow("no variable name on line '=1'");
  expect(() => read(`A=${'x'.repeat(65_536)}`)).toThrow('bufio.Scanner: token too long');
  expect(() => envLines(Buffer.from('A=ö', 'latin1'), {})).toThrow(
    'invalid utf8 bytes at line 1: [65 61 246]',
  );
});

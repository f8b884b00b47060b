/** Mistakes as the compiler of Go 1.26.3 tells them: lines within a program, and whole ones. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { checkPackage, makeProgram } from './compile.ts';

const { around, cases, whole } = JSON.parse(
  readFileSync(new URL('testdata/mistakes.json', import.meta.url), 'utf8'),
) as {
  readonly around: string;
  readonly cases: readonly { readonly line: string; readonly says: string }[];
  readonly whole: readonly { readonly code: string; readonly says: string }[];
};

function complaints(text: string): string {
  const files = [{ name: './main.go', path: '/app/main.go', text }];
  const packages = [{ path: 'main', isLibrary: false, version: 26, files }];
  const program = makeProgram({ packages, main: 'main', release: '1.26.3', given: {} });
  return checkPackage(program, 'main').join('\n');
}

test.each(sample(cases, 4))('$line', ({ line, says }) => {
  expect(complaints(around.replace('%s', () => line))).toBe(says);
});
test.each(whole)('$code', ({ code, says }) => {
  expect(complaints(code)).toBe(says);
});

test.each([
  ['os.Symlink("a", "b")', 'Symlink of os'],
  ['os.Stdout.SyscallConn()', 'File.SyscallConn of os'],
])("%s is no mistake, although it isn't simulated", (call, missing) => {
  expect(() => complaints(`package main\nimport "os"\nfunc main() { ${call} }`)).toThrow(missing);
});

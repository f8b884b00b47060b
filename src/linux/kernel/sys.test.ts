import { expect, test } from 'vitest';
import { Bench } from './harness.ts';
import * as sys from './sys.ts';
import { SysError, type Sys } from './syscalls.ts';

/** Runs `body` as a program, and returns its result or the name of its error. */
function run(body: () => Sys<unknown>): string {
  function* main(): Sys<number> {
    const result = yield* sys.attempt(body);
    yield* sys.write(1, result instanceof SysError ? result.errno : String(result));
    return 0;
  }
  return new Bench({ main }).output('main');
}

test.each(['/tmp/a/b/c', 'tmp/a/b/c', '/tmp//a/./b/c/'])('makeDirectories creates %s', (path) => {
  const mode = run(function* () {
    yield* sys.chdir('/');
    yield* sys.makeDirectories(path, 0o700);
    yield* sys.makeDirectories(path, 0o755);
    return ((yield* sys.stat('/tmp/a/b/c')).mode & 0o777).toString(8);
  });
  expect(mode).toBe('700');
});

test('makeParents leaves out the last name, and fails below a file', () => {
  const found = run(function* () {
    yield* sys.makeParents('file');
    yield* sys.makeParents('/tmp/a/file');
    return [yield* sys.exists('/tmp/a'), yield* sys.exists('/tmp/a/file')];
  });
  expect(found).toBe('true,false');
  expect(run(() => sys.makeParents('/bin/main/a/b'))).toBe('ENOTDIR');
});

test('removeAll removes a tree, but not the targets of its symbolic links', () => {
  const found = run(function* () {
    yield* sys.makeDirectories('/tmp/a/b/c');
    yield* sys.writeFile('/tmp/a/b/file', 'text');
    yield* sys.symlink('/bin', '/tmp/a/link');
    yield* sys.removeAll('/tmp/a');
    yield* sys.removeAll('/tmp/a');
    return [yield* sys.exists('/tmp/a'), yield* sys.exists('/bin/main')];
  });
  expect(found).toBe('false,true');
});

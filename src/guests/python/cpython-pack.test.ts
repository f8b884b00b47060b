/** Tests for the modules that come from CPython's standard library. */
import { expect, test, vi } from 'vitest';
import { computeHere } from '../../host/node/beside.ts';
import { compileFile, SOURCE_MODULES } from './importing.ts';
import { CPYTHON_MODULES, libraryPath } from './library-names.ts';
import { pythonBench } from '../../testing/python-bench.ts';

const run = (code: string, compute = computeHere) =>
  pythonBench(compute).output('python', '-c', code);

test('every listed module imports, and has no second implementation', { tags: ['slow'] }, () => {
  expect(run(`import ${[...CPYTHON_MODULES].join()}; print('ok')`)).toBe('ok\n');
  expect([...CPYTHON_MODULES].filter((name) => SOURCE_MODULES.has(name))).toEqual([]);
});

test('each process that needs the pack requests it once', () => {
  const compute = vi.fn(computeHere);
  run('import json, logging, http.server', compute);
  expect(compute).toHaveBeenCalledTimes(0);
  run('import cmd, shlex', compute);
  run('import cmd, shlex', compute);
  expect(compute).toHaveBeenCalledTimes(2);
});

test('a failed download raises ImportError with the reason', () => {
  expect(
    run('import shlex', () => ({ isKept: true, missing: 'cpython', why: 'offline' })),
  ).toContain('ImportError: cannot load the module shlex: offline\n');
});

test('tracebacks show the source', () => {
  expect(run(`import shlex; shlex.split('"')`)).toContain(
    'raise ValueError("No closing quotation")',
  );
});

test('only modules written for Drydock are checked for ignored options', () => {
  const unread = (name: string) => compileFile('pass', `${libraryPath(11)}/${name}.py`).unread;
  expect([unread('html'), unread('html/parser')]).toEqual([[], undefined]);
});

test('configparser reads sections, whose pattern has brackets in its comments', () => {
  const code = `import configparser
parser = configparser.ConfigParser()
parser.read_string('[web]\\nport = 80')
print(parser.getint('web', 'port'))`;
  expect(run(code)).toBe('80\n');
});

test('cmd runs its loop with readline', () => {
  const code = `import cmd
class Shell(cmd.Cmd):
    def do_EOF(self, line): return True
Shell().cmdloop()`;
  expect(run(code)).toBe('(Cmd) ');
});

test('mock replaces files and coroutines', () => {
  const code = `import asyncio
from unittest.mock import AsyncMock, mock_open, patch
with patch('builtins.open', mock_open(read_data='text')), open('/nowhere') as file:
    print(file.read())
fetch = AsyncMock(return_value=7)
print(asyncio.iscoroutinefunction(fetch), asyncio.run(fetch()), fetch.await_count)`;
  expect(run(code)).toBe('text\nTrue 7 1\n');
});

/** Tests that real interpreters can parse the library sources of the guest languages. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'acorn';
import { expect, test } from 'vitest';
import { filesOf, pathOf } from './guest-texts.ts';

test('every .js file is valid JavaScript', () => {
  for (const file of filesOf('javascript')) {
    const text = readFileSync(pathOf('javascript', file), 'utf8');
    const read = () => parse(text, { ecmaVersion: 2023, allowReturnOutsideFunction: true });
    expect(read, file).not.toThrow();
  }
});

const COMPILE = `import sys
for name in sys.stdin.read().splitlines(): compile(open(name, encoding='utf-8').read(), name, 'exec')`;

test.skipIf(spawnSync('python3', ['--version']).status !== 0)(
  'every .py file is valid Python',
  () => {
    // The names wouldn't fit on a Windows command line.
    const cwd = pathOf('python', '');
    const input = filesOf('python').join('\n');
    expect(execFileSync('python3', ['-c', COMPILE], { cwd, input, encoding: 'utf8' })).toBe('');
  },
);

/**
 * Fuzz tests for the command-line tools: malformed input may make a program fail, but must never trigger a
 * simulator bug.
 */
import { expect, test } from 'vitest';
import { takeFaults } from '../../lib/base/index.ts';
import { runShell } from '../shell/testdata/machine.ts';
import { OddTexts } from './testdata/texts.ts';

const LINES = 12;

/**
 * Runs random command lines and returns the simulator bugs that they trigger. Each line is a separate script, so
 * that an invalid line doesn't stop the rest.
 */
function faultsOf(seed: number, shell: 'bash' | 'dash' | 'ash'): readonly string[] {
  const texts = new OddTexts(seed);
  const lines = Array.from({ length: LINES }, () => texts.line());
  takeFaults();
  const loop = `for f in /tmp/l*; do timeout 5 ${shell} $f </dev/null >/dev/null 2>&1; done; echo end`;
  const scripts = Object.fromEntries(lines.map((line, i) => [`/tmp/l${i}`, line]));
  expect(runShell(shell, ['-c', loop], scripts).text).toBe('end\n');
  return takeFaults().faults.map((fault) => `${fault.where}: ${fault.message}\n${fault.stack}`);
}

test('odd command lines never trigger a simulator bug', () => {
  expect(faultsOf(1, 'bash')).toEqual([]);
  expect(faultsOf(2, 'dash')).toEqual([]);
  expect(faultsOf(4, 'ash')).toEqual([]);
});

const shown = (script: string, shell: 'bash' | 'ash' = 'bash') =>
  runShell(shell, ['-c', script]).text;
const many = (text: string, count = 5000) => text.repeat(count);

test('numbers that a loop cannot handle are rejected', () => {
  expect(shown('echo a | xargs -L 0 2>&1 | head -n 1')).toBe(
    'xargs: value 0 for -L option should be >= 1\n',
  );
  expect(shown('echo a | od -An -w0')).toBe(
    'od: warning: invalid width 0; using 2 instead\n 005141\n',
  );
  expect(shown('dd bs=0; echo a | base64 -w -1; split -b 0 /dev/null; xxd -c 300 /dev/null')).toBe(
    "dd: invalid number: '0'\nbase64: invalid wrap size: '-1'\n" +
      "split: invalid number of bytes: '0': Numerical result out of range\n" +
      'xxd: invalid number of columns (max. 256).\n',
  );
  expect(shown('printf %9999999999d 1')).toBe(
    'bash: line 1: xmalloc: cannot allocate 9999999999 bytes\n',
  );
});

test('commands that never end can be interrupted', () => {
  for (const endless of ["awk 'BEGIN { while (1); }'", "sed ':a;ba'", "jq 'repeat(.)|empty'"])
    expect(shown(`echo 1 | timeout 0.1 ${endless}; echo $?`)).toBe('124\n');
});

test("excessive nesting fails with the program's own error message", () => {
  const near = "syntax error near unexpected token `('";
  expect(shown(`echo ${many('$(', 1000)}`)).toContain(near);
  expect(shown(`echo ${many('$((', 1000)}1${many('))', 1000)}`)).toContain(near);
  expect(shown(`awk 'BEGIN { print ${many('(')}'`)).toBe(
    'awk: line 1: syntax error at or near (\n',
  );
  expect(shown(`echo a | grep -E '${many('(')}${many(')')}'`)).toBe(
    'grep: Regular expression too big\n',
  );
  expect(shown(`jq -n '${many('(')}1' 2>&1 | head -n 1`)).toContain('jq: error: memory exhausted');
  expect(shown(`x=x; echo $((x))`)).toContain('x: expression recursion level exceeded');
});

test('functions recurse as deeply as in the real shells', () => {
  expect(shown('f() { [ $1 = 0 ] || f $(($1 - 1)); }; f 900; echo $?')).toBe('0\n');
  expect(shown('awk "function f(x) { return x ? 1 + f(x - 1) : 0 } BEGIN { print f(3000) }"')).toBe(
    '3000\n',
  );
  expect(shown("jq -n 'def f: if . > 3000 then . else .+1|f end; 0|f'")).toBe('3001\n');
});

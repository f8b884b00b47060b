/** Programs as CPython 3.10.5 and 3.12.1 ran them: both streams, and how they ended. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeUtf8 } from '../../lib/base/index.ts';
import type { OutputListener } from '../../linux/kernel/files/outside-pipe.ts';
import { pythonBench } from '../../testing/python-bench.ts';

interface Case {
  readonly code: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
const read = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`testdata/${name}.json`, import.meta.url), 'utf8'),
  ) as readonly Case[];

function check({ code, stdout, stderr, exit }: Case, directory: string, version: string) {
  const bench = pythonBench();
  bench.kernel.makeDirectories(directory);
  bench.put(`${directory}/main.py`, code);
  bench.put('/etc/hosts', '127.0.0.1 localhost\n');
  bench.put('/etc/passwd', 'root:x:0:0:root:/root:/bin/sh\n');
  const written: Record<string, string> = { stdout: '', stderr: '' };
  const listener: OutputListener = {
    onOutput: (stream, data) => void (written[stream] += decodeUtf8(data)),
    onOutputEnd: () => undefined,
  };
  const output = (stream: string) => bench.kernel.openOutput(listener, stream);
  const pid = bench.start('python', [version === '3.10.5' ? 'main.py' : `${directory}/main.py`], {
    cwd: directory,
    env: { PYTHON_VERSION: version, HOME: '/root', PATH: '/usr/local/bin:/bin', USER: 'root' },
    stdio: [bench.kernel.nullFile(), output('stdout'), output('stderr')],
  });
  bench.run();
  expect([written['stdout'], written['stderr']]).toEqual([stdout, stderr]);
  expect(bench.exitOf(pid)).toEqual({ exitCode: exit });
}

test.each(read('programs'))('$code', (each) => {
  check(each, '/app', '3.10.5');
});
test.each(read('programs-3.12'))('$code', (each) => {
  check(each, '/p', '3.12.1');
});
/** With SQLite 3.40.1, as CPython 3.11.7 ran them. */
test.each(read('sqlite'))('$code', (each) => {
  check(each, '/p', '3.11.7');
});
/** What programs take, and their help, as CPython 3.11.7 has it. */
test('command lines', { tags: ['slow'] }, () => {
  for (const each of read('command-lines')) check(each, '/p', '3.11.7');
});
test.each([
  ['3.7.16', 'if (n := 5) > 1: pass', 6],
  ['3.7.16', 'while line := input(): pass', 12],
  ['3.7.16', 'def f(a, /, b): pass', 9],
  ['3.7.16', 'match "abc":', 10],
  ['3.9.18', 'match "abc":', 6],
])('Python %s refuses %s', (version, line, column) => {
  const stderr = `  File "/p/main.py", line 1\n    ${line}\n    ${' '.repeat(column)}^\nSyntaxError: invalid syntax\n`;
  const code = line.endsWith(':') ? `${line}\n    case 1: pass\n` : `${line}\n`;
  check({ code, stdout: '', stderr, exit: 1 }, '/p', version);
});

/** Programs that allocate too much memory either fail as real ones do or report the simulator's limit. */
import { beforeAll, describe, expect, test } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { InlineCluster } from './index.ts';

const KILLED = /^(?:signal: killed\n)?$/;
const STRING = 'not simulated: a string longer than 256 MiB';
const BUFFER = 'not simulated: a buffer larger than 512 MiB';
const ARRAY = 'not simulated: an array of more than 33,554,432 items';
const NODE = 'not simulated: more than 512 MiB of program data on one node';
const PHP = 'Fatal error: Allowed memory size of 134217728 bytes exhausted';

/** `docker run` flags, the program, its exit code, and part of its output. */
type Case = readonly [flags: string, code: string, exitCode: number, output: string | RegExp];

interface Language {
  readonly image: string;
  readonly run: string;
  readonly cases: readonly Case[];
}

// prettier-ignore
const LANGUAGES: Readonly<Record<string, Language>> = {
  py: { image: 'python:3.12-alpine', run: 'python', cases: [
    ['', 'x = bytearray(200 << 20); x[-1] = 7; print(len(x), x[-2:])', 0, "209715200 bytearray(b'\\x00\\x07')"],
    ['', "print(len('x' * (200 << 20)), len('%2000000d' % 1))", 0, '209715200 2000000'],
    ['-m 64m', 'x = bytearray(200 << 20)', 137, KILLED],
    ['-m 64m', 'x = [0] * 10**8', 137, KILLED],
    ['-m 64m', "l = []\nwhile True: l.append(' ' * 10**6)", 137, KILLED],
    ['-m 32m', 'l = []; b = [0] * 10**5\nwhile True: l.append(b[:])', 137, KILLED],
    ['-m 64m', "l = list('x' * 10**6 for _ in range(10**5))", 137, KILLED],
    ['-m 32m', "open('/dev/zero', 'rb').read()", 137, KILLED],
    ['', 'try: bytearray(10**12)\nexcept MemoryError: print("caught")', 0, 'caught'],
    ['', 'bytes(10**9)', 125, BUFFER],
    ['', '[0] * 10**8', 125, ARRAY],
    ['', 'list(range(4 * 10**7))', 125, ARRAY],
    ['', "'x'.ljust(10**9)", 125, STRING],
    ['', "f'{1:1000000000}'", 125, STRING],
    ['', "s = 'a' * 20000; s.replace('a', s)", 125, STRING],
    ['', "''.join(['x' * 10**6] * 500)", 125, STRING],
    ['', "list('x' * 10**8)", 125, 'not simulated: list on more than 32 MiB of data'],
    ['', "s = 'x'\nwhile True: s += s", 137, NODE],
    ['', 'l = []\nwhile True: l.append(bytearray(10**7))', 137, NODE],
    ['', "b = bytearray(b'abc'); b += b'de'; b.insert(-1, 45); b[1:2] = b'XYZ'; del b[::3]; b.pop(0); c = b * 2; c.extend(b'!'); print(b, c)", 0, "bytearray(b'Ycde') bytearray(b'YcdeYcde!')"],
  ] },
  js: { image: 'node:20-alpine', run: 'node', cases: [
    ['', "console.log(Buffer.alloc(200 << 20).length, Buffer.alloc(7, 'abc').toString())", 0, '209715200 abcabca'],
    ['-m 64m', 'Buffer.alloc(100 << 20, 1)', 137, KILLED],
    ['-m 64m', 'const l = []; for (;;) l.push(Buffer.alloc(1 << 20))', 137, KILLED],
    ['-m 64m', 'let a = new Array(1e5).fill(1); for (;;) a = a.concat(a)', 137, KILLED],
    ['', "let s = 'x'; for (;;) s += s", 1, 'RangeError: Invalid string length'],
    ['', "new Array(1000).fill('x'.repeat(1e6)).join('')", 1, 'RangeError: Invalid string length'],
    ['', 'try { new Float64Array(4e8) } catch {}', 125, BUFFER],
    ['', 'new Array(1e9).fill(0)', 125, ARRAY],
    ['', 'Array.from({ length: 1e9 })', 125, ARRAY],
    ['', "'x'.repeat(2e8).split('x')", 125, 'not simulated: split on more than 32 MiB of data'],
    ['', 'const l = []; setInterval(() => l.push(Buffer.alloc(10 << 20)), 10)', 137, NODE],
  ] },
  php: { image: 'php:8.2-cli', run: 'php', cases: [
    ['', "<?php $x = str_repeat('x', 200 << 20);", 255, PHP],
    ['', "<?php $s = 'x'; while (true) $s .= $s;", 255, PHP],
    ['', "<?php function f() { while (true) $a[] = str_repeat('x', 1 << 20); } f();", 255, PHP],
    ['', '<?php range(1, 100000000);', 255, PHP],
    ['', "<?php printf('%1000000000d', 1);", 255, PHP],
    ['-m 64m', "<?php $x = str_repeat('x', 100 << 20);", 137, KILLED],
    ['', "<?php ini_set('memory_limit', '1G'); echo strlen(str_repeat('x', 200 << 20));", 0, '209715200'],
    ['', "<?php ini_set('memory_limit', '-1'); array_fill(0, 100000000, 1);", 125, 'more than 4,194,304 keys'],
    ['', "<?php ini_set('memory_limit', '-1'); while (true) $a[] = str_repeat('x', 1 << 20);", 137, NODE],
    ['', `<?php system('php -d memory_limit=8M -r "str_repeat(1, 9 << 20);"');`, 0, 'size of 8388608 bytes exhausted'],
  ] },
  rb: { image: 'ruby:3.2', run: 'ruby', cases: [
    ['', "puts ('x' * (200 << 20)).bytes.size", 125, 'not simulated: bytes on more than 32 MiB of data'],
    ['-m 64m', "x = 'x' * (200 << 20)", 137, KILLED],
    ['-m 64m', "a = []; loop { a << 'x' * 10**6 }", 137, KILLED],
    ['', "s = 'x'; loop { s += s }", 125, STRING],
    ['', 'Array.new(10**9)', 125, ARRAY],
    ['', '[0] * 10**9', 125, ARRAY],
    ['', '(1..10**9).to_a', 125, ARRAY],
    ['', "a = []; loop { a << 'x' * 10**6 }", 137, NODE],
  ] },
  go: { image: 'golang:1.22', run: 'go run', cases: [
    ['-m 64m', 'package main\nfunc main() { b := make([]byte, 200<<20); for i := range b { b[i] = 1 } }', 1, KILLED],
    ['', 'package main\nfunc main() { s := "x"; for { s += s } }', 1, STRING],
    ['', 'package main\nfunc main() { println(len(make([][1e6]int, 1e6))) }', 1, ARRAY],
    ['', 'package main\nvar b [40000][40000]int\nfunc main() { b[1][1] = 1 }', 1, ARRAY],
  ] },
};

const TOOLS: readonly (readonly [command: string, output: string])[] = [
  [`bash -c 's=x; while :; do s+=$s; done'`, 'xmalloc: cannot allocate'],
  [`bash -c 's=$(printf %100000s x); t=\${s// /$s}'`, 'xmalloc: cannot allocate'],
  [`awk 'BEGIN { s = sprintf("%100000s", "x"); gsub(/ /, s, s) }'`, 'memory exhausted'],
  [`awk 'BEGIN { while (1) a[i++] = sprintf("%1000000s", "x") }'`, NODE],
  [`jq -n '[range(1e5) | "x" * 1e7] | length'`, NODE],
  [`jq -n '"x" * 6e7 | explode'`, ARRAY],
  ['shuf -i 1-1000000000', 'memory exhausted'],
  ['stat -c %1000000000s /', 'memory exhausted'],
  [`printf '\\tx' | expand -t 1000000000`, 'memory exhausted'],
  [
    `docker exec redis redis-cli eval "local t = {} for i = 1, 1e6 do t[i] = ('x'):rep(1e7) end" 0`,
    'not simulated: scripts that allocate more than 512 MiB',
  ],
  [
    `docker exec redis redis-cli eval "local s = ('x'):rep(1e7) return table.concat({s, s})" 0`,
    'not simulated: strings of more than 16 million bytes',
  ],
];

let cluster: InlineCluster;
beforeAll(() => {
  cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  for (const { image } of Object.values(LANGUAGES)) cluster.exec('node1', `docker pull ${image}`);
  cluster.exec('node1', 'docker run -d --name redis redis:7; sleep 1');
});

describe.each(Object.entries(LANGUAGES))('%s', (extension, { image, run, cases }) => {
  test.each(sample(cases, 2))('%s %j', (flags, code, exitCode, output) => {
    const file = `/app/main.${extension}`;
    cluster.writeFile('node1', file, code);
    const result = cluster.exec(
      'node1',
      `docker run --rm ${flags} -v /app:/app ${image} ${run} ${file} 2>&1`,
    );
    expect(result.stdout).toMatch(output);
    expect(result.exitCode).toBe(exitCode);
  });
});

test.each(TOOLS)('%s', (command, output) => {
  expect(cluster.exec('node1', `{ ${command}; } 2>&1`).stdout).toContain(output);
});

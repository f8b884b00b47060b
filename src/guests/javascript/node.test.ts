/** Programs as Node 20.9.0 ran them: all that they wrote, and how they ended. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Bench, Outside } from '../../linux/kernel/harness.ts';
import { compileText } from './compiler.ts';
import { node } from './node.ts';
import { RandomStream, SECOND_US } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { JsSyntaxError } from './syntax-error.ts';

interface Case {
  readonly code: readonly string[];
  readonly output: readonly string[];
  readonly exit: number;
}
const CASES = JSON.parse(
  readFileSync(new URL('testdata/node-cases.json', import.meta.url), 'utf8'),
) as readonly Case[];

function run(code: string, bench = new Bench({ node })) {
  bench.kernel.makeDirectories('/app');
  bench.put('/app/main.js', code);
  const pid = bench.start('node', ['/app/main.js'], { env: { NODE_VERSION: '20.9.0' } });
  return { bench, pid };
}

test.each(CASES)('$code', ({ code, output, exit }) => {
  const { bench, pid } = run(`${code.join('\n')}\n`);
  bench.run();
  const text = bench.recorder.text.replace(/\(node:\d+\)/g, '(node:PID)');
  expect(text.split('\n')).toEqual(output);
  expect(bench.exitOf(pid)).toEqual({ exitCode: exit });
});

const [, NETWORK_HELPERS, ...NETWORK_CASES] = readFileSync(
  new URL('testdata/network-cases.txt', import.meta.url),
  'utf8',
)
  .split(/^=== /m)
  .map((part) => {
    const [, name, code, output] = /^(.*)\n([^]*?)(?:^--- output\n([^]*))?$(?![^])/m.exec(part)!;
    return { name: name!, code: code!, output };
  });

test.each(sample(NETWORK_CASES, 3))('network: $name', ({ code, output }) => {
  const bench = new Bench({ node }, 4, new Outside(), true);
  bench.put('/main.js', NETWORK_HELPERS!.code + code);
  const pid = bench.start('node', ['/main.js'], { env: { NODE_VERSION: '20.20.2' } });
  bench.run(15 * SECOND_US);
  expect(bench.recorder.text).toBe(output);
  expect(bench.exitOf(pid)).toEqual({ exitCode: 0 });
});

test('a clone in the middle of a program goes on alike', () => {
  const code = `
    const squares = [];
    const wait = () => new Promise((done) => setTimeout(done, 5));
    const later = async (n) => { await wait(); return n * n };
    (async () => {
      const middle = (i) => [3, 1, 2].map((x) => x * i).sort((a, b) => a - b)[1];
      for (let i = 0; i < 2000; i++) squares.push(middle(i));
      for (const n of [1, 2, 3]) console.log(await later(n), squares.length, squares[1999]);
    })();`;
  const whole = run(code).bench;
  whole.run();
  const { bench } = run(code);
  const ends = [0.2, 0.5, 0.8, 0.95].map((part) => {
    bench.run(part * whole.runtime.now);
    const copy = bench.clone();
    copy.run();
    return copy.recorder.text;
  });
  bench.run();
  expect(bench.recorder.text).toBe('1 2000 3998\n4 2000 3998\n9 2000 3998\n');
  expect(new Set(ends)).toEqual(new Set([bench.recorder.text]));
});

test('an error at the top of an ES module ends the program', () => {
  const bench = new Bench({ node });
  bench.kernel.makeDirectories('/app');
  bench.put('/app/main.mjs', "const fs = require('fs');\n");
  const pid = bench.start('node', ['/app/main.mjs'], { env: { NODE_VERSION: '20.9.0' } });
  bench.run();
  expect(bench.recorder.text.split('\n').slice(0, 6)).toEqual([
    'file:///app/main.mjs:1',
    "const fs = require('fs');",
    '           ^',
    '',
    'ReferenceError: require is not defined in ES module scope, you can use import instead',
    '    at file:///app/main.mjs:1:12',
  ]);
  expect(bench.exitOf(pid)).toEqual({ exitCode: 1 });
});

test('a trace through an ES module is that of its version', () => {
  const bench = new Bench({ node });
  bench.put('/main.mjs', "throw new Error('x');\n");
  bench.start('node', ['/main.mjs'], { env: { NODE_VERSION: '18.18.2' } });
  bench.run();
  expect(bench.recorder.text.split('\n').slice(4)).toEqual([
    'Error: x',
    '    at file:///main.mjs:1:7',
    '    at ModuleJob.run (node:internal/modules/esm/module_job:194:25)',
    '',
    'Node.js v18.18.2',
    '',
  ]);
});

test('an endless loop takes signals', () => {
  const { bench, pid } = run(
    'process.on("SIGTERM", () => {}); while (true) [1].forEach((x) => x);',
  );
  bench.run(200_000);
  bench.signal(pid, 'TERM');
  bench.run(300_000);
  expect(bench.exitOf(pid)).toBeUndefined();
  bench.signal(pid, 'INT');
  bench.run(400_000);
  expect(bench.exitOf(pid)).toEqual({ termSignal: 'INT' });
});

const PIECES = [
  ...'( ) [ ] { } , ; . : ? ?. ?? => = += + ++ - * ** / % ! ~ & | && || < > <= === ... ` ${ } # @ \\'.split(
    ' ',
  ),
  ...'const let var function class extends if else for while do switch case default try catch finally'.split(
    ' ',
  ),
  ...'return yield await async new this super typeof delete in of import export break continue throw'.split(
    ' ',
  ),
  'x',
  'y',
  '1',
  '0x',
  '1n',
  '"a"',
  "'",
  '/a/g',
  '/',
  '\n',
  'é',
  '\0',
  'label:',
  'get',
  'static',
  'arguments',
];

test('compiles or refuses any text', () => {
  const random = new RandomStream(1, 'javascript');
  for (let round = 0; round < 3000; round++) {
    const count = random.below(30) + 1;
    const text = Array.from({ length: count }, () => random.pick(PIECES)).join(' ');
    try {
      compileText(text, { file: 'fuzz.js', isModule: random.below(2) === 0 });
    } catch (error) {
      expect(error, text).toBeInstanceOf(JsSyntaxError);
    }
  }
});

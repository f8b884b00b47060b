/** What Node 20 and Python 3.11 say to calls that cannot be made; and that none of them is a fault of ours. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { takeFaults } from '../lib/base/index.ts';
import { Bench } from '../linux/kernel/harness.ts';
import { node } from './javascript/index.ts';
import { python } from './python/index.ts';

interface Mistake {
  readonly code: string;
  readonly says: string;
}
const MISTAKES = JSON.parse(
  readFileSync(new URL('testdata/mistakes.json', import.meta.url), 'utf8'),
) as Readonly<Record<'node' | 'python', readonly Mistake[]>>;

/** Each on lines of its own, behind one that says its number. */
function answers(program: 'node' | 'python', head: string, line: (code: string) => string) {
  const bench = new Bench({ node, python });
  const tries = MISTAKES[program].map(({ code }, i) => `${line(`'#${i}'`)}${line(code)}`);
  bench.put('/main', head + tries.join(''));
  const pid = bench.start(program, ['/main'], { env: { NODE_VERSION: '20.9.0' } });
  bench.run();
  expect(bench.exitOf(pid)).toEqual({ exitCode: 0 });
  expect(takeFaults().count).toBe(0);
  return bench.recorder.text.split(/^#\d+\n/m).slice(1);
}

test('Node', () => {
  const head = `const t = (f) => {
    try { console.log(f()) }
    catch (e) { console.log(e.name + (e.code ? ' ' + e.code : '') + ': ' + e.message) }
  };\n`;
  const said = answers('node', head, (code) => `t(() => ${code});\n`);
  expect(said.map((text) => text.trimEnd())).toEqual(MISTAKES.node.map(({ says }) => says));
});

test('Python', () => {
  const head = `def t(f):
    try: print(f())
    except BaseException as e: print(type(e).__name__ + ': ' + str(e))\n`;
  const said = answers('python', head, (code) => `t(lambda: ${code})\n`);
  expect(said.map((text) => text.trimEnd())).toEqual(MISTAKES.python.map(({ says }) => says));
});

/** What the machine does itself is what the language says, and can be stopped and copied anywhere. */
import { expect, test } from 'vitest';
import { Bench } from '../../linux/kernel/harness.ts';
import { node } from './node.ts';

function start(code: string): Bench {
  const bench = new Bench({ node });
  bench.put('/main.js', code);
  bench.start('node', ['/main.js']);
  return bench;
}

const VALUES =
  "[0, -0, 1, 2.5, -7, 2147483647, 2 ** 40, NaN, Infinity, '', 'a', '10', true, null, undefined, 5n, [], [3], {}]";
const OPERATORS = '+ - * / % < > <= >= === !== == != & | ^ << >> >>> in instanceof && || ??'.split(
  ' ',
);

const changed = (op: string) => `lines.push(shown(() => { let d = a; d ${op}= b; return d }));`;

/** Every operator on every two values, on names of all kinds. */
const PROGRAM = `
  const shown = (make) => {
    try { const v = make(); return Object.is(v, -0) ? '-0' : typeof v + ' ' + String(v) }
    catch (error) { return String(error) }
  };
  const values = ${VALUES};
  const lines = [];
  for (const a of values) {
    let c = a;
    lines.push(shown(() => c++), shown(() => --c), shown(() => -a), shown(() => !a));
    lines.push(shown(() => ~a), shown(() => values[a]), shown(() => a.length));
    lines.push(shown(() => (a.x = 1, a.x)));
    for (const b of values) {
      ${OPERATORS.map((op) => `lines.push(shown(() => a ${op} b));`).join('\n')}
      // Browsers may differ in the last digit of others.
      lines.push(shown(() => a ** (typeof b === 'number' ? Math.trunc(b) : b)));
      ${['+', '-', '*', '%', '&'].map(changed).join('\n')}
    }
  }
  print(lines.join('\\n'));`;

test('operators do what they do in the host', () => {
  let real = '';
  // oxlint-disable-next-line typescript/no-implied-eval -- the host is what is compared with
  new Function('print', PROGRAM)((text: string) => (real = text));
  const bench = start(`const print = (text) => process.stdout.write(text);${PROGRAM}`);
  bench.run();
  expect(bench.recorder.text.split('\n')).toEqual(real.split('\n'));
});

test('a program can be copied in the middle of a sort', { tags: ['slow'] }, () => {
  const code = `
    let h = 1, calls = 0;
    const items = Array.from({ length: 30000 }, () => (h = (h * 16807) % 2147483647));
    console.log('made');
    items.sort((a, b) => (calls++, a - b));
    console.log(calls, items[0], items[15000], items.every((n, i) => i === 0 || items[i - 1] <= n));`;
  const bench = start(code);
  while (bench.recorder.text === '') bench.run(bench.runtime.now + 10_000);
  const copies = [40_000, 50_000].map((us) => {
    bench.run(bench.runtime.now + us);
    expect(bench.recorder.text).toBe('made\n');
    return bench.clone();
  });
  bench.run();
  expect(bench.recorder.text).toMatch(/^made\n\d+ \d+ \d+ true\n$/);
  for (const copy of copies) {
    copy.run();
    expect(copy.recorder.text).toBe(bench.recorder.text);
    expect(copy.runtime.now).toBe(bench.runtime.now);
  }
});

test('a program can be copied in the middle of a compressed stream', () => {
  const bench = start(`
    const zlib = require('zlib'), gzip = zlib.createGzip();
    let sent = '', got = '';
    gzip.pipe(zlib.createGunzip()).on('data', (part) => (got += part)).on('end', () => console.log(got === sent));
    (function send(i) {
      if (i === 35) return gzip.end();
      gzip.write(String(i ** 5));
      sent += i ** 5;
      // A checkpoint takes many system calls.
      for (let j = 0; j < 100; j++) Date.now();
      gzip.flush(() => setTimeout(send, 100, i + 1));
    })(0);`);
  bench.run(3_000_000);
  expect(bench.recorder.text).toBe('');
  for (const each of [bench, bench.clone()]) {
    each.run();
    expect(each.recorder.text).toBe('true\n');
  }
});

test('a loop takes its time, however quick the machine is', () => {
  const bench = start('for (let i = 0, s = 0; i < 100000; i++) s = (s + i * 3) % 1000003;');
  bench.run();
  expect(bench.runtime.now / 1000).toBeCloseTo(105, -1);
});

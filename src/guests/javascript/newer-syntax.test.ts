/** Syntax on old versions, as Node 8.10, 12.22 and 14.20 answered. */
import { expect, test } from 'vitest';
import { Bench } from '../../linux/kernel/harness.ts';
import { node } from './node.ts';

function run(version: string, code: string, path = '/app/main.js') {
  const bench = new Bench({ node });
  bench.kernel.makeDirectories(path.replace(/[^/]*$/, ''));
  bench.put(path, `//\n${code}`);
  bench.start('node', [path], { env: { NODE_VERSION: version } });
  bench.run();
  return bench.recorder.text;
}

test.each([
  ['8.10.0', '({})?.a ?? 1', '     ^', 'Unexpected token .'],
  ['8.10.0', 'try {} catch { }', '             ^', 'Unexpected token {'],
  ['8.10.0', 'class A { x = 1 }', '            ^', 'Unexpected token ='],
  ['8.10.0', 'const n = 10n;', '          ^^', 'Invalid or unexpected token'],
  ['12.22.6', 'let x = null ?? 1;', '              ^', "Unexpected token '?'"],
  ['12.22.6', 'console.log(`${a?.b}`)', '                 ^', "Unexpected token '.'"],
  ['12.22.6', 'let a; a ||= 1;', '           ^', "Unexpected token '='"],
  ['12.22.6', 'class A { #x() {} }', '            ^', "Unexpected token '('"],
  ['14.20.1', 'let a; a ??= 1;', '         ^^^', "Unexpected token '??='"],
])('Node %s refuses %s', (version, code, carets, message) => {
  const [head, trace] = run(version, code).split(/^(?= {4}at )/m);
  expect(head).toBe(`/app/main.js:2\n${code}\n${carets}\n\nSyntaxError: ${message}\n`);
  expect(trace).toContain('internal/modules/cjs/loader.js');
});

test.each([
  ['14.0.0', 'console.log(({})?.a ?? 1)', '/app/main.js'],
  ['8.10.0', 'console.log(`??`.length + "?.".length - 3)', '/app/main.js'],
  ['8.10.0', 'console.log((true?.5:0) * 2)', '/app/main.js'],
  ['8.10.0', 'console.log(({})?.a ?? 1)', '/app/node_modules/a/main.js'],
])('Node %s runs %s in %s', (version, code, path) => {
  expect(run(version, code, path)).toBe('1\n');
});

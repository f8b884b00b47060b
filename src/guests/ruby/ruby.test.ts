/** Scripts as Debian 12's Ruby 3.1 ran them, with its Sinatra 3.0 and Nokogiri: `ruby NAME.rb > NAME.txt`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeUtf8, takeFaults } from '../../lib/base/index.ts';
import type { OutputListener } from '../../linux/kernel/files/outside-pipe.ts';
import { Bench, Outside } from '../../linux/kernel/harness.ts';
import { ruby } from './program.ts';

const read = (name: string) => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

function run(text: string): Record<string, string> {
  const bench = new Bench({ ruby }, 4, new Outside(), true);
  for (const gem of ['sinatra-3', 'nokogiri-1'])
    if (text.includes('sinatra')) bench.kernel.makeDirectories(`/usr/local/bundle/gems/${gem}`);
  bench.put('/a.rb', text);
  const written: Record<string, string> = { stdout: '', stderr: '' };
  const listener: OutputListener = {
    onOutput: (stream, data) => void (written[stream] += decodeUtf8(data)),
    onOutputEnd: () => undefined,
  };
  const output = (stream: string) => bench.kernel.openOutput(listener, stream);
  const input = bench.kernel.openInput();
  input.end();
  bench.start('ruby', ['/a.rb'], { stdio: [input, output('stdout'), output('stderr')] });
  bench.run(60e6);
  expect(takeFaults().count).toBe(0);
  return written;
}

test.each(['language', 'library', 'gems'])('%s', (name) => {
  const { stdout, stderr } = run(read(`${name}.rb`));
  expect(stderr).toBe('');
  expect(stdout).toBe(read(`${name}.txt`));
});

test.each([
  ['[1].lazy', 'ruby: /a.rb:1: not simulated: Array#lazy'],
  ['begin; Thread.new {}; rescue Exception; end', 'ruby: /a.rb:1: not simulated: Thread'],
  ['require "yaml"', "ruby: /a.rb:1: not simulated: require 'yaml'"],
  ['case 1\nin Integer then 2\nend', 'ruby: not simulated: pattern matching'],
  [`${'['.repeat(5000)}`, 'ruby: not simulated: very deeply nested programs'],
  [`1${'+1'.repeat(5000)}`, 'ruby: not simulated: very deeply nested programs'],
  ['"x" * 10**9', 'ruby: not simulated: a string longer than 256 MiB'],
  ['[1].lazzy', "/a.rb:1:in `<main>': undefined method `lazzy' for [1]:Array (NoMethodError)"],
  ['def f = f\nf', "/a.rb:1:in `f': stack level too deep (SystemStackError)"],
  ['if 1\n', "/a.rb:1: syntax error, unexpected end-of-input (or what Drydock's Ruby cannot read)"],
])('what it lacks is told from a mistake: %#', (text, said) => {
  expect(run(text)['stderr']!.split('\n')[0]).toBe(said);
});

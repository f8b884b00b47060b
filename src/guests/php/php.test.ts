/** Scripts as PHP 8.5 ran them (8.2 for integers and streams), but for the numbers of objects. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeUtf8, takeFaults } from '../../lib/base/index.ts';
import type { OutputListener } from '../../linux/kernel/files/outside-pipe.ts';
import { Bench, Outside } from '../../linux/kernel/harness.ts';
import { php } from './program.ts';

const read = (name: string) => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');
const unnumbered = (text: string) => text.replace(/^(\s*object\([\w\\]+\)#)\d+/gm, '$1');

test.each(['classes', 'integers', 'streams', 'values'])('%s', (name) => {
  const bench = new Bench({ php }, 4, new Outside(), true);
  for (const folder of ['/app', '/tmp']) bench.kernel.makeDirectories(folder);
  bench.put(`/app/${name}.php`, read(`${name}.php`));
  const written: Record<string, string> = { stdout: '', stderr: '' };
  const listener: OutputListener = {
    onOutput: (stream, data) => void (written[stream] += decodeUtf8(data)),
    onOutputEnd: () => undefined,
  };
  const output = (stream: string) => bench.kernel.openOutput(listener, stream);
  const input = bench.kernel.openInput();
  input.end();
  bench.start('php', [`/app/${name}.php`], {
    cwd: '/app',
    env: { PATH: '/bin', PHP_VERSION: '8.5.0' },
    stdio: [input, output('stdout'), output('stderr')],
  });
  bench.run(60e6);
  expect(takeFaults().count).toBe(0);
  expect(unnumbered(written['stdout']!)).toBe(unnumbered(read(`${name}.txt`)));
});

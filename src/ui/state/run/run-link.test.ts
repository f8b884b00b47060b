import { fc } from '../../../testing/properties.ts';
import { expect, test } from 'vitest';
import {
  DEFAULT_SCENARIO,
  parseRun,
  serializeRun,
  type OutsideInput,
} from '../../../sim/loop/index.ts';
import { addressOf, runFrom } from './run-link.ts';

const typing = (id: number, data: string): OutsideInput => ({
  id,
  at: id * 90_001,
  action: {
    kind: 'input',
    node: 'node1',
    input: { kind: 'terminal-data', terminal: 'node1.1', data },
  },
});

test('a run survives a round trip through a link, at a few bytes per key', () => {
  const line = 'docker service create --name web --replicas 3 nginx\r';
  const inputs = [...line.repeat(20)].map((key, i) => typing(i + 1, key));
  const run = serializeRun({ version: 1, scenario: DEFAULT_SCENARIO, inputs, until: 10 ** 9 });
  const address = addressOf('http://127.0.0.1/?lab=1#old', { run, lines: [[52, line.trim()]] });
  expect(address.length / inputs.length).toBeLessThan(6);
  const back = runFrom(new URL(address).hash)!;
  expect(parseRun(back.run)).toEqual(parseRun(run));
  expect(back.lines).toEqual([[52, line.trim()]]);
});

test('rejects damaged links', async () => {
  const run = serializeRun({
    version: 1,
    scenario: DEFAULT_SCENARIO,
    inputs: [typing(1, 'a')],
    until: 10 ** 6,
  });
  const { hash } = new URL(addressOf('http://x/', { run, lines: [] }));
  await fc.assert(
    fc.property(fc.nat(hash.length - 1), fc.string({ maxLength: 3 }), (at, other) => {
      const read = runFrom(hash.slice(0, at) + other + hash.slice(at + 1));
      const parsed = read && parseRun(read.run);
      if (parsed) expect(parsed.inputs.length).toBeLessThan(2);
    }),
  );
  expect(parseRun('{"version":1,"scenario":{},"inputs":[],"until":1}')).toBeUndefined();
  expect(parseRun(run.replace('terminal-data', 'boot'))).toBeUndefined();
});

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ANY, explain, type Operation } from '../safety/linearizable.ts';
import { isLinearizable } from './register.ts';

const timing = { sentAt: fc.nat(12), length: fc.nat(5) };
const writes = fc.array(fc.record({ ...timing, isAnswered: fc.boolean() }), { maxLength: 4 });
const reads = fc.array(fc.record({ ...timing, seen: fc.nat(4) }), { maxLength: 5 });

it('agrees with the general checker', async () => {
  const verdicts = { true: 0, false: 0 };
  const property = fc.property(writes, reads, (written, read) => {
    const values = written.map((_, i) => `v${i}`);
    const requests = [
      ...written.map((each, i) => ({ ...each, kind: 'write' as const, value: values[i] })),
      ...read.map((each) => {
        const value = values[each.seen % (values.length + 1)];
        return { ...each, kind: 'read' as const, value, isAnswered: true };
      }),
    ].map((each) => ({ ...each, endedAt: each.sentAt + each.length }));
    const operations = requests.map(({ kind, value, sentAt, endedAt, isAnswered }): Operation => ({
      key: '',
      client: '',
      text: '',
      effect:
        kind === 'write'
          ? { kind: 'swap', before: ANY, after: value }
          : { kind, before: value, after: value },
      calledAt: sentAt,
      answeredAt: isAnswered ? endedAt : undefined,
    }));
    const verdict = isLinearizable(requests);
    verdicts[`${verdict}`]++;
    return verdict === !explain(operations, undefined);
  });
  await fc.assert(property, { seed: 1, numRuns: 5000 });
  expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(1000);
});

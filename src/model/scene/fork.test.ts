import { expect, test } from 'vitest';
import { forkReader } from './fork.ts';
import older from './testdata/older-frames.json' with { type: 'json' };

test("an earlier build's what-if gets today's verdict on its quorum", () => {
  const [healthy, deaf] = forkReader()({ frames: older, commands: [], forkMs: 0 }).frames;
  expect(healthy).toMatchObject({ acceptsWrites: true, quorums: [{ reachable: 3, total: 3 }] });
  expect(deaf).toMatchObject({ acceptsWrites: false, quorums: [{ isLeaderCutOff: true }] });
  expect(deaf!.partitions[0]![0]!.writes).toMatchObject([{ change: { names: ['write-1'] } }]);
});

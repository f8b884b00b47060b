import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isRaftFile, runRaftCase } from '../../testing/conformance/raft.ts';

const file = new URL('./testdata/scenarios.json', import.meta.url);
const content: unknown = JSON.parse(readFileSync(file, 'utf8'));

test('the core matches etcd raft in each scenario', () => {
  if (!isRaftFile(content)) throw new Error('no cases');
  for (const scenario of content.scenarios) expect(runRaftCase(scenario), scenario.id).toEqual([]);
  expect(content.scenarios.length).toBeGreaterThan(60);
});

import { expect, test } from 'vitest';
import { listModules } from '../module-graph.ts';
import { filesOf, PARTS } from './parts.ts';
import { scoreOf } from './score.ts';

const modules = listModules(['src/cluster', 'src/docker/engine/files']);
const chosen = (path: string) => PARTS.flatMap((part) => filesOf(part, [path], modules));

test('every source of every part exists', () => {
  const sources = PARTS.flatMap((part) => part.sources);
  expect(sources.filter((source) => chosen(source).length === 0)).toEqual([]);
});

test.each([
  ['src/cluster/raft/log.ts', ['src/cluster/raft/log.ts']],
  ['src/docker', ['src/docker/engine/files/union-fs.ts']],
  ['src/cluster/raft/log.test.ts', []],
  ['src/cluster/raft/testdata', []],
  ['src/cluster/ra', []],
  ['src/cluster/gossip/roster.ts', []],
])('%s selects only source files of the core', (path, files) => {
  expect(chosen(path)).toEqual(files);
});

test('only a failed test or an endless loop counts as noticed', () => {
  const statuses = ['Killed', 'Timeout', 'Survived', 'NoCoverage', 'RuntimeError', 'Ignored'];
  const file = { mutants: statuses.map((status) => ({ status })) };
  const report = { files: { 'a.ts': file, 'earlier-run.ts': file } };
  expect(scoreOf(report, ['a.ts', 'index.ts'])).toEqual({ noticed: 2, total: 5 });
});

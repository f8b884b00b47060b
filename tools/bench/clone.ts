/** Benchmark of `git clone` from a snapshot. It leaves out the download, which depends on the network. */
import { randomBytes } from 'node:crypto';
import { writeSnapshot } from '../../src/api/index.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { cpuSeconds, effort, spread, type Measurement } from './row.ts';

const FILES = effort(2000, 20);

function clone(): number {
  const files = Array.from({ length: FILES }, (_, i) => ({
    path: `week${i % 10}/part${i % 200}/file${i}.txt`,
    mode: '100644',
    data: Buffer.from(randomBytes(2000).toString('hex')),
  }));
  const name = 'github.com/teacher/course';
  const branch = 'main';
  const snapshot = writeSnapshot({ branch, omitted: [], files });
  const snapshots = [{ source: 'repository', name, branch, snapshot }] as const;
  const cluster = new InlineCluster({ seed: 1, nodes: 1, snapshots });
  cluster.runFor(1_000_000);
  const seconds = cpuSeconds(() => cluster.exec('node1', `git clone https://${name}`));
  const { stdout } = cluster.exec('node1', 'find course -name "*.txt" | wc -l');
  if (Number(stdout) !== FILES) throw new Error(`the clone has ${stdout.trim()} files`);
  return seconds;
}

export const measureClone: Measurement = () => [
  {
    what: `git clone: CPU time for ${FILES} files of 4 kB`,
    value: spread(Array.from({ length: effort(3) }, clone), ' s'),
    aim: 'under 5 s',
  },
];

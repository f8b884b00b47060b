/**
 * Benchmark of `docker build` with contexts of 30 MB and 300 MB, whose CPU time should be proportional to
 * their size. A 600 MB context exceeds the size limit and should be rejected quickly.
 */
import { InlineCluster } from '../../src/host/inline/index.ts';
import { cpuSeconds, effort, type Measurement, type Row } from './row.ts';

const SMALL_MB = effort(30);
const LARGE_MB = effort(300, 2);
const BUILDERS = { BuildKit: '28.5.2', classic: '20.10.24' };
/** Commands that write the given number of MB to `data`. */
const CONTENTS: Readonly<Record<string, (megabytes: number) => string>> = {
  'one file of zeros': (size) => `truncate -s ${size}M data/f`,
  'one file of text': (size) => `yes 'some text' | head -c ${size}M > data/f`,
  'files of 100 kB': (size) =>
    `head -c 100k /dev/urandom > one; for i in $(seq ${size * 10}); do cp one data/$i; done`,
};

function build(engineVersion: string, fill: string, expectedCode = 0): number {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real', engineVersion });
  cluster.runFor(1_000_000);
  const run = (command: string, code: number) => {
    const { exitCode, stderr } = cluster.exec('node1', `cd /root/app; ${command}`);
    if (exitCode !== code) throw new Error(`${command}: exit ${exitCode}: ${stderr}`);
  };
  cluster.writeFile('node1', '/root/app/Dockerfile', 'FROM alpine\nCOPY data /data\n');
  run(`docker pull -q alpine && mkdir data && ${fill}`, 0);
  return cpuSeconds(() => run('docker build -q .', expectedCode));
}

export const measureBuildContext: Measurement = () =>
  Object.entries(BUILDERS).flatMap(([builder, version]): Row[] => {
    // Keeps JIT warm-up out of the first measurement.
    build(version, 'truncate -s 10M data/f');
    const rows = Object.entries(CONTENTS).map(([content, fill]) => {
      const small = build(version, fill(SMALL_MB));
      const large = build(version, fill(LARGE_MB));
      return {
        what: `build context, ${builder}, ${content}: CPU time of ${SMALL_MB} MB, ${LARGE_MB} MB`,
        value: `${small.toFixed(1)} s, ${large.toFixed(1)} s (${(large / small).toFixed(1)}x)`,
        aim: 'about 10x',
      };
    });
    const refusal = build(version, 'truncate -s 600M data/f', 1);
    const what = `build context, ${builder}: CPU time to refuse 600 MB`;
    return [...rows, { what, value: `${refusal.toFixed(2)} s`, aim: 'under 1 s' }];
  });

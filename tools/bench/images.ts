/**
 * Image benchmarks: digests compared with Node's SHA-256 on the same number of bytes, the build of a small
 * Flask image, the memory that a compiler takes, and the cost of a file lookup by number of layers and files.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Runtime } from '../../src/lib/base/index.ts';
import { UnionFs } from '../../src/docker/engine/index.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { Disk, WallClock } from '../../src/linux/kernel/index.ts';
import { digestRows } from './digest.ts';
import { treeOf } from './layer-tree.ts';
import { effort, cpuSeconds, median, type Measurement, type Row } from './row.ts';

const ROUNDS = effort(3);
const LOOKUPS = 200_000;
/**
 * Names that do not exist, like those that a shell looks up in every directory of the PATH. The list is short
 * enough to stay in the CPU cache, so memory speed doesn't affect the result.
 */
const MISSING = Array.from({ length: 64 }, (_, i) => `missing${i}`);

const DOCKERFILE = [
  'FROM python:3.10.5-alpine',
  'RUN pip install flask',
  'CMD ["python","app.py"]',
  'COPY app.py /app.py',
].join('\n');

/**
 * Measures the wall time of building the small Flask image from the lab. All of that time is computation,
 * because the build's waits take only virtual time.
 */
function labRow(): Row {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  cluster.exec('node1', 'docker pull -q python:3.10.5-alpine');
  cluster.writeFile('node1', '/root/lab/Dockerfile', `${DOCKERFILE}\n`, 0o644);
  cluster.writeFile('node1', '/root/lab/app.py', 'print("hello World!")\n', 0o644);
  const what = { what: "build of the lab's image, wall time", aim: 'under 100 ms' };
  let failure = '';
  const times = Array.from({ length: ROUNDS }, () => {
    const began = performance.now();
    const build = 'docker image build --no-cache -t python-hello-world .';
    const { exitCode, stdout, stderr } = cluster.exec('node1', `cd /root/lab && ${build}`);
    if (exitCode !== 0) failure = (stdout + stderr).trim().split('\n').at(-1)!;
    return performance.now() - began;
  });
  if (failure !== '') return { ...what, value: `failed: ${failure}` };
  const value = `${Math.round(median(times))} ms`;
  return { ...what, value };
}

/** Measures the real memory that an image with a compiler holds, including the parsed size table. */
function compilerRow(): Row {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const megabytes = () => {
    // Array buffers are released only by the collection after the one that finds them.
    collect();
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return (heapUsed + arrayBuffers) / 1e6;
  };
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  cluster.exec('node1', 'docker pull -q debian:12');
  const text = 'FROM debian:12\nRUN apt-get update && apt-get install -y build-essential\n';
  cluster.writeFile('node1', '/root/gcc/Dockerfile', text, 0o644);
  const before = megabytes();
  const { exitCode, stderr } = cluster.exec('node1', 'docker build -q -t gcc /root/gcc');
  if (exitCode !== 0) throw new Error(stderr);
  const added = (megabytes() - before).toFixed(1);
  const sizes = cluster.exec('node1', "docker history --format '{{.Size}}' gcc").stdout;
  const value = `${added} MB for a layer of ${sizes.split('\n')[0]}`;
  return { what: 'installing a compiler, real memory', value, aim: 'under 20 MB' };
}

/** Measures the CPU seconds that a fixed number of lookups of missing files take in a new union mount. */
function lookupSeconds(layers: number, files: number): number {
  const stack = Array.from({ length: layers }, () => treeOf(files, 0));
  const clock = new WallClock(new Runtime(1, 'bench'), 0);
  const fs = new UnionFs(1, stack, clock, new Disk(1 << 30));
  const turn = () => {
    for (let i = 0; i < LOOKUPS; i++) fs.lookup(fs.root, MISSING[i % MISSING.length]!);
  };
  turn();
  return median(Array.from({ length: ROUNDS }, () => cpuSeconds(turn)));
}

function lookupRows(): Row[] {
  const by = (a: number, b: number) => `${(b / a).toFixed(1)} times`;
  const layers = by(lookupSeconds(5, 100), lookupSeconds(50, 100));
  const files = by(lookupSeconds(5, 100), lookupSeconds(5, 10_000));
  return [
    { what: 'union lookup, 10 times the layers', value: layers, aim: '10 times or less' },
    { what: 'union lookup, 100 times the files', value: files, aim: 'about 1 time' },
  ];
}

export const measureImages: Measurement = async () => [
  ...(await digestRows()),
  labRow(),
  compilerRow(),
  ...lookupRows(),
];

/**
 * "Save my files": one archive with the home folders of all of a cluster's nodes, to download before the
 * cluster expires.
 */
import { spawn } from 'node:child_process';
import { pipeline, type Readable } from 'node:stream';
import { createGzip } from 'node:zlib';
import type { RealCluster } from '../engine/cluster';
import { DETACHED, endProgram } from '../cluster/command';

/** The tar end-of-archive marker: two blocks of zeros. */
const END = Buffer.alloc(1024);
/** tar continues past files that change or can't be read, and then exits with code 1 or 2. */
const WHOLE_CODES = [0, 1, 2];

/**
 * A .tar.gz with a folder for each node that is powered on. The stream fails with an error rather than finish
 * with a part missing.
 */
export function filesOf(cluster: Pick<RealCluster, 'nodes' | 'machine'>): Readable {
  async function* parts() {
    for (const { name, frozen } of cluster.nodes) {
      const machine = cluster.machine(name);
      if (machine?.power !== 'on' || frozen || !machine.inside) continue;
      const folder = ['-C', '/', `--transform=s,^root,${name},S`, '--exclude=.cache', 'root'];
      yield* entriesOf(machine.inside(['tar', '--blocking-factor=1', '-Sc', ...folder]));
    }
    yield END;
  }
  // The callback can ignore errors, because whoever reads the returned stream receives them.
  return pipeline(parts, createGzip({ level: 1 }), () => undefined);
}

/** Runs a tar command and yields its output without the end-of-archive marker. */
async function* entriesOf([program, ...words]: readonly string[]): AsyncGenerator<Buffer> {
  const tar = spawn(program!, words, {
    stdio: ['ignore', 'pipe', 'ignore'],
    ...DETACHED,
  });
  const ended = new Promise((resolve) => tar.once('exit', resolve).once('error', resolve));
  let last = Buffer.alloc(0);
  try {
    for await (const piece of tar.stdout as AsyncIterable<Buffer>) {
      const all = Buffer.concat([last, piece]);
      last = all.subarray(-END.length);
      yield all.subarray(0, -END.length);
    }
    if (!WHOLE_CODES.includes((await ended) as number) || !last.equals(END))
      throw new Error('could not download all files from a node');
  } finally {
    if (tar.pid !== undefined && tar.exitCode === null && tar.signalCode === null)
      endProgram(tar.pid);
  }
}

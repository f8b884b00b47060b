/**
 * Benchmark of real mode's image cache: curl reads a cached layer from a cluster's Hub, over TLS on loopback, and
 * dd reads the same file from the disk. Needs Linux.
 */
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, mkdtempDisposableSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../src/backend/cluster/command.ts';
import { makeIdentity } from '../../src/backend/cluster/seed.ts';
import { HUB_NAMES } from '../../src/backend/hub/answers.ts';
import { Hub } from '../../src/backend/hub/hub.ts';
import { Gateway, dialerFor } from '../../src/backend/online/gateway.ts';
import type { Wire } from '../../src/backend/online/wire.ts';
import { readOptions } from '../../src/backend/options.ts';
import { effort, median, spread, type Measurement, type Row } from './row.ts';

const MB = 2 ** 20;
const SIZE_MB = effort(1024, 4);
const ROUNDS = effort(3);
const unreachable = () => Promise.reject(new Error('the benchmark has no network'));
const NO_WIRE: Wire = {
  resolve: unreachable,
  connect: unreachable,
  ownAddresses: () => [],
  roots: '',
};

/** A gateway whose cache has one layer. */
function gatewayIn(state: string) {
  const options = readOptions(['--state', state, '--online', 'images']);
  const gateway = new Gateway(options, dialerFor(options, NO_WIRE, undefined), () => undefined);
  const piece = randomBytes(MB);
  const hash = createHash('sha256');
  for (let i = 0; i < SIZE_MB; i++) hash.update(piece);
  const digest = `sha256:${hash.digest('hex')}`;
  const { cache } = gateway.images;
  for (let i = 0; i < SIZE_MB; i++) appendFileSync(cache.pathOf(digest, 'partial'), piece);
  cache.admit(digest, SIZE_MB * MB);
  return { gateway, digest, file: cache.pathOf(digest) };
}

/** The speed of a command in MB/s. It starts with the file out of the page cache. */
async function speedOf(file: string, command: readonly string[]): Promise<number> {
  await run(['sync', file]);
  await run(['dd', `if=${file}`, 'iflag=nocache', 'count=0']);
  const began = performance.now();
  await run(command);
  return SIZE_MB / ((performance.now() - began) / 1000);
}

async function measureIn(state: string): Promise<Row[]> {
  const { gateway, digest, file } = gatewayIn(state);
  await makeIdentity(state);
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { images: remote } = gateway.uplink('student', () => false);
  const plan = { folder: join(state, 'hub'), libraries: [], identity: state, remote };
  const hub = new Hub(plan, () => Promise.resolve(server));
  try {
    await hub.become('up');
    const { port } = server.address() as AddressInfo;
    const way = ['--noproxy', '*', '--connect-to', `::127.0.0.1:${port}`];
    const client = ['curl', '-sSf', '--cacert', join(state, 'hub.crt'), ...way];
    const curl = (path: string) => [...client, `https://${HUB_NAMES[0]}${path}`];
    const { token } = JSON.parse(await run(curl('/token'))) as { readonly token: string };
    const get = [...curl(`/v2/library/a/blobs/${digest}`), '--oauth2-bearer', token, '-o', devNull];
    const disk: number[] = [];
    const served: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      disk.push(await speedOf(file, ['dd', `if=${file}`, `of=${devNull}`, 'bs=1M']));
      served.push(await speedOf(file, get));
    }
    const share = Math.round((100 * median(served)) / median(disk));
    return [
      { what: `a cached layer of ${SIZE_MB} MB, served`, value: spread(served, ' MB/s'), aim: '' },
      { what: 'the same file, read from the disk', value: spread(disk, ' MB/s'), aim: '' },
      { what: "served, as a share of the disk's speed", value: `${share}%`, aim: '' },
    ];
  } finally {
    hub.close();
  }
}

export const measureCachedLayer: Measurement = async () => {
  using state = mkdtempDisposableSync(join(tmpdir(), 'cached-layer-'));
  return await measureIn(state.path);
};

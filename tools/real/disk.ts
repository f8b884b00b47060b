/**
 * `unshare --mount node tools/real/disk.ts`: two clusters on a small disk. A student fills all the space of one
 * cluster; the other cluster keeps working, and the host keeps its reserved free space. Runs in its own mount
 * namespace.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../src/backend/cluster/command.ts';
import { diskSpaceAt, shareDisk } from '../../src/backend/cluster/disk-share.ts';
import { HostDriver } from '../../src/backend/cluster/host-driver.ts';
import { prepareGround } from '../../src/backend/cluster/prepare.ts';
import { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { Checks } from './checks.ts';
import { LIMITS, shell } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  unshare --mount node tools/real/disk.ts

Test disk quotas (requires root)`);

const SIZE = '4600M';
const IMAGE = '/var/lib/drydock-proof-disk.img';
const STATE = '/var/lib/drydock-proof-disk';

const checks = new Checks();
const { check } = checks;
mkdirSync(STATE, { recursive: true });
await run(['truncate', '-s', SIZE, IMAGE]);
await run(['mkfs.ext4', '-q', '-F', '-m', '0', IMAGE]);
await run(['mount', '-o', 'loop', IMAGE, STATE]);
try {
  const plan = { state: STATE, diskBytes: 2 ** 32, archives: '', resumeSeconds: 0 };
  const ground = await prepareGround(plan, console.log);
  try {
    await fillOne(new HostDriver(ground, ground.seed), ground.seed);
  } finally {
    await ground.release();
  }
} finally {
  await run(['umount', '--lazy', STATE]);
  rmSync(IMAGE);
  rmSync(STATE, { recursive: true });
}
checks.end();

async function fillOne(driver: HostDriver, seed: string): Promise<void> {
  const { clusters, bytes, floorBytes } = shareDisk(diskSpaceAt(STATE), 10);
  check('there is disk space for two clusters', clusters === 2, `${clusters}`);
  const open = (id: string) => {
    const folder = join(STATE, 'sessions', id);
    mkdirSync(folder, { recursive: true });
    const plan = { id, folder, seed, limits: LIMITS, nodesMax: 7, diskBytes: bytes };
    return ManagedCluster.create(plan, driver, 2);
  };
  const [greedy, other] = await Promise.all([open('greedy'), open('other')]);
  const fill = 'dd if=/dev/urandom of=/var/big bs=1M count=9000 conv=fsync';
  for (const node of ['node1', 'node2']) {
    const told = await shell(greedy, node, fill, 500);
    check(`a write on ${node} fails when its disk is full`, /No space left/.test(told), told);
  }
  // A large write that fails leaves some space unused, so fill the rest with small writes.
  const crumbs = 'dd if=/dev/urandom bs=4k conv=fsync >>/var/big 2>/dev/null';
  const free = await shell(greedy, 'node1', `${crumbs}; df --output=avail /var | tail -n 1`);
  check('df reports the full disk', Number(free) < 100, free);
  check(
    'the warning names the cluster',
    greedy.fullDisks.length === 2,
    JSON.stringify(greedy.fullDisks),
  );
  const left = diskSpaceAt(STATE).freeBytes;
  check("the host's reserved space stays free", left >= floorBytes + bytes * 0.9, `${left}`);
  const write = 'dd if=/dev/urandom of=/var/mine bs=1M count=200 conv=fsync && md5sum /var/mine';
  const pull = await shell(other, 'node1', `docker pull -q redis && ${write}`, 300);
  check('the other cluster pulls and writes', /[0-9a-f]{32} /.test(pull), pull);
  const freed = 'rm /var/big; sync; docker pull -q busybox';
  const again = await shell(greedy, 'node1', freed, 120);
  check('the node works again after files are deleted', again.includes('busybox'), again);
  const more = diskSpaceAt(STATE).freeBytes - left;
  check('the host gets the space back', more > 2 ** 27, `${more}`);
  const added = await greedy.add();
  check('an added node shares the same disk quota', added === 'node3', added);
  await other.allow({ nodesMax: 7, diskBytes: 2 ** 40 });
  await shell(other, 'node1', fill.replace('urandom', 'zero'), 500);
  const rest = diskSpaceAt(STATE).freeBytes;
  checks.broken('without a quota', rest >= floorBytes, `${rest}`);
  await Promise.all([greedy.end(), other.end()]);
}

/**
 * `node tools/real/many.ts`: runs more containers than the kernel's keyring quota allows for one user. Each
 * container uses one kernel key, so this works only because each cluster runs as its own user. As a negative
 * control, one more cluster then shares another cluster's user, and must exceed the quota.
 */
import { hostLimits } from '../../src/backend/host-limits.ts';
import { HostDriver } from '../../src/backend/cluster/host-driver.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import type { HostSite } from '../../src/backend/cluster/driver.ts';
import { Checks } from './checks.ts';
import { LIMITS, openCluster, shell, withGround } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/many.ts

Test many containers in two clusters (requires root)`);

const { keys } = hostLimits();
const EACH = Math.ceil(keys * 0.55);
const ROOMY = { ...LIMITS, memoryBytes: 2 ** 31, pids: 4000 };
const START = `for i in $(seq ${EACH}); do docker run -d --network none busybox sleep 9999 >/dev/null || break; done
echo "$(docker ps -q | wc -l) run"`;

if (keys > 1000)
  throw new Error(
    `This kernel allows ${keys} keys per user. Run: sysctl -w kernel.keys.maxkeys=200`,
  );
const checks = new Checks();
await withGround(async (ground) => {
  const { seed } = ground;
  const driver = new HostDriver(ground, seed);
  const fill = (cluster: ManagedCluster) => shell(cluster, 'node1', START, 3000);
  const clusters = [
    await openCluster(driver, seed, 'first', 1, ROOMY),
    await openCluster(driver, seed, 'second', 1, ROOMY),
  ];
  const told = await Promise.all(clusters.map(fill));
  const isFull = (text: string) => text.startsWith(`${EACH} run`);
  checks.check(
    `${2 * EACH} containers run, with ${keys} keys per user`,
    told.every(isFull),
    told.join(),
  );
  await clusters[1]!.end();
  // A new driver doesn't know which host users are taken, so it gives this cluster the same user as the first one.
  const twin = await openCluster(new HostDriver(ground, seed), seed, 'twin', 1, ROOMY);
  const [one, other] = [clusters[0]!, twin].map(({ record }) => (record!.site as HostSite).root);
  const short = await fill(twin);
  checks.broken(
    'with one user for both',
    one !== other || !/disk quota exceeded/.test(short),
    short,
  );
});
checks.end();

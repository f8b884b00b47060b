/** Each `--driver`, set up on Docker hosts that the test starts and removes. */
import { join } from 'node:path';
import type { Driver } from '../../src/backend/cluster/driver.ts';
import { HostDriver } from '../../src/backend/cluster/host-driver.ts';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import {
  findImage,
  prepareDockerHost,
  type FarPlan,
} from '../../src/backend/containers/prepare.ts';
import type { Options } from '../../src/backend/options.ts';
import { FAR_PLAN, startDockerHost, type OwnDockerHost } from './docker-host.ts';
import { SWARM_PLAN, bringImage, startOuterSwarm } from './outer-swarm.ts';
import { TEST_STATE } from './test-cluster.ts';

type Work = (driver: Driver) => Promise<void>;

export const WITH_DRIVER: Record<
  Options['driver'],
  (ground: Prepared, work: Work) => Promise<void>
> = {
  local: (ground, work) => work(new HostDriver(ground, ground.seed)),
  async docker({ seed }, work) {
    const far = await startDockerHost(join(TEST_STATE, 'docker-host'), 'far');
    try {
      await workOn(far, { ...FAR_PLAN, seed }, work);
    } finally {
      await far.stop();
    }
  },
  async swarm({ seed }, work) {
    const { hosts, stop } = await startOuterSwarm();
    try {
      await findImage(hosts[0]!.host, seed, console.log);
      await bringImage(hosts);
      await workOn(hosts[0]!, { ...FAR_PLAN, seed, swarm: SWARM_PLAN }, work);
    } finally {
      await stop();
    }
  },
};

async function workOn({ environment }: OwnDockerHost, plan: FarPlan, work: Work): Promise<void> {
  const { driver, release } = await prepareDockerHost(environment, plan, console.log);
  try {
    await work(driver);
  } finally {
    await release();
  }
}

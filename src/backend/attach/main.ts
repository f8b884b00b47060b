/** Entry point for `npm run real -- --attach HOST...`, which serves the web page for an existing swarm. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Options } from '../options.ts';
import { ControlGroups } from '../cluster/control-groups.ts';
import { groupOf } from '../cluster/prepare.ts';
import { holdLock, takeOver, watchOver } from '../cluster/reaper.ts';
import type { Audit } from '../server/audit.ts';
import { readAddress } from './address.ts';
import { AttachedSwarm } from './swarm.ts';
import { Visits } from './visits.ts';
import { makeSocketFolder } from './workbench.ts';

/**
 * The folder for the proxy sockets. They can't be in the state folder, because other Unix users need to reach
 * them.
 */
const RUN = '/run/drydock-attached';

export async function attach(options: Options, audit: Audit) {
  const addresses = options.attach.map((host) => readAddress(host, process.env));
  const runFolder = join(RUN, String(options.port));
  makeSocketFolder(runFolder);
  await holdLock(runFolder);
  await takeOver(runFolder);
  const groups = new ControlGroups(groupOf(runFolder));
  await groups.remove('.');
  const watcher = watchOver({ groups, state: runFolder, seconds: 0 });
  const writable = options['attach-write'];
  const release = async () => {
    await groups.remove('.');
    watcher.release();
    rmSync(runFolder, { recursive: true, force: true });
  };
  try {
    const folder = join(runFolder, 'sessions');
    rmSync(folder, { recursive: true, force: true });
    const swarm = await AttachedSwarm.open(addresses, writable, groups, folder);
    const end = () => {
      swarm.close();
      return release();
    };
    return { clusters: new Visits(swarm, writable, audit), options, count: () => 0, end };
  } catch (error) {
    await release();
    throw error;
  }
}

/** The outer Swarm of two Docker hosts on which the integration tests run `--driver swarm`. */
import { join } from 'node:path';
import { run } from '../../src/backend/cluster/command.ts';
import { ControlGroups } from '../../src/backend/cluster/control-groups.ts';
import { createLan } from '../../src/backend/cluster/host-lan.ts';
import { groupOf } from '../../src/backend/cluster/prepare.ts';
import { startDockerHost, type OwnDockerHost } from './docker-host.ts';
import { TEST_STATE } from './test-cluster.ts';

type Hosts = readonly OwnDockerHost[];

export const SWARM_PLAN = {
  folder: join(TEST_STATE, 'sessions/engines'),
  memoryBytes: 2 ** 28,
  together: false,
};

/** Starts the Swarm. Its first host is the manager. */
export async function startOuterSwarm(): Promise<{ hosts: Hosts; stop: () => Promise<void> }> {
  const folder = join(TEST_STATE, 'swarm');
  const groups = new ControlGroups(groupOf(folder));
  const hosts = await Promise.all(
    ['far1', 'far2'].map((name) => startDockerHost(join(folder, name), name)),
  );
  const stop = async () => {
    await Promise.all(hosts.map((host) => host.stop()));
    await groups.remove('.');
  };
  try {
    await groups.remove('.');
    await joinHosts(hosts, groups);
  } catch (error) {
    await stop();
    throw error;
  }
  return { hosts, stop };
}

/** Connects the two hosts to one LAN and joins them in one Swarm. */
async function joinHosts(hosts: Hosts, groups: ControlGroups): Promise<void> {
  const lan = await createLan(groups, 'lan');
  for (const [at, { pid }] of hosts.entries()) {
    await lan.connect(at + 1, pid, `192.168.0.${at + 1}`);
  }
  const [manager, worker] = hosts.map(({ host }) => host);
  await manager!.run(['swarm', 'init', '--advertise-addr', '192.168.0.1']);
  const token = await manager!.run(['swarm', 'join-token', '--quiet', 'worker']);
  await worker!.run(['swarm', 'join', '--token', token, '192.168.0.1:2377']);
}

/** Copies the node image from the manager to the worker. */
export async function bringImage(hosts: Hosts): Promise<void> {
  const [near, far] = hosts.map(({ host }) => host);
  const format = ['--format', '{{.Repository}}:{{.Tag}}'];
  const image = await near!.run(['images', ...format, 'drydock-machine']);
  const load = far!.command('load', '--quiet').join(' ');
  await run(['sh', '-c', `${near!.command('save', image).join(' ')} | ${load}`], {
    timeoutMs: 900_000,
  });
}

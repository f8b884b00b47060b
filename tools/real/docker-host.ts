/** Docker hosts for the integration tests, each running the host's own dockerd in a separate network. */
import { spawn } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DockerHost } from '../../src/backend/containers/docker-host.ts';
import { HOST_ENVIRONMENT } from '../../src/backend/cluster/command.ts';
import { happens, type Checks } from './checks.ts';
import { TEST_STATE } from './test-cluster.ts';

export interface OwnDockerHost {
  readonly environment: { readonly DOCKER_HOST: string };
  /** The PID of this Docker host's dockerd process. */
  readonly pid: number;
  readonly host: DockerHost;
  readonly stop: () => Promise<void>;
}

export async function startDockerHost(folder: string, name: string): Promise<OwnDockerHost> {
  mkdirSync(folder, { recursive: true });
  const socket = `unix://${join(folder, 'docker.sock')}`;
  const flags = `--data-root '${join(folder, 'data')}' --bridge none --iptables=false -H '${socket}' -H unix:///run/docker.sock`;
  const line = `hostname ${name} && mount -t tmpfs run /run && exec dockerd ${flags} 2>'${join(folder, 'log')}'`;
  const space = ['unshare', '--net', '--uts', '--mount', '--propagation', 'private'];
  const engine = spawn(space[0]!, [...space.slice(1), 'sh', '-c', line], {
    stdio: 'ignore',
    env: HOST_ENVIRONMENT,
  });
  const ended = new Promise((resolve) => engine.once('exit', resolve));
  const environment = { DOCKER_HOST: socket };
  const host = new DockerHost(environment);
  const answers = () =>
    host.run(['info']).then(
      () => true,
      () => false,
    );
  if (!(await happens(answers))) throw new Error(`no Docker host: see ${folder}/log`);
  const stop = async () => {
    engine.kill('SIGTERM');
    await ended;
    rmSync(folder, { recursive: true, force: true });
  };
  return { environment, host, pid: engine.pid!, stop };
}

/** Settings for integration tests that prepare a Docker host themselves. */
export const FAR_PLAN = {
  owner: 'proof',
  diskBytes: 2 ** 30,
  folder: join(TEST_STATE, 'far'),
  kept: [],
  resumeSeconds: 0,
};
/**
 * `docker` flags that make a container or service look orphaned: labeled as the backend's, but belonging to a
 * session that the backend has no record of.
 */
export const STRAY = [
  '--name',
  'old',
  '--label',
  'drydock.owner=proof',
  '--label',
  'drydock.session=old',
];

export async function checkEmpty(
  { check }: Pick<Checks, 'check'>,
  hosts: readonly OwnDockerHost[],
  what: string,
): Promise<void> {
  const leftOn = async (far: OwnDockerHost) => {
    const { host } = far;
    const volumes = await host.run(['volume', 'ls', '--quiet']);
    const networks = await host.run(['network', 'ls', '--quiet', '--filter', 'name=drydock']);
    return (await namesOn(far)) + volumes + networks;
  };
  const left = async () => (await Promise.all(hosts.map(leftOn))).join('');
  check(what, await happens(async () => (await left()) === '', 120), await left());
}

export function namesOn({ host }: OwnDockerHost): Promise<string> {
  return host.run(['ps', '--all', '--format', '{{.Names}}']);
}

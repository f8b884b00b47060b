/**
 * Docker host setup before the first session: removes everything from an earlier backend except its clusters,
 * provides the node image, and starts a watcher that powers off the clusters if no backend comes back.
 */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isReferenceError, parseReference } from '../../api/index.ts';
import { attempt, run } from '../cluster/command.ts';
import { loadedImages } from '../hub/hub.ts';
import { RIGHTS } from './body.ts';
import { DockerHost, SESSION, labelFilters } from './docker-host.ts';
import type { Driver } from '../cluster/driver.ts';
import { ContainerDriver, lanOf, sessionLabel } from './driver.ts';
import { Launchers, clearSwarm, endServices } from './launchers.ts';
import { SwarmDriver } from './swarm-driver.ts';
import { takeOverFar, watchFar } from './watcher.ts';

interface HostInfo {
  readonly Name: string;
  readonly OSType: string;
  readonly Architecture: string;
  readonly SecurityOptions: readonly string[] | null;
  readonly Swarm: { readonly ControlAvailable: boolean; readonly Nodes?: number };
}

const FOLDER = fileURLToPath(new URL('.', import.meta.url));
const REPOSITORY = 'drydock-machine';
const BUILD_MS = 900_000;
/**
 * A script that tests whether the Docker host gives containers the privileges that a node needs. It runs a
 * short version of what a node does at boot.
 */
const TRIAL = `mount -t devtmpfs dev /mnt && ip link add trial0 type veth peer name trial1 &&
  mount -o remount,bind,rw /sys || exit 1
[ -e /mnt/loop-control ] || { echo 'it has no loop devices (modprobe loop)' >&2; exit 1; }
tc qdisc add dev trial0 root netem delay 1ms 2>/dev/null && echo netem || echo none`;

export interface SwarmPlan {
  /** The folder for the sockets of the Swarm's engines. */
  readonly folder: string;
  /** The memory that the underlying Swarm reserves for each of a cluster's nodes when it chooses a host for it. */
  readonly memoryBytes: number;
  /** If true, all of a Drydock cluster's nodes are placed on the same node of the underlying Swarm. */
  readonly together: boolean;
}

export interface FarPlan {
  readonly seed: string;
  /** Distinguishes this backend's containers from others on the same host. */
  readonly owner: string;
  /** The number of bytes that a node can write to its disk. */
  readonly diskBytes: number;
  readonly swarm?: SwarmPlan;
  /** The folder for the handover files that the next backend uses to take over. */
  readonly folder: string;
  /** The clusters to keep from the previous backend process. */
  readonly kept: readonly string[];
  /** The time that clusters keep running, waiting for the next backend, if this backend dies. */
  readonly resumeSeconds: number;
}

export interface FarGround {
  readonly driver: Driver;
  /** Removes everything that this backend has on the Docker host. */
  readonly release: () => Promise<void>;
  /**
   * Leaves the clusters running for the next backend process to take over. They are powered off if no backend
   * starts within `seconds`.
   */
  readonly leave: (seconds: number) => void;
}

export async function prepareDockerHost(
  environment: NodeJS.ProcessEnv,
  { seed, owner, diskBytes, swarm, folder, kept, resumeSeconds }: FarPlan,
  log: (text: string) => void,
): Promise<FarGround> {
  const host = new DockerHost(environment);
  const info = JSON.parse(await host.run(['info', '--format', '{{json .}}'])) as HostInfo;
  const problem = errorAbout(info, swarm !== undefined);
  if (problem !== undefined) throw new Error(`The Docker host ${info.Name} ${problem}`);
  const labels = [`drydock.owner=${owner}`];
  for (const name of loadedImages(join(seed, 'hub')).filter(isFromOtherRegistry))
    log(`Nodes won't have ${name}: only --driver local preloads images of other registries.`);
  const image = await findImage(host, seed, log);
  const netem = await tryRights(host, info.Name, image);
  await takeOverFar(folder);
  const target = { host, image, seed, labels, netem, diskBytes, running: new Set<string>() };
  const launchers = swarm && new Launchers({ ...swarm, ...target, name: `drydock-${owner}` });
  const watcher = watchFar({ host, labels, launchers, folder, seconds: resumeSeconds });
  await launchers?.start();
  const engines = async () => (await launchers?.engines()) ?? new Map([[info.Name, host]]);
  const nodes = await engines();
  target.running = await sweep([...nodes.values()], labels, kept);
  const release = async () => {
    await sweep([...(await engines()).values()], labels, []);
    await launchers?.stop();
    if (launchers) await clearSwarm(host, labels);
    watcher.release();
  };
  const ends = { release, leave: (seconds: number) => watcher.wait(seconds) };
  if (!swarm || !launchers) {
    log(`Nodes run as containers on the Docker host ${info.Name}.`);
    return { driver: new ContainerDriver(target), ...ends };
  }
  await releaseReservations(host, labels, kept, target.running);
  const trials = [...nodes].map(([name, engine]) => tryRights(engine, name, image));
  target.netem = !(await Promise.all(trials)).includes(false);
  log(
    `Nodes run as containers on the ${info.Swarm.Nodes} hosts in the swarm managed by ${info.Name}.`,
  );
  const { memoryBytes, together } = swarm;
  return { driver: new SwarmDriver({ ...target, launchers, memoryBytes, together }), ...ends };
}

function isFromOtherRegistry(name: string): boolean {
  const reference = parseReference(name);
  return !isReferenceError(reference) && reference.domain !== 'docker.io';
}

/**
 * Removes all clusters except those in `kept`, and powers off any kept cluster whose LAN container is no
 * longer running. Returns the clusters that are still running.
 */
async function sweep(
  engines: readonly DockerHost[],
  labels: readonly string[],
  kept: readonly string[],
): Promise<Set<string>> {
  const found = await Promise.all(engines.map((engine) => engine.find([...labels, SESSION])));
  const runs = (session: string) =>
    found.flat().some(({ name, state }) => name === lanOf(session) && state === 'running');
  const running = new Set(kept.filter(runs));
  for (const [at, engine] of engines.entries()) {
    const idle = found[at]!.filter(({ session }) => !running.has(session));
    await engine.remove(idle.filter(({ session }) => !kept.includes(session)));
    await engine.halt(idle.filter(({ session }) => kept.includes(session)));
  }
  return running;
}

/**
 * Releases the Swarm resource reservations of clusters that aren't running, and also removes their networks
 * unless they are listed in `kept`.
 */
async function releaseReservations(
  manager: DockerHost,
  labels: readonly string[],
  kept: readonly string[],
  running: ReadonlySet<string>,
): Promise<void> {
  const list = ['ls', '--quiet', ...labelFilters([...labels, SESSION])];
  for (const [kind, marks] of [
    ['service', '.Spec.Labels'],
    ['network', '.Labels'],
  ] as const) {
    const ids = (await manager.run([kind, ...list])).split('\n').filter(Boolean);
    if (ids.length === 0) continue;
    const output = await manager.run([
      kind,
      'inspect',
      '-f',
      `{{index ${marks} "${SESSION}"}}`,
      ...ids,
    ]);
    for (const session of new Set(output.split('\n'))) {
      const end = kept.includes(session) ? endServices : clearSwarm;
      if (!running.has(session)) await end(manager, [...labels, sessionLabel(session)]);
    }
  }
}

/**
 * Runs a trial container and returns whether the host's kernel can delay packets (netem). The promise rejects
 * if the host denies nodes the privileges that they need.
 */
async function tryRights(host: DockerHost, name: string, image: string): Promise<boolean> {
  const trial = ['run', '--rm', '--network', 'none', ...RIGHTS, image, 'sh', '-c', TRIAL];
  const { code, stdout, stderr } = await attempt(host.command(...trial));
  if (code === 0) return stdout.toString().trim() === 'netem';
  throw new Error(`The Docker host ${name} can't run nodes as containers: ${stderr}`);
}

/** The reason that nodes can't run on the host; undefined if they can. */
export function errorAbout(info: HostInfo, asSwarm: boolean): string | undefined {
  const own = { x64: 'x86_64', arm64: 'aarch64' }[process.arch as string] ?? process.arch;
  if (info.OSType !== 'linux') return `runs ${info.OSType}, but nodes require Linux`;
  if (info.Architecture !== own) {
    return `is ${info.Architecture}, but the node image is built from this host's ${own} programs`;
  }
  if (asSwarm && !info.Swarm.ControlAvailable) {
    return 'is not a swarm manager. Set DOCKER_HOST to a manager';
  }
  const options = info.SecurityOptions ?? [];
  const limited = options.find((option) => /name=(rootless|userns)/.test(option));
  if (limited === undefined) return undefined;
  return `runs containers without full root privileges (${limited}), so a nested engine can't mount filesystems`;
}

/** Returns the name of the node image, after copying it to the host if necessary. */
export async function findImage(host: DockerHost, seed: string, log: (text: string) => void) {
  const image = `${REPOSITORY}:${keyOf(seed)}`;
  const known = await host.run(['images', '--format', '{{.Repository}}:{{.Tag}}', REPOSITORY]);
  if (known.split('\n').includes(image)) return image;
  log('Copying the node image to the Docker host. This is skipped next time ...');
  const line = `unshare --mount sh "$0" "$1" "$2" | ${host.command('import', '-', image).join(' ')}`;
  const command = ['bash', '-o', 'pipefail', '-c', line, join(FOLDER, 'image.sh'), seed];
  command.push(process.execPath);
  await run(command, { timeoutMs: BUILD_MS });
  const old = known.split('\n').filter(Boolean);
  // Remove old node images. Docker refuses to remove those that a kept cluster still uses.
  if (old.length > 0) await attempt(host.command('rmi', ...old));
  return image;
}

/** A cache key for the node image: a hash of everything that goes into it. */
function keyOf(seed: string): string {
  // Include the template disk (seed.ts), because the node image trusts the Hub certificate that was generated for
  // that disk.
  const hash = createHash('sha256').update(readFileSync(join(seed, 'hub.crt')));
  hash.update(process.version);
  for (const name of readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).toSorted()) {
    const path = join(FOLDER, name);
    if (statSync(path).isFile() && !name.endsWith('.ts')) hash.update(readFileSync(path));
  }
  return hash.digest('hex').slice(0, 12);
}

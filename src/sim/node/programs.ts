/**
 * The table of simulated programs by name, and their paths in a node's root filesystem. All nodes and their
 * clones share it.
 */
import { memoized } from '../../lib/base/index.ts';
import { composeOf, dockerOf } from '../../docker/cli/index.ts';
import { BACKGROUND_PROGRAM, background } from '../../docker/engine/index.ts';
import { sized, type Program, type ProgramLookup } from '../../linux/kernel/index.ts';
import {
  OLDEST,
  RELEASES,
  releaseOf,
  CONTAINERD_STORE,
  valueIn,
  type Release,
} from '../../api/versions/index.ts';
import { shellProgram } from '../../linux/tools/index.ts';
import { APT_OF_IMAGES, debianTools, hostOnlyTools } from '../../linux/tools/index.ts'; // precomputed
import type { ToolFile } from './host-files.ts';
import { otherPrograms } from './other-programs.ts'; // deferred

/** The name of the simulated program that implements a Docker release's `docker` client. */
const clientOf = (release: Release) => (release === OLDEST ? 'docker' : `docker-${release}`);

/** The Compose plugin, which is also a standalone program. */
const composeIn = (release: Release) =>
  release === '28' ? 'docker-compose' : `docker-compose-${release}`;

/** The programs that a node needs to boot, show a prompt and run `docker`. */
const table = new Map<string, Program>([
  [BACKGROUND_PROGRAM, background],
  ['bash', shellProgram('bash')],
  // The docker client gets a high startup time and memory use, because the real one is a 60 MB Go binary.
  ...RELEASES.map((release): [string, Program] => [
    clientOf(release),
    sized(dockerOf(release), { startUs: 40_000, memoryBytes: 24 << 20 }),
  ]),
  ...RELEASES.slice(1).map((release): [string, Program] => [
    composeIn(release),
    sized(composeOf(release), { startUs: 60_000, memoryBytes: 32 << 20 }),
  ]),
]);

export const programs: ProgramLookup = Object.freeze({
  get: (name: string) => table.get(name) ?? otherPrograms.get(name),
  has: (name: string) => table.has(name) || otherPrograms.has(name),
});

/**
 * Returns the client programs to install for a Docker version: `docker` and, except in the oldest release,
 * the Compose plugin. `ctr` comes with the containerd image store.
 */
export function clientTools(version: string): readonly ToolFile[] {
  const release = releaseOf(version);
  const docker = { path: '/usr/bin/docker', program: clientOf(release) };
  const compose = { path: '/usr/local/bin/docker-compose', program: composeIn(release) };
  if (valueIn(release, CONTAINERD_STORE) === 'default')
    return [docker, compose, { path: '/usr/bin/ctr', program: 'ctr' }];
  return release === OLDEST ? [docker] : [docker, compose];
}

/** The tools installed on a node with that engine version. */
export const hostTools = memoized(16, (engineVersion: string): readonly ToolFile[] => [
  ...debianTools,
  ...hostOnlyTools,
  ...clientTools(engineVersion),
  { path: '/usr/bin/docker-init', program: 'docker-init' },
  // Tools from extra packages that are preinstalled for the labs.
  { path: '/usr/bin/python3', program: 'python3' },
  { path: '/usr/sbin/bridge', program: 'bridge' },
  { path: '/usr/sbin/brctl', program: 'brctl' },
  { path: '/usr/sbin/capsh', program: 'capsh' },
  { path: APT_OF_IMAGES, program: 'apt-in-image' },
]);

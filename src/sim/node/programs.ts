/**
 * The table of simulated programs by name, and their paths in a node's root filesystem. All nodes and their
 * clones share it.
 */
import { composeOf, dockerOf } from '../../docker/cli';
import { BACKGROUND_PROGRAM, background } from '../../docker/engine';
import { guestPrograms } from '../../guests';
import { sized, type Program, type ProgramTable } from '../../linux/kernel';
import { OLDEST, RELEASES, releaseOf, type Release } from '../../api/versions';
import { APT_OF_IMAGES, debianTools, hostOnlyTools, shellPrograms } from '../../linux/tools';
import type { ToolFile } from './host-files';
import { withLimits } from './limits/chaos-limits';
import { PORT_TUNNEL, portTunnel } from './port-tunnel';

/** The name of the simulated program that implements a Docker release's `docker` client. */
const clientOf = (release: Release) => (release === OLDEST ? 'docker' : `docker-${release}`);

/** The Compose plugin, which is also a standalone program. */
const COMPOSE = 'docker-compose';

const table = new Map<string, Program>([
  [BACKGROUND_PROGRAM, background],
  [PORT_TUNNEL, portTunnel],
  ...guestPrograms,
  ...shellPrograms,
  // The docker client gets a high startup time and memory use, because the real one is a 60 MB Go binary.
  ...RELEASES.map((release): [string, Program] => [
    clientOf(release),
    sized(dockerOf(release), { startUs: 40_000, memoryBytes: 24 << 20 }),
  ]),
  ['chaos', withLimits(shellPrograms.get('chaos')!)],
  [COMPOSE, sized(composeOf('28'), { startUs: 60_000, memoryBytes: 32 << 20 })],
]);

export const programs: ProgramTable = Object.freeze(table);

/**
 * Returns the client programs to install for a Docker version: `docker` and, except in the oldest release,
 * the Compose plugin.
 */
export function clientTools(version: string): readonly ToolFile[] {
  const release = releaseOf(version);
  const docker = { path: '/usr/bin/docker', program: clientOf(release) };
  const compose = { path: '/usr/local/bin/docker-compose', program: COMPOSE };
  return release === OLDEST ? [docker] : [docker, compose];
}

/** The tools installed on a node with that engine version. */
export const hostTools = (engineVersion: string): readonly ToolFile[] => [
  ...debianTools,
  ...hostOnlyTools,
  ...clientTools(engineVersion),
  { path: '/usr/bin/docker-init', program: 'docker-init' },
  // Tools from extra packages that are preinstalled for the labs.
  { path: '/usr/bin/python3', program: 'python3' },
  { path: '/usr/sbin/brctl', program: 'brctl' },
  { path: '/usr/sbin/capsh', program: 'capsh' },
  { path: APT_OF_IMAGES, program: 'apt-in-image' },
];

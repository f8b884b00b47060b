/**
 * The programs that a machine knows by name, and where a node's own root filesystem has them. The table
 * is shared by all machines and their clones.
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

/** The client of each release is a program of its own. */
const clientOf = (release: Release) => (release === OLDEST ? 'docker' : `docker-${release}`);

/** The plugin, which is a program by itself, too. */
const COMPOSE = 'docker-compose';

const table = new Map<string, Program>([
  [BACKGROUND_PROGRAM, background],
  [PORT_TUNNEL, portTunnel],
  ...guestPrograms,
  ...shellPrograms,
  // 60 MB of Go.
  ...RELEASES.map((release): [string, Program] => [
    clientOf(release),
    sized(dockerOf(release), { startUs: 40_000, memoryBytes: 24 << 20 }),
  ]),
  ['chaos', withLimits(shellPrograms.get('chaos')!)],
  [COMPOSE, sized(composeOf('28'), { startUs: 60_000, memoryBytes: 32 << 20 })],
]);

export const programs: ProgramTable = Object.freeze(table);

/** The `docker` command of that version, and its plugin. */
export function clientTools(version: string): readonly ToolFile[] {
  const release = releaseOf(version);
  const docker = { path: '/usr/bin/docker', program: clientOf(release) };
  const compose = { path: '/usr/local/bin/docker-compose', program: COMPOSE };
  return release === OLDEST ? [docker] : [docker, compose];
}

/** What is installed on a machine with an engine of that version. */
export const hostTools = (engineVersion: string): readonly ToolFile[] => [
  ...debianTools,
  ...hostOnlyTools,
  ...clientTools(engineVersion),
  { path: '/usr/bin/docker-init', program: 'docker-init' },
  // Of packages that a machine for lessons has.
  { path: '/usr/bin/python3', program: 'python3' },
  { path: '/usr/sbin/brctl', program: 'brctl' },
  { path: '/usr/sbin/capsh', program: 'capsh' },
  { path: APT_OF_IMAGES, program: 'apt-in-image' },
];

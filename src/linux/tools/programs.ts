/**
 * The simulated nodes' shells and tools as kernel programs. `shellPrograms` goes into the kernel's program
 * table. `debianTools` and `busyboxApplets` list the executable files that a root filesystem needs to start
 * those programs.
 */
import { sys, type Program, type ProgramTable } from '../kernel/index.ts';
import { shellProgram, describeSignal } from '../shell/index.ts';
import {
  busyboxProgram,
  HOST_TOOLS,
  PACKAGED_TOOLS,
  TOOLS,
  toolProgram,
  type Tool,
} from './catalog.ts';

const ash = shellProgram('ash');

const bash = shellProgram('bash');

/** `zsh` prints a notice and runs bash, since most commands that people type into zsh also work in bash. */
const zsh: Program = function* (start) {
  if (start.resume === undefined && start.image === undefined)
    yield* sys.sayNotSimulated('zsh: not simulated: zsh syntax; running bash instead\n');
  return yield* bash(start);
};

const gnu: readonly Tool[] = TOOLS.filter((t) => t.only !== 'busybox');
const applets: ReadonlyMap<string, Tool> = new Map(
  TOOLS.filter((t) => t.only !== 'gnu').map((t) => [t.name, t]),
);

export { describeSignal };

/** Every program by name. `sh` is dash, as in Debian; `busybox` dispatches on the name it was invoked as. */
export const shellPrograms: ProgramTable = new Map<string, Program>([
  ['bash', bash],
  ['zsh', zsh],
  ['dash', shellProgram('dash')],
  ['sh', shellProgram('dash')],
  ['ash', ash],
  ['busybox', busyboxProgram(applets, ash)],
  ['busybox-debian', busyboxProgram(applets, ash, true)],
  ...PACKAGED_TOOLS.map((tool): [string, Program] => [tool.name, toolProgram(tool)]),
  ...HOST_TOOLS.map((tool): [string, Program] => [tool.name, toolProgram(tool)]),
  ...gnu.map((tool): [string, Program] => [tool.name, toolProgram(tool)]),
]);

/** Names that are links to /bin/busybox in a BusyBox root filesystem. */
export const busyboxApplets: readonly string[] = [...applets.keys(), 'sh', 'ash'].sort();

const folderOf = ({ folder }: Tool) => `/usr/${folder ?? 'bin'}`;

export interface ToolFile {
  readonly path: string;
  /** The simulated program that runs when the file is executed, named in the file's `#!drydock` line. */
  readonly program: string;
}

/** Files of a Debian-like root filesystem, where /bin and /sbin are links into /usr. */
export const debianTools: readonly ToolFile[] = [
  { path: '/usr/bin/bash', program: 'bash' },
  { path: '/usr/bin/dash', program: 'dash' },
  { path: '/usr/bin/sh', program: 'sh' },
  // Leave out `time`: it is a bash keyword, and Debian's images have no program of that name.
  ...gnu
    .filter((tool) => tool.name !== 'time')
    .map((tool) => ({
      path: `${folderOf(tool)}/${tool.name}`,
      program: tool.name,
    })),
];

/** Additional tools on cluster nodes, which container images do not have. */
export const hostOnlyTools: readonly ToolFile[] = HOST_TOOLS.map((tool) => ({
  path: `${folderOf(tool)}/${tool.name}`,
  program: tool.name,
}));

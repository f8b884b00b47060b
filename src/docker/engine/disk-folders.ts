/** The directories that the daemon creates in /var/lib/docker at startup (moby `daemon/daemon.go: NewDaemon`). */
import type { Kernel } from '../../linux/kernel/index.ts';

export const DEFAULT_ROOT = '/var/lib/docker';

/** Moves a path from the default `data-root` to another one. */
export const inRoot = (root: string, path: string) => root + path.slice(DEFAULT_ROOT.length);

const FOLDERS: readonly (readonly [string, number])[] = [
  ['', 0o710],
  ['buildkit', 0o711],
  ['containers', 0o710],
  ['image', 0o700],
  ['image/overlay2', 0o700],
  ['network', 0o750],
  ['network/files', 0o750],
  ['overlay2', 0o710],
  ['plugins', 0o700],
  ['runtimes', 0o700],
  ['swarm', 0o700],
  ['tmp', 0o700],
  ['trust', 0o700],
  ['volumes', 0o701],
];

/** The directories that a fresh install of Docker 29 doesn't have. */
const OLDER = ['image/overlay2', 'overlay2', 'trust'];

export function makeEngineFolders(kernel: Kernel, root: string, hasOverlay2: boolean): void {
  for (const [name, mode] of FOLDERS)
    if (hasOverlay2 || !OLDER.includes(name)) kernel.makeDirectories(`${root}/${name}`, mode);
}

/**
 * Mounting and unmounting of a container's volumes through their drivers (moby `container.go:
 * UnmountVolumes`).
 */
import type { ApiError } from '../../../api/index.ts';
import type { EngineCore } from '../core.ts';
import type { MountWaiter } from '../plugins/sshfs-mounts.ts';
import { mountpointOf } from '../volumes/volumes.ts';
import type { Container } from './container.ts';

const volumesOf = (container: Container): string[] =>
  container.mounts.filter(({ kind }) => kind === 'volume').map(({ source }) => source);

/**
 * Whether the SSH servers of all the container's remote volumes have responded (the only installable volume
 * driver mounts directories over SSH). If not, the waiter is notified when it should check again.
 */
export function haveServersAnswered(
  core: EngineCore,
  container: Container,
  waiter: MountWaiter,
): boolean {
  return volumesOf(container).every((name) => {
    const volume = core.volumes.get(name);
    if (volume === undefined || volume.driver === 'local') return true;
    const keyFolder = core.disk.plugins.get(volume.driver)?.mounts['sshkey'] ?? '';
    return core.volumes.overSsh.isAnswered(name, volume.options ?? {}, keyFolder, waiter);
  });
}

/** Mounts the container's volumes. On an error, nothing stays mounted. */
export function mountVolumes(core: EngineCore, container: Container): ApiError | undefined {
  const { volumes } = core;
  const done: string[] = [];
  for (const name of volumesOf(container)) {
    const volume = volumes.get(name);
    const refused =
      volume === undefined || volume.driver === 'local'
        ? volumes.mounts.mount(mountpointOf(volumes.root, name), volume?.options ?? null)
        : volumes.overSsh.mount(name, mountpointOf(volumes.root, name));
    if (refused) {
      for (const mounted of done) unmount(core, mounted);
      return refused;
    }
    done.push(name);
  }
  core.volumeEvents(container, 'mount');
  return undefined;
}

function unmount({ volumes }: EngineCore, name: string): void {
  volumes.mounts.unmount(mountpointOf(volumes.root, name));
  volumes.overSsh.unmount(name);
}

export function unmountVolumes(core: EngineCore, container: Container): void {
  for (const name of volumesOf(container)) unmount(core, name);
  core.volumeEvents(container, 'unmount');
}

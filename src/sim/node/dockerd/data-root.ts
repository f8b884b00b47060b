/**
 * The `data-root` directory. The engine's records are kept outside the filesystem, so a file in the directory
 * identifies them. An empty directory gives an empty engine, and a moved one keeps its images and containers.
 * The containerd image store is outside it, so its images stay in either case.
 * Differs: a copy shares its records with the original.
 */
import {
  DEFAULT_ROOT,
  EngineDisk,
  errnoWords,
  makeEngineFolders,
  readHostFile,
  isContentDeleted,
} from '../../../docker/engine/index.ts';
import { CONTAINERD_STORE, releaseOf, valueIn } from '../../../api/versions/index.ts';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { attempt, type Kernel } from '../../../linux/kernel/index.ts';
import type { Disk } from '../disk.ts';
import { writeHostFile } from '../host-files.ts';

const ID_FILE = '/network/files/local-kv.db';

/** Switches to the directory's images and containers. Returns an error message if it can't be created. */
export function openDataRoot(kernel: Kernel, disk: Disk, given = DEFAULT_ROOT): string | undefined {
  const root = `/${given.split('/').filter(Boolean).join('/')}`;
  const hasOverlay2 = valueIn(releaseOf(disk.engineVersion), CONTAINERD_STORE) !== 'default';
  const failure = attempt(() => makeEngineFolders(kernel, root, hasOverlay2));
  if (failure) return `mkdir ${root}: ${errnoWords(failure.errno)}`;
  const id = readHostFile(kernel, root + ID_FILE);
  const { engine, otherEngines } = disk;
  if (id !== engine.engineId) {
    otherEngines.set(engine.engineId, engine);
    disk.engine = otherEngines.get(id) ?? new EngineDisk();
    disk.engine.hub = engine.hub;
  }
  disk.engine.adoptContent(engine, isContentDeleted(kernel));
  disk.engine.root = root;
  return undefined;
}

export function markDataRoot(kernel: Kernel, { root, engineId, images }: EngineDisk): void {
  for (const file of images.inRelease(CONTAINERD_STORE) === 'default'
    ? [ID_FILE, '/engine-id']
    : [ID_FILE])
    if (readHostFile(kernel, root + file) !== engineId)
      attempt(() => writeHostFile(kernel, root + file, encodeUtf8(engineId), 0o644));
}

/** The `--repo` and `--image` options, checked against the simulated Hub. */
import { isReferenceError, parseReference, publicRepository } from '../api/index.ts';
import { readSnapshots } from '../backend/snapshots/read.ts';
import { hubNamed, isSimulatedRepository } from '../docker/hub/index.ts';
import type { SnapshotOptions } from '../host/node/snapshots.ts';
import { printError } from './labs/print.ts';

/** Throws for an image that a pull would never build. Tells the author what students won't get. */
export function checkedSnapshots(options: SnapshotOptions) {
  const snapshots = readSnapshots(options, undefined, printError);
  for (const { source, name } of snapshots) {
    const reference = parseReference(name);
    if (source !== 'image' || isReferenceError(reference)) continue;
    if (!hubNamed('real').isRegistry(reference.domain))
      throw new Error(`--image ${name}: use a name on Docker Hub or another public registry`);
    if (isSimulatedRepository(publicRepository(reference)))
      throw new Error(`--image ${name}: Drydock already has this image, and can't replace it`);
  }
  return snapshots;
}

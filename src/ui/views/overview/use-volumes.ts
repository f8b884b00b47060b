/** The number of volumes on each node. Volumes aren't part of a node's reported state, so they are read. */
import { useCallback } from 'react';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { readEach, readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';

export type VolumeCount = number | 'unknown';

async function countVolumes(node: string): Promise<VolumeCount> {
  const list = await readJson<{ Volumes: unknown[] | null }>(node, '/v1.41/volumes').catch(
    () => undefined,
  );
  return list ? (list.Volumes?.length ?? 0) : 'unknown';
}

/** `names` is a comma-separated list of nodes. */
export function useVolumes(names: string) {
  const read = useCallback(() => afterFirstPrompt(() => readEach(names, countVolumes)), [names]);
  return useReading('volumes', read, { everyMs: 2000 });
}

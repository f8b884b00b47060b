/** A summary of a run's nodes, from which the list draws a thumbnail. */
import { activeRole, type ClusterModel } from '../../model/index.ts';
import type { RunPicture } from './kept-run.ts';

/** A thumbnail can't show more. */
const MAX = 24;

export function pictureOf({ nodes }: ClusterModel): RunPicture {
  return nodes.slice(0, MAX).map((node) => ({
    name: node.name,
    state:
      node.power === 'off' || node.unknown === 'daemon-stopped'
        ? 'off'
        : (activeRole(node) ?? 'alone'),
    containers:
      node.engine?.containers.filter(({ state }) => state === 'running').length ??
      node.tasks.filter(({ phase }) => phase === 'running').length,
  }));
}

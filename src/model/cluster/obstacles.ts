/**
 * The scheduler's reasons for leaving a task pending. The Engine API has them only in the task's error.
 * Untranslated: the strings are Docker's.
 */
import type { FilterName } from '../../api/index.ts';

export interface Obstacle {
  readonly kind: FilterName;
  /** The number of nodes that the filter rejected. Docker gives none for the replica limit. */
  readonly nodes: number;
}

const FILTERS: readonly (readonly [FilterName, string])[] = [
  ['ready', 'not available for new tasks'],
  ['resources', 'insufficient resources'],
  ['constraints', 'scheduling constraints not satisfied'],
  ['max replicas', 'max replicas per node limit exceed'],
  ['platform', 'unsupported platform'],
  ['host ports', 'host-mode port already in use'],
  ['plugins', 'missing plugin'],
];

/** Undefined unless every part of the error is known. */
export function obstaclesIn(error: string): Obstacle[] | undefined {
  const parts = /^no suitable node \((.*)\)$/.exec(error)?.[1]!.split(';');
  const found = parts?.flatMap((part) => {
    const kind = FILTERS.find(([, text]) => part.includes(text))?.[0];
    return kind ? [{ kind, nodes: Number(/\d+/.exec(part)?.[0] ?? 0) }] : [];
  });
  return found?.length === parts?.length ? found : undefined;
}

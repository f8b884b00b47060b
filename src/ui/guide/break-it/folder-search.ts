/** The search for a dropped folder's store, on a cluster of its own in a worker. */
import type { FolderProgress, StoreFile, TypedSettings } from '../../../labs/break/index.ts';

export interface StoreFolder {
  readonly name: string;
  readonly files: readonly StoreFile[];
  readonly typed: TypedSettings;
}

/** By the folders' names, so that a folder keeps its options when it's fixed and dropped again. */
const latest = new Map<string, TypedSettings>();

export const latestSettings = (name: string): TypedSettings => latest.get(name) ?? {};

export async function searchFolder(
  { name, files, typed }: StoreFolder,
  options: { seed: number; signal: AbortSignal; onProgress: (progress: FolderProgress) => void },
) {
  latest.set(name, typed);
  const { breakFolder, readSettings } = await import('../../../labs/break/index.ts');
  const { workerPool } = await import('../../../model/try/pool.ts');
  const isInline = new URLSearchParams(location.search).get('host') === 'inline';
  const pool = workerPool(1, isInline ? 'inline' : 'pool');
  return breakFolder(files, readSettings(typed), { ...options, pool });
}

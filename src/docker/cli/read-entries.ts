/** File contents for an archive that the client sends. */
import type { TarEntry } from '../../lib/go-compat/index.ts';
import { SysError, sys, type FileStat, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';
import { errnoText } from './files.ts';
import { sizeRefusal } from './size-limit.ts';

/** A tar entry whose file content has not been read yet. */
export interface ListedEntry {
  readonly entry: TarEntry;
  readonly path: string;
  readonly stat: FileStat;
}

/** Reads the listed files into tar entries. Throws if their total size exceeds the simulator's size limit. */
export function* readEntries(listed: readonly ListedEntry[]): Sys<TarEntry[]> {
  const bytes = listed.reduce(
    (sum, { entry, stat }) => sum + (entry.type === 'file' ? stat.size : 0),
    0,
  );
  const refusal = sizeRefusal(bytes);
  if (refusal !== undefined) throw new CliError(refusal);
  const entries: TarEntry[] = [];
  for (const { entry, path } of listed) {
    const data = entry.type === 'file' ? yield* sys.attempt(sys.readFile(path)) : undefined;
    if (data instanceof SysError) throw new CliError(`open ${path}: ${errnoText(data)}`);
    entries.push(data ? { ...entry, data } : entry);
  }
  return entries;
}

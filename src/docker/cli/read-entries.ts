/** File contents for an archive that the client sends. */
import { concatBytes } from '../../lib/base';
import type { TarEntry } from '../../lib/go-compat';
import { SysError, sys, type FileStat, type Sys } from '../../linux/kernel';
import { CliError } from './errors';
import { errnoText } from './files';
import { sizeRefusal } from './size-limit';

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
    const data = entry.type === 'file' ? yield* sys.attempt(readStreamed(path)) : undefined;
    if (data instanceof SysError) throw new CliError(`open ${path}: ${errnoText(data)}`);
    entries.push(data ? { ...entry, data } : entry);
  }
  return entries;
}

/**
 * Reads a file in chunks. The real client streams the file, so unlike with `sys.readFile`, the contents do
 * not count toward the process's memory usage.
 */
function* readStreamed(path: string): Sys<Uint8Array> {
  const fd = yield* sys.open(path, { read: true });
  const parts: Uint8Array[] = [];
  for (let part = yield* sys.read(fd); part.length > 0; part = yield* sys.read(fd))
    parts.push(part);
  yield* sys.close(fd);
  return concatBytes(parts);
}

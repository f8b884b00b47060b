/** The digest of a file, computed as it is read. */
import { CLONE } from '../../lib/base/index.ts';
import { SysError, type Sys } from '../kernel/index.ts';
import { foldFile } from './stream.ts';
import type { Context } from './tool.ts';

/** The incremental interface of @noble's hashes. */
export interface Hasher {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
  clone(): Hasher;
}

/** A hasher changes its buffers in place, so `deepClone` must not share them. */
class Progress {
  readonly hasher: Hasher;

  constructor(hasher: Hasher) {
    this.hasher = hasher;
  }

  [CLONE](): Progress {
    return new Progress(this.hasher.clone());
  }
}

export function* hashFile(tool: Context, path: string, hasher: Hasher): Sys<Uint8Array | SysError> {
  const folded = yield* foldFile(tool, path, new Progress(hasher), (progress, bytes) => {
    progress.hasher.update(bytes);
    return progress;
  });
  return folded instanceof SysError ? folded : folded.value.hasher.digest();
}

/** The `--repo`, `--image` and `--include` options, and the files that publish their snapshots. */
import { createHash } from 'node:crypto';
import { SNAPSHOT_INDEX, SNAPSHOTS, type SourceSnapshot } from '../sources/snapshots.ts';

export type { SourceSnapshot };

export const SNAPSHOT_OPTIONS = {
  repo: { type: 'string', multiple: true },
  image: { type: 'string', multiple: true },
  include: { type: 'string', multiple: true },
} as const;

export const SNAPSHOT_USAGE = `Snapshots (repeatable):
  --repo [OWNER/NAME=]FOLDER   Let nodes clone this checkout's last commit
  --image NAME[:TAG]=FOLDER    Build this image from FOLDER on its first pull
  --include PATH               Add an ignored or secret file or folder as it is`;

export interface SnapshotOptions {
  readonly repo?: readonly string[] | undefined;
  readonly image?: readonly string[] | undefined;
  readonly include?: readonly string[] | undefined;
}

/** The files that publish snapshots on a site, by path. */
export function snapshotFiles(all: readonly SourceSnapshot[]): Map<string, Uint8Array | string> {
  const files = new Map<string, Uint8Array | string>();
  const index = all.map(({ snapshot, ...named }) => {
    const file = `${createHash('sha256').update(snapshot).digest('hex').slice(0, 16)}.pack`;
    files.set(`${SNAPSHOTS}/${file}`, snapshot);
    return { ...named, file };
  });
  return files.set(SNAPSHOT_INDEX, `${JSON.stringify(index)}\n`);
}

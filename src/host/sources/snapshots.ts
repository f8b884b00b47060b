/** A teacher's snapshots of repositories and image folders, and the answers that nodes get from them. */
import { sourceTreeOf, writeSnapshot } from '../../api/index.ts';
import type { ListedFile, Missing, SourceAnswer, SourceJob } from '../../api/index.ts';

export interface SnapshotName extends Pick<SourceJob, 'source' | 'name'> {
  readonly branch: string;
}

export interface SourceSnapshot extends SnapshotName {
  readonly snapshot: Uint8Array;
}

/** A site's folder of snapshots. Its index lists each one's `SnapshotName` and `file`. */
export const SNAPSHOTS = 'snapshots';
export const SNAPSHOT_INDEX = 'snapshots/index.json';
export const SNAPSHOT_FILE = /^[0-9a-f]{16}\.pack$/;

export const noSource = ({ name, ref }: SourceJob, why?: string): Missing => ({
  isKept: true,
  // The quotes set any name apart from a pack's (missing-pack.ts).
  missing: `"${name}"`,
  why: why ?? `there is no snapshot of ${ref === undefined ? 'it' : `its branch ${ref}`}`,
});

/** An image that is mapped without a tag serves all of its other tags. */
export function findSnapshot<T extends SnapshotName>(all: readonly T[], job: SourceJob) {
  const named = (wanted: string) =>
    all.find(
      ({ source, name, branch }) =>
        source === job.source &&
        name.toLowerCase() === wanted.toLowerCase() &&
        branch === (job.ref ?? branch),
    );
  return named(job.name) ?? named(job.name.replace(/:[^/]*$/, ''));
}

export function answerFrom(all: readonly SourceSnapshot[], job: SourceJob): SourceAnswer {
  const found = findSnapshot(all, job);
  if (!found) return noSource(job);
  if (prefixOf(job) === '') return { isKept: true, snapshot: found.snapshot };
  const tree = sourceTreeOf(found);
  if (typeof tree === 'string') return noSource(job, tree);
  const files = filesBelow(tree.files, prefixOf(job));
  if (files.length === 0) return noSource(job, `its snapshot has no folder ${job.folder}`);
  return { isKept: true, snapshot: writeSnapshot({ ...tree, files }) };
}

export const prefixOf = ({ folder = '' }: SourceJob): string =>
  folder === '' || folder === '.' ? '' : `${folder}/`;

export const filesBelow = <T extends { path: string }>(files: readonly T[], prefix: string): T[] =>
  files
    .filter(({ path }) => path.startsWith(prefix))
    .map((file) => ({ ...file, path: file.path.slice(prefix.length) }));

/** Git's mode for a folder. */
export const FOLDER_MODE = '040000';

/** What to call an entry that snapshots leave out; undefined for any other entry. */
export function omissionOf({ path, mode }: ListedFile): string | undefined {
  if (path.split('/').includes('node_modules')) return 'node_modules';
  return mode === '160000' ? 'submodules' : undefined;
}

export function selectFiles<T extends ListedFile>(entries: readonly T[]) {
  return {
    files: entries.filter((entry) => entry.mode !== FOLDER_MODE && !omissionOf(entry)),
    omitted: [...new Set(entries.flatMap((entry) => omissionOf(entry) ?? []))],
  };
}

/** The snapshots that `drydock site` or `drydock class` serves beside the page. They need no permission. */
import type { SourceAnswer, SourceJob } from '../../../api/index.ts';
import type { Ask } from '../../../host/sources/outside.ts';
import { answerFrom, findSnapshot, noSource } from '../../../host/sources/snapshots.ts';
import { SNAPSHOT_FILE, SNAPSHOT_INDEX, SNAPSHOTS } from '../../../host/sources/snapshots.ts';
import type { SnapshotName } from '../../../host/sources/snapshots.ts';

/** The cluster waits for the index, even to pull a mistyped image. */
const INDEX_MS = 10_000;
/** The index, or its failure, is remembered this long, so an unreachable site doesn't delay every pull. */
const REMEMBER_MS = 60_000;

let index: Promise<unknown> | undefined;

export type ListedSnapshot = SnapshotName & { readonly file: string };

/** Empty if the site has no index, or can't be reached. */
export async function siteSnapshots(): Promise<ListedSnapshot[]> {
  if (!location.protocol.startsWith('http')) return [];
  index ??= fetch(SNAPSHOT_INDEX, { cache: 'no-cache', signal: AbortSignal.timeout(INDEX_MS) })
    .then((response) => response.json())
    .finally(() => setTimeout(() => (index = undefined), REMEMBER_MS));
  return index
    .then((all) => (all as ListedSnapshot[]).filter(({ file }) => SNAPSHOT_FILE.test(file)))
    .catch(() => []);
}

/** Undefined if the site has no such snapshot. */
export async function fromSite(job: SourceJob): Promise<SourceAnswer | undefined> {
  const found = findSnapshot(await siteSnapshots(), job);
  if (!found) return undefined;
  const bytes = await fetch(`${SNAPSHOTS}/${found.file}`)
    .then((response) => (response.ok ? response.arrayBuffer() : undefined))
    .catch(() => undefined);
  // untranslated: terminal output
  if (!bytes) return noSource(job, "its snapshot couldn't be downloaded from this site");
  return answerFrom([{ ...found, snapshot: new Uint8Array(bytes) }], job);
}

/** Answers a cluster that the user doesn't see, which may use nothing else. */
export const snapshotsOnly: Ask = (job) =>
  'source' in job ? fromSite(job) : Promise.resolve(undefined);

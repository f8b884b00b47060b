/**
 * The built-in labs of each release, for the short links and courses that name them.
 * `npm run gen:release` writes an archive and lists it in `releases/labs.json`. The list has each lab's hash,
 * so only a changed lab needs an archive.
 */
import { english } from '../../i18n/index.ts';
import type { FileList } from '../variants/substitutions.ts';
import type { LabFiles } from '../format/read-lab.ts';
import { filesDigest } from './digest.ts';
import listed from '../../../releases/labs.json' with { type: 'json' };

export interface LabRelease {
  /** The package's version or, before 1.2.0, the start of the commit's hash. */
  readonly name: string;
  /** The archive's path in a site. Its content never changes. */
  readonly path: string;
  /** The version isn't released yet, so its labs may still be replaced. */
  readonly isDraft?: boolean;
  readonly labs: readonly {
    readonly id: string;
    readonly digest: string;
    readonly title: string;
  }[];
}

export interface LabArchive {
  readonly labs: Readonly<
    Record<string, { readonly files: FileList; readonly translations: FileList }>
  >;
  /** The translations of titles and summaries. */
  readonly catalog: FileList;
}

/** The page has the labs in its bundle, and a checkout has them on disk. */
export interface LabStore {
  readonly current: (id: string) => Promise<LabFiles>;
  readonly archive: (release: string) => Promise<LabArchive>;
}

/** Oldest first. */
export const LAB_RELEASES: readonly LabRelease[] = listed;

export const NEWEST_LABS = LAB_RELEASES.at(-1)!.name;

/** Every lab of every release, oldest first. */
export const RELEASED_LABS = LAB_RELEASES.flatMap(({ name, labs }) =>
  labs.map((lab) => ({ ...lab, release: name })),
);

/** The version of a lab that has this hash, or the current one if none has. */
export async function labVersion(store: LabStore, id: string, digest?: string): Promise<LabFiles> {
  const current = await store.current(id);
  const released = RELEASED_LABS.find((lab) => lab.id === id && lab.digest === digest);
  if (!released || filesDigest([...current]) === digest) return current;
  const { labs } = await store.archive(released.release).catch((cause: unknown) => {
    throw new Error(
      english`an earlier version of the lab “${id}” couldn’t be downloaded. Check your connection, or use the assignment’s file`,
      { cause },
    );
  });
  return new Map(labs[id]!.files);
}

/** A lab's hash in a release, which defaults to the first. A newer lab has the hash of its own first release. */
export function digestIn(release: string | undefined, id: string): string | undefined {
  const from = release ? RELEASED_LABS.findIndex((lab) => lab.release === release) : 0;
  if (from < 0) throw new Error(english`the assignment needs a newer release of Drydock`);
  return RELEASED_LABS.slice(from).find((lab) => lab.id === id)?.digest;
}

/** The files that a learner writes in a lab: its project, or else the home folder of node1. */
import { formatNumber, t } from '../../../i18n/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { concatBytes, Fingerprint } from '../../../lib/base/index.ts';
import { isRebuildable } from '../../terminal/editor/rebuildable.ts';
import { readParts, readTree } from '../../terminal/editor/machine-files.ts';

export interface ProjectFile {
  /** Its path in the folder. */
  readonly path: string;
  readonly mode: number;
  readonly data: Uint8Array;
}

const MAX_FILES = 2000;
const MAX_MB = 20;

export class TooLarge extends Error {}

export const folderOf = ({ project = '/root' }: Lab): string => project;

/** The latest contents, by the stamp that the node gives each version of a file. */
let known = new Map<string, Uint8Array>();

/** Leaves out installed packages and build output. Throws if the folder is unreadable or too large. */
export async function readProject(lab: Lab): Promise<ProjectFile[]> {
  const folder = folderOf(lab);
  const entries = (await readTree('node1', folder))
    .map((entry) => ({ ...entry, path: entry.path.slice(folder.length + 1) }))
    // Programs keep their own state in the hidden files of a home folder.
    .filter(({ path }) => lab.project !== undefined || !path.startsWith('.'))
    .filter(({ type, path }) => type === 'file' && !isRebuildable(path))
    .toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const bytes = entries.reduce((sum, { size }) => sum + size, 0);
  if (entries.length > MAX_FILES || bytes > MAX_MB * 1_000_000)
    throw new TooLarge(
      t`${folder} has more than ${formatNumber(MAX_FILES)} files or ${MAX_MB} MB.`,
    );
  const latest = new Map<string, Uint8Array>();
  const files = await Promise.all(
    entries.map(async ({ path, mode, size, stamp }) => {
      const key = `${path} ${stamp}`;
      const data =
        known.get(key) ?? concatBytes(await readParts('node1', `${folder}/${path}`, size));
      latest.set(key, data);
      return { path, mode, data };
    }),
  );
  known = latest;
  return files;
}

/** Git's own files change with every commit, but the app doesn't. */
export const withoutGit = (files: readonly ProjectFile[]): ProjectFile[] =>
  files.filter(({ path }) => !path.split('/').includes('.git'));

const digests = new WeakMap<Uint8Array, string>();

export function digestOf({ data, mode }: ProjectFile): string {
  if (!digests.has(data)) digests.set(data, new Fingerprint().data(data).digest());
  return `${mode} ${digests.get(data)}`;
}

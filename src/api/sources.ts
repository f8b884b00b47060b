/**
 * Source files from outside the simulation: a Git repository, or the folder that a teacher's image is built from.
 *
 * They travel as a snapshot, which sites publish and runs store. A snapshot is one line of JSON that lists the
 * files, followed by their contents as one deflate stream.
 */
import { deflateSync, inflateSync } from 'fflate';
import { concatBytes, decodeUtf8, encodeUtf8, recordOf } from '../lib/base/index.ts';
import type { KeptAnswer, Missing } from './machine.ts';

/** A node's request for source files. The result is a `SourceAnswer`. */
export interface SourceJob {
  readonly source: 'repository' | 'image';
  /** A `repositoryName`, or an image's familiar name with its tag. */
  readonly name: string;
  /** A branch or tag, instead of the default branch. */
  readonly ref?: string | undefined;
  /** Selects one folder. Paths are then relative to it. */
  readonly folder?: string | undefined;
  /** If set, GitHub isn't contacted. */
  readonly isSnapshotOnly?: boolean;
}

export type SourceAnswer = (KeptAnswer & { readonly snapshot: Uint8Array }) | Missing;

export interface ListedFile {
  readonly path: string;
  /** In Git's notation: 100644, 100755, or 120000 for a symbolic link. */
  readonly mode: string;
  readonly size: number;
}

export interface SourceTree {
  readonly branch: string;
  readonly files: readonly (Omit<ListedFile, 'size'> & { readonly data: Uint8Array })[];
  /** What was left out besides history, such as "node_modules". */
  readonly omitted: readonly string[];
}

/** The subject of the notice that a real repository's clone raises. */
export const HISTORY_NOTICE = 'git history';

/** The date is arbitrary but fixed, so the same files always give the same commit. */
export const SNAPSHOT_COMMIT = {
  author: 'Drydock <drydock@localhost> 1704067200 +0000',
  message: 'Snapshot without history\n',
};

const FORMAT = 1;
export const SOURCE_FILES_MAX = 5000;
const MEGABYTES_MAX = 50;
const PATH_MAX = 1024;
const NAME_MAX = 255;
const DAMAGED = 'its snapshot is damaged';

/** The host and path of a Git URL, such as github.com/docker/labs. Credentials are dropped. */
export function repositoryName(url: string): string | undefined {
  const [, host, path = ''] =
    /^(?:[\w+]+:\/\/)?(?:[^@/]*@)?(?:www\.)?([\w.-]+)(?::\d+\/|[:/])([\w./~-]+)$/.exec(url) ?? [];
  const parts = path.split('/').filter((part) => part !== '');
  const name = `${host}/${parts.join('/').replace(/\.git$/, '')}`;
  return host !== undefined && isInside(name) ? name : undefined;
}

/** Whether a relative path stays in its folder, and out of Git's own files. */
const isInside = (path: string) =>
  path.length <= PATH_MAX &&
  !/[\0\p{Cs}]/u.test(path) &&
  path
    .split('/')
    .every((name) => !/^(\.{0,2}|\.git)$/i.test(name) && encodeUtf8(name).length <= NAME_MAX);

export const isBranchName = (name: string): boolean =>
  isInside(name) && !/^-|\.\.|[\s\p{Cc}~^:?*[\\"]/u.test(name);

/** Why these files can't be cloned, or undefined if they can. */
export function listingProblem(files: readonly ListedFile[]): string | undefined {
  if (files.length > SOURCE_FILES_MAX) return `it has more than ${SOURCE_FILES_MAX} files`;
  const paths = new Set<string>();
  const refuse = (path: string) => `it has an invalid entry: ${JSON.stringify(path.slice(0, 80))}`;
  for (const { path, mode, size } of files) {
    const isFile = /^(100644|100755|120000)$/.test(mode) && Number.isInteger(size) && size >= 0;
    const isBadLink = mode === '120000' && (size === 0 || size > PATH_MAX);
    if (!isFile || isBadLink || !isInside(path) || paths.has(path)) return refuse(path);
    paths.add(path);
  }
  // A file below a symbolic link would be written wherever the link points.
  for (const path of paths)
    for (let end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1))
      if (paths.has(path.slice(0, end))) return refuse(path);
  return sizeOf(files) > MEGABYTES_MAX * 1e6 ? `it is larger than ${MEGABYTES_MAX} MB` : undefined;
}

const sizeOf = (files: readonly ListedFile[]) => files.reduce((sum, { size }) => sum + size, 0);

/** Reads an entry of an untrusted listing. `listingProblem` refuses one whose fields had the wrong type. */
export function listedFile(entry: unknown): ListedFile {
  const { path, mode, size } = recordOf(entry);
  return {
    path: typeof path === 'string' ? path : '',
    mode: typeof mode === 'string' ? mode : '',
    size: typeof size === 'number' ? size : -1,
  };
}

export function writeSnapshot({ branch, omitted, files }: SourceTree): Uint8Array {
  const listed = files.map(({ path, mode, data }) => ({ path, mode, size: data.length }));
  const head = JSON.stringify({ format: FORMAT, branch, omitted, files: listed });
  const contents = deflateSync(concatBytes(files.map(({ data }) => data)), { level: 3 });
  return concatBytes([encodeUtf8(`${head}\n`), contents]);
}

/** The files in an answer, or why there are none. Sites and saved runs are untrusted. */
export function sourceTreeOf(answer: { snapshot: Uint8Array } | Missing): SourceTree | string {
  if ('missing' in answer) return answer.why;
  try {
    return readSnapshot(answer.snapshot);
  } catch {
    return DAMAGED;
  }
}

function readSnapshot(bytes: Uint8Array): SourceTree | string {
  const start = bytes.indexOf(10) + 1;
  const head = recordOf(JSON.parse(decodeUtf8(bytes.subarray(0, start))));
  const { format, branch, omitted, files } = head;
  if (typeof format === 'number' && format > FORMAT) return 'its snapshot needs a newer Drydock';
  if (format !== FORMAT || !Array.isArray(files) || !Array.isArray(omitted)) return DAMAGED;
  if (typeof branch !== 'string' || !isBranchName(branch)) return DAMAGED;
  const listed = files.map(listedFile);
  const problem = listingProblem(listed);
  if (problem !== undefined) return problem;
  // The spare byte reveals contents that are longer than listed.
  const contents = inflateSync(bytes.subarray(start), { out: new Uint8Array(sizeOf(listed) + 1) });
  if (contents.length !== sizeOf(listed)) return DAMAGED;
  let at = 0;
  return {
    branch,
    omitted: omitted.map(String),
    files: listed.map(({ size, ...file }) => ({
      ...file,
      data: contents.subarray(at, (at += size)),
    })),
  };
}

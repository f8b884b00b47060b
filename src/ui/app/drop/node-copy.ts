/** Copying of dropped files to a node, and detection of the files that were changed there since a drop. */
import { t } from '../../../i18n/index.ts';
import { jsonRequest, type FolderEntry } from '../../../api/index.ts';
import type { FolderFile } from '../../../labs/folders/index.ts';
import { concatBytes, decodeUtf8, Fingerprint } from '../../../lib/base/index.ts';
import { inBatches, inSlices } from '../../kit/in-slices.ts';
import { ownKey } from '../../kit/own-storage.ts';
import { host } from '../../state/cluster.ts';
import { merged } from './held-back.ts';

/** A node answers with at most this much of a file. */
const READ_MAX = 4 << 20;
/** The fingerprints of the latest dropped files. */
const DROPPED_KEY = ownKey('drydock.dropped');
const DROPPED_MAX = 5000;

const fingerprintOf = ({ path, data }: FolderFile) =>
  new Fingerprint().text(path).bytes(data).digest();

function droppedBefore(): string[] {
  try {
    return localStorage.getItem(DROPPED_KEY)?.split(' ') ?? [];
  } catch {
    return [];
  }
}

function* noteDropped(files: readonly FolderFile[]): Generator<void, void> {
  const all = new Set<string>();
  for (const file of files) {
    all.add(fingerprintOf(file));
    yield;
  }
  for (const fingerprint of droppedBefore()) all.add(fingerprint);
  try {
    localStorage.setItem(DROPPED_KEY, [...all].slice(0, DROPPED_MAX).join(' '));
  } catch {
    // The next drop then asks about every file that differs.
  }
}

const lookAt = (node: string, path: string, offset = 0) =>
  host().look(
    node,
    jsonRequest('GET', `/xray/files?path=${encodeURIComponent(path)}&offset=${offset}`),
  );

/** A node's file or folder, or undefined if there is none. `data` is undefined if it can't be read. */
async function entryAt(node: string, path: string) {
  const { status, headers, body } = await lookAt(node, path);
  if (status === 404) return undefined;
  if (status === 0) throw new Error(t`${node} isn't responding`);
  // A real node that Drydock only attached to has no access to files.
  if (status === 403) throw new Error(t`${node} can't receive files`);
  if (status !== 200) return {};
  if (headers['Content-Type'] === 'application/json')
    return { children: JSON.parse(decodeUtf8(body)) as FolderEntry[] };
  const parts = [body];
  while (parts.at(-1)!.length === READ_MAX && parts.length < 10)
    parts.push((await lookAt(node, path, parts.length * READ_MAX)).body);
  return { data: concatBytes(parts), mode: Number.parseInt(headers['X-File-Mode'] ?? '0', 8) };
}

/** The YAML files in a folder of a node. */
export async function yamlFilesIn(node: string, folder: string): Promise<FolderFile[]> {
  const { children = [] } = (await entryAt(node, folder)) ?? {};
  const paths = children.flatMap(({ name }) => (/\.ya?ml$/i.test(name) ? `${folder}/${name}` : []));
  const files = await inBatches(paths, async (path) => {
    const data = (await entryAt(node, path))?.data;
    return data ? [{ path, data }] : [];
  });
  return files.flat();
}

export interface Incoming extends FolderFile {
  /** The user's own bytes, if `data` has stand-ins. */
  readonly real?: Uint8Array | undefined;
  /** The version that this drop brought before the user restored values in it. */
  readonly before?: Uint8Array | undefined;
}

export interface Planned extends Incoming {
  readonly mode: number;
  /**
   * `real`: the node has the file with its secrets. `changed`: it has a version that no drop brought. `merged`: it
   * has such a version, and `data` keeps its changes.
   */
  readonly onNode: 'none' | 'same' | 'real' | 'older' | 'changed' | 'merged';
}

/** Browsers don't expose file modes, so a file that starts with `#!` is made executable. */
export const modeOf = ([first, second]: Uint8Array, mode = 0o644): number =>
  first === 0x23 && second === 0x21 ? mode | 0o111 : mode;

/** Compares the files, by their absolute paths in `folder`, with the node's. Throws if a folder is in the way. */
export async function planCopy(
  node: string,
  folder: string,
  files: readonly Incoming[],
): Promise<Planned[]> {
  const exists = (await entryAt(node, folder)) !== undefined;
  const dropped = new Set(droppedBefore());
  return inBatches(files, async (file): Promise<Planned> => {
    const { path, data, real, before } = file;
    const found = exists ? await entryAt(node, path) : undefined;
    if (found?.children) throw new Error(t`${path} is a folder on ${node}`);
    const present = found?.data && fingerprintOf({ path, data: found.data });
    const is = (bytes?: Uint8Array) => bytes && present === fingerprintOf({ path, data: bytes });
    const differing = () => (present && dropped.has(present) ? 'older' : 'changed');
    const onNode = !found ? 'none' : is(data) ? 'same' : is(real) ? 'real' : differing();
    const mode = modeOf(data, found?.mode);
    const both = onNode === 'changed' && before && found?.data && merged(before, data, found.data);
    return both ? { ...file, mode, data: both, onNode: 'merged' } : { ...file, mode, onNode };
  });
}

/** Resolves to the errors of the files that the node doesn't have afterward. */
export async function copyFiles(node: string, files: readonly Planned[]): Promise<Error[]> {
  await inSlices(noteDropped(files.filter(({ onNode }) => onNode !== 'merged')));
  const needed = files.filter(({ onNode }) => onNode !== 'same' && onNode !== 'real');
  const errors = await inBatches(needed, ({ path, data, mode }) =>
    host()
      .writeFile(node, path, data, mode)
      .then(
        () => [],
        (error: Error) => [error],
      ),
  );
  return errors.flat();
}

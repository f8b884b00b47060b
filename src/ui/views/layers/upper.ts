/** A container's writable layer: the paths from `docker diff`, with sizes from the archive endpoint. */
import { jsonRequest } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { isEqual } from '../../../model/index.ts';
import { MAX_TEXT_BYTES, readTar } from '../../../model/host/image-archive.ts';
import { host } from '../../state/cluster.ts';
import { whiteout, type Version } from './file-tree.ts';
import { LookError, look, lookJson } from './images.ts';

/** An item of `GET /containers/X/changes`. */
export interface Change {
  readonly Path: string;
  /** 0 changed, 1 added, 2 deleted. */
  readonly Kind: 0 | 1 | 2;
}
interface PathStat {
  readonly size: number;
  readonly mode: number;
  readonly mtime: string;
  readonly linkTarget: string;
}

export interface Upper {
  readonly changes: readonly Change[];
  /** The size that `docker ps -s` shows. */
  readonly bytes: number;
  readonly stats: ReadonlyMap<string, PathStat>;
}

/** Each size takes a request, so only this many are fetched. */
const MAX_STATS = 120;
const GO_DIR = 2 ** 31;
const GO_SYMLINK = 2 ** 27;

/** Returns `known` if the size and the list of changes still match it. */
export async function readUpper(node: string, container: string, known?: Upper): Promise<Upper> {
  const filters = encodeURIComponent(JSON.stringify({ id: [container] }));
  const [changes, [{ SizeRw } = {}]] = await Promise.all([
    lookJson<readonly Change[] | null>(node, `/containers/${container}/changes`),
    // This is polled, and an entry of the list is a fraction of the size of `docker inspect`.
    lookJson<{ SizeRw?: number }[]>(node, `/containers/json?all=1&size=1&filters=${filters}`),
  ]);
  if (known?.bytes === (SizeRw ?? 0) && isEqual(known.changes, changes ?? [])) return known;
  const asked = (changes ?? []).filter((change) => change.Kind !== 2).slice(0, MAX_STATS);
  const found = await Promise.all(asked.map(({ Path }) => statOf(node, container, Path)));
  const stats = new Map<string, PathStat>();
  asked.forEach(({ Path }, i) => {
    if (found[i]) stats.set(Path, found[i]);
  });
  return { changes: changes ?? [], bytes: SizeRw ?? 0, stats };
}

export function typeOf({ mode }: Pick<PathStat, 'mode'>): Version['type'] {
  return mode >= GO_DIR ? 'dir' : mode >= GO_SYMLINK ? 'symlink' : 'file';
}

export async function statOf(node: string, container: string, path: string) {
  const address = `/v1.41/containers/${container}/archive?path=${encodeURIComponent(path)}`;
  const { status, headers } = await host().look(node, jsonRequest('HEAD', address));
  // No response doesn't mean that the file was deleted.
  if (status === 0) throw new LookError(t`${node} isn't responding`);
  const value = headers['X-Docker-Container-Path-Stat'];
  if (value === undefined) return undefined;
  const bytes = Uint8Array.from(atob(value), (character) => character.charCodeAt(0));
  return JSON.parse(decodeUtf8(bytes)) as PathStat;
}

/** A file as a container sees it. It has no `stat` if it doesn't exist, and no `data` if it is large. */
export interface LiveFile {
  readonly stat: PathStat | undefined;
  readonly data?: Uint8Array | undefined;
}

/** Returns `known` if the file hasn't changed. */
export async function readLiveFile(
  node: string,
  container: string,
  path: string,
  known?: LiveFile,
): Promise<LiveFile> {
  const stat = await statOf(node, container, path);
  if (known && isEqual(known.stat, stat)) return known;
  if (!stat || typeOf(stat) !== 'file' || stat.size > MAX_TEXT_BYTES) return { stat };
  const at = `/containers/${container}/archive?path=${encodeURIComponent(path)}`;
  return { stat, data: readTar(await look(node, at))[0]?.data };
}

/** The file as a version above all layers of the image. */
export function versionOf({ stat, data }: LiveFile): Version {
  const deleted = whiteout(Infinity);
  if (!stat) return deleted;
  const { size, mode, linkTarget: target } = stat;
  return { ...deleted, whiteout: false, type: typeOf(stat), size, mode, target, data };
}

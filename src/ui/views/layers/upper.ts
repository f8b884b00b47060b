/** A container's writable layer: the paths from `docker diff`, with sizes from the archive endpoint. */
import { jsonRequest } from '../../../api';
import { decodeUtf8, descend, down, type Descent } from '../../../lib/base';
import { host } from '../../state/cluster';
import {
  FileNode,
  addVersion,
  findNode,
  markOf,
  nodeAt,
  whiteout,
  type Version,
} from './file-tree';
import { look, lookJson } from './images';
import { readTar } from './tar';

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
const GO_SETUID = 2 ** 23;
const GO_SETGID = 2 ** 22;
const GO_STICKY = 2 ** 20;

/** Returns `known` if the size and the list of changes still match it. */
export async function readUpper(node: string, container: string, known?: Upper): Promise<Upper> {
  const [changes, { SizeRw }] = await Promise.all([
    lookJson<readonly Change[] | null>(node, `/containers/${container}/changes`),
    lookJson<{ SizeRw?: number }>(node, `/containers/${container}/json?size=1`),
  ]);
  if (known?.bytes === (SizeRw ?? 0) && isSameJson(known.changes, changes ?? [])) return known;
  const asked = (changes ?? []).filter((change) => change.Kind !== 2).slice(0, MAX_STATS);
  const found = await Promise.all(asked.map(({ Path }) => statOf(node, container, Path)));
  const stats = new Map<string, PathStat>();
  asked.forEach(({ Path }, i) => {
    if (found[i]) stats.set(Path, found[i]);
  });
  return { changes: changes ?? [], bytes: SizeRw ?? 0, stats };
}

const isSameJson = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

export function isSameUpper(a: Upper, b: Upper): boolean {
  return (
    a === b || isSameJson([a.bytes, a.changes, [...a.stats]], [b.bytes, b.changes, [...b.stats]])
  );
}

export function typeOf({ mode }: Pick<PathStat, 'mode'>): Version['type'] {
  return mode >= GO_DIR ? 'dir' : mode >= GO_SYMLINK ? 'symlink' : 'file';
}

async function statOf(node: string, container: string, path: string) {
  const address = `/v1.41/containers/${container}/archive?path=${encodeURIComponent(path)}`;
  const { headers } = await host().look(node, jsonRequest('HEAD', address));
  const value = headers['X-Docker-Container-Path-Stat'];
  if (value === undefined) return undefined;
  const bytes = Uint8Array.from(atob(value), (character) => character.charCodeAt(0));
  return JSON.parse(decodeUtf8(bytes)) as PathStat;
}

/** Reads the current contents of a file in a container. */
export async function readContainerFile(node: string, container: string, path: string) {
  const at = `/containers/${container}/archive?path=${encodeURIComponent(path)}`;
  return readTar(await look(node, at))[0];
}

/** Adds the writable layer to a copy of the image's tree. The original is shared between containers. */
export function withUpper(root: FileNode, layer: number, upper: Upper): FileNode {
  const copy = descend(copyTree(root, undefined));
  for (const { Path, Kind } of upper.changes) {
    const node = nodeAt(copy, Path);
    const made = Kind === 2 ? whiteout(layer) : versionOf(layer, upper.stats.get(Path));
    // `docker diff` lists every parent directory of a change, although most are unchanged.
    const below = node.versions.at(-1);
    addVersion(node, made.type === 'dir' && below ? { ...made, owner: below.owner } : made);
  }
  return copy;
}

/** Counts the container's changes, without their parent directories. */
export function tallyOf(
  root: FileNode,
  layer: number,
  upper: Upper,
): readonly (readonly [string, number])[] {
  const counts = { new: 0, changed: 0, deleted: 0 };
  for (const { Path } of upper.changes) {
    const node = findNode(root, Path);
    const mark = node ? markOf(node, layer) : '';
    if (mark === 'added') counts.new++;
    else if (mark === 'deleted') counts.deleted++;
    else if (mark !== '') counts.changed++;
  }
  return Object.entries(counts).filter(([, count]) => count > 0);
}

function versionOf(layer: number, stat: PathStat | undefined): Version {
  const mode = stat?.mode ?? 0o644;
  const type = typeOf({ mode });
  return {
    layer,
    type,
    size: type === 'file' ? (stat?.size ?? 0) : 0,
    mode: permissionsOf(mode),
    owner: '',
    mtime: stat ? Date.parse(stat.mtime) / 1000 : 0,
    target: stat?.linkTarget ?? '',
    data: undefined,
    whiteout: false,
  };
}

/** Go uses different bits for setuid, setgid and sticky than the kernel does. */
function permissionsOf(mode: number): number {
  const special = [GO_SETUID, GO_SETGID, GO_STICKY];
  const bits = special.map((bit, i) => (mode & bit ? 0o4000 >> i : 0));
  return (mode & 0o777) + bits.reduce((sum, bit) => sum + bit, 0);
}

function* copyTree(node: FileNode, parent: FileNode | undefined): Descent<FileNode> {
  const copy = new FileNode(node.name, parent);
  copy.versions.push(...node.versions);
  copy.opaqueIn = node.opaqueIn;
  copy.touched.push(...node.touched);
  for (const below of node.children.values()) copy.addChild(yield* down(copyTree(below, copy)));
  return copy;
}

/**
 * Reads of a container's and an image's files, for explanations. They use the layers directly, because a lookup
 * in a union filesystem assigns inode numbers, which would change the run.
 */
import type { StorageXray } from '../../../api/index.ts';
import {
  SysError,
  attempt,
  find,
  hasRemoteMount,
  type Kernel,
} from '../../../linux/kernel/index.ts';
import type { LayerNode } from '../../content/index.ts';
import { lowersUnder } from '../files/lower-lookup.ts';
import type { Container } from './container.ts';

const MAX_FILES = 40;
const MAX_VISITED = 50_000;
/** Files that programs and entrypoints write without being asked to. */
const ROUTINE =
  /^\/(run|var\/(run|cache|log|lib\/(apt|dpkg))|lib\/apk|etc\/(apk|nginx\/conf\.d\/default\.conf))$|\/(__pycache__|\.[^/]*)$|\.(pid|lock)$/;

export function writtenFiles({ fs, mounts, files }: Container): string[] {
  const points = new Set([
    ...mounts.map(({ point }) => point.Destination),
    ...files.map(({ target }) => target),
  ]);
  const written: string[] = [];
  const queue = [{ path: '', node: fs.root.upper }];
  for (const { path, node } of queue) {
    if (written.length === MAX_FILES) break;
    if (
      !node ||
      node.whiteout ||
      points.has(path) ||
      ROUTINE.test(path) ||
      path.endsWith('/docker-init')
    )
      continue;
    if (node.type === 'file') written.push(path);
    for (const [name, child] of node.children ?? [])
      queue.push({ path: `${path}/${name}`, node: child });
  }
  return written;
}

/** The visible entries of stacked directories, shallowest first. */
function* entriesOf(layers: readonly LayerNode[]): Iterable<readonly [string, LayerNode]> {
  const queue = [{ path: '', stack: layers }];
  for (const { path, stack } of queue)
    for (const name of new Set(
      stack.flatMap(({ children }) => Array.from(children?.keys() ?? [])),
    )) {
      const below = lowersUnder(stack, name, false);
      if (below[0]) yield [`${path}/${name}`, below[0]];
      if (below[0]?.type === 'dir' && queue.length < MAX_VISITED)
        queue.push({ path: `${path}/${name}`, stack: below });
    }
}

/** The paths that end with `/suffix`, ignoring case. The layers are ordered from the top. */
export function pathsEndingIn(layers: readonly LayerNode[], suffix: string): string[] {
  const wanted = `/${suffix}`.toLowerCase();
  const paths = Array.from(entriesOf(layers), ([path]) => path);
  return paths.filter((path) => path.toLowerCase().endsWith(wanted)).slice(0, MAX_FILES);
}

export function storageXray(kernel: Kernel, container: Container): StorageXray {
  const stale: StorageXray['stale'][number][] = [];
  const covered: StorageXray['covered'][number][] = [];
  const namespace = container.running?.namespaces.mnt;
  const inodeAt = (path: string, follow = true) => {
    const place = attempt(() => find(kernel.walker(), path, follow));
    return place instanceof SysError ? undefined : place.inode;
  };
  const isLocal =
    !hasRemoteMount(kernel.namespaces.mnt) && !(namespace && hasRemoteMount(namespace));
  for (const { kind, point, subpath } of isLocal ? container.mounts : []) {
    const { Source: source, Destination: target } = point;
    if (!source || subpath || /^\/(proc|sys|dev)\b/.test(source)) continue;
    const mounted = namespace?.mounts.findLast(({ path }) => path === target)?.root;
    const type = inodeAt(source, false)?.type;
    if (kind === 'bind' && mounted && type && mounted !== inodeAt(source))
      stale.push({ target, type });
    const stack = target
      .split('/')
      .slice(1)
      .reduce((at, name) => lowersUnder(at, name, false), container.fs.layers);
    for (const [path, { data }] of entriesOf(stack)) {
      if (
        !data ||
        container.mounts.some(
          (other) =>
            other.point.Destination.length > target.length &&
            (target + path).startsWith(other.point.Destination),
        )
      )
        continue;
      const inode = inodeAt(source + path);
      const own = inode?.type === 'file' ? inode.fs.read(inode, 0, data.length + 1) : undefined;
      // A bind mount is meant to have other content.
      if (
        own &&
        (kind === 'bind' ||
          (own.length === data.length && own.every((byte, i) => byte === data[i])))
      )
        continue;
      covered.push({ path: target + path, isMissing: !own });
      break;
    }
  }
  const hasOutput = container.log.all.some(({ stream }) => stream === 'stdout');
  return { hasOutput, written: writtenFiles(container), stale, covered };
}

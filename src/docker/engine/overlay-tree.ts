/**
 * The contents of /var/lib/docker/overlay2 (moby `daemon/graphdriver/overlay2`): a directory for each image
 * layer, build cache record and container, holding only that layer's files, plus short links to those directories.
 *
 * Difference from Docker: the tree is generated on access and is read-only.
 */
import type { Container } from './containers/container.ts';
import type { EngineDisk } from './core.ts';
import { layerFolder } from './images/view.ts';
import { chainsOf } from './images/store.ts';
import { shortLink } from './files/short-link.ts';
import { Made, folder, text, type Shown } from './files/store-tree.ts';

/** All of the driver's directories, which stay on the disk while the daemon uses the containerd image store. */
export function overlayFolders(disk: EngineDisk): ReadonlyMap<string, Shown> {
  const { images, containers } = disk.layered;
  const all = new Map<string, Shown>();
  if (!disk.hasOverlay2) return all;
  const links: [string, Shown][] = [];
  const add: Add = (path, diff, lower, more, bytes = 0) => {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const link = shortLink(name);
    const below = lower.map((own) => `l/${shortLink(own.split('/').at(-1)!)}`).join(':');
    const own = [['diff', diff], ['link', text(0o644, link)], ...more] as const;
    const whole = [
      ['lower', text(0o644, below)],
      ['work', folder(0o700)],
    ] as const;
    const inside = new Map<string, Shown>(lower.length === 0 ? own : [...own, ...whole]);
    all.set(name, new Made('dir', 0o710, '', inside, bytes));
    links.push([link, new Made('symlink', 0o777, `../${name}/diff`)]);
  };
  for (const image of images.images.values()) {
    const chains = chainsOf(image).map(layerFolder);
    chains.forEach((path, i) =>
      add(
        path,
        image.layers[i]!.tree,
        chains.slice(0, i).reverse(),
        new Map([['committed', text(0o600, '')]]),
        image.layers[i]!.size,
      ),
    );
  }
  if (!disk.usesSnapshots) addBuildCache(disk, add);
  for (const container of containers.values()) addContainer(container, add);
  all.set('l', folder(0o710, links));
  return all;
}

type Add = (
  path: string,
  diff: Shown,
  lower: readonly string[],
  more: Made['inside'],
  bytes?: number,
) => void;

function addBuildCache({ images, buildCache }: EngineDisk, add: Add): void {
  const inImages = images.chainIds();
  for (const [key, { tree, size }] of buildCache.folders())
    if (!inImages.has(key)) add(layerFolder(key), tree, [], new Map(), size);
  for (const { id, kind, name } of buildCache.records.values()) {
    if (kind === 'regular') continue;
    const tree =
      kind === 'source.local'
        ? buildCache.contexts.get(name)?.tree()
        : buildCache.mounts.get(name)?.root.upper;
    if (tree) add(id, tree, [], new Map());
  }
}

function addContainer(container: Container, add: Add): void {
  const { layerId, lowerFolders, fs, isRunning } = container;
  const init = `${layerId}-init`;
  add(init, fs.layers[0]!, lowerFolders, new Map([['committed', text(0o600, '')]]));
  const merged = isRunning ? new Map([['merged', fs.root]]) : new Map<string, Shown>();
  add(layerId, fs.root.upper!, [init, ...lowerFolders], merged);
}

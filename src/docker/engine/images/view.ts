/** Response bodies for `GET /images/json`, `/images/NAME/json` and `/images/NAME/history`. */
import { LinearRegExp, memoized } from '../../../lib/base/index.ts';
import {
  familiarName,
  familiarString,
  filterFlag,
  filterLabels,
  filterValues,
  hasFilter,
  isApiError,
  fullName,
  type ApiError,
  type Filters,
  type ImageReference,
  type ImageSummary,
} from '../../../api/index.ts';
import { sha256Hex, type Image } from '../../content/index.ts';
import { formatTime, parseRfc3339 } from '../../../lib/go-compat/index.ts';
import { orderedConfig } from '../go-order.ts';
import { descriptorOf } from './descriptors.ts'; // deferred
import { chainsOf, packedBytes, type ImageStore } from './store.ts';

function unixSeconds(time: string): number {
  return Math.floor((parseRfc3339(time) ?? 0) / 1_000_000);
}

export function tagsOf(names: readonly ImageReference[]): string[] {
  return names.filter((name) => name.digest === undefined).map(familiarString);
}

export function digestsOf(
  store: ImageStore,
  names: readonly ImageReference[],
  id: string,
): string[] {
  if (store.keepsManifests)
    return [...new Set(names.map(familiarName))].map((name) => `${name}@${id}`);
  return names
    .filter((name) => name.digest !== undefined)
    .map((name) => `${familiarName(name)}@${name.digest!}`);
}

/** The filters that `docker images` accepts in every Docker release. */
export const IMAGE_FILTERS = ['dangling', 'label', 'before', 'since', 'reference'] as const;

export interface ListedImage {
  readonly summary: ImageSummary;
  readonly created: string;
}

/** Lists the images that match the filters, newest first (moby `daemon/images/images.go: Images`). */
export function listImages(
  store: ImageStore,
  filters: Filters,
  all: boolean,
  untilUs = Infinity,
): ImageSummary[] | ApiError {
  const danglingOnly = filterFlag(filters, 'dangling', store) ?? false;
  if (typeof danglingOnly === 'object') return danglingOnly;
  if (filterValues(filters, 'reference').some((pattern) => !isPattern(pattern)))
    return { status: 500, message: 'syntax error in pattern' };
  const before = bound(store, filters, 'before');
  if (before !== undefined && typeof before !== 'string') return before;
  const since = bound(store, filters, 'since');
  if (since !== undefined && typeof since !== 'string') return since;
  const listed: ListedImage[] = [];
  for (const image of store.images.values()) {
    if (before !== undefined && image.created >= before) continue;
    if (since !== undefined && image.created <= since) continue;
    if (untilUs !== Infinity && (parseRfc3339(image.created) ?? 0) >= untilUs) continue;
    if (hasFilter(filters, 'label') && !filterLabels(filters, 'label', image.config.Labels))
      continue;
    const summary = summarise(store, image, filters, all, danglingOnly);
    if (summary) listed.push({ summary, created: image.created });
  }
  listed.sort((a, b) => (a.created < b.created ? 1 : a.created > b.created ? -1 : 0));
  return listed.map((item) => item.summary);
}

function bound(store: ImageStore, filters: Filters, name: string): string | ApiError | undefined {
  let created: string | undefined;
  for (const value of filterValues(filters, name)) {
    const image = store.find(value);
    if (isApiError(image)) return image;
    created = image.created;
  }
  return created;
}

function summarise(
  store: ImageStore,
  image: Image,
  filters: Filters,
  all: boolean,
  danglingOnly: boolean,
): ImageSummary | undefined {
  const names = store.namesOf(image.id);
  const patterns = filterValues(filters, 'reference');
  const shown =
    patterns.length === 0
      ? names
      : names.filter((name) => patterns.some((pattern) => matchesReference(pattern, name)));
  if (patterns.length > 0 && shown.length === 0) return undefined;
  const summary = imageSummary(store, image, shown);
  if (names.length === 0) {
    const isParent = [...store.images.values()].some((other) => other.parent === image.id);
    if (isParent && !all) return undefined;
    if (hasFilter(filters, 'dangling') && !danglingOnly) return undefined;
  } else if (danglingOnly && summary.RepoTags !== null) return undefined;
  return summary;
}

export function imageSummary(
  store: ImageStore,
  image: Image,
  names: readonly ImageReference[] = store.namesOf(image.id),
): ImageSummary {
  const size = store.sizeOf(image);
  const tags = tagsOf(names);
  const digests = digestsOf(store, names, image.id);
  return {
    Containers: -1,
    Created: unixSeconds(image.created),
    Id: image.id,
    Labels: image.config.Labels,
    ParentId: image.parent,
    RepoDigests: digests.length > 0 ? digests : null,
    RepoTags: tags.length > 0 ? tags : null,
    SharedSize: -1,
    Size: size,
    VirtualSize: size,
  };
}

/**
 * An image for the page and for checks, where `RepoDigests` has only the repositories that it was pulled from or
 * pushed to. The containerd image store's API reports a digest for every name.
 */
export function observedImage(store: ImageStore, image: Image): ImageSummary {
  const summary = imageSummary(store, image);
  if (!store.keepsContent) return summary;
  const known = store
    .namesOf(image.id)
    .filter(
      (name) => name.digest !== undefined || store.sourcesOf(image.id).includes(fullName(name)),
    );
  return { ...summary, RepoDigests: known.length > 0 ? digestsOf(store, known, image.id) : null };
}

/** Matches a glob against `name`, `name:tag` and `name@digest`, like Docker's `reference.FamiliarMatch`. */
function matchesReference(pattern: string, name: ImageReference): boolean {
  return (
    matchesPattern(pattern, familiarString(name)) || matchesPattern(pattern, familiarName(name))
  );
}

/**
 * Whether a glob is well formed. Go returns `path.ErrBadPattern` for an unterminated character class or a
 * trailing backslash.
 */
export function isPattern(pattern: string): boolean {
  return /^(?:[^[\\]|\\.|\[\^?(?:[^\]\\]|\\.)+\])*$/s.test(pattern);
}

/** Go's `path.Match`: `*` and `?` do not match a slash. */
export function matchesPattern(pattern: string, text: string): boolean {
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    const ch = pattern[i]!;
    if (ch === '*') source += '[^/]*';
    else if (ch === '?') source += '[^/]';
    else if (ch === '[') {
      const end = pattern.indexOf(']', i + 1);
      if (end < 0) return false;
      source += `[${pattern.slice(i + 1, end).replace(/\\/g, '\\\\')}]`;
      i = end;
    } else source += ch.replace(/[.*+?^${}()|\\\]]/g, '\\$&');
  }
  return new LinearRegExp(`^${source}$`).test(text);
}

/** A layer's directory name in overlay2. Random in real Docker; here it is derived from the chain ID. */
export const layerFolder = memoized(
  1024,
  (chain: string) => `/var/lib/docker/overlay2/${sha256Hex(`overlay2 ${chain}`)}`,
);

/** The `GraphDriver` field with the containerd image store, which doesn't report the layers' paths. */
export const SNAPSHOT_DRIVER = Object.freeze({ Data: null, Name: 'overlayfs' });

export function graphDriver(
  folders: readonly string[],
  top: string,
  owner: Readonly<Record<string, string>> = {},
): Record<string, unknown> {
  const lower = folders.map((folder) => `${folder}/diff`).join(':');
  return {
    Data: {
      ...owner,
      ...(lower === '' ? {} : { LowerDir: lower }),
      MergedDir: `${top}/merged`,
      UpperDir: `${top}/diff`,
      WorkDir: `${top}/work`,
    },
    Name: 'overlay2',
  };
}

export function inspectImage(store: ImageStore, image: Image): Record<string, unknown> {
  const names = store.namesOf(image.id);
  // With the containerd image store, inspect reports the compressed size; only the list has the unpacked size.
  const size = store.keepsManifests ? packedBytes(image) : store.sizeOf(image);
  const folders = chainsOf(image).map(layerFolder).reverse();
  return {
    Id: image.id,
    RepoTags: tagsOf(names),
    RepoDigests: digestsOf(store, names, image.id),
    Parent: image.parent,
    Comment: image.comment || (image.history.at(-1)?.comment ?? ''),
    Created: image.created,
    Container: image.container,
    ContainerConfig: orderedConfig(image.containerConfig),
    DockerVersion: image.dockerVersion,
    Author: image.author,
    Config: orderedConfig(image.config),
    Architecture: image.architecture,
    Os: image.os,
    Size: size,
    VirtualSize: size,
    GraphDriver: store.keepsManifests
      ? SNAPSHOT_DRIVER
      : graphDriver(folders.slice(1), folders[0] ?? ''),
    RootFS: { Type: 'layers', Layers: image.layers.map((layer) => layer.diffId) },
    Metadata: { LastTagTime: formatTime(store.lastTagged(image.id)) },
    // `Descriptor` is reported since API 1.48.
    ...(store.keepsManifests ? { Descriptor: descriptorOf(store, image) } : {}),
  };
}

export function imageHistory(store: ImageStore, image: Image): Record<string, unknown>[] {
  let layer = 0;
  const lines = image.history.map((entry) => {
    const own = entry.emptyLayer ? undefined : image.layers[layer++];
    const size = own ? store.layerSize(own) : 0;
    return {
      Comment: entry.comment,
      Created: unixSeconds(entry.created),
      CreatedBy: entry.createdBy,
      Id: '<missing>',
      Size: size,
      Tags: null as string[] | null,
    };
  });
  lines.reverse();
  // Give the newest history line this image's ID, the next line its parent's ID, and so on. Stop at the first
  // ancestor that isn't stored locally.
  let at: Image | undefined = image;
  for (const line of lines) {
    if (!at) break;
    const tags = tagsOf(store.namesOf(at.id));
    line.Id = at.id;
    line.Tags = tags.length > 0 ? tags : null;
    at = store.images.get(at.parent);
  }
  return lines;
}

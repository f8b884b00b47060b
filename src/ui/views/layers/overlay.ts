/** The union filesystem of a container: the files in its writable layer, and the layer that answers a read. */
import { form, formatList, localized, plural, t } from '../../../i18n/index.ts';
import type { ContainerSummary, MountPoint } from '../../../api/index.ts';
import { containerName } from '../../../model/index.ts';
import type { CopyUp } from './copy-ups.ts';
import { findNode, hiddenBy, versionAt } from './file-tree.ts';
import type { ImageModel } from './image-model.ts';
import { typeOf, type Upper } from './upper.ts';

export type Image = Pick<ImageModel, 'root' | 'layers'>;

/** A file in a writable layer. */
export interface Written {
  readonly path: string;
  readonly kind: 'changed' | 'whiteout' | 'added';
  readonly isDirectory: boolean;
  /** Undefined if the size is unknown, and for anything but a regular file. */
  readonly bytes: number | undefined;
  /** The image layer that has the original. */
  readonly source: number | undefined;
  /** Real engines don't report copy-ups. */
  readonly copyUp: CopyUp | undefined;
  /** Set on a whiteout that took the place of a copied-up file. */
  readonly hadCopy?: true;
}

export interface Overlay {
  readonly id: string;
  /** Without a task's ID: "web.2". */
  readonly name: string;
  /** The name that commands need. */
  readonly fullName: string;
  readonly state: string;
  /** The size of the writable layer. Undefined until it has been read. */
  readonly bytes: number | undefined;
  /** Changed and deleted files come first, because they relate to the image. */
  readonly files: readonly Written[];
  /** Sorted by destination. */
  readonly mounts: readonly MountPoint[];
}

const DOCKER_MOUNTS = ['/proc', '/sys', '/dev', '/etc/hosts', '/etc/hostname', '/etc/resolv.conf'];
const ORDER = ['changed', 'whiteout', 'added'];

const parentOf = (path: string) => path.slice(0, path.lastIndexOf('/'));
const isWithin = (path: string, top: string) => path === top || path.startsWith(`${top}/`);

/** `copyUps` are the container's own, newest first. */
export function overlayOf(
  image: Image,
  container: Pick<ContainerSummary, 'Id' | 'Names' | 'State' | 'Mounts'>,
  upper: Upper | undefined,
  copyUps: readonly CopyUp[],
): Overlay {
  const changes = upper?.changes ?? [];
  const parents = new Set(changes.map(({ Path }) => parentOf(Path)));
  const files = changes.flatMap(({ Path: path, Kind }): Written[] => {
    const stat = upper!.stats.get(path);
    const type = stat && typeOf(stat);
    const original = Kind === 1 ? undefined : visibleVersion(image, path);
    const isDirectory = (type ?? original?.type) === 'dir';
    // `docker diff` also lists every directory on the way to a change.
    if (parents.has(path) || (isDirectory && Kind === 0)) return [];
    // The empty directory under a mount would look as if the mount's files were in the layer.
    if (container.Mounts.some(({ Destination }) => Destination === path)) return [];
    const kind = Kind === 2 ? 'whiteout' : Kind === 0 ? 'changed' : 'added';
    const copyUp = kind === 'changed' ? copyUps.find((each) => each.path === path) : undefined;
    const bytes = type === 'file' ? stat!.size : undefined;
    const hadCopy =
      kind === 'whiteout' && copyUps.some((each) => each.bytes > 0 && isWithin(each.path, path));
    return [
      {
        path,
        kind,
        isDirectory,
        bytes,
        source: original?.layer,
        copyUp,
        ...(hadCopy && { hadCopy }),
      },
    ];
  });
  files.sort(
    (a, b) =>
      ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind) ||
      (b.copyUp?.at ?? 0) - (a.copyUp?.at ?? 0) ||
      (b.bytes ?? -1) - (a.bytes ?? -1),
  );
  return {
    id: container.Id,
    name: containerName(container.Names[0]),
    fullName: container.Names[0]!.slice(1),
    state: container.State,
    bytes: upper?.bytes,
    files,
    mounts: container.Mounts.toSorted((a, b) => (a.Destination < b.Destination ? -1 : 1)),
  };
}

/** The version of a path that the image's top layer shows. */
export function visibleVersion({ root, layers }: Image, path: string) {
  const node = findNode(root, path);
  const top = layers.length - 1;
  return node && hiddenBy(node, top) === undefined ? versionAt(node, top) : undefined;
}

export const mountAt = ({ mounts }: Overlay, path: string) =>
  mounts.findLast(({ Destination }) => isWithin(path, Destination));

/** The outcome of a read. `own` and `whiteout` end in the writable layer. */
export type Answer =
  | { readonly kind: 'own' | 'whiteout' | 'mount' | 'missing' }
  | { readonly kind: 'layer'; readonly layer: number };

export function answerOf(image: Image, overlay: Overlay | undefined, path: string): Answer {
  if (overlay && (mountAt(overlay, path) || DOCKER_MOUNTS.some((at) => isWithin(path, at))))
    return { kind: 'mount' };
  const written = overlay?.files.find((file) => covers(file, path));
  if (written) return { kind: written.kind === 'whiteout' ? 'whiteout' : 'own' };
  const version = visibleVersion(image, path);
  return version ? { kind: 'layer', layer: version.layer } : { kind: 'missing' };
}

/** The whiteout of a directory also hides everything in the directory. */
export function covers(file: Written, path: string): boolean {
  return file.kind === 'whiteout' ? isWithin(path, file.path) : file.path === path;
}

export const whiteoutText = (file: Written | undefined): string =>
  file?.hadCopy
    ? t`A whiteout hides the file. Its copy in the writable layer was freed, but the original stays in the image.`
    : t`A whiteout hides the file. The original stays in the image, and still takes up space.`;

/** Describes a read of `path` by every container, or by none if the image has none. */
export function describeRead(image: Image, overlays: readonly Overlay[], path: string): string {
  if (visibleVersion(image, path)?.type === 'dir' && !overlays.some(hides(path)))
    return t`This is a directory. Its entries are merged from all layers.`;
  if (overlays.length === 0) {
    const answer = answerOf(image, undefined, path);
    return t`Result: ${answerText(answer)}.`;
  }
  const names = new Map<string, string[]>();
  for (const overlay of overlays.filter(({ bytes }) => bytes !== undefined)) {
    const text = answerText(answerOf(image, overlay, path));
    names.set(text, [...(names.get(text) ?? []), overlay.name]);
  }
  const who = (all: string[]) =>
    all.length > 2
      ? plural(all.length, form`${all.length} container`, form`${all.length} containers`)
      : formatList(all);
  return [...names].map(([text, all]) => `${who(all)}: ${text}.`).join(' ');
}

const hides = (path: string) => (overlay: Overlay) => overlay.files.some((f) => covers(f, path));

const ANSWERS = localized(() => ({
  own: t`read from its own layer`,
  whiteout: t`hidden by a whiteout`,
  mount: t`read from a mount`,
  missing: t`no such file`,
}));

function answerText(answer: Answer): string {
  return answer.kind === 'layer' ? t`read from layer ${answer.layer + 1}` : ANSWERS[answer.kind];
}

/** The limit of Linux for symbolic links in one path. */
const MAX_LINKS = 40;

/** Follows the image's symbolic links to directories, such as /bin in Debian. The last name isn't followed. */
export function resolvePath(image: Image, typed: string): string {
  const rest = typed.split('/');
  let path = '';
  for (let links = 0; rest.length > 0;) {
    const name = rest.shift()!;
    if (name === '..') path = parentOf(path);
    if (name === '' || name === '.' || name === '..') continue;
    const version = rest.length > 0 ? visibleVersion(image, `${path}/${name}`) : undefined;
    if (version?.type === 'symlink' && links++ < MAX_LINKS) {
      if (version.target.startsWith('/')) path = '';
      rest.unshift(...version.target.split('/'));
    } else path = `${path}/${name}`;
  }
  return path || '/';
}
